/** The responses that nodes send to clients, including unsolicited pushes. See docs/protocol/requests.md, "Frames". */

import { uint64BigEndianBytes } from '../basics/bytes.js'
import { truncateEnd } from '../basics/truncate.js'
import {
  decodeCanonical,
  encode,
  expectLength,
  expectPresent,
  expectTimestampMs,
} from '../codec.js'
import { type RefusalCode, RefusedError, refusalCodeFromWire, refusalKinds } from '../errors.js'
import { readExtensions, writeExtensions } from '../extensions.js'
import {
  hashBytes,
  lookupNamesMax,
  refusalMessageLengthMax,
  requestIdBytes,
  responseBytesMax,
} from '../limits.js'
import {
  type CertifiedManifest,
  certifiedManifestToWire,
  readCertifiedManifest,
} from '../members/manifest.js'
import { type Presence, presenceToWire, readPresence } from '../members/presence.js'
import { absenceToWire, readAbsence, type SignedNameAbsence } from '../names/absence.js'
import { type Certificate, certificateToWire, readCertificate } from '../names/certificate.js'
import { expectNormalName } from '../names/names.js'
import type { Reason } from '../reasons.js'
import * as wire from '../wire.js'
import {
  type ContactTokensAnswer,
  contactTokensAnswerToWire,
  readContactTokensAnswer,
} from './contact-tokens.js'
import { type FileResponseBody, fileResponseToWire, readFileResponse } from './files.js'
import { addVersionByte, expectChallengeLength, stripVersionByte } from './framing.js'
import {
  type InvitationResponseBody,
  invitationResponseToWire,
  readInvitationResponse,
} from './invitations.js'
import { type MessageResponseBody, messageResponseToWire, readMessageResponse } from './messages.js'
import { type PollResponseBody, pollResponseToWire, readPollResponse } from './polls.js'
import { type PushResponseBody, pushResponseToWire, readPushResponse } from './push.js'
import { decodeQueuePosition, positionExtension } from './queue-position.js'
import { type RecordsAnswer, recordsExtension } from './records.js'
import {
  decodeRefusalReason,
  encodeRefusalReason,
  reasonExtension,
  requestExtensionTypes,
} from './refusal-reasons.js'

export interface ServiceLimits {
  readonly requestBytesMax: number
  /** The rate limit for each sender tag. */
  readonly requestsPerMinute: number
  readonly sessionSeconds: number
}

export interface HelloChallenges {
  readonly register: Uint8Array
  readonly login: Uint8Array
}

export interface Refusal {
  readonly code: RefusalCode
  readonly sentence: string
  /** Whether sending the same bytes again may succeed, after `retryAfterMs`. */
  readonly retry: boolean
  readonly retryAfterMs: number
  /** The code and parameters of `sentence`. Older nodes send none, and `code` says enough about many refusals. */
  readonly reason?: Reason
}

export type RegisterOutcome =
  | { readonly outcome: 'certified'; readonly certificate: Certificate }
  | { readonly outcome: 'pending'; readonly id: Uint8Array }
  | { readonly outcome: 'taken'; readonly certificate: Certificate }

/**
 * The result of looking up one name.
 *
 * A node that has not settled in its epoch may lack earlier certificates. It then signs no absence, and the certificate
 * that it returns may be outdated. A certificate therefore comes with the node's epoch and whether the node has settled
 * in it. Otherwise a stale registration could pass as the newest (docs/protocol/names.md, "Asking a quorum").
 *
 * These two fields are unsigned, because a signature would add nothing for the client. Only the mixnet address that was
 * asked knows the request id, and the response comes through the client's own reply block, so only the holder of that
 * address can have sent it. A signed presence binds the address to one node key, so a quorum of responses does come
 * from a quorum of members. A signature would only convince third parties, and of nothing that a dishonest node could
 * not sign as well. Nor would it fit: its 66 bytes and the largest certificate of a federation of four exceed one reply
 * packet.
 */
export type LookupOutcome =
  | {
      readonly outcome: 'found'
      readonly certificate: Certificate
      /** The epoch of the newest manifest that the node knows. */
      readonly epoch: number
      readonly settled: boolean
      /**
       * The unverified proof of the name's suspension or of its lifting, which `openNameOrder` opens. Undefined unless
       * the request has `withOrders` and the node knows an order about the name.
       */
      readonly order?: Uint8Array | undefined
      /** The unverified NameProof against the response's checkpoint, which `verifyNameProof` checks. */
      readonly proof?: Uint8Array | undefined
      /** The unverified proof that the checkpoint includes a certificate of a closed epoch. */
      readonly inclusion?: Uint8Array | undefined
    }
  | {
      readonly outcome: 'absent'
      readonly absence: SignedNameAbsence
      readonly proof?: Uint8Array | undefined
    }
  /** The node has precommitted the registration with this id, or is locked on it. */
  | { readonly outcome: 'pending'; readonly id: Uint8Array; readonly epoch: number }

export type ResponseBody =
  | {
      readonly kind: 'hello'
      readonly version: number
      readonly manifests: readonly CertifiedManifest[]
      /** Whether more manifests follow. The client then asks again with the last epoch that it received. */
      readonly more: boolean
      readonly limits: ServiceLimits
      readonly timeMs: number
      readonly self: Presence
      /** Challenges for the sender of the Hello, from `quickLoginVersion` on. */
      readonly challenges?: HelloChallenges | undefined
      /** The name that receives reports of abuse, according to this node's operator. From `reportsVersion` on. */
      readonly reportsTo?: string | undefined
      /** The id of the newest recovery record in the node's chain, if there is one. From `recoveryVersion` on. */
      readonly recoveryId?: Uint8Array | undefined
      /** The types of extensions that the node knows. From `extensionsVersion` on. */
      readonly extensionTypes?: readonly number[] | undefined
    }
  | {
      readonly kind: 'presence'
      /** The presences, sorted by node key. */
      readonly nodes: readonly Presence[]
      /** Whether more presences follow. The client then asks again with the last node key that it received. */
      readonly more: boolean
    }
  | {
      readonly kind: 'labels'
      /** Unverified proofs, sorted by node key, which `openMemberLabel` opens. */
      readonly labels: readonly Uint8Array[]
      /** Whether more labels follow. The client then asks again with the last node key that it received. */
      readonly more: boolean
    }
  | {
      readonly kind: 'challenge'
      readonly challenge: Uint8Array
      readonly validMs: number
      readonly admissionBits: number
    }
  | ({ readonly kind: 'register' } & RegisterOutcome)
  | ({
      readonly kind: 'lookup'
      /**
       * The outcomes for the further names in the request, in the same order and as many as fit. Undefined if there are
       * none.
       */
      readonly more?: readonly LookupOutcome[] | undefined
      /** The node's newest checkpoint, unverified, if it has one and the request has `withProofs`. */
      readonly checkpoint?: Uint8Array | undefined
    } & LookupOutcome)
  | {
      readonly kind: 'login'
      readonly waiting: number
      readonly sessionSeconds: number
      /** The answer to the contact tokens in the login, unless it had none or the node refused them. */
      readonly contactTokens?: ContactTokensAnswer | undefined
      /** The position of the last envelope that has entered the device's queue, or 0 without a queue, if the login asked. */
      readonly lastPosition?: number | undefined
    }
  | { readonly kind: 'logout' }
  | { readonly kind: 'ping'; readonly timeMs: number; readonly sessionSeconds: number }
  | ({ readonly kind: 'refusal' } & Refusal)
  | { readonly kind: 'decided'; readonly certificate: Certificate }
  | { readonly kind: 'expiring'; readonly sessionSeconds: number }
  | MessageResponseBody
  | FileResponseBody
  | PushResponseBody
  | InvitationResponseBody
  | PollResponseBody
  | RecordsAnswer

export interface Response {
  /** The id of the request that this answers. Undefined for a push (`decided`, `expiring`, `arrived`). */
  readonly requestId: Uint8Array | undefined
  readonly body: ResponseBody
}

export function encodeResponse({ requestId, body }: Response): Uint8Array {
  const reason = body.kind === 'refusal' ? body.reason : undefined
  const position = body.kind === 'login' ? body.lastPosition : undefined
  return addVersionByte(
    encode(wire.Response, {
      requestId: requestId ?? new Uint8Array(),
      ...responseBodyToWire(body),
      extensions: writeExtensions([
        [reasonExtension, reason && encodeRefusalReason(reason)],
        [positionExtension, position === undefined ? undefined : uint64BigEndianBytes(position)],
        [recordsExtension, body.kind === 'records' ? body.stored : undefined],
      ]),
    }),
  )
}

function responseBodyToWire(body: ResponseBody): Omit<wire.Response.$Properties, 'requestId'> {
  switch (body.kind) {
    case 'hello': {
      const { version, manifests, more, limits, timeMs, self, challenges, reportsTo } = body
      return {
        hello: {
          version,
          manifests: manifests.map(certifiedManifestToWire),
          more,
          limits,
          timeMs,
          self: presenceToWire(self),
          ...(challenges && { challenges }),
          ...(reportsTo && { reportsTo }),
          ...(body.recoveryId && { recoveryId: body.recoveryId }),
          extensionTypes: [...(body.extensionTypes ?? [])],
        },
      }
    }
    case 'presence':
      return { presence: { nodes: body.nodes.map(presenceToWire), more: body.more } }
    case 'labels':
      return { labels: { labels: [...body.labels], more: body.more } }
    case 'challenge': {
      const { challenge, validMs, admissionBits } = body
      return { challenge: { challenge, validMs, admissionBits } }
    }
    case 'register':
      return { register: registerOutcomeToWire(body) }
    case 'lookup':
      return {
        lookup: {
          ...lookupOutcomeToWire(body),
          ...(body.more && { more: body.more.map(lookupOutcomeToWire) }),
          ...(body.checkpoint && { checkpoint: body.checkpoint }),
        },
      }
    case 'login': {
      const { waiting, sessionSeconds, contactTokens } = body
      const contactWords = contactTokens && contactTokensAnswerToWire(contactTokens)
      return { login: { waiting, sessionSeconds, ...(contactWords && { contactWords }) } }
    }
    case 'logout':
      return { logout: {} }
    case 'records':
      return {}
    case 'ping':
      return { ping: { timeMs: body.timeMs, sessionSeconds: body.sessionSeconds } }
    case 'refusal':
      return { refusal: refusalToWire(body) }
    case 'decided':
      return { decided: { certificate: certificateToWire(body.certificate) } }
    case 'expiring':
      return { expiring: { sessionSeconds: body.sessionSeconds } }
    case 'shelve':
    case 'take-piece':
    case 'shelf-state':
      return fileResponseToWire(body)
    case 'ring-key':
    case 'leave-push-address':
    case 'leave-ring-number':
      return pushResponseToWire(body)
    case 'vouch':
    case 'leave-invitations':
      return invitationResponseToWire(body)
    case 'open-poll':
    case 'keep-poll':
    case 'read-poll':
    case 'draw-ballot':
    case 'sign-ticket':
    case 'cast-ballot':
    case 'read-ballots':
      return pollResponseToWire(body)
    default:
      return messageResponseToWire(body)
  }
}

export function refusalToWire(message: Refusal): wire.Refusal.$Properties {
  const { code, sentence, retry, retryAfterMs } = message
  return { code: refusalKinds[code].wire, sentence, retry, retryAfterMs }
}

function registerOutcomeToWire(body: RegisterOutcome): wire.RegisterAnswer.$Properties {
  if (body.outcome === 'pending') return { pending: { id: body.id } }
  return { [body.outcome]: certificateToWire(body.certificate) }
}

function lookupOutcomeToWire(body: LookupOutcome): wire.LookupOutcome.$Properties {
  if (body.outcome === 'pending') return { pending: { id: body.id }, epoch: body.epoch }
  const proof = body.proof && { proof: body.proof }
  if (body.outcome === 'absent') return { absence: absenceToWire(body.absence), ...proof }
  const { certificate, epoch, settled, order, inclusion } = body
  return {
    certificate: certificateToWire(certificate),
    epoch,
    settled,
    ...(order && { order }),
    ...proof,
    ...(inclusion && { inclusion }),
  }
}

/** Extracts the request id from a response that may otherwise be malformed. Returns undefined if no id can be read. */
export function requestIdOfResponse(bytes: Uint8Array): Uint8Array | undefined {
  try {
    const { requestId } = wire.Response.decode(bytes.subarray(1))
    return requestId.length === requestIdBytes ? requestId : undefined
  } catch {
    return undefined
  }
}

/**
 * Decodes a response frame.
 * @throws RefusedError `unsupported-version`, `oversized`, `malformed`, and the errors of the nested messages' decoders
 */
export function decodeResponse(bytes: Uint8Array): Response {
  if (bytes.length > responseBytesMax) {
    throw new RefusedError('oversized', `A response has at most ${responseBytesMax} bytes.`)
  }
  const message = decodeCanonical(
    wire.Response,
    stripVersionByte(bytes),
    responseBytesMax,
    'Response',
  )
  return {
    requestId:
      message.requestId.length === 0
        ? undefined
        : expectLength(message.requestId, requestIdBytes, 'Request id'),
    body: readResponseBody(message),
  }
}

function readResponseBody(message: wire.Response): ResponseBody {
  const extensions = readExtensions(message.extensions, requestExtensionTypes, 'Response')
  if (message.hello) return readHelloAnswer(message.hello)
  if (message.presence) {
    const { nodes, more } = message.presence
    return { kind: 'presence', nodes: (nodes ?? []).map(readPresence), more: more ?? false }
  }
  if (message.labels) {
    const { labels, more } = message.labels
    return { kind: 'labels', labels: labels ?? [], more: more ?? false }
  }
  if (message.challenge) {
    return {
      kind: 'challenge',
      challenge: expectChallengeLength(message.challenge.challenge),
      validMs: message.challenge.validMs ?? 0,
      admissionBits: message.challenge.admissionBits ?? 0,
    }
  }
  if (message.register) return { kind: 'register', ...readRegisterOutcome(message.register) }
  if (message.lookup) return readLookupAnswer(message.lookup)
  if (message.login) {
    const { waiting, sessionSeconds, contactWords } = message.login
    const position = extensions.get(positionExtension)
    return {
      kind: 'login',
      waiting: waiting ?? 0,
      sessionSeconds: sessionSeconds ?? 0,
      ...(contactWords && { contactTokens: readContactTokensAnswer(contactWords) }),
      ...(position && { lastPosition: decodeQueuePosition(position) }),
    }
  }
  if (message.logout) return { kind: 'logout' }
  if (message.ping) {
    const { timeMs, sessionSeconds } = message.ping
    return {
      kind: 'ping',
      timeMs: expectTimestampMs(timeMs, 'Time'),
      sessionSeconds: sessionSeconds ?? 0,
    }
  }
  if (message.refusal) {
    const reason = readSafeReason(extensions.get(reasonExtension))
    return { kind: 'refusal', ...readRefusal(message.refusal), ...(reason && { reason }) }
  }
  if (message.decided) {
    return { kind: 'decided', certificate: readCertificate(message.decided.certificate) }
  }
  if (message.expiring)
    return { kind: 'expiring', sessionSeconds: message.expiring.sessionSeconds ?? 0 }
  const body =
    readMessageResponse(message) ??
    readFileResponse(message) ??
    readPushResponse(message) ??
    readInvitationResponse(message) ??
    readPollResponse(message)
  if (body !== undefined) return body
  const stored = extensions.get(recordsExtension)
  if (stored) return { kind: 'records', stored: Uint8Array.from(stored) }
  throw new RefusedError('malformed', 'A response says something.')
}

function readHelloAnswer(message: wire.HelloAnswer.$Properties): ResponseBody {
  const limits = expectPresent(message.limits, 'Service limits')
  return {
    kind: 'hello',
    version: message.version ?? 0,
    manifests: (message.manifests ?? []).map(readCertifiedManifest),
    more: message.more ?? false,
    limits: {
      requestBytesMax: limits.requestBytesMax ?? 0,
      requestsPerMinute: limits.requestsPerMinute ?? 0,
      sessionSeconds: limits.sessionSeconds ?? 0,
    },
    timeMs: expectTimestampMs(message.timeMs, 'Time'),
    self: readPresence(message.self),
    ...(message.challenges && {
      challenges: {
        register: expectChallengeLength(message.challenges.register),
        login: expectChallengeLength(message.challenges.login),
      },
    }),
    ...(message.reportsTo && { reportsTo: expectNormalName(message.reportsTo) }),
    ...(message.recoveryId?.length && {
      recoveryId: expectLength(message.recoveryId, hashBytes, 'Recovery id'),
    }),
    ...(message.extensionTypes?.length && { extensionTypes: message.extensionTypes }),
  }
}

function readRegisterOutcome(message: wire.RegisterAnswer.$Properties): RegisterOutcome {
  if (message.certified)
    return { outcome: 'certified', certificate: readCertificate(message.certified) }
  if (message.taken) return { outcome: 'taken', certificate: readCertificate(message.taken) }
  return { outcome: 'pending', id: readPendingId(message.pending) }
}

function readLookupAnswer(message: wire.LookupAnswer.$Properties): ResponseBody {
  const checkpoint = message.checkpoint?.length ? message.checkpoint : undefined
  const first = { ...readLookupOutcome(message), ...(checkpoint && { checkpoint }) }
  const more = message.more ?? []
  if (more.length >= lookupNamesMax) {
    throw new RefusedError('malformed', `A Lookup has at most ${lookupNamesMax} outcomes.`)
  }
  if (more.length === 0) return { kind: 'lookup', ...first }
  return { kind: 'lookup', ...first, more: more.map(readLookupOutcome) }
}

function readLookupOutcome(message: wire.LookupOutcome.$Properties): LookupOutcome {
  const epoch = message.epoch ?? 0
  const settled = message.settled ?? false
  const order = message.order?.length ? message.order : undefined
  const proof = message.proof?.length ? { proof: message.proof } : undefined
  const inclusion = message.inclusion?.length ? { inclusion: message.inclusion } : undefined
  if (inclusion && !(message.certificate && proof))
    throw new RefusedError('malformed', 'An inclusion needs a certificate and a proof.')
  if (message.certificate) {
    const certificate = readCertificate(message.certificate)
    return {
      outcome: 'found',
      certificate,
      epoch,
      settled,
      ...(order && { order }),
      ...proof,
      ...inclusion,
    }
  }
  if (settled || order) {
    throw new RefusedError('malformed', 'Only a certificate comes with `settled` or an order.')
  }
  if (message.absence && epoch !== 0) {
    throw new RefusedError('malformed', 'An absence names its epoch itself.')
  }
  if (message.absence) return { outcome: 'absent', absence: readAbsence(message.absence), ...proof }
  if (proof) throw new RefusedError('malformed', 'A pending name has no proof.')
  return { outcome: 'pending', id: readPendingId(message.pending), epoch }
}

function readPendingId(message: wire.Pending.$Properties | null | undefined): Uint8Array {
  const { id } = expectPresent(message, 'Outcome')
  return expectLength(id ?? new Uint8Array(), hashBytes, 'Pending id')
}

/**
 * Matches characters that move the cursor, colour a terminal, break a line or change the writing direction. They are
 * forbidden in a refusal's message, which may quote untrusted input.
 */
const unsafeCharacters = /[\p{Cc}\p{Cf}\p{Zl}\p{Zp}]/u

/**
 * Converts a refusal from its wire form, in which `sentence` is the error message.
 * @throws RefusedError `malformed`
 */
export function readRefusal(message: wire.Refusal.$Properties): Refusal {
  const sentence = message.sentence ?? ''
  if (sentence.length > refusalMessageLengthMax || sentence.search(unsafeCharacters) !== -1) {
    throw new RefusedError('malformed', 'A refusal is one sentence.')
  }
  return {
    code: expectPresent(refusalCodeFromWire(message.code ?? 0), 'Refusal code'),
    sentence,
    retry: message.retry ?? false,
    retryAfterMs: message.retryAfterMs ?? 0,
  }
}

function readSafeReason(bytes: Uint8Array | undefined): Reason | undefined {
  const reason = bytes && decodeRefusalReason(bytes)
  if (reason && unsafeCharacters.test(Object.values(reason).join()))
    throw new RefusedError('malformed', 'A reason has control characters.')
  return reason
}

/** Converts an error to a refusal that can be sent. Its message is truncated, and made safe to display. */
export function toSendableRefusal(error: RefusedError): Refusal {
  return {
    code: error.code,
    sentence: sanitizeRefusalMessage(error.message),
    retry: error.retry,
    retryAfterMs: error.retryAfterMs,
  }
}

function sanitizeRefusalMessage(sentence: string): string {
  const plain = sentence.replace(new RegExp(unsafeCharacters, 'gu'), '?')
  // Drop a trailing half of a surrogate pair. It is not valid text, so the receiver would refuse it.
  return truncateEnd(plain, refusalMessageLengthMax)
}
