/** Stores a message in the queues of a name's devices, after checking for repeats, commit conflicts and quotas. */
import type Database from 'better-sqlite3'
import { asPlainUint8Array, equalBytes } from '../../proto/basics/bytes.js'
import { RefusedError } from '../../proto/errors.js'
import { welcomeRetentionMs } from '../../proto/requests/kept-welcomes.js'
import type {
  CommitOrder,
  SendBody,
  SendOutcome,
  SlotCommit,
} from '../../proto/requests/messages.js'
import type { RelayedMessage } from '../../proto/requests/relay.js'
import type { CommitSlots } from './commit-slots.js'
import { calendarTimeOf } from './device-queues.js'
import { isOpenToNewNames, isWithinFairShare, type SeniorityOf } from './fair-share.js'
import { type FinishedMessages, type MessageRow, messageColumns } from './finished-messages.js'
import type { KeptWelcomes } from './kept-welcomes.js'
import {
  type CommitSlotKeys,
  commitSlotKeysOf,
  randomFirstPosition,
  roundUpToDay,
  type WinningCommit,
} from './message-traces.js'
import type { MailboxSettings } from './settings.js'
import { evictionCandidatesMax, mailboxFullRetryMs } from './settings.js'
import {
  type MailboxTotals,
  type MailboxTotalsStore,
  messageOverheadBytes,
  subtractTotals,
  totalsOfMessage,
} from './totals.js'

/** A message with the flag that only a client's Send can carry. Relay frames have no such field. */
export type SentMessage = RelayedMessage & Pick<SendBody, 'isLasting'>

export interface StoreOptions {
  /** The login keys of the recipient's newest registration. Each of these devices gets the message. */
  readonly devices: readonly Uint8Array[]
  /** The size that the envelope counts for against quotas. The default is its length. */
  readonly bytes?: number
  readonly order?: CommitOrder | undefined
  /** Whether the message matches none of the recipient's contact tokens. */
  readonly isByStranger?: boolean
  readonly nowMs: number
  /** An upper bound on how far calendar time is ahead of `nowMs`, which is steady time. */
  readonly leadMs?: number
  /** How long the message is kept, counted from when it was sent. */
  readonly retentionMs: number
}

/** Describes a message that was just added to a device's queue. */
export interface QueuedMessageArrival {
  readonly device: Uint8Array
  readonly place: number
  /** The number of messages in the queue, including this one. */
  readonly waiting: number
}

export interface StoreResult {
  readonly outcome: SendOutcome
  /** One entry for each device. Empty if nothing new was stored, as for a repeat. */
  readonly arrivals: readonly QueuedMessageArrival[]
}

const fullReason =
  'The mailbox of this name is full. It gets space when its owner receives the messages.'

interface EarlierRow {
  readonly receiptHash: Uint8Array
  readonly untilMs: number
}

export interface StorageDeps {
  readonly sql: Database.Database
  readonly totals: MailboxTotalsStore
  readonly finished: FinishedMessages
  readonly places: Pick<CommitSlots, 'winner'>
  readonly welcomes: KeptWelcomes
  readonly settings: MailboxSettings
  /** Returns the bytes of the node's quota that messages and key packages use. */
  readonly bytesTaken: () => number
  readonly seniorityOf: SeniorityOf
}

/** Stores messages. Each device of a name has a queue, and a message is added to all of them or to none. */
export class MessageStorage {
  readonly #deps: StorageDeps
  readonly #statements: ReturnType<typeof prepareStatements>

  constructor(deps: StorageDeps) {
    this.#deps = deps
    this.#statements = prepareStatements(deps.sql)
  }

  /**
   * Returns the outcome of an earlier, durably stored copy of this message.
   * @returns Undefined if there is none, or if it expired unfetched, so that it can be stored again. An expired commit
   *   is not stored again, because a commit slot is taken only once.
   * @throws RefusedError `malformed` if another message has the same id
   */
  outcomeIfAlreadyStored(
    { recipient, messageId, receiptHash }: RelayedMessage,
    order: CommitOrder | undefined,
  ): SendOutcome | undefined {
    const { finished } = this.#deps
    const waiting = this.#statements.byId.get(recipient, messageId)
    const trace = waiting ? undefined : finished.findTrace(recipient, messageId)
    const row = waiting ?? trace
    if (row === undefined) return undefined
    if (!equalBytes(asPlainUint8Array(row.receiptHash), receiptHash)) {
      throw new RefusedError('malformed', 'There is already another message with this id.')
    }
    if (trace?.state === 'expired' && order === undefined) return undefined
    return { outcome: 'stored', untilMs: row.untilMs }
  }

  /**
   * Returns the earlier outcome of this commit, or a conflict with the slot's winner, or undefined if the slot is free.
   * @throws RefusedError `malformed`, `superseded`
   */
  lookUpCommitSlotOutcome(message: RelayedMessage, order: CommitOrder): SendOutcome | undefined {
    return (
      this.outcomeIfAlreadyStored(message, order) ??
      this.#findCommitSlotConflict(commitSlotKeysOf(message.recipient, order))
    )
  }

  /**
   * Returns the commit in a slot, or undefined if the slot is free.
   * @param leadMs How far calendar time is ahead of steady time now.
   * @throws RefusedError `superseded`
   */
  readCommit(recipient: string, order: CommitOrder, leadMs: number): SlotCommit | undefined {
    const winner = this.#findWinner(commitSlotKeysOf(recipient, order))
    if (winner === undefined) return undefined
    const { envelope, storedAtMs } = winner
    const takenAtMs =
      storedAtMs && calendarTimeOf({ storedAtMs, leadMs: winner.leadMs ?? 0 }, leadMs)
    return { envelope: asPlainUint8Array(envelope), ...(takenAtMs && { takenAtMs }) }
  }

  /**
   * Stores a message, unless it is a repeat or its commit slot is taken. Must run inside a transaction.
   * @throws RefusedError `malformed`, `superseded`, `stale`, `mailbox-full`. Nothing has changed in that case.
   */
  store(message: SentMessage, options: StoreOptions): StoreResult {
    const { recipient, envelope, sentAtMs } = message
    const { order, nowMs, retentionMs } = options
    const keys = order && commitSlotKeysOf(recipient, order)
    const wantsLonger = message.isLasting && order === undefined && retentionMs < welcomeRetentionMs
    if (wantsLonger) this.#extendRetention(message)
    const known =
      this.outcomeIfAlreadyStored(message, order) ?? (keys && this.#findCommitSlotConflict(keys))
    if (known !== undefined) return { outcome: known, arrivals: [] }
    // A relaying node's clock may be ahead. That must not extend the retention of the message.
    let untilMs = Math.min(sentAtMs, nowMs) + retentionMs
    if (untilMs <= nowMs) throw new RefusedError('stale', 'The message expired before it arrived.')
    const { bytes = envelope.length, isByStranger = false } = options
    this.#assertNodeHasSpace(recipient, bytes)
    if (!this.#makeSpace(recipient, totalsOfMessage(bytes, isByStranger), nowMs)) {
      if (keys === undefined) throw new RefusedError('mailbox-full', fullReason, mailboxFullRetryMs)
      // A full mailbox must not stop the changes of its owner's groups. The owner finds the commit in the log.
      const commit = { ...message, storedAtMs: nowMs, leadMs: options.leadMs ?? 0 }
      this.#deps.finished.keepUndeliveredCommit(commit, keys, untilMs)
      return { outcome: { outcome: 'stored', untilMs }, arrivals: [] }
    }
    this.#deps.finished.deleteTrace(recipient, message.messageId)
    const welcome = { recipient, bytes, byStranger: Number(isByStranger) }
    if (wantsLonger && this.#deps.welcomes.reserve(welcome)) untilMs = nowMs + welcomeRetentionMs
    return {
      outcome: { outcome: 'stored', untilMs },
      arrivals: this.#enqueueForEachDevice(message, options, untilMs, keys),
    }
  }

  /** Makes a stored message lasting. A relay cannot ask for that, so the sender repeats the message itself. */
  #extendRetention({ recipient, messageId, receiptHash }: RelayedMessage): void {
    const { notLasting, extend } = this.#statements
    const row = notLasting.get(recipient, messageId, receiptHash)
    if (row !== undefined && this.#deps.welcomes.reserve(row)) extend.run(row.message)
  }

  /**
   * Returns a `conflict` with the commit that won a slot, or undefined if the slot is free.
   * @throws RefusedError `superseded` if the winning commit is no longer kept
   */
  #findCommitSlotConflict(
    keys: CommitSlotKeys,
  ): Extract<SendOutcome, { outcome: 'conflict' }> | undefined {
    const winner = this.#findWinner(keys)
    if (winner === undefined) return undefined
    const { messageId, envelope } = winner
    return {
      outcome: 'conflict',
      messageId: asPlainUint8Array(messageId),
      envelope: asPlainUint8Array(envelope),
    }
  }

  /** @throws RefusedError `superseded` if the winning commit is no longer kept */
  #findWinner(keys: CommitSlotKeys): WinningCommit | undefined {
    const winner = this.#statements.inOrder.get(keys.key) ?? this.#deps.places.winner(keys)
    if (winner !== 'taken') return winner
    const reason = 'Another change of this group came first, and is no longer available.'
    throw new RefusedError('superseded', reason)
  }

  #assertNodeHasSpace(recipient: string, more: number): void {
    const { bytesTaken, settings, seniorityOf } = this.#deps
    const used = bytesTaken() + more + messageOverheadBytes
    if (isOpenToNewNames(used, settings.bytesMax)) return
    if (used <= settings.bytesMax && seniorityOf(recipient) !== 'new') return
    throw new RefusedError(
      'mailbox-full',
      'This node has no space for more messages.',
      mailboxFullRetryMs,
    )
  }

  /** Returns whether a mailbox with the totals `current` has no space for the message `added`. */
  #wouldExceedMailboxQuota(current: MailboxTotals, added: MailboxTotals): boolean {
    const { settings, bytesTaken } = this.#deps
    const { messagesPerName, bytesPerName, strangersPart, bytesMax } = settings
    const { messages, bytes, strangerMessages, strangerBytes } = current
    if (messages >= messagesPerName || bytes + added.bytes > bytesPerName) return true
    const own = bytes + messages * messageOverheadBytes
    const room = { max: bytesMax, taken: bytesTaken(), more: added.bytes + messageOverheadBytes }
    if (added.strangerMessages > 0) {
      const areTooMany = strangerMessages >= messagesPerName * strangersPart
      const areTooLarge = strangerBytes + added.bytes > bytesPerName * strangersPart
      return areTooMany || areTooLarge || !isWithinFairShare({ ...room, own, part: strangersPart })
    }
    const ofStrangers = strangerBytes + strangerMessages * messageOverheadBytes
    // Contacts have their own part of the small share, so strangers and contacts together add at most one small share
    // while the node is nearly full.
    const part = 1 - strangersPart
    return (
      !isWithinFairShare({ ...room, own }) &&
      !isWithinFairShare({ ...room, own: own - ofStrangers, part })
    )
  }

  /**
   * Evicts messages if the mailbox is full. Inactive devices lose messages that another device has fetched, oldest
   * first, and notice that by the gaps in their positions. For a message from a stranger, messages from strangers are
   * evicted first, and those from contacts only while contacts exceed their reserved part.
   * @returns False if eviction would not free enough space.
   */
  #makeSpace(recipient: string, added: MailboxTotals, nowMs: number): boolean {
    const { totals, settings, finished } = this.#deps
    let remaining = totals.of(recipient)
    if (!this.#wouldExceedMailboxQuota(remaining, added)) return true
    const isByStranger = added.strangerMessages > 0
    const evicted = new Map<number, MessageRow>()
    for (const row of this.#evictableMessages(recipient, isByStranger, nowMs - settings.awayMs)) {
      const isProtected =
        isByStranger && row.byStranger === 0 && !this.#contactsExceedReserve(remaining)
      if (evicted.has(row.message) || isProtected) continue
      evicted.set(row.message, row)
      remaining = subtractTotals(remaining, totalsOfMessage(row.bytes, row.byStranger === 1))
      if (this.#wouldExceedMailboxQuota(remaining, added)) continue
      for (const each of evicted.values()) finished.evictFromAllQueues(each)
      return true
    }
    return false
  }

  /**
   * Yields the fetched messages that only devices inactive since `sinceMs` still wait for. Lasting envelopes come last, because
   * a device that lacks a Welcome can read none of the group's messages.
   */
  *#evictableMessages(
    recipient: string,
    isByStranger: boolean,
    sinceMs: number,
  ): Iterable<MessageRow> {
    const { awayQueues, heldUp, heldUpOfStrangers } = this.#statements
    for (const keptMsMax of [welcomeRetentionMs - 1, Number.MAX_SAFE_INTEGER]) {
      if (isByStranger) yield* heldUpOfStrangers.all(recipient, keptMsMax, sinceMs)
      for (const { queue } of awayQueues.all(recipient, sinceMs))
        yield* heldUp.all(queue, keptMsMax, sinceMs)
    }
  }

  /** Returns whether messages from contacts use more than the part of the mailbox that is reserved for them. */
  #contactsExceedReserve({
    messages,
    bytes,
    strangerMessages,
    strangerBytes,
  }: MailboxTotals): boolean {
    const { messagesPerName, bytesPerName, strangersPart } = this.#deps.settings
    const part = 1 - strangersPart
    const areMany = messages - strangerMessages > messagesPerName * part
    return areMany || bytes - strangerBytes > bytesPerName * part
  }

  #enqueueForEachDevice(
    message: RelayedMessage,
    options: StoreOptions,
    expiresAtMs: number,
    keys: CommitSlotKeys | undefined,
  ): QueuedMessageArrival[] {
    const { recipient, messageId, receiptHash, envelope } = message
    const { devices, nowMs, leadMs = 0, bytes = envelope.length, isByStranger = false } = options
    const { insert, insertEnvelope, enqueue, wait } = this.#statements
    const { lastInsertRowid } = insert.run(
      ...[recipient, messageId, receiptHash, bytes, nowMs, expiresAtMs],
      ...[devices.length, keys?.key ?? null, keys?.secret ?? null, leadMs, Number(isByStranger)],
    )
    insertEnvelope.run(lastInsertRowid, envelope)
    this.#deps.totals.add(recipient, totalsOfMessage(bytes, isByStranger))
    return devices.map((device) => {
      const queued = enqueue.get(recipient, device) ?? this.#createQueue(recipient, device, nowMs)
      wait.run(queued.queue, queued.place, lastInsertRowid)
      return { device, place: queued.place, waiting: queued.waiting }
    })
  }

  /** Creates a device's queue with a random first position, which hides its age and how many messages it has had. */
  #createQueue(recipient: string, device: Uint8Array, nowMs: number): QueuedRow {
    const { droppedPlace, begin } = this.#statements
    // Start behind any queue that was just dropped, because its device may still be fetching from the old positions.
    const before = droppedPlace.get(recipient)?.place ?? 0
    const place = before + randomFirstPosition()
    const queued = begin.get(recipient, device, place, roundUpToDay(nowMs))
    if (queued === undefined) throw new Error('An insert returns its row')
    return queued
  }
}

interface QueuedRow {
  readonly queue: number
  readonly place: number
  readonly waiting: number
}

/**
 * Builds the query that selects messages to evict, among the first rows of the subquery `messages`: one device has
 * fetched them, and only inactive devices still wait for them.
 */
function buildEvictableMessagesSql(messages: string): string {
  return `SELECT ${messageColumns} FROM messages CROSS JOIN (${messages} LIMIT ${evictionCandidatesMax}) ON message = held
    WHERE state = 'fetched' AND NOT EXISTS (
      SELECT 1 FROM waiting AS other JOIN queues USING (queue)
      WHERE other.message = held AND device IS NOT NULL AND seen_at_ms >= ?)`
}

function prepareStatements(sql: Database.Database) {
  return {
    byId: sql.prepare<[string, Uint8Array], EarlierRow>(
      `SELECT receipt_hash AS receiptHash, expires_at_ms AS untilMs FROM messages
       WHERE recipient = ? AND message_id = ?`,
    ),
    notLasting: sql.prepare<[string, Uint8Array, Uint8Array], MessageRow>(
      `SELECT ${messageColumns} FROM messages WHERE recipient = ? AND message_id = ? AND receipt_hash = ?
         AND order_key IS NULL AND expires_at_ms - stored_at_ms < ${welcomeRetentionMs}`,
    ),
    extend: sql.prepare<[number]>(
      `UPDATE messages SET expires_at_ms = stored_at_ms + ${welcomeRetentionMs} WHERE message = ?`,
    ),
    inOrder: sql.prepare<[Uint8Array], WinningCommit>(
      `SELECT message_id AS messageId, envelope, stored_at_ms AS storedAtMs, lead_ms AS leadMs
       FROM messages JOIN envelopes USING (message) WHERE order_key = ?`,
    ),
    insert: sql.prepare(
      `INSERT INTO messages (recipient, message_id, receipt_hash, bytes, stored_at_ms, expires_at_ms,
         waiting, state, order_key, order_secret, lead_ms, by_stranger)
       VALUES (?, ?, ?, ?, ?, ?, ?, 'stored', ?, ?, ?, ?)`,
    ),
    insertEnvelope: sql.prepare('INSERT INTO envelopes (message, envelope) VALUES (?, ?)'),
    enqueue: sql.prepare<[string, Uint8Array], QueuedRow>(
      `UPDATE queues SET last_place = last_place + 1, waiting = waiting + 1
       WHERE name = ? AND device = ? RETURNING queue, last_place AS place, waiting`,
    ),
    begin: sql.prepare<[string, Uint8Array, number, number], QueuedRow>(
      `INSERT INTO queues (name, device, last_place, waiting, seen_at_ms) VALUES (?, ?, ?, 1, ?)
       RETURNING queue, last_place AS place, waiting`,
    ),
    droppedPlace: sql.prepare<[string], { place: number | null }>(
      'SELECT max(last_place) AS place FROM queues WHERE name = ? AND device IS NULL',
    ),
    wait: sql.prepare('INSERT INTO waiting (queue, place, message) VALUES (?, ?, ?)'),
    awayQueues: sql.prepare<[string, number], { queue: number }>(
      `SELECT queue FROM queues WHERE name = ? AND device IS NOT NULL AND waiting > 0
         AND seen_at_ms < ? ORDER BY seen_at_ms LIMIT 8`,
    ),
    heldUp: sql.prepare<[number, number, number], MessageRow>(
      buildEvictableMessagesSql(
        `SELECT message AS held FROM waiting JOIN messages USING (message)
         WHERE queue = ? AND expires_at_ms - stored_at_ms <= ? ORDER BY place`,
      ),
    ),
    heldUpOfStrangers: sql.prepare<[string, number, number], MessageRow>(
      buildEvictableMessagesSql(
        `SELECT message AS held FROM messages
         WHERE recipient = ? AND by_stranger = 1 AND expires_at_ms - stored_at_ms <= ? ORDER BY message`,
      ),
    ),
  }
}
