import { type AuthenticationRequest, parseAuthentication } from './authentication-request.js'
import {
  RequestError,
  type RequestFields,
  readByteArrayField,
  readUint8Field,
  requireFields,
} from './request-fields.js'

/** A parsed text frame from a client. `type` names its purpose and is not the wire name. */
export type ClientRequest =
  | { readonly type: 'supportedProtocol' }
  | { readonly type: 'registration'; readonly protocol: number; readonly data: Buffer }
  | { readonly type: 'authentication'; readonly request: AuthenticationRequest }
  | { readonly type: 'bandwidthClaim' }
  | { readonly type: 'encrypted'; readonly ciphertext: Buffer; readonly nonce: Buffer }
  | { readonly type: 'credential'; readonly ciphertext: Buffer; readonly nonce: Buffer }
  | { readonly type: 'upgradeToken' }
  /** Requests of legacy clients. They are parsed only in order to be refused. */
  | { readonly type: 'oldAuthentication' | 'oldCredential' }

type RequestParser = (fields: RequestFields) => ClientRequest

/** The request parsers by wire name, in the order in which real gateways list them in error messages. */
const requestParsers = new Map<string, RequestParser>([
  [
    'authenticateV2',
    (fields) => ({ type: 'authentication', request: parseAuthentication(fields) }),
  ],
  ['handshakePayload', parseRegistration],
  ['registerHandshakeInitRequest', parseRegistration],
  [
    'ecashCredential',
    (fields) => {
      // Clients send the nonce as either `iv` or `nonce`.
      const named = { ...fields, iv: fields.iv ?? fields.nonce }
      const ciphertext = readByteArrayField(named, 'enc_credential')
      return { type: 'credential', ciphertext, nonce: readByteArrayField(named, 'iv') }
    },
  ],
  [
    'upgradeModeJWT',
    (fields) => {
      requireFields(fields, ['token'])
      return { type: 'upgradeToken' }
    },
  ],
  ['claimFreeTestnetBandwidth', () => ({ type: 'bandwidthClaim' })],
  [
    'encryptedRequest',
    (fields) => ({
      type: 'encrypted',
      ciphertext: readByteArrayField(fields, 'ciphertext'),
      nonce: readByteArrayField(fields, 'nonce'),
    }),
  ],
  ['supportedProtocol', () => ({ type: 'supportedProtocol' })],
  [
    'authenticate',
    (fields) => {
      requireFields(fields, ['address', 'enc_address', 'iv'])
      return { type: 'oldAuthentication' }
    },
  ],
  ['bandwidthCredential', parseOldCredential],
  ['bandwidthCredentialV2', parseOldCredential],
])

const knownTypes = [...requestParsers.keys()].map((name) => `\`${name}\``).join(', ')

/**
 * Parses a text frame as strictly as a real gateway: the type must be known, and all its fields present.
 * @throws RequestError
 */
export function parseClientRequest(text: string): ClientRequest {
  const fields = parseObject(text)
  const { type } = fields
  if (type === undefined) throw new RequestError('missing field `type`')
  if (typeof type !== 'string') throw new RequestError('expected variant identifier')
  const read = requestParsers.get(type)
  if (read === undefined) {
    throw new RequestError(`unknown variant \`${type}\`, expected one of ${knownTypes}`)
  }
  return read(fields)
}

/** A client's message during a handshake. Only these two kinds count there, and all other frames are ignored. */
export type HandshakeMessage =
  | { readonly type: 'payload'; readonly data: Buffer }
  | { readonly type: 'error'; readonly message: string }

export function parseHandshakeMessage(text: string): HandshakeMessage | undefined {
  try {
    const fields = parseObject(text)
    if (fields.type === 'handshakePayload') {
      return { type: 'payload', data: readByteArrayField(fields, 'data') }
    }
    if (fields.type !== 'handshakeError' || typeof fields.message !== 'string') return undefined
    return { type: 'error', message: fields.message }
  } catch (error) {
    if (!(error instanceof RequestError)) throw error
    return undefined
  }
}

function parseRegistration(fields: RequestFields): ClientRequest {
  const protocol = readUint8Field(fields, 'protocol_version', 0)
  return { type: 'registration', protocol, data: readByteArrayField(fields, 'data') }
}

function parseOldCredential(fields: RequestFields): ClientRequest {
  requireFields(fields, ['enc_credential', 'iv'])
  return { type: 'oldCredential' }
}

function parseObject(text: string): RequestFields {
  let value: unknown
  try {
    value = JSON.parse(text)
  } catch {
    throw new RequestError('expected JSON')
  }
  if (typeof value !== 'object' || value === null || Array.isArray(value)) {
    throw new RequestError('expected a JSON object')
  }
  return value as RequestFields
}
