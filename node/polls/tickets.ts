/**
 * Issues tickets. Each member acknowledges one blinded ticket for each name, poll and day, however often it is asked,
 * and signs only tickets that a quorum has acknowledged. The protocol calls the acknowledgement a "note", and
 * requesting it "drawing". See docs/protocol/polls.md, "Tickets".
 */

import { equalBytes } from '../../proto/basics/bytes.js'
import { dayText } from '../../proto/basics/days.js'
import { RefusedError } from '../../proto/errors.js'
import { loginKeys, type Registration } from '../../proto/names/registration.js'
import { type BlindSigner, expectBlinded, signBlinded } from '../../proto/polls/blind-signatures.js'
import {
  type Draw,
  isNoted,
  type NotingMembers,
  noteSigningBytes,
} from '../../proto/polls/drawing.js'
import { endOf, keysOf, lastEligibleDay, type PollHead } from '../../proto/polls/poll-file.js'
import {
  type DrawBallotBody,
  drawSigningBytes,
  type SignTicketBody,
} from '../../proto/requests/polls.js'
import type { Signatures, Signer } from '../../proto/signatures/signatures.js'
import type { CertifiedNames, NameAges } from '../names/name-ages.js'
import type { LateTables } from '../store/late-tables.js'
import { daysOver, type KnownPoll, type KnownPolls, noBallot, pollOver } from './known-polls.js'
import type { OwnKeys } from './own-keys.js'

export interface TicketsParts {
  readonly tables: LateTables
  readonly polls: KnownPolls
  readonly keys: OwnKeys
  readonly nodeKey: Signer
  readonly names: CertifiedNames
  readonly ages: NameAges
  readonly signatures: Signatures
  readonly membersOf: (epoch: number) => NotingMembers
}

interface TicketRow {
  readonly blinded: Uint8Array
}

export class Tickets {
  readonly #parts: TicketsParts

  constructor(parts: TicketsParts) {
    this.#parts = parts
  }

  /**
   * Acknowledges a name's blinded ticket, and stores it durably. A repeated request gets the same answer.
   * @returns This member's signed note that it knows no other ticket of the name.
   * @throws RefusedError `no-ballot`, `poll-over`, `unknown-name`, `other-device`, `too-young`, `not-ready`,
   *   `has-ballot`, `bad-signature`, `malformed`
   */
  draw(body: DrawBallotBody, nowMs: number): Uint8Array {
    const { tables, keys, nodeKey, signatures } = this.#parts
    const { pollId, day, name, blinded } = body
    const { head } = this.#expectOpen(body, nowMs)
    this.#expectFirstDevice(body)
    if (!signatures.verifyP256(body.device, drawSigningBytes(body), body.signature)) {
      throw new RefusedError('bad-signature', 'The device has not signed this request.')
    }
    this.#expectOldEnough(head, body, nowMs)
    const place = [pollId, day, keys.nameKey(head, name)] as const
    const [earlier] = tables.all<TicketRow>(
      'SELECT blinded FROM tickets WHERE poll = ? AND day = ? AND name = ?',
      ...place,
    )
    if (earlier !== undefined && !equalBytes(earlier.blinded, blinded)) {
      throw new RefusedError(
        'has-ballot',
        'You already have a ballot on another device. Vote on the device where you opened the poll first. ' +
          'If that device or its data are lost, you cannot vote in this poll.',
      )
    }
    if (earlier === undefined) {
      this.#expectNoOther(head)
      expectBlinded(blinded)
      tables.run('INSERT INTO tickets VALUES (?, ?, ?, ?)', ...place, blinded)
    }
    return nodeKey.sign(noteSigningBytes(body))
  }

  /**
   * Signs a ticket that a quorum has acknowledged. This member's own record does not matter, because no other ticket of
   * the name can have a quorum.
   * @throws RefusedError `no-ballot`, `poll-over`, `bad-signature`, `malformed`
   */
  sign(body: SignTicketBody, nowMs: number): Uint8Array {
    const { signatures, membersOf } = this.#parts
    const poll = this.#expectOpen(body, nowMs)
    if (!isNoted(body, body.notes, membersOf(poll.head.epoch), signatures)) {
      throw new RefusedError('bad-signature', 'Too few members have noted this ballot.')
    }
    return signBlinded(this.#signerFor(poll, body), body.blinded)
  }

  /** Returns this member's key, or its share of an absent member's. @throws RefusedError `no-ballot`, `malformed` */
  #signerFor({ head, keys: own }: KnownPoll, { day, absentMember }: SignTicketBody): BlindSigner {
    const { keys, nodeKey, membersOf } = this.#parts
    if (absentMember === undefined) {
      const key = own[day]
      if (key === undefined) throw noBallot('This node has no key for this poll.')
      return keys.signer(head, day, key)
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
  #expectOpen({ pollId, day }: Draw, nowMs: number): KnownPoll {
    const poll = this.#parts.polls.byId(pollId)
    if (poll === undefined) {
      throw noBallot('This node does not take part in this poll.')
    }
    const { head } = poll
    if (day >= keysOf(head)) throw new RefusedError('malformed', 'This date does not exist.')
    if (day < Math.max(poll.daysOver, daysOver(head, nowMs))) {
      if (head.kind === 'vote') throw pollOver(head)
      const date = dayText(head.firstDay + day)
      throw new RefusedError('poll-over', `Passes for ${date} are no longer available.`)
    }
    return poll
  }

  /**
   * Checks that the request comes from the first device that the name lists.
   * @throws RefusedError `unknown-name`, `other-device`
   */
  #expectFirstDevice({ name, device }: DrawBallotBody): void {
    const newest = this.#parts.names.newest(name)?.certificate.registration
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
  #expectOldEnough(head: PollHead, { day, name }: Draw, nowMs: number): void {
    if (head.ageDays === 0) return
    const lastDay = lastEligibleDay(head, day)
    if (this.#parts.ages.isOwnedSince(name, endOf({ lastDay }) - 1, nowMs)) return
    const [what, can] = head.kind === 'vote' ? ['poll', 'vote'] : ['pass', 'get it']
    throw new RefusedError(
      'too-young',
      `This name is too new for this ${what}. Only names registered on ${dayText(lastDay)} or earlier can ${can}.`,
    )
  }

  /**
   * Checks that this member cannot have acknowledged another ticket of the name before it was restored from a backup.
   * @throws RefusedError `no-ballot`
   */
  #expectNoOther({ firstDay }: PollHead): void {
    if (firstDay >= firstDayHere(this.#parts.tables)) return
    throw noBallot('This node was restored from a backup and cannot give ballots for this poll.')
  }
}

/**
 * Returns the first day on which a poll may begin at this node. It is 0 unless the database was restored from a backup.
 */
export function firstDayHere(tables: LateTables): number {
  return tables.count(`SELECT value AS count FROM settings WHERE key = 'first_day'`)
}

function isFirstDevice(registration: Registration, device: Uint8Array): boolean {
  const [first] = loginKeys(registration)
  return first !== undefined && equalBytes(first, device)
}
