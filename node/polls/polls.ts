/**
 * A member's service for polls and passes: its keys, the tickets that it issues to names, and the ballots that it holds
 * until they are counted. See docs/protocol/polls.md.
 */

import { setImmediate as othersFirst } from 'node:timers/promises'
import { loadBlsVerifier } from '../../client/platform/native/bls-verifier.js'
import type { Timers } from '../../cluster/ports.js'
import { equalBytes } from '../../proto/basics/bytes.js'
import { dayMs, formatDayAsIsoDate, utcDayNumberOf } from '../../proto/basics/days.js'
import { RefusedError } from '../../proto/errors.js'
import { firstValidEpochOf, type Manifest } from '../../proto/members/manifest.js'
import { keysAllowedToLogIn } from '../../proto/names/registration.js'
import { type CheckSigners, verifyPollFileInSteps } from '../../proto/polls/poll-checks.js'
import {
  keysPerMember,
  type PollFile,
  type PollHead,
  type PollKey,
  verifyPollHead,
} from '../../proto/polls/poll-file.js'
import type {
  BallotPage,
  CastBallotBody,
  OpenPollBody,
  ReadBallotsBody,
  RequestTicketBody,
  SignTicketBody,
} from '../../proto/requests/polls.js'
import type { SignatureVerifier } from '../../proto/signatures/signatures.js'
import { utcMonthIndexOf } from '../limits/months.js'
import type { Loggers } from '../loggers.js'
import type { Federation } from '../membership/federation.js'
import type { CertifiedNames, NameAges } from '../names/name-ages.js'
import { LazyDatabase } from '../store/lazy-database.js'
import { startSweeping } from '../sweeping.js'
import { BallotStore } from './ballots.js'
import { pollAheadDaysMax, pollSchema } from './database.js'
import { KnownPolls, noBallotError, pollOverError } from './known-polls.js'
import { pollRetentionDays, pollsMax, pollsPerMonthMax } from './limits.js'
import { areSameKeys, encodePollKeys, PollKeys } from './poll-keys.js'
import { PollSweeper } from './poll-sweeper.js'
import { firstAllowedPollDay, TicketIssuer } from './tickets.js'

export interface PollsDeps {
  /** The path of the database, which is created with the first poll. */
  readonly path: string
  readonly federation: Federation
  /** The secret seed of the node key. */
  readonly nodeSeed: Uint8Array
  readonly names: Pick<CertifiedNames, 'newest'>
  readonly ages: NameAges
  readonly signatures: SignatureVerifier
  readonly timers: Pick<Timers, 'after'>
  /**
   * Returns the time in milliseconds since 1970. Data is deleted by this time, so it must not follow a briefly wrong
   * clock.
   */
  readonly date: () => number
  readonly sweepMs: number
  readonly log: Loggers['node']
  readonly onFault: (fault: unknown) => void
}

export interface PollCounts {
  /** The number of polls and passes that have not ended. */
  readonly open: number
  /** The number of ballots that this member holds, including those of finished polls. */
  readonly ballots: number
}

export class PollService {
  readonly #deps: PollsDeps
  readonly #tables: LazyDatabase
  readonly #known: KnownPolls
  readonly #keys: PollKeys
  readonly #tickets: TicketIssuer
  readonly #ballots: BallotStore
  readonly #sweeper: PollSweeper
  readonly #stopSweeping: () => Promise<void>
  #checkSigners: CheckSigners | undefined

  constructor(deps: PollsDeps) {
    const { federation, nodeSeed, names, signatures, timers, date, sweepMs, onFault } = deps
    const { id: federationId, nodeKey } = federation
    const tables = new LazyDatabase(deps.path, pollSchema)
    const polls = new KnownPolls(tables)
    const membersOf = (epoch: number) => this.#manifestOf(epoch)
    const keys = new PollKeys({ federationId, nodeKey, nodeSeed, membersOf })
    this.#deps = deps
    this.#tables = tables
    this.#known = polls
    this.#keys = keys
    this.#tickets = new TicketIssuer({
      tables,
      polls,
      keys,
      nodeKey,
      names,
      ages: deps.ages,
      signatures,
      membersOf,
    })
    this.#ballots = new BallotStore({
      tables,
      polls,
      nodeKey,
      signatures,
      checkSigners: () => this.#loadTicketSignerVerifier(),
      quorumOf: (epoch) => this.#manifestOf(epoch).quorum,
    })
    this.#sweeper = new PollSweeper(tables)
    this.#stopSweeping = startSweeping({
      timers,
      sweepMs,
      sweep: async () => this.#sweeper.eraseOneStep(date()),
      onFault,
    })
  }

  // ---------------------------------------------------------------- polls

  /**
   * Creates this member's keys for a poll. A repeated request gets the same keys.
   * @returns The keys from the requested day on.
   * @throws RefusedError `no-ballot`, `too-many-polls`, `bad-signature`, `wrong-federation`, `old-epoch`,
   *   `unknown-epoch`, `malformed`
   */
  async open({ head, signature, day }: OpenPollBody, nowMs: number): Promise<readonly PollKey[]> {
    if (day >= keysPerMember(head)) throw new RefusedError('malformed', 'This date does not exist.')
    const earlier = this.#known.byId(head.id)
    if (earlier?.keys.length === 0) throw conflictingFileError()
    if (earlier !== undefined) return earlier.keys.slice(day)
    this.#requireMemberIndex(head)
    const { chain, current } = this.#deps.federation
    if (head.epoch < Math.max(current.epoch - 1, firstValidEpochOf(chain))) {
      throw new RefusedError(
        'old-epoch',
        'The members have changed since this poll was created. Create it again.',
      )
    }
    this.#assertOrganiserListed(head)
    verifyPollHead({ head, signature }, this.#deps.signatures)
    this.#assertCanOpen(head, nowMs)
    const keys: PollKey[] = []
    for (let one = 0; one < keysPerMember(head); one++) {
      keys.push(this.#keys.derivePublicKeyWithProof(head, one))
      await othersFirst()
    }
    // Check again: while the loop yielded, this request may have been repeated, or another poll opened.
    if (this.#known.byId(head.id) !== undefined) return keys.slice(day)
    this.#assertWithinPollLimits(head, nowMs)
    this.#insertPollRow(head, keys, nowMs)
    return keys.slice(day)
  }

  /** Returns this node's index in the poll's epoch. @throws RefusedError `wrong-federation`, `unknown-epoch`, `no-ballot` */
  #requireMemberIndex({ federationId, epoch }: PollHead): number {
    const { federation } = this.#deps
    if (!equalBytes(federationId, federation.id)) {
      throw new RefusedError('wrong-federation', 'This poll belongs to another community.')
    }
    const { epoch: current } = federation.current
    if (epoch > current) {
      throw new RefusedError(
        'unknown-epoch',
        `This poll is for epoch ${epoch}, but this node is in epoch ${current}.`,
      )
    }
    const memberIndex = this.#memberIndexIn(this.#manifestOf(epoch))
    if (memberIndex !== undefined) return memberIndex
    throw noBallotError('This node is not a member and does not support polls.')
  }

  /**
   * Checks that the organiser's name is in use, and lists the device that signed the poll.
   * @throws RefusedError `no-ballot`
   */
  #assertOrganiserListed({ organiser, device }: PollHead): void {
    const newest = this.#deps.names.newest(organiser)?.certificate.registration
    const isInUse = newest !== undefined && newest.action !== 'retire'
    if (isInUse && keysAllowedToLogIn(newest).some((one) => equalBytes(one, device))) return
    throw noBallotError(
      'You need a name to take part in polls. Register one, or add this device to your name.',
    )
  }

  /**
   * Checks that a new poll starts about today, and is within the limits.
   * @throws RefusedError `no-ballot`, `too-many-polls`
   */
  #assertCanOpen(head: PollHead, nowMs: number): void {
    const { firstDay, lastDay } = head
    const today = utcDayNumberOf(nowMs)
    if (Math.abs(firstDay - today) > pollAheadDaysMax || lastDay < today) {
      throw noBallotError(
        `This poll starts on ${formatDayAsIsoDate(firstDay)}, but today is ${formatDayAsIsoDate(today)}. Check your clock.`,
      )
    }
    if (!this.#tables.exists) return
    this.#assertWithinPollLimits(head, nowMs)
    this.#assertNotBeforeRestore(head)
  }

  /**
   * Checks that a poll cannot have been opened before this node was restored from a backup.
   * @throws RefusedError `no-ballot`
   */
  #assertNotBeforeRestore({ firstDay }: PollHead): void {
    const first = firstAllowedPollDay(this.#tables)
    if (firstDay >= first) return
    throw noBallotError(
      `This node was restored from a backup. It only supports polls that start on ${formatDayAsIsoDate(first)} or later.`,
    )
  }

  /**
   * Checks the organiser's monthly limit and the node's limit on polls.
   * @throws RefusedError `no-ballot`, `too-many-polls`
   */
  #assertWithinPollLimits({ organiser }: PollHead, nowMs: number): void {
    const made = this.#tables.queryCount(
      'SELECT count(*) AS count FROM polls WHERE organiser = ? AND month = ?',
      organiser,
      utcMonthIndexOf(nowMs),
    )
    if (made >= pollsPerMonthMax) {
      throw new RefusedError(
        'too-many-polls',
        `You have reached the limit of ${pollsPerMonthMax} polls and passes a month. Wait for next month, or ask somebody else to create it.`,
      )
    }
    this.#assertSpaceForPoll()
  }

  /**
   * Checks that the node has space for another poll.
   * @throws RefusedError `no-ballot`
   */
  #assertSpaceForPoll(): void {
    if (this.#tables.queryCount('SELECT count(*) AS count FROM polls') < pollsMax) return
    throw noBallotError(
      'This node has no space for more polls. Try again when some of them are over.',
    )
  }

  #insertPollRow(head: PollHead, keys: readonly PollKey[], createdAtMs: number): void {
    this.#tables.runAndCountChanges(
      'INSERT INTO polls VALUES (?, ?, ?, ?, ?, ?, 0, NULL, NULL, NULL)',
      head.id,
      head.bytes,
      head.organiser,
      utcMonthIndexOf(createdAtMs),
      head.lastDay,
      encodePollKeys(keys),
    )
  }

  /**
   * Keeps the first file of a poll, for as long as the poll can be counted. A member that missed the poll's creation joins it this
   * way, without a key: the keys in the file prove that a quorum has checked the organiser and the limits.
   * @throws RefusedError `no-ballot`, `poll-over`, `unknown-epoch`, `wrong-federation`, `bad-signature`, `malformed`
   */
  async keep(file: PollFile, nowMs: number): Promise<void> {
    const { head, members } = file
    const poll = this.#known.byId(head.id)
    if (poll?.fileHash !== undefined) {
      if (equalBytes(poll.fileHash, file.hash)) return
      throw conflictingFileError()
    }
    if (utcDayNumberOf(nowMs) > head.lastDay + pollRetentionDays) throw pollOverError(head)
    const memberIndex = this.#requireMemberIndex(head)
    const own = members.find(({ member }) => member === memberIndex)
    if (own !== undefined && !areSameKeys(own.keys, poll?.keys ?? [])) {
      throw noBallotError('This node does not take part in this poll.')
    }
    if (poll === undefined && this.#tables.exists) {
      this.#assertNotBeforeRestore(head)
      this.#assertSpaceForPoll()
    }
    const steps = verifyPollFileInSteps(file, this.#manifestOf(head.epoch), this.#deps.signatures)
    while (!steps.next().done) await othersFirst()
    if (this.#known.byId(head.id) === undefined)
      this.#insertPollRow(head, [], head.firstDay * dayMs)
    if (!this.#known.storeFileIfFirst(file)) throw conflictingFileError()
  }

  /**
   * Returns the poll file with this hash.
   * @throws RefusedError `no-ballot`
   */
  read(fileHash: Uint8Array): PollFile {
    return this.#known.requireFile(fileHash).file
  }

  // ---------------------------------------------------------------- tickets and ballots

  /**
   * Acknowledges a name's blinded ticket.
   * @throws RefusedError as `Tickets.draw` does
   */
  draw(body: RequestTicketBody, nowMs: number): Uint8Array {
    return this.#tickets.draw(body, nowMs)
  }

  /**
   * Blindly signs a ticket that a quorum has acknowledged.
   * @throws RefusedError as `Tickets.sign` does
   */
  sign(body: SignTicketBody, nowMs: number): Uint8Array {
    return this.#tickets.sign(body, nowMs)
  }

  /**
   * Stores a ballot, and returns a signed receipt.
   * @throws RefusedError as `Ballots.cast` does
   */
  cast(body: CastBallotBody, nowMs: number): Uint8Array {
    return this.#ballots.cast(body, nowMs)
  }

  /**
   * Returns a page of a finished poll's ballots.
   * @throws RefusedError as `Ballots.page` does
   */
  page(body: ReadBallotsBody, nowMs: number): BallotPage {
    return this.#ballots.page(body, nowMs)
  }

  // ---------------------------------------------------------------- status and helpers

  /** Returns the counts for the node's status, or undefined if this node has never had a poll. */
  counts(nowMs: number): PollCounts | undefined {
    const tables = this.#tables
    if (!tables.exists) return undefined
    return {
      open: tables.queryCount(
        'SELECT count(*) AS count FROM polls WHERE last_day >= ?',
        utcDayNumberOf(nowMs),
      ),
      ballots: tables.queryCount('SELECT count(*) AS count FROM ballots'),
    }
  }

  async close(): Promise<void> {
    await this.#stopSweeping()
    this.#sweeper.eraseArrivalOrder()
    this.#tables.close()
  }

  #manifestOf(epoch: number): Manifest {
    const manifest = this.#deps.federation.chain[epoch]?.manifest
    if (manifest === undefined) throw new RangeError(`There is no epoch ${epoch}`)
    return manifest
  }

  /** Returns this node's index in a manifest, or undefined if it is not a member. */
  #memberIndexIn({ members }: Manifest): number | undefined {
    const { publicKey } = this.#deps.federation.nodeKey
    const memberIndex = members.findIndex(({ nodeKey }) => equalBytes(nodeKey, publicKey))
    return memberIndex === -1 ? undefined : memberIndex
  }

  /** Returns the function that verifies the signers of a ticket. It is loaded with the first ballot. */
  #loadTicketSignerVerifier(): CheckSigners {
    if (this.#checkSigners !== undefined) return this.#checkSigners
    const { check, fault } = loadBlsVerifier()
    if (fault !== undefined) {
      const reason = fault instanceof Error ? fault.message : String(fault)
      this.#deps.log.warn({ reason }, 'no native code for checking ballots: this will be slow')
    }
    this.#checkSigners = check
    return check
  }
}

function conflictingFileError(): RefusedError {
  return noBallotError('This poll already exists with another content. Share its link instead.')
}
