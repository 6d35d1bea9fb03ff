/** Requests and responses for polls and passes. See docs/protocol/polls.md. */
import { concatBytes, uint32BigEndianBytes } from '../basics/bytes.js'
import { expectLength, expectStrictlyAscending } from '../codec.js'
import { quorumSizeOf } from '../decisions/quorum.js'
import { RefusedError } from '../errors.js'
import {
  ballotIdsReadMax,
  ballotsReadMax,
  blsSignatureBytes,
  hashBytes,
  membersMax,
  ownerKeyBytes,
  pollKeysMax,
  signatureBytes,
} from '../limits.js'
import { expectNormalName } from '../names/names.js'
import { type Ballot, ballotToWire, readBallot, readBallotIds } from '../polls/ballot.js'
import {
  decodePollFile,
  decodePollHead,
  type PollFile,
  type PollHead,
  type PollKey,
  pollKeyToWire,
  readPollKey,
} from '../polls/poll-file.js'
import { type TicketAck, type TicketRequest, ticketRequestBytes } from '../polls/ticket-request.js'
import { domainSeparatedBytes } from '../signatures/domains.js'
import type * as wire from '../wire.js'

/**
 * The maximum number of acknowledgements in a request: the largest quorum. More would make it larger than other
 * requests.
 */
const ticketAcksMax = quorumSizeOf(membersMax)

/** Asks a member for its keys for a new poll. Repeating the request returns the same keys. */
export interface OpenPollBody {
  readonly kind: 'open-poll'
  readonly head: PollHead
  /** The signature of the organiser's device over `pollSigningBytes`. */
  readonly signature: Uint8Array
  /** For a pass, the first day whose key is requested. */
  readonly day: number
}

/** Stores the finished poll file at a member, which serves it to all who have its link. */
export interface StorePollBody {
  readonly kind: 'keep-poll'
  readonly file: PollFile
}

export interface ReadPollBody {
  readonly kind: 'read-poll'
  readonly fileHash: Uint8Array
}

/**
 * Asks a member to acknowledge a name's blinded ticket. Repeating the request returns the same acknowledgement, and a
 * different ticket is refused.
 */
export interface RequestTicketBody extends TicketRequest {
  readonly kind: 'draw-ballot'
  /**
   * The first device in the name's registration. If two devices could ask, they could split the members so that neither
   * gets a quorum.
   */
  readonly device: Uint8Array
  /** The signature of that device over `ticketRequestSigningBytes`. */
  readonly signature: Uint8Array
}

/**
 * Asks a member to sign a blinded ticket that a quorum has acknowledged (see `isAcknowledgedByQuorum`). The request
 * needs no further authentication, because only the device that blinded the ticket can use the answer.
 */
export interface SignTicketBody extends TicketRequest {
  readonly kind: 'sign-ticket'
  /** The members' acknowledgements, sorted by member index. `notes` is their wire name. */
  readonly notes: readonly TicketAck[]
  /** Asks for a signature with the receiver's share of this member's key, instead of its own key. */
  readonly absentMember?: number
}

export interface CastBallotBody {
  readonly kind: 'cast-ballot'
  readonly fileHash: Uint8Array
  readonly ballot: Ballot
}

/** Asks a member for a page of its ballots. It is answered only after the poll has ended. */
export interface ReadBallotsBody {
  readonly kind: 'read-ballots'
  readonly fileHash: Uint8Array
  /** The last ballot id of the previous page. Undefined for the first page. */
  readonly after?: Uint8Array | undefined
  readonly count: number
  readonly isIdsOnly: boolean
}

export type PollRequestBody =
  | OpenPollBody
  | StorePollBody
  | ReadPollBody
  | RequestTicketBody
  | SignTicketBody
  | CastBallotBody
  | ReadBallotsBody

export type PollResponseBody =
  /** The member's keys, beginning with the requested day. */
  | { readonly kind: 'open-poll'; readonly keys: readonly PollKey[] }
  | { readonly kind: 'keep-poll' }
  | { readonly kind: 'read-poll'; readonly file: PollFile }
  /** `note` is the signature of the member's `TicketAck`. */
  | { readonly kind: 'draw-ballot'; readonly note: Uint8Array }
  | { readonly kind: 'sign-ticket'; readonly signed: Uint8Array }
  /** `receipt` is the member's signature over `receiptSigningBytes`, which confirms that it has stored the ballot. */
  | { readonly kind: 'cast-ballot'; readonly receipt: Uint8Array }
  | ({ readonly kind: 'read-ballots' } & BallotPage)

export interface BallotPage {
  /** The ballot ids of this page, in ascending order. */
  readonly ids: readonly Uint8Array[]
  /** The ballots with these ids. Empty if only ids were requested. */
  readonly ballots: readonly Ballot[]
  /** The total number of ballots that this member holds. */
  readonly total: number
  /** The member's signature over `ballotListSigningBytes` of all its ballots, not only of this page. */
  readonly signature: Uint8Array
}

/** Returns the bytes that a device signs to request its name's ticket. */
export function ticketRequestSigningBytes(
  body: Omit<RequestTicketBody, 'kind' | 'signature'>,
): Uint8Array {
  return domainSeparatedBytes('draw-ballot', ticketRequestBytes(body), body.device)
}

// ---------------------------------------------------------------- requests, to and from the wire

export function pollRequestToWire(body: PollRequestBody): Omit<wire.Request.$Properties, 'id'> {
  switch (body.kind) {
    case 'open-poll': {
      const { head, signature, day } = body
      return { openPoll: { head: head.bytes, signature, day } }
    }
    case 'keep-poll':
      return { keepPoll: { file: body.file.bytes } }
    case 'read-poll':
      return { readPoll: { fileHash: body.fileHash } }
    case 'draw-ballot': {
      const { kind: _, ...others } = body
      return { drawBallot: others }
    }
    case 'sign-ticket': {
      const { kind: _, notes, ...others } = body
      return { signTicket: { ...others, notes: [...notes] } }
    }
    case 'cast-ballot': {
      const { fileHash, ballot } = body
      return { castBallot: { fileHash, ballot: ballotToWire(ballot) } }
    }
    case 'read-ballots': {
      const { fileHash, after = new Uint8Array(), count, isIdsOnly } = body
      return { readBallots: { fileHash, after, count, isIdsOnly } }
    }
  }
}

/**
 * Converts a poll request from its wire form. Returns undefined for any other kind of request.
 * @throws RefusedError `malformed`, `oversized`, `invalid-name`
 */
export function readPollRequest(message: wire.Request): PollRequestBody | undefined {
  if (message.openPoll) {
    const { head, signature, day } = message.openPoll
    return {
      kind: 'open-poll',
      head: decodePollHead(head ?? new Uint8Array()),
      signature: expectSignatureLength(signature),
      day: day ?? 0,
    }
  }
  if (message.keepPoll) {
    return { kind: 'keep-poll', file: decodePollFile(message.keepPoll.file ?? new Uint8Array()) }
  }
  if (message.readPoll)
    return { kind: 'read-poll', fileHash: expectPollIdLength(message.readPoll.fileHash) }
  if (message.drawBallot) return readRequestTicketBody(message.drawBallot)
  if (message.signTicket) return readSignTicket(message.signTicket)
  if (message.castBallot) {
    const { fileHash, ballot } = message.castBallot
    return {
      kind: 'cast-ballot',
      fileHash: expectPollIdLength(fileHash),
      ballot: readBallot(ballot),
    }
  }
  return message.readBallots ? readReadBallots(message.readBallots) : undefined
}

function readRequestTicketBody(message: wire.DrawBallotRequest.$Properties): RequestTicketBody {
  return {
    kind: 'draw-ballot',
    ...readTicketRequest(message),
    device: expectLength(message.device ?? new Uint8Array(), ownerKeyBytes, 'Device key'),
    signature: expectSignatureLength(message.signature),
  }
}

function readSignTicket(message: wire.SignTicketRequest.$Properties): SignTicketBody {
  const notes = (message.notes ?? []).map(({ member, signature }) => {
    return { member: member ?? 0, signature: expectSignatureLength(signature) }
  })
  expectStrictlyAscending(
    notes,
    ({ member }) => uint32BigEndianBytes(member),
    ticketAcksMax,
    'Notes of a ticket',
  )
  const absentMember = message.absentMember ?? undefined
  return {
    kind: 'sign-ticket',
    ...readTicketRequest(message),
    notes,
    ...(absentMember !== undefined && { absentMember }),
  }
}

function readTicketRequest({
  pollId,
  day,
  name,
  blinded,
}: wire.SignTicketRequest.$Properties): TicketRequest {
  return {
    pollId: expectPollIdLength(pollId),
    day: day ?? 0,
    name: expectNormalName(name ?? ''),
    blinded: expectLength(blinded ?? new Uint8Array(), blsSignatureBytes, 'Blinded ticket'),
  }
}

function readReadBallots(message: wire.ReadBallotsRequest.$Properties): ReadBallotsBody {
  const { fileHash, after, count = 0, isIdsOnly } = message
  const countMax = isIdsOnly ? ballotIdsReadMax : ballotsReadMax
  if (!count || count > countMax) {
    throw new RefusedError('malformed', `1 to ${countMax} ballots are read at once.`)
  }
  return {
    kind: 'read-ballots',
    fileHash: expectPollIdLength(fileHash),
    after: after?.length ? expectPollIdLength(after) : undefined,
    count,
    isIdsOnly: isIdsOnly ?? false,
  }
}

// ---------------------------------------------------------------- answers, to and from the wire

export function pollResponseToWire(
  body: PollResponseBody,
): Omit<wire.Response.$Properties, 'requestId'> {
  switch (body.kind) {
    case 'open-poll':
      return { openPoll: { keys: body.keys.map(pollKeyToWire) } }
    case 'keep-poll':
      return { keepPoll: {} }
    case 'read-poll':
      return { readPoll: { file: body.file.bytes } }
    case 'draw-ballot':
      return { drawBallot: { note: body.note } }
    case 'sign-ticket':
      return { signTicket: { signed: body.signed } }
    case 'cast-ballot':
      return { castBallot: { receipt: body.receipt } }
    case 'read-ballots': {
      const { ids, ballots, total, signature } = body
      const joined = concatBytes(...ids)
      return { readBallots: { ids: joined, ballots: ballots.map(ballotToWire), total, signature } }
    }
  }
}

/**
 * Converts the response to a poll request from its wire form. Returns undefined for any other kind of response.
 * @throws RefusedError `malformed`, `oversized`
 */
export function readPollResponse(message: wire.Response): PollResponseBody | undefined {
  if (message.openPoll) {
    const keys = message.openPoll.keys ?? []
    if (keys.length > pollKeysMax) throw new RefusedError('malformed', 'Too many keys for a poll.')
    return { kind: 'open-poll', keys: keys.map(readPollKey) }
  }
  if (message.keepPoll) return { kind: 'keep-poll' }
  if (message.readPoll) {
    return { kind: 'read-poll', file: decodePollFile(message.readPoll.file ?? new Uint8Array()) }
  }
  if (message.drawBallot)
    return { kind: 'draw-ballot', note: expectSignatureLength(message.drawBallot.note) }
  if (message.signTicket) {
    const signed = message.signTicket.signed ?? new Uint8Array()
    return {
      kind: 'sign-ticket',
      signed: expectLength(signed, blsSignatureBytes, 'Signed ticket'),
    }
  }
  if (message.castBallot) {
    return { kind: 'cast-ballot', receipt: expectSignatureLength(message.castBallot.receipt) }
  }
  if (!message.readBallots) return undefined
  const { ids, ballots, total, signature } = message.readBallots
  return {
    kind: 'read-ballots',
    ids: readBallotIds(ids ?? new Uint8Array()),
    ballots: (ballots ?? []).map(readBallot),
    total: total ?? 0,
    signature: expectSignatureLength(signature),
  }
}

// ---------------------------------------------------------------- fields

function expectPollIdLength(bytes: Uint8Array | null | undefined): Uint8Array {
  return expectLength(bytes ?? new Uint8Array(), hashBytes, 'Id of a poll')
}

function expectSignatureLength(bytes: Uint8Array | null | undefined): Uint8Array {
  return expectLength(bytes ?? new Uint8Array(), signatureBytes, 'Signature')
}
