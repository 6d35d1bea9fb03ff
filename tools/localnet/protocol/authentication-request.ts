import { seal } from '../../../client/mixnet/wire/sealed-frame.js'
import {
  decodeBase64Field,
  RequestError,
  type RequestFields,
  readByteArrayField,
  readUint8Field,
  requireFields,
} from './request-fields.js'
import { verifyBytes } from './signing-keys.js'

/** The request with which a registered client authenticates. See docs/protocol/nym.md, "Authentication". */
export interface AuthenticationRequest {
  readonly protocol: number
  readonly identity: Buffer
  readonly addressCiphertext: Buffer
  readonly nonce: Buffer
  readonly timestampSeconds: number
  readonly signature: Buffer
}

const fieldNames = [
  'protocolVersion',
  'clientIdentity',
  'addressCiphertext',
  'nonce',
  'requestUnixTimestamp',
  'requestSignature',
]

/**
 * Parses an `authenticateV2` request.
 * @throws RequestError
 */
export function parseAuthentication(fields: RequestFields): AuthenticationRequest {
  requireFields(fields, fieldNames)
  const timestampSeconds = fields.requestUnixTimestamp
  if (!Number.isSafeInteger(timestampSeconds) || (timestampSeconds as number) < 0) {
    throw new RequestError('requestUnixTimestamp is not a time')
  }
  return {
    protocol: readUint8Field(fields, 'protocolVersion'),
    identity: readByteArrayField(fields, 'clientIdentity', 32),
    addressCiphertext: decodeBase64Field(fields, 'addressCiphertext'),
    nonce: decodeBase64Field(fields, 'nonce'),
    timestampSeconds: timestampSeconds as number,
    signature: readByteArrayField(fields, 'requestSignature', 64),
  }
}

/** Whether the signature is a valid one by the client's identity key over all other fields. */
export function hasValidSignature(request: AuthenticationRequest): boolean {
  const timestamp = Buffer.alloc(8)
  timestamp.writeBigUInt64BE(BigInt(request.timestampSeconds))
  const signed = Buffer.concat([
    Buffer.from([request.protocol]),
    request.identity,
    request.addressCiphertext,
    request.nonce,
    timestamp,
  ])
  return verifyBytes(request.identity, signed, request.signature)
}

/** Whether the client has proved that it knows the shared key of its registration. The nonce must be 12 bytes long. */
export function isSealedWith(key: Uint8Array, request: AuthenticationRequest): boolean {
  const { nonce, identity, addressCiphertext } = request
  return Buffer.from(seal(key, nonce, identity)).equals(addressCiphertext)
}
