/**
 * Issues tickets. Each member acknowledges one blinded ticket for each name, poll and day, however often it is asked,
 * and signs only tickets that a quorum has acknowledged. The protocol calls the acknowledgement a "note", and
 * requesting it "drawing". See docs/protocol/polls.md, "Tickets".
 */

import { equalBytes } from '../../proto/basics/bytes.js'
import { formatDayAsIsoDate } from '../../proto/basics/days.js'
import { RefusedError } from '../../proto/errors.js'
import { keysAllowedToLogIn, type Registration } from '../../proto/names/registration.js'
import {
  type BlindSigner,
  expectValidBlindedPoint,
  signBlinded,
} from '../../proto/polls/blind-signatures.js'
import {
  keysPerMember,
  lastEligibleDay,
  type PollHead,
  pollEndMs,
} from '../../proto/polls/poll-file.js'
import {
  type AcknowledgingMembers,
  isAcknowledgedByQuorum,
  type TicketRequest,
  ticketAckSigningBytes,
} from '../../proto/polls/ticket-request.js'
import {
  type RequestTicketBody,
  type SignTicketBody,
  ticketRequestSigningBytes,
} from '../../proto/requests/polls.js'
import type { SignatureVerifier, Signer } from '../../proto/signatures/signatures.js'
import type { CertifiedNames, NameAges } from '../names/name-ages.js'
import type { LazyDatabase } from '../store/lazy-database.js'
import {
  countKeysOfElapsedDays,
  type KnownPoll,
  type KnownPolls,
  noBallotError,
  pollOverError,
} from './known-polls.js'
import type { PollKeys } from './poll-keys.js'

export interface TicketsDeps {
  readonly tables: LazyDatabase
  readonly polls: KnownPolls
  readonly keys: PollKeys
  readonly nodeKey: Signer
  readonly names: Pick<CertifiedNames, 'newest'>
  readonly ages: NameAges
  readonly signatures: SignatureVerifier
  readonly membersOf: (epoch: number) => AcknowledgingMembers
}

interface TicketRow {
  readonly blinded: Uint8Array
}

export class TicketIssuer {
  readonly #deps: TicketsDeps

  constructor(deps: TicketsDeps) {
    this.#deps = deps
  }

  /**
   * Acknowledges a name's blinded ticket, and stores it durably. A repeated request gets the same answer.
   * @returns This member's signed note that it knows no other ticket of the name.
   * @throws RefusedError `no-ballot`, `poll-over`, `unknown-name`, `other-device`, `too-young`, `not-ready`,
   *   `has-ballot`, `bad-signature`, `malformed`
   */
  draw(body: RequestTicketBody, nowMs: number): Uint8Array {
    const { tables, keys, nodeKey, signatures } = this.#deps
    const { pollId, day, name, blinded } = body
    const { head } = this.#requireOpenPoll(body, nowMs)
    this.#assertFirstDevice(body)
    if (!signatures.verifyP256(body.device, ticketRequestSigningBytes(body), body.signature)) {
      throw new RefusedError('bad-signature', 'The device has not signed this request.')
    }
    this.#assertOldEnough(head, body, nowMs)
    const rowKey = [pollId, day, keys.secretHashOfName(head, name)] as const
    const [earlier] = tables.all<TicketRow>(
      'SELECT blinded FROM tickets WHERE poll = ? AND day = ? AND name = ?',
      ...rowKey,
    )
    if (earlier !== undefined && !equalBytes(earlier.blinded, blinded)) {
      throw new RefusedError(
        'has-ballot',
        'You already have a ballot on another device. Vote on the device where you opened the poll first. ' +
          'If that device or its data are lost, you cannot vote in this poll.',
      )
    }
    if (earlier === undefined) {
      this.#assertNotBeforeRestore(head)
      expectValidBlindedPoint(blinded)
      tables.runAndCountChanges('INSERT INTO tickets VALUES (?, ?, ?, ?)', ...rowKey, blinded)
    }
    return nodeKey.sign(ticketAckSigningBytes(body))
  }

  /**
   * Signs a ticket that a quorum has acknowledged. This member's own record does not matter, because no other ticket of
   * the name can have a quorum.
   * @throws RefusedError `no-ballot`, `poll-over`, `bad-signature`, `malformed`
   */
  sign(body: SignTicketBody, nowMs: number): Uint8Array {
    const { signatures, membersOf } = this.#deps
    const poll = this.#requireOpenPoll(body, nowMs)
    if (!isAcknowledgedByQuorum(body, body.notes, membersOf(poll.head.epoch), signatures)) {
      throw new RefusedError('bad-signature', 'Too few members have noted this ballot.')
    }
    return signBlinded(this.#ownKeyOrShareSigner(poll, body), body.blinded)
  }

  /** Returns this member's key, or its share of an absent member's. @throws RefusedError `no-ballot`, `malformed` */
  #ownKeyOrShareSigner(
    { head, keys: own }: KnownPoll,
    { day, absentMember }: SignTicketBody,
  ): BlindSigner {
    const { keys, nodeKey, membersOf } = this.#deps
    if (absentMember === undefined) {
      const key = own[day]
      if (key === undefined) throw noBallotError('This node has no key for this poll.')
      return keys.signerForPublishedKey(head, day, key)
    }
    const owner = membersOf(head.epoch).members[absentMember]?.nodeKey
    if (owner === undefined || equalBytes(owner, nodeKey.publicKey)) {
      throw new RefusedError('malformed', 'The absent member must be another member of this poll.')
    }
    return keys.share(head, day, owner)
  }

  /**
   * Returns the poll, if it still issues tickets for the requested day.
   * @throws RefusedError `no-ballot`, `poll-over`, `malformed`
   */
  #requireOpenPoll({ pollId, day }: TicketRequest, nowMs: number): KnownPoll {
    const poll = this.#deps.polls.byId(pollId)
    if (poll === undefined) {
      throw noBallotError('This node does not take part in this poll.')
    }
    const { head } = poll
    if (day >= keysPerMember(head)) throw new RefusedError('malformed', 'This date does not exist.')
    if (day < Math.max(poll.daysOver, countKeysOfElapsedDays(head, nowMs))) {
      if (head.kind === 'vote') throw pollOverError(head)
      const date = formatDayAsIsoDate(head.firstDay + day)
      throw new RefusedError('poll-over', `Passes for ${date} are no longer available.`)
    }
    return poll
  }

  /**
   * Checks that the request comes from the first device that the name lists.
   * @throws RefusedError `unknown-name`, `other-device`
   */
  #assertFirstDevice({ name, device }: RequestTicketBody): void {
    const newest = this.#deps.names.newest(name)?.certificate.registration
    if (newest === undefined || newest.action === 'retire') {
      throw new RefusedError(
        'unknown-name',
        'This name is not registered. Register it, or use another one.',
      )
    }
    if (isFirstDevice(newest, device)) return
    throw new RefusedError(
      'other-device',
      'You can only vote on the first device of your name. If you no longer have that device, ' +
        'remove it from your devices.',
    )
  }

  /**
   * Checks the name's age as of the day on which the poll begins, so that names registered after reading the question
   * cannot vote.
   * @throws RefusedError `too-young`, `not-ready`
   */
  #assertOldEnough(head: PollHead, { day, name }: TicketRequest, nowMs: number): void {
    if (head.ageDays === 0) return
    const lastDay = lastEligibleDay(head, day)
    if (this.#deps.ages.isOwnedSince(name, pollEndMs({ lastDay }) - 1, nowMs)) return
    const [what, can] = head.kind === 'vote' ? ['poll', 'vote'] : ['pass', 'get it']
    throw new RefusedError(
      'too-young',
      `This name is too new for this ${what}. Only names registered on ${formatDayAsIsoDate(lastDay)} or earlier can ${can}.`,
    )
  }

  /**
   * Checks that this member cannot have acknowledged another ticket of the name before it was restored from a backup.
   * @throws RefusedError `no-ballot`
   */
  #assertNotBeforeRestore({ firstDay }: PollHead): void {
    if (firstDay >= firstAllowedPollDay(this.#deps.tables)) return
    throw noBallotError(
      'This node was restored from a backup and cannot give ballots for this poll.',
    )
  }
}

/**
 * Returns the first day on which a poll may begin at this node. It is 0 unless the database was restored from a backup.
 */
export function firstAllowedPollDay(tables: LazyDatabase): number {
  return tables.queryCount(`SELECT value AS count FROM settings WHERE key = 'first_day'`)
}

function isFirstDevice(registration: Registration, device: Uint8Array): boolean {
  const [first] = keysAllowedToLogIn(registration)
  return first !== undefined && equalBytes(first, device)
}
