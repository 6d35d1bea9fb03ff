/** End-to-end encryption between nymCHAT clients. See docs/protocol/nymchat.md, "Encryption". */
import { gcm } from '@noble/ciphers/aes.js'
import { p256 } from '@noble/curves/nist.js'
import { hkdf } from '@noble/hashes/hkdf.js'
import { sha256 } from '@noble/hashes/sha2.js'
import { asciiBytes, bytesToHex, concatBytes, hexToBytes } from '../basics/bytes.js'
import { RefusedError } from '../errors.js'
import type { SignatureVerifier, Signer } from '../signatures/signatures.js'
import {
  isJsonObject,
  type JsonObject,
  type JsonValue,
  jsonObject,
  parseJsonObject,
  stringifyLikePython,
} from './json.js'
import { keyOfPem, pemOfKey } from './public-key.js'
import { isSignedText, signTextAsDerHex } from './signature.js'
import { tryDecodeUtf8, tryEncodeUtf8 } from './text.js'

const saltBytes = 16
const ivBytes = 12
const tagBytes = 16
const keyInfo = asciiBytes('ECDH session key')

/** The random inputs for encrypting a message. They must be fresh for every message. */
export interface MessageSecrets {
  /** A P-256 scalar of 32 bytes. */
  readonly ephemeralPrivateKey: Uint8Array
  /** The HKDF salt, 16 bytes. */
  readonly salt: Uint8Array
  /** The AES-GCM nonce, 12 bytes. */
  readonly iv: Uint8Array
}

/** The plaintext of a message: chat text, or a handshake with the sender's own mixnet address. */
export type MessageContent =
  | { readonly kind: 'chat'; readonly text: string }
  | { readonly kind: 'handshake'; readonly address: string }

/**
 * Encrypts content for the recipient and signs it as the sender.
 * @param recipientKey SEC1 compressed, 33 bytes.
 * @returns The `body` of a message.
 * @throws RefusedError `malformed` for an invalid key, or a text with a lone surrogate.
 */
export function encryptAndSignBody(
  content: MessageContent,
  sender: Signer,
  recipientKey: Uint8Array,
  secrets: MessageSecrets,
): JsonObject {
  const plaintext = tryEncodeUtf8(serialiseMessageContent(content))
  if (plaintext === undefined) throw malformedError('A text with a lone surrogate cannot be sent.')
  const encryptedPayload = encryptPayload(plaintext, recipientKey, secrets)
  const payloadSignature = signTextAsDerHex(sender, stringifyLikePython(encryptedPayload))
  return jsonObject({ encryptedPayload, payloadSignature })
}

/**
 * Verifies the signature of a message body, then decrypts it. The signature covers neither the recipient nor a time.
 * @param senderKey SEC1 compressed.
 * @throws RefusedError `malformed`, `bad-signature`
 */
export function verifyAndDecryptBody(
  body: JsonValue | undefined,
  senderKey: Uint8Array,
  privateKey: Uint8Array,
  signatures: Pick<SignatureVerifier, 'verifyP256'>,
): MessageContent {
  const payload = isJsonObject(body) ? body.get('encryptedPayload') : undefined
  if (!isJsonObject(body) || !isJsonObject(payload))
    throw malformedError('The message is not encrypted.')
  const signature = body.get('payloadSignature')
  if (!isSignedText(signatures, senderKey, stringifyLikePython(payload), signature)) {
    throw new RefusedError('bad-signature', "The message is not signed by its sender's key.")
  }
  const text = tryDecodeUtf8(decryptPayload(payload, privateKey))
  if (text === undefined) throw malformedError('The message is no text.')
  return parseContent(text)
}

/**
 * Encrypts a payload with an ephemeral ECDH key and AES-GCM.
 * @throws RefusedError `malformed` for an invalid key.
 */
export function encryptPayload(
  plaintext: Uint8Array,
  recipientKey: Uint8Array,
  { ephemeralPrivateKey, salt, iv }: MessageSecrets,
): JsonObject {
  const key = deriveMessageKey(ephemeralPrivateKey, recipientKey, salt)
  const sealed = gcm(key, iv).encrypt(plaintext)
  const at = sealed.length - tagBytes
  return jsonObject({
    ephemeralPublicKey: pemOfKey(p256.getPublicKey(ephemeralPrivateKey, true)),
    salt: bytesToHex(salt),
    encryptedBody: jsonObject({
      iv: bytesToHex(iv),
      ciphertext: bytesToHex(sealed.subarray(0, at)),
      tag: bytesToHex(sealed.subarray(at)),
    }),
  })
}

/**
 * Decrypts a payload.
 * @throws RefusedError `malformed`, also if it was encrypted for another key or has been modified.
 */
export function decryptPayload(payload: JsonObject, privateKey: Uint8Array): Uint8Array {
  const pem = payload.get('ephemeralPublicKey')
  const body = payload.get('encryptedBody')
  if (typeof pem !== 'string' || !isJsonObject(body))
    throw malformedError('The message is incomplete.')
  const salt = parseHexOrRefuse(payload.get('salt'), saltBytes)
  const iv = parseHexOrRefuse(body.get('iv'), ivBytes)
  const sealed = concatBytes(
    parseHexOrRefuse(body.get('ciphertext')),
    parseHexOrRefuse(body.get('tag'), tagBytes),
  )
  const key = deriveMessageKey(privateKey, keyOfPem(pem), salt)
  try {
    return gcm(key, iv).decrypt(sealed)
  } catch {
    throw malformedError('The message does not decrypt: it is for another key, or was changed.')
  }
}

/** Derives the message key with HKDF-SHA256 from the x coordinate of the ECDH shared point. */
function deriveMessageKey(
  privateKey: Uint8Array,
  publicKey: Uint8Array,
  salt: Uint8Array,
): Uint8Array {
  let shared: Uint8Array
  try {
    shared = p256.getSharedSecret(privateKey, publicKey, true).subarray(1)
  } catch {
    throw malformedError('This is no P-256 key.')
  }
  return hkdf(sha256, shared, salt, keyInfo, 32)
}

function parseHexOrRefuse(value: JsonValue | undefined, length?: number): Uint8Array {
  if (typeof value === 'string' && /^(?:[0-9a-fA-F]{2})*$/.test(value)) {
    const bytes = hexToBytes(value)
    if (length === undefined || bytes.length === length) return bytes
  }
  throw malformedError('The message holds something that is no hex of the right length.')
}

function serialiseMessageContent(content: MessageContent): string {
  const [type, message] = content.kind === 'chat' ? ['0', content.text] : ['1', content.address]
  return stringifyLikePython(jsonObject({ type: { digits: type }, message }))
}

/** Parses a decrypted message. As in nymCHAT, type 1 is a handshake and any other type is chat. */
function parseContent(text: string): MessageContent {
  const fields = parseJsonObject(text)
  const [type, message] = [fields.get('type'), fields.get('message')]
  if (typeof message !== 'string') throw malformedError('The message holds no text.')
  const isHandshake =
    typeof type === 'object' && type !== null && 'digits' in type && type.digits === '1'
  return isHandshake ? { kind: 'handshake', address: message } : { kind: 'chat', text: message }
}

function malformedError(message: string): RefusedError {
  return new RefusedError('malformed', message)
}
