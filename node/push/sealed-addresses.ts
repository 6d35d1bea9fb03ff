/**
 * Encrypts push addresses on disk. An address can be found and decrypted with its push token, but not with the disk
 * alone.
 */
import { createCipheriv, createDecipheriv, randomBytes } from 'node:crypto'
import { asciiBytes } from '../../proto/basics/bytes.js'
import { sha256OfParts } from '../../proto/signatures/sha256.js'

const keyBytes = 16
const nonceBytes = 12
const tagBytes = 16
const cipherName = 'aes-256-gcm'
const tokenLabel = asciiBytes('rookery number of a push address\n')
const addressLabel = asciiBytes('rookery push address\n')

/** Derives the push token from the secret with which a browser has registered its address. */
export function derivePushToken(secret: Uint8Array): Uint8Array {
  return sha256OfParts(secret)
}

/** Returns the database key of a push token. Tokens are random, so they cannot be guessed from their keys. */
export function databaseKeyOfToken(token: Uint8Array): Uint8Array {
  return sha256OfParts(tokenLabel, token).slice(0, keyBytes)
}

export function encryptPushAddress(token: Uint8Array, address: string): Uint8Array {
  const nonce = randomBytes(nonceBytes)
  const cipher = createCipheriv(cipherName, sha256OfParts(addressLabel, token), nonce)
  return Buffer.concat([nonce, cipher.update(address), cipher.final(), cipher.getAuthTag()])
}

/**
 * Decrypts a push address. Returns undefined if it is damaged: the browser registers again, and the node must not stop
 * for that.
 */
export function tryDecryptPushAddress(token: Uint8Array, sealed: Uint8Array): string | undefined {
  if (sealed.length < nonceBytes + tagBytes) return undefined
  const key = sha256OfParts(addressLabel, token)
  const options = { authTagLength: tagBytes }
  const decipher = createDecipheriv(cipherName, key, sealed.subarray(0, nonceBytes), options)
  decipher.setAuthTag(sealed.subarray(-tagBytes))
  const opened = decipher.update(sealed.subarray(nonceBytes, -tagBytes))
  try {
    return Buffer.concat([opened, decipher.final()]).toString()
  } catch {
    return undefined
  }
}
