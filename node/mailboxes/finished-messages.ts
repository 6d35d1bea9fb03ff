/**
 * Handles messages that no device waits for any more. Their envelopes are deleted at once, except for commits that won
 * a slot, which commit-slots.ts keeps. A trace stays in the table `at_rest`, limited per name and in total, so that a
 * sender who was offline can still learn the delivery state. A trace does not reveal its recipient to an attacker with
 * the disk (message-traces.ts). Methods that write must run inside a transaction.
 */
import type Database from 'better-sqlite3'
import type { RelayedMessage } from '../../proto/requests/relay.js'
import type { CommitSlots } from './commit-slots.js'
import type { MailboxDatabase } from './database.js'
import type { KeptWelcomes } from './kept-welcomes.js'
import {
  type CommitSlotKeys,
  messageTraceKey,
  roundUpToHour,
  type WinningCommit,
} from './message-traces.js'
import { OwnerPseudonyms, UsageByOwner } from './owner-usage.js'
import type { MailboxSettings } from './settings.js'
import { type MailboxTotalsStore, noTotals, subtractTotals, totalsOfMessage } from './totals.js'

/** A message that at least one device still waits for, without its envelope. */
export interface MessageRow {
  readonly message: number
  readonly recipient: string
  readonly messageId: Uint8Array
  readonly receiptHash: Uint8Array
  readonly bytes: number
  readonly storedAtMs: number
  /** How far calendar time was ahead of steady time at `storedAtMs`. */
  readonly leadMs: number
  readonly expiresAtMs: number
  /** The number of devices that still wait for the message. */
  readonly waiting: number
  /** `fetched` if at least one device already has the message. */
  readonly state: 'stored' | 'fetched'
  readonly orderKey: Uint8Array | null
  readonly orderSecret: Uint8Array | null
  /** 1 if the message matches none of the recipient's contact tokens, otherwise 0. */
  readonly byStranger: number
}

export const messageColumns = `message, recipient, message_id AS messageId,
  receipt_hash AS receiptHash, bytes, expires_at_ms AS expiresAtMs, waiting, state,
  order_key AS orderKey, order_secret AS orderSecret, by_stranger AS byStranger,
  stored_at_ms AS storedAtMs, lead_ms AS leadMs`

type FinishedState = 'fetched' | 'expired'

export interface FinishedMessage {
  readonly receiptHash: Uint8Array
  readonly state: FinishedState
  /** The time at which the message expired or would have expired, rounded up to an hour. */
  readonly untilMs: number
}

interface FinishedRow {
  readonly number: number
  readonly owner: number
}

type Limits = Pick<MailboxSettings, 'atRestPerName' | 'atRestMax' | 'finishedKnownMs'>

export interface FinishedMessagesDeps {
  readonly database: Pick<MailboxDatabase, 'sql' | 'countWrittenOver'>
  readonly totals: MailboxTotalsStore
  readonly places: Pick<CommitSlots, 'take'>
  readonly welcomes: KeptWelcomes
  readonly limits: Limits
}

export class FinishedMessages {
  readonly #deps: FinishedMessagesDeps
  readonly #statements: ReturnType<typeof prepareStatements>
  readonly #usage: UsageByOwner
  readonly #owners = new OwnerPseudonyms()

  constructor(deps: FinishedMessagesDeps) {
    this.#deps = deps
    this.#statements = prepareStatements(deps.database.sql)
    this.#usage = new UsageByOwner({ count: this.#statements.count.get() ?? 0, bytes: 0 })
  }

  get messages(): number {
    return this.#usage.all.count
  }

  findTrace(recipient: string, messageId: Uint8Array): FinishedMessage | undefined {
    return this.#statements.find.get(messageTraceKey(recipient, messageId))
  }

  /** Deletes the trace of a message, because the message was sent again and is queued anew. */
  deleteTrace(recipient: string, messageId: Uint8Array): void {
    this.#deleteTraceRow(this.#statements.at.get(messageTraceKey(recipient, messageId)))
  }

  /**
   * Records that one device fewer waits for a message, and finishes the message if that was the last one.
   * @param state `fetched` if that device received the message, `expired` if its queue was dropped. The message ends as
   *   `expired` only if no device has it.
   */
  releaseOneWaitingDevice(row: MessageRow, state: FinishedState): void {
    const { setWaiting } = this.#statements
    if (row.waiting > 1) setWaiting.run(state === 'fetched' ? state : row.state, row.message)
    else this.#replaceMessageWithTrace(row, state)
  }

  /**
   * Removes a message from every queue although some devices still wait for it. Another device has already fetched it.
   */
  evictFromAllQueues(row: MessageRow): void {
    this.#removeFromQueues(row.message)
    this.#replaceMessageWithTrace(row, 'fetched')
  }

  /** Removes a message whose retention has ended from every queue, and leaves a trace. */
  expire(row: MessageRow): void {
    this.#removeFromQueues(row.message)
    this.#replaceMessageWithTrace(row, 'expired')
  }

  /** Lets up to `rowsMax` messages for a name expire now. */
  expireBatchOf(name: string, rowsMax: number): void {
    for (const row of this.#statements.ofName.all(name, rowsMax)) this.expire(row)
  }

  /** Removes a message that is forwarded to another node. It leaves no trace here, because its delivery is not over. */
  handOn(row: MessageRow): void {
    this.#removeFromQueues(row.message)
    this.#keepCommitSlot(row, this.#owners.pseudonymOf(row.recipient))
    this.#deleteMessageAndEnvelope(row)
  }

  /** Deletes up to `rowsMax` traces whose retention has ended, and returns how many it deleted. */
  forgetDue(nowMs: number, rowsMax: number): number {
    const rows = this.#statements.due.all(nowMs, rowsMax)
    for (const row of rows) this.#deleteTraceRow(row)
    return rows.length
  }

  /**
   * Replaces a message by its trace.
   * @param state The final state, unless a device has already fetched the message.
   */
  #replaceMessageWithTrace(row: MessageRow, state: FinishedState): void {
    const { recipient, messageId, receiptHash } = row
    const { limits, welcomes } = this.#deps
    const expiresAtMs = welcomes.expiryOutsideMailbox(row)
    const owner = this.#owners.pseudonymOf(recipient)
    this.#keepCommitSlot(row, owner)
    this.#statements.insert.run({
      key: messageTraceKey(recipient, messageId),
      receiptHash,
      owner,
      untilMs: roundUpToHour(expiresAtMs),
      forgetAtMs: roundUpToHour(expiresAtMs + limits.finishedKnownMs),
      state: row.state === 'fetched' ? 'fetched' : state,
    })
    this.#deleteMessageAndEnvelope(row)
    this.#usage.add(owner, { count: 1, bytes: 0 })
    this.#deleteTracesOverLimit(owner)
  }

  #deleteMessageAndEnvelope(row: MessageRow): void {
    const { message, recipient, bytes, byStranger } = row
    const { database, totals, welcomes } = this.#deps
    welcomes.release(row)
    this.#statements.deleteEnvelope.run(message)
    this.#statements.removeMessage.run(message)
    database.countWrittenOver(bytes)
    totals.add(recipient, subtractTotals(noTotals, totalsOfMessage(bytes, byStranger === 1)))
  }

  /** Gives a slot to a commit that its recipient's mailbox has no space for. */
  keepUndeliveredCommit(
    commit: RelayedMessage & WinningCommit,
    keys: CommitSlotKeys,
    untilMs: number,
  ): void {
    this.#deps.places.take(this.#owners.pseudonymOf(commit.recipient), keys, commit, untilMs)
  }

  /** Moves a commit that won a slot into the store of commit slots, so that the slot stays taken. */
  #keepCommitSlot(row: MessageRow, owner: number): void {
    const { message, orderKey: key, orderSecret: secret, expiresAtMs } = row
    if (key === null || secret === null) return
    const envelope = this.#statements.envelopeOf.get(message)
    if (envelope === undefined) return
    this.#deps.places.take(owner, { key, secret }, { ...row, envelope }, expiresAtMs)
  }

  /** Deletes the owner's oldest trace, and the one that is due first overall, if the respective limit is exceeded. */
  #deleteTracesOverLimit(owner: number): void {
    const { oldestOfOwner, due } = this.#statements
    const { atRestPerName, atRestMax } = this.#deps.limits
    if (this.#usage.usageOf(owner).count > atRestPerName)
      this.#deleteTraceRow(oldestOfOwner.get(owner))
    if (this.messages > atRestMax) this.#deleteTraceRow(due.get(Number.MAX_SAFE_INTEGER, 1))
  }

  #deleteTraceRow(row: FinishedRow | undefined): void {
    if (row === undefined) return
    this.#statements.remove.run(row.number)
    this.#usage.add(row.owner, { count: -1, bytes: 0 })
  }

  #removeFromQueues(message: number): void {
    const { queuesOf, lessInQueue, removeWaiting } = this.#statements
    for (const { queue } of queuesOf.all(message)) lessInQueue.run(queue)
    removeWaiting.run(message)
  }
}

function prepareStatements(sql: Database.Database) {
  return { ...prepareWaitingMessageStatements(sql), ...prepareTraceStatements(sql) }
}

/** Prepares the statements for messages that devices still wait for. */
function prepareWaitingMessageStatements(sql: Database.Database) {
  return {
    ofName: sql.prepare<[string, number], MessageRow>(
      `SELECT ${messageColumns} FROM messages WHERE recipient = ? LIMIT ?`,
    ),
    setWaiting: sql.prepare<[string, number]>(
      'UPDATE messages SET waiting = waiting - 1, state = ? WHERE message = ?',
    ),
    envelopeOf: sql
      .prepare<[number], Uint8Array>('SELECT envelope FROM envelopes WHERE message = ?')
      .pluck(),
    deleteEnvelope: sql.prepare<[number]>('DELETE FROM envelopes WHERE message = ?'),
    removeMessage: sql.prepare<[number]>('DELETE FROM messages WHERE message = ?'),
    queuesOf: sql.prepare<[number], { queue: number }>(
      'SELECT queue FROM waiting WHERE message = ?',
    ),
    lessInQueue: sql.prepare<[number]>('UPDATE queues SET waiting = waiting - 1 WHERE queue = ?'),
    removeWaiting: sql.prepare<[number]>('DELETE FROM waiting WHERE message = ?'),
  }
}

/** Prepares the statements for traces of finished messages. */
function prepareTraceStatements(sql: Database.Database) {
  return {
    count: sql.prepare<[], number>('SELECT count(*) FROM at_rest').pluck(),
    insert: sql.prepare(
      `INSERT INTO at_rest (message_key, receipt_hash, state, until_ms, forget_at_ms, owner)
       VALUES ($key, $receiptHash, $state, $untilMs, $forgetAtMs, $owner)`,
    ),
    find: sql.prepare<[Uint8Array], FinishedMessage>(
      `SELECT receipt_hash AS receiptHash, state, until_ms AS untilMs FROM at_rest
       WHERE message_key = ?`,
    ),
    at: sql.prepare<[Uint8Array], FinishedRow>(
      'SELECT number, owner FROM at_rest WHERE message_key = ?',
    ),
    remove: sql.prepare<[number]>('DELETE FROM at_rest WHERE number = ?'),
    oldestOfOwner: sql.prepare<[number], FinishedRow>(
      'SELECT number, owner FROM at_rest WHERE owner = ? ORDER BY number LIMIT 1',
    ),
    due: sql.prepare<[number, number], FinishedRow>(
      'SELECT number, owner FROM at_rest WHERE forget_at_ms <= ? ORDER BY forget_at_ms LIMIT ?',
    ),
  }
}
