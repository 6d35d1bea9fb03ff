/**
 * The requests that clients send to nodes. Their responses are in responses.ts. A frame is a version byte followed by
 * the canonical encoding of a Request or Response. See docs/protocol/requests.md, "Frames".
 */

import { asciiBytes } from '../basics/bytes.js'
import { decodeCanonical, encode, expectLength, expectPresent } from '../codec.js'
import { RefusedError } from '../errors.js'
import { readExtensions, writeExtensions } from '../extensions.js'
import {
  lookupNamesMax,
  nodeKeyBytes,
  ownerKeyBytes,
  requestBytesMax,
  requestIdBytes,
  signatureBytes,
  smallRequestBytesMax,
  versionsMax,
} from '../limits.js'
import { decodeVoucher, encodeVoucher, type Voucher } from '../members/voucher.js'
import { expectNormalName } from '../names/names.js'
import { type Registration, readRegistration, registrationToWire } from '../names/registration.js'
import { domainSeparatedBytes } from '../signatures/domains.js'
import * as wire from '../wire.js'
import { type ContactToken, contactTokensToWire, readContactTokens } from './contact-tokens.js'
import { type FileRequestBody, fileRequestToWire, readFileRequest } from './files.js'
import { addVersionByte, expectChallengeLength, stripVersionByte } from './framing.js'
import {
  type InvitationRequestBody,
  invitationRequestToWire,
  readInvitationRequest,
} from './invitations.js'
import { welcomeExtension } from './kept-welcomes.js'
import { type MessageRequestBody, messageRequestToWire, readMessageRequest } from './messages.js'
import { type PollRequestBody, pollRequestToWire, readPollRequest } from './polls.js'
import { type PushRequestBody, pushRequestToWire, readPushRequest } from './push.js'
import { positionExtension } from './queue-position.js'
import {
  decodeRecordsRequest,
  encodeRecordsRequest,
  type RecordsRequest,
  recordsExtension,
  recordsRequestBytesMax,
} from './records.js'
import { reasonExtension, requestExtensionTypes } from './refusal-reasons.js'

export * from './files.js'
// Re-exported because code that uses requests also uses responses.
export { protocolVersion } from './framing.js'
export * from './invitations.js'
export * from './messages.js'
export * from './polls.js'
export * from './push.js'
export * from './responses.js'
export * from './versions.js'

export type Purpose = 'register' | 'login' | 'logout'
const purposes: readonly (Purpose | undefined)[] = [undefined, 'register', 'login', 'logout']

/** Proves possession of a device key, for login and logout. */
export interface DeviceProof {
  readonly name: string
  readonly device: Uint8Array
  readonly challenge: Uint8Array
  readonly signature: Uint8Array
}

export type RequestBody =
  | {
      readonly kind: 'hello'
      readonly versions: readonly number[]
      readonly knownEpoch?: number | undefined
    }
  | {
      /** Asks for the labels of the members. The node must support `ordersVersion`. */
      readonly kind: 'labels'
      /** The last node key of the previous page. Undefined for the first page. */
      readonly after?: Uint8Array | undefined
    }
  | {
      readonly kind: 'presence'
      /** The last node key of the previous page. Undefined for the first page. */
      readonly after?: Uint8Array | undefined
    }
  | { readonly kind: 'challenge'; readonly purpose: Purpose }
  | {
      readonly kind: 'register'
      readonly registration: Registration
      readonly challenge: Uint8Array
      readonly signature: Uint8Array
      /** Sent only where names are by invitation, because older nodes refuse a request with this field. */
      readonly voucher?: Voucher | undefined
    }
  | {
      readonly kind: 'lookup'
      readonly name: string
      /**
       * Further names to look up, all different, or undefined if there are none. The node answers as many as fit into
       * its response.
       */
      readonly more?: readonly string[] | undefined
      /** Asks for the names' suspensions and lifts. The node must support `ordersVersion`. */
      readonly withOrders?: boolean | undefined
      /** Asks for the orders too, and for a checkpoint with proofs. The node must support `checkpointsVersion`. */
      readonly withProofs?: boolean | undefined
      /** Extends `withProofs` to the inclusion of certificates. The node must support `inclusionVersion`. */
      readonly withInclusion?: boolean | undefined
    }
  | ({
      readonly kind: 'login'
      /** Contact tokens to exchange as in a `contact-words` request. The node must support `quickLoginVersion`. */
      readonly contactTokens?: readonly ContactToken[] | undefined
      /** Asks for the last position of the device's queue. The node must have listed `positionExtension`. */
      readonly wantsPosition?: boolean | undefined
    } & DeviceProof)
  | ({ readonly kind: 'logout' } & DeviceProof)
  | { readonly kind: 'ping' }
  | MessageRequestBody
  | FileRequestBody
  | PushRequestBody
  | InvitationRequestBody
  | PollRequestBody
  | RecordsRequest

export interface Request {
  /** The request id, 16 random bytes. A retry reuses the id, and gets the same response. */
  readonly id: Uint8Array
  readonly body: RequestBody
  /** Asks for the reason of a refusal. The node must have listed `reasonExtension`. */
  readonly wantsReason?: boolean | undefined
}

// ---------------------------------------------------------------- signatures that answer challenges

/**
 * Returns the bytes that the owner key signs for a Register request: the federation id, node key, challenge and
 * registration id.
 */
export function registerSigningBytes(
  federationId: Uint8Array,
  nodeKey: Uint8Array,
  challenge: Uint8Array,
  registrationId: Uint8Array,
): Uint8Array {
  return domainSeparatedBytes(
    'register',
    federationId,
    nodeKey,
    Uint8Array.of(challenge.length),
    challenge,
    registrationId,
  )
}

/**
 * Returns the bytes that the device key signs to log in or out: the federation id, node key, name, device key and
 * challenge.
 */
export function sessionSigningBytes(
  purpose: 'login' | 'logout',
  federationId: Uint8Array,
  nodeKey: Uint8Array,
  { name, device, challenge }: Omit<DeviceProof, 'signature'>,
): Uint8Array {
  const nameBytes = asciiBytes(name)
  return domainSeparatedBytes(
    purpose,
    federationId,
    nodeKey,
    Uint8Array.of(nameBytes.length),
    nameBytes,
    device,
    Uint8Array.of(challenge.length),
    challenge,
  )
}

// ---------------------------------------------------------------- requests

export function encodeRequest({ id, body, wantsReason }: Request): Uint8Array {
  const extensions = writeExtensions([
    [reasonExtension, wantsReason ? new Uint8Array() : undefined],
    [positionExtension, body.kind === 'login' && body.wantsPosition ? new Uint8Array() : undefined],
    [welcomeExtension, body.kind === 'send' && body.isLasting ? new Uint8Array() : undefined],
    [recordsExtension, body.kind === 'records' ? encodeRecordsRequest(body) : undefined],
  ])
  return addVersionByte(encode(wire.Request, { id, ...requestBodyToWire(body), extensions }))
}

function requestBodyToWire(body: RequestBody): Omit<wire.Request.$Properties, 'id'> {
  switch (body.kind) {
    case 'hello': {
      const { versions, knownEpoch } = body
      return {
        hello: { versions: [...versions], ...(knownEpoch === undefined ? {} : { knownEpoch }) },
      }
    }
    case 'presence':
    case 'labels':
      return { [body.kind]: { after: body.after ?? new Uint8Array() } }
    case 'challenge':
      return { challenge: { purpose: purposes.indexOf(body.purpose) } }
    case 'register': {
      const { challenge, signature, voucher } = body
      const registration = registrationToWire(body.registration)
      const vouched = voucher && { voucher: encodeVoucher(voucher) }
      return { register: { registration, challenge, signature, ...vouched } }
    }
    case 'lookup': {
      const {
        name,
        more = [],
        withOrders = false,
        withProofs = false,
        withInclusion = false,
      } = body
      return { lookup: { names: [name, ...more], withOrders, withProofs, withInclusion } }
    }
    case 'login': {
      const contactWords = body.contactTokens && { words: contactTokensToWire(body.contactTokens) }
      return { login: { ...deviceProofToWire(body), ...(contactWords && { contactWords }) } }
    }
    case 'logout':
      return { logout: deviceProofToWire(body) }
    case 'records':
      return {}
    case 'ping':
      return { ping: {} }
    case 'shelve':
    case 'take-piece':
    case 'shelf-state':
      return fileRequestToWire(body)
    case 'ring-key':
    case 'leave-push-address':
    case 'leave-ring-number':
      return pushRequestToWire(body)
    case 'vouch':
    case 'leave-invitations':
      return invitationRequestToWire(body)
    case 'open-poll':
    case 'keep-poll':
    case 'read-poll':
    case 'draw-ballot':
    case 'sign-ticket':
    case 'cast-ballot':
    case 'read-ballots':
      return pollRequestToWire(body)
    default:
      return messageRequestToWire(body)
  }
}

function deviceProofToWire({ name, device, challenge, signature }: DeviceProof): DeviceProof {
  return { name, device, challenge, signature }
}

/**
 * Extracts the id from a request that may otherwise be malformed, so that the client can match the refusal to its
 * request. Returns undefined if not even the id can be read.
 */
export function tryExtractRequestId(bytes: Uint8Array): Uint8Array | undefined {
  try {
    const { id } = wire.Request.decode(bytes.subarray(1))
    return id.length === requestIdBytes ? id : undefined
  } catch {
    return undefined
  }
}

/**
 * Decodes a request frame.
 * @throws RefusedError `unsupported-version`, `oversized`, `malformed`, and the errors of `readRegistration`
 */
export function decodeRequest(bytes: Uint8Array): Request {
  if (bytes.length > requestBytesMax) {
    throw new RefusedError('oversized', `A request has at most ${requestBytesMax} bytes.`)
  }
  const message = decodeCanonical(wire.Request, stripVersionByte(bytes), requestBytesMax, 'Request')
  const isLarge =
    message.send ||
    message.publishKeyPackages ||
    message.shelve ||
    message.openPoll ||
    message.keepPoll
  const bytesMax = message.body ? smallRequestBytesMax : recordsRequestBytesMax
  if (!isLarge && bytes.length > bytesMax) {
    const reason = `A request of its kind has at most ${bytesMax} bytes.`
    throw new RefusedError('oversized', reason)
  }
  const id = expectLength(message.id, requestIdBytes, 'Request id')
  const extensions = readExtensions(message.extensions, requestExtensionTypes, 'Request')
  const wantsReason = extensions.has(reasonExtension)
  const records = extensions.get(recordsExtension)
  if (records && message.body)
    throw new RefusedError('malformed', 'A request for records has no other body.')
  let body = records ? decodeRecordsRequest(records) : readRequestBody(message)
  if (body.kind === 'login' && extensions.has(positionExtension))
    body = { ...body, wantsPosition: true }
  if (body.kind === 'send' && extensions.has(welcomeExtension)) body = { ...body, isLasting: true }
  return { id, body, ...(wantsReason && { wantsReason }) }
}

function readRequestBody(message: wire.Request): RequestBody {
  if (message.hello) {
    const { versions, knownEpoch } = message.hello
    return {
      kind: 'hello',
      versions: readHelloVersions(versions),
      knownEpoch: knownEpoch ?? undefined,
    }
  }
  const page = message.presence ?? message.labels
  if (page) {
    const { after } = page
    return {
      kind: message.presence ? 'presence' : 'labels',
      after: after?.length ? expectLength(after, nodeKeyBytes, 'Node key') : undefined,
    }
  }
  if (message.challenge) {
    const purpose = purposes[message.challenge.purpose ?? 0]
    return { kind: 'challenge', purpose: expectPresent(purpose, 'Purpose of a challenge') }
  }
  if (message.register) {
    return {
      kind: 'register',
      registration: readRegistration(message.register.registration),
      challenge: expectChallengeLength(message.register.challenge),
      signature: expectLength(
        message.register.signature ?? new Uint8Array(),
        signatureBytes,
        'Signature',
      ),
      ...(message.register.voucher?.length && { voucher: decodeVoucher(message.register.voucher) }),
    }
  }
  if (message.lookup) {
    const { names, withOrders, withProofs, withInclusion } = message.lookup
    return {
      kind: 'lookup',
      ...readLookupNames(names),
      ...(withOrders && { withOrders }),
      ...(withProofs && { withProofs }),
      ...(withInclusion && { withInclusion }),
    }
  }
  if (message.login) {
    const { contactWords } = message.login
    return {
      kind: 'login',
      ...readDeviceProof(message.login),
      ...(contactWords && { contactTokens: readContactTokens(contactWords.words) }),
    }
  }
  if (message.logout) return { kind: 'logout', ...readDeviceProof(message.logout) }
  if (message.ping) return { kind: 'ping' }
  const body =
    readMessageRequest(message) ??
    readFileRequest(message) ??
    readPushRequest(message) ??
    readInvitationRequest(message) ??
    readPollRequest(message)
  if (body !== undefined) return body
  throw new RefusedError('malformed', 'A request asks for something.')
}

function readHelloVersions(versions: readonly number[] | null | undefined): readonly number[] {
  const read = versions ?? []
  if (read.length < 1 || read.length > versionsMax) {
    throw new RefusedError('malformed', `A Hello names 1 to ${versionsMax} versions.`)
  }
  if (read.some((version, i) => i > 0 && version <= (read[i - 1] ?? 0))) {
    throw new RefusedError('malformed', 'The versions of a Hello rise.')
  }
  return read
}

function readLookupNames(names: readonly string[] | null | undefined) {
  const all = names ?? []
  const [name = '', ...more] = all
  if (all.length > lookupNamesMax) {
    throw new RefusedError('malformed', `A Lookup is about 1 to ${lookupNamesMax} names.`)
  }
  if (new Set(all).size < all.length) {
    throw new RefusedError('malformed', 'The names of a Lookup differ.')
  }
  const first = expectNormalName(name)
  return more.length === 0 ? { name: first } : { name: first, more: more.map(expectNormalName) }
}

function readDeviceProof(message: wire.LoginRequest.$Properties): DeviceProof {
  return {
    name: expectNormalName(message.name ?? ''),
    device: expectLength(message.device ?? new Uint8Array(), ownerKeyBytes, 'Device key'),
    challenge: expectChallengeLength(message.challenge),
    signature: expectLength(message.signature ?? new Uint8Array(), signatureBytes, 'Signature'),
  }
}
