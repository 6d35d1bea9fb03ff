/**
 * Stores the messages that wait to be relayed to another home node, and a limited number of traces of finished ones. A
 * trace reveals neither the recipient nor the time to an attacker with the disk.
 */
import { asPlainUint8Array, equalBytes } from '../../proto/basics/bytes.js'
import { RefusedError } from '../../proto/errors.js'
import type { DeliveryState } from '../../proto/requests/messages.js'
import type { RelayedMessage } from '../../proto/requests/relay.js'
import { sha256 } from '../../proto/signatures/sha256.js'
import type { MailboxDatabase } from '../mailboxes/database.js'
import { isWithinFairShare } from '../mailboxes/fair-share.js'
import { messageTraceKey, roundUpToHour } from '../mailboxes/message-traces.js'
import { withStoreFault } from '../store/fault.js'
import { outboxFullRetryMs, outboxSweptMax } from './limits.js'
import type { RelayCounts } from './relay-port.js'

export interface OutboxLimits {
  readonly messagesMax: number
  readonly bytesMax: number
  /** The limits for one recipient, so that a name whose home nodes are gone leaves space for the others. */
  readonly recipientMessagesMax: number
  readonly recipientBytesMax: number
  /** The maximum number of traces. They have no envelope, and serve to recognise repeats and answer status requests. */
  readonly recordsMax: number
  /** How long the trace of an expired message is kept. */
  readonly expiredKeptMs: number
}

export const defaultOutboxLimits: OutboxLimits = {
  messagesMax: 100_000,
  bytesMax: 536_870_912,
  recipientMessagesMax: 2_000,
  recipientBytesMax: 33_554_432,
  recordsMax: 200_000,
  expiredKeptMs: 90 * 86_400_000,
}

/** The overhead of a row and its index entries. */
const rowBytes = 256

export interface QueuedMessage {
  /** The message's position in the outbox. Positions rise in the order in which messages were accepted. */
  readonly place: number
  readonly message: RelayedMessage
}

interface OutboxRow {
  readonly place: number
  readonly recipient: string
  readonly message_id: Uint8Array
  readonly receipt_hash: Uint8Array
  readonly envelope: Uint8Array
  readonly bytes: number
  readonly sent_at_ms: number
  readonly expires_at_ms: number
  readonly state: 'queued' | 'stored' | 'expired'
  /** The state that the message had in a local mailbox before its name moved away. Null for other messages. */
  readonly was: 'stored' | 'fetched' | null
}

type FinishingRow = Pick<
  OutboxRow,
  'place' | 'recipient' | 'message_id' | 'bytes' | 'expires_at_ms' | 'state' | 'was'
>

interface RecipientUsage {
  messages: number
  bytes: number
}

/**
 * Opens the outbox.
 * @throws StoreFault, as every method of the outbox may
 */
export function openOutbox(database: MailboxDatabase, limits: OutboxLimits): Outbox {
  return withStoreFault('The outbox cannot be read', () => new Outbox(database, limits))
}

export class Outbox {
  readonly #database: MailboxDatabase
  readonly #limits: OutboxLimits
  readonly #statements: ReturnType<typeof prepareStatements>
  /** The number and size of the queued messages, by recipient. */
  readonly #usageByRecipient = new Map<string, RecipientUsage>()
  readonly #total = { messages: 0, bytes: 0, records: 0, delivered: 0, expired: 0 }

  constructor(database: MailboxDatabase, limits: OutboxLimits) {
    this.#database = database
    this.#limits = limits
    this.#statements = prepareStatements(database)
    for (const { recipient, ...usage } of this.#statements.shares.all()) {
      this.#usageByRecipient.set(recipient, usage)
      this.#total.messages += usage.messages
      this.#total.bytes += usage.bytes
    }
    this.#total.records = this.#statements.records.get()?.count ?? 0
  }

  /**
   * Queues a message durably, and returns until when it is kept. A repeat changes nothing.
   * @throws RefusedError `malformed` (another message has its id), `stale`, `mailbox-full`, `busy`
   */
  async enqueue(
    message: RelayedMessage,
    expiresAtMs: number,
  ): Promise<{ readonly untilMs: number }> {
    this.#database.assertQueueHasSpace()
    const untilMs = await this.#database.write(
      () => this.#enqueueOnceAndGetExpiryMs(message, expiresAtMs),
      message.envelope.length,
    )
    return { untilMs }
  }

  /**
   * Queues a message from a local mailbox whose name has moved away. The outbox may have relayed it once before. Must
   * run inside a transaction.
   * @throws RefusedError `malformed`, `mailbox-full`, `busy`. Nothing has changed in that case.
   */
  enqueueFromMovedMailbox(
    message: RelayedMessage,
    expiresAtMs: number,
    state: 'stored' | 'fetched',
  ): void {
    const { recipient, messageId, receiptHash, envelope } = message
    const { setWas, remove } = this.#statements
    const before = this.#findMessageOrTrace(recipient, messageId)
    if (before !== undefined) assertSameMessage(before, receiptHash)
    const was = before?.was === 'fetched' ? before.was : state
    if (before?.state === 'queued') {
      setWas.run(was, before.place)
      return
    }
    this.#assertSpace(recipient, envelope.length + rowBytes)
    if (before !== undefined) this.#total.records -= remove.run(before.place).changes
    this.#insert(message, expiresAtMs, was)
  }

  /** Returns a recipient's first unexpired message behind position `after`. */
  nextUnexpiredMessage(recipient: string, after: number, nowMs: number): QueuedMessage | undefined {
    return withStoreFault('The outbox cannot be read', () => {
      const row = this.#statements.next.get(recipient, after, nowMs)
      return row && { place: row.place, message: messageFromRow(row) }
    })
  }

  /** Records that a home node has stored the message at this position. */
  async stored(position: number): Promise<void> {
    await this.#database.write(() => {
      const row = this.#statements.at.get(position)
      if (row === undefined || row.state === 'stored') return
      // The new home node does not know that a device has fetched the message before, so keep that trace longer.
      const keptMs = row.was === 'fetched' ? this.#limits.expiredKeptMs : 0
      this.#replaceWithTrace(row, 'stored', row.expires_at_ms + keptMs)
      if (row.state === 'queued') this.#subtractFromQueuedCounters(row)
      this.#total.delivered += 1
    })
  }

  /** Gives up on the message at this position, and marks it as expired. */
  async giveUpOne(position: number, nowMs: number): Promise<void> {
    await this.#database.write(() => {
      const row = this.#statements.at.get(position)
      if (row?.state === 'queued') this.#expire(row, nowMs)
    })
  }

  /** Gives up on all messages for a recipient, and marks them as expired. */
  expireAllForRecipient(recipient: string, nowMs: number): Promise<void> {
    return this.#writeInBatches(() => {
      const rows = this.#statements.ofRecipient.all(recipient, outboxSweptMax)
      for (const row of rows) this.#expire(row, nowMs)
      return rows.length
    })
  }

  /** Marks overdue messages as expired, and deletes traces that are too old or too many. */
  async expireOverdueAndPruneTraces(nowMs: number): Promise<void> {
    const { due, forget, forgetFirst } = this.#statements
    await this.#writeInBatches(() => {
      const rows = due.all(nowMs, outboxSweptMax)
      for (const row of rows) this.#expire(row, nowMs)
      return rows.length
    })
    await this.#writeInBatches(() => {
      const excess = this.#total.records - this.#limits.recordsMax
      const tooMany = Math.min(outboxSweptMax, Math.max(0, excess))
      const forgotten = forget.run(nowMs, outboxSweptMax).changes
      const more = forgetFirst.run(Math.max(0, tooMany - forgotten)).changes
      this.#total.records -= forgotten + more
      return forgotten + more
    })
  }

  deliveryStateOf(recipient: string, messageId: Uint8Array, receiptKey: Uint8Array): DeliveryState {
    const row = withStoreFault('The outbox cannot be read', () =>
      this.#findMessageOrTrace(recipient, messageId),
    )
    const isAllowed = row !== undefined && equalBytes(sha256(receiptKey), row.receipt_hash)
    if (!isAllowed) return 'unknown'
    if (row.was === 'fetched') return row.was
    return row.state === 'queued' ? (row.was ?? row.state) : row.state
  }

  countQueuedFor(recipient: string): number {
    return this.#usageByRecipient.get(recipient)?.messages ?? 0
  }

  recipientsWithQueuedMessages(): string[] {
    return [...this.#usageByRecipient.keys()]
  }

  counts(): RelayCounts {
    const oldest = withStoreFault('The outbox cannot be read', () => this.#statements.oldest.get())
    const { messages: queued, bytes, delivered, expired } = this.#total
    const { messagesMax, bytesMax } = this.#limits
    const percentFull = Math.floor(Math.max(queued / messagesMax, bytes / bytesMax) * 100)
    return { queued, bytes, percentFull, oldestMs: oldest?.sent_at_ms, delivered, expired }
  }

  /** Queues a message unless it is a repeat, and returns its expiry time. Must run inside a transaction. */
  #enqueueOnceAndGetExpiryMs(message: RelayedMessage, expiresAtMs: number): number {
    const { recipient, messageId, envelope, receiptHash } = message
    const before = this.#findMessageOrTrace(recipient, messageId)
    if (before !== undefined) assertSameMessage(before, receiptHash)
    if (before?.state === 'expired') throw new RefusedError('stale', 'It has expired.')
    if (before !== undefined) return before.expires_at_ms
    this.#assertSpace(recipient, envelope.length + rowBytes)
    this.#insert(message, expiresAtMs, null)
    return expiresAtMs
  }

  #insert(message: RelayedMessage, expiresAtMs: number, was: OutboxRow['was']): void {
    const { recipient, messageId, envelope, receiptHash, sentAtMs } = message
    const bytes = envelope.length + rowBytes
    this.#statements.add.run({
      recipient,
      messageId,
      receiptHash,
      envelope,
      bytes,
      sentAtMs,
      expiresAtMs,
      was,
    })
    this.#addToQueuedCounters(recipient, bytes)
  }

  #findMessageOrTrace(recipient: string, messageId: Uint8Array): OutboxRow | undefined {
    const { find } = this.#statements
    return find.get(recipient, messageId) ?? find.get('', messageTraceKey(recipient, messageId))
  }

  #assertSpace(recipient: string, bytes: number): void {
    const total = this.#total
    const usage = this.#usageByRecipient.get(recipient) ?? { messages: 0, bytes: 0 }
    const { messagesMax, bytesMax, recipientMessagesMax, recipientBytesMax } = this.#limits
    if (total.messages >= messagesMax || total.bytes + bytes > bytesMax) {
      throw new RefusedError(
        'busy',
        'This node has no space for more messages to other nodes.',
        outboxFullRetryMs,
      )
    }
    const isWithin =
      usage.messages < recipientMessagesMax &&
      usage.bytes + bytes <= recipientBytesMax &&
      isWithinFairShare({
        max: messagesMax,
        taken: total.messages,
        own: usage.messages,
        more: 1,
      }) &&
      isWithinFairShare({ max: bytesMax, taken: total.bytes, own: usage.bytes, more: bytes })
    if (isWithin) return
    const reason = `Too many messages are waiting for ${recipient}, whose home nodes cannot be reached.`
    throw new RefusedError('mailbox-full', reason, outboxFullRetryMs)
  }

  #addToQueuedCounters(recipient: string, bytes: number): void {
    const usage = this.#usageByRecipient.get(recipient) ?? { messages: 0, bytes: 0 }
    this.#usageByRecipient.set(recipient, usage)
    for (const one of [usage, this.#total]) {
      one.messages += 1
      one.bytes += bytes
    }
  }

  /** Updates the counters for a message that is no longer queued. Must run inside a transaction. */
  #subtractFromQueuedCounters(row: FinishingRow): void {
    const usage = this.#usageByRecipient.get(row.recipient)
    for (const one of usage === undefined ? [this.#total] : [usage, this.#total]) {
      one.messages -= 1
      one.bytes -= row.bytes
    }
    if (usage?.messages === 0) this.#usageByRecipient.delete(row.recipient)
    this.#total.records += 1
  }

  /** Replaces a message by its trace, for repeats and status requests. Must run inside a transaction. */
  #replaceWithTrace(row: FinishingRow, state: 'stored' | 'expired', forgetAtMs: number): void {
    const { place: position, recipient, message_id: messageId, expires_at_ms: expiresAtMs } = row
    this.#statements.end.run({
      state,
      place: position,
      forget: roundUpToHour(forgetAtMs),
      until: roundUpToHour(expiresAtMs),
      key: row.state === 'queued' ? messageTraceKey(recipient, messageId) : messageId,
    })
    this.#database.countWrittenOver(row.bytes)
  }

  #expire(row: FinishingRow, nowMs: number): void {
    this.#replaceWithTrace(row, 'expired', nowMs + this.#limits.expiredKeptMs)
    this.#subtractFromQueuedCounters(row)
    this.#total.expired += 1
  }

  /** Runs `batch` as a write again and again, until it handles fewer than `outboxSweptMax` rows. */
  async #writeInBatches(batch: () => number): Promise<void> {
    while ((await this.#database.write(batch)) >= outboxSweptMax);
  }
}

/**
 * Checks that a message is a repeat of the stored one with the same id.
 * @throws RefusedError `malformed`
 */
function assertSameMessage(before: OutboxRow, receiptHash: Uint8Array): void {
  if (equalBytes(asPlainUint8Array(before.receipt_hash), receiptHash)) return
  throw new RefusedError('malformed', 'There is already another message with this id.')
}

function messageFromRow(row: OutboxRow): RelayedMessage {
  return {
    recipient: row.recipient,
    messageId: asPlainUint8Array(row.message_id),
    envelope: asPlainUint8Array(row.envelope),
    receiptHash: asPlainUint8Array(row.receipt_hash),
    sentAtMs: row.sent_at_ms,
  }
}

function prepareStatements({ sql }: MailboxDatabase) {
  const known = 'place, recipient, message_id, receipt_hash, bytes, expires_at_ms, state, was'
  return {
    shares: sql.prepare<[], { recipient: string } & RecipientUsage>(
      `SELECT recipient, count(*) AS messages, sum(bytes) AS bytes FROM outbox
       WHERE state = 'queued' GROUP BY recipient`,
    ),
    records: sql.prepare<[], { count: number }>(
      "SELECT count(*) AS count FROM outbox WHERE state <> 'queued'",
    ),
    oldest: sql.prepare<[], Pick<OutboxRow, 'sent_at_ms'>>(
      `SELECT sent_at_ms FROM outbox WHERE state = 'queued' ORDER BY expires_at_ms LIMIT 1`,
    ),
    find: sql.prepare<[string, Uint8Array], OutboxRow>(
      `SELECT ${known} FROM outbox WHERE recipient = ? AND message_id = ?`,
    ),
    at: sql.prepare<[number], OutboxRow>(`SELECT ${known} FROM outbox WHERE place = ?`),
    add: sql.prepare(
      `INSERT INTO outbox (recipient, message_id, receipt_hash, envelope, bytes, sent_at_ms,
         expires_at_ms, state, was)
       VALUES ($recipient, $messageId, $receiptHash, $envelope, $bytes, $sentAtMs,
         $expiresAtMs, 'queued', $was)`,
    ),
    setWas: sql.prepare<[string, number]>('UPDATE outbox SET was = ? WHERE place = ?'),
    remove: sql.prepare<[number]>('DELETE FROM outbox WHERE place = ?'),
    next: sql.prepare<[string, number, number], OutboxRow>(
      `SELECT * FROM outbox WHERE state = 'queued' AND recipient = ? AND place > ?
         AND expires_at_ms > ? ORDER BY place LIMIT 1`,
    ),
    ofRecipient: sql.prepare<[string, number], OutboxRow>(
      `SELECT ${known} FROM outbox WHERE state = 'queued' AND recipient = ? LIMIT ?`,
    ),
    due: sql.prepare<[number, number], OutboxRow>(
      `SELECT ${known} FROM outbox WHERE state = 'queued' AND expires_at_ms <= ? LIMIT ?`,
    ),
    end: sql.prepare(
      `UPDATE outbox SET state = $state, forget_at_ms = $forget, envelope = NULL, recipient = '',
         message_id = $key, bytes = 0, sent_at_ms = 0, expires_at_ms = $until
       WHERE place = $place`,
    ),
    forget: sql.prepare<[number, number]>(
      `DELETE FROM outbox WHERE place IN (SELECT place FROM outbox
         WHERE state <> 'queued' AND forget_at_ms <= ? LIMIT ?)`,
    ),
    forgetFirst: sql.prepare<[number]>(
      `DELETE FROM outbox WHERE place IN (SELECT place FROM outbox
         WHERE state <> 'queued' ORDER BY forget_at_ms LIMIT ?)`,
    ),
  }
}
