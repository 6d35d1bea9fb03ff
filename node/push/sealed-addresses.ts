/** What stands for push addresses on disk: whoever knows the number finds the address, and whoever only has the disk does not. */
import { createCipheriv, createDecipheriv, randomBytes } from 'node:crypto'
import { asciiBytes } from '../../proto/basics/bytes.js'
import { sha256OfParts } from '../../proto/signatures/sha256.js'

const keyBytes = 16
const nonceBytes = 12
const tagBytes = 16
const cipherName = 'aes-256-gcm'
const numberLabel = asciiBytes('rookery number of a push address\n')
const addressLabel = asciiBytes('rookery push address\n')

/** The number under which a page is rung that has left its address with this secret. */
export function numberOf(secret: Uint8Array): Uint8Array {
  return sha256OfParts(secret)
}

/** Numbers are random, so nobody can find one by trying. */
export function numberKey(number: Uint8Array): Uint8Array {
  return sha256OfParts(numberLabel, number).slice(0, keyBytes)
}

export function sealAddress(number: Uint8Array, address: string): Uint8Array {
  const nonce = randomBytes(nonceBytes)
  const cipher = createCipheriv(cipherName, sha256OfParts(addressLabel, number), nonce)
  return Buffer.concat([nonce, cipher.update(address), cipher.final(), cipher.getAuthTag()])
}

/** @returns undefined when it is damaged: the page leaves it anew, and the node must not stop for it */
export function openAddress(number: Uint8Array, sealed: Uint8Array): string | undefined {
  if (sealed.length < nonceBytes + tagBytes) return undefined
  const key = sha256OfParts(addressLabel, number)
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
