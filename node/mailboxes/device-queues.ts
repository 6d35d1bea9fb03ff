/** The message queue of each device: fetching, acknowledging, and dropping a queue. */
import type Database from 'better-sqlite3'
import { asPlainUint8Array } from '../../proto/basics/bytes.js'
import type { WaitingMessage } from '../../proto/requests/messages.js'
import { type FinishedMessages, type MessageRow, messageColumns } from './finished-messages.js'
import { roundUpToDay } from './message-traces.js'
import { fetchedBytesMax, fetchedMessagesMax } from './settings.js'

export interface FetchResult {
  readonly messages: readonly WaitingMessage[]
  /** The number of messages in the queue, including the returned ones. */
  readonly waiting: number
  readonly more: boolean
}

interface QueueRow {
  readonly queue: number
  readonly waiting: number
  readonly seenAtMs: number
  readonly lastPosition: number
}

interface WaitingRow {
  readonly place: number
  readonly messageId: Uint8Array
  readonly storedAtMs: number
  readonly leadMs: number
  readonly envelope: Uint8Array
}

/**
 * The query of a Fetch. It reads by position from the queue's index, so its cost does not depend on the queue's length.
 */
export const fetchStatement = `SELECT place, message_id AS messageId, stored_at_ms AS storedAtMs, lead_ms AS leadMs, envelope
  FROM waiting CROSS JOIN messages USING (message) CROSS JOIN envelopes USING (message)
  WHERE queue = ? AND place > ? ORDER BY place LIMIT ${fetchedMessagesMax + 1}`

/**
 * Returns the calendar time at which a message was stored. Downtime only ever increases the lead, so if that was larger then
 * than `leadMs` is now, the clock was wrong then.
 */
export function calendarTimeOf(
  stored: { readonly storedAtMs: number; readonly leadMs: number },
  leadMs: number,
): number {
  return stored.storedAtMs + Math.min(stored.leadMs, leadMs)
}

/** The queues of all devices. Methods that write must run inside a transaction. */
export class DeviceQueues {
  readonly #statements: ReturnType<typeof prepareStatements>
  readonly #finished: FinishedMessages

  constructor(sql: Database.Database, finished: FinishedMessages) {
    this.#statements = prepareStatements(sql)
    this.#finished = finished
  }

  countWaitingMessages(name: string, device: Uint8Array): number {
    return this.#statements.queue.get(name, device)?.waiting ?? 0
  }

  lastPositionOf(name: string, device: Uint8Array): number {
    return this.#statements.queue.get(name, device)?.lastPosition ?? 0
  }

  /**
   * Returns a device's waiting messages in queue order, starting behind position `after`.
   * @param leadMs How far calendar time is ahead of the steady time in which messages are stored (steady-clock.ts).
   */
  readWaitingMessages(
    name: string,
    device: Uint8Array,
    after: number,
    bytesMax: number,
    leadMs: number,
  ): FetchResult {
    const found = this.#statements.queue.get(name, device)
    if (found === undefined) return { messages: [], waiting: 0, more: false }
    const bytesLimit = Math.min(bytesMax, fetchedBytesMax)
    const messages: WaitingMessage[] = []
    let bytes = 0
    let more = false
    for (const row of this.#statements.fetch.iterate(found.queue, after)) {
      bytes += row.envelope.length
      more = messages.length === fetchedMessagesMax || (messages.length > 0 && bytes > bytesLimit)
      if (more) break
      const { place } = row
      const storedAtMs = calendarTimeOf(row, leadMs)
      const envelope = asPlainUint8Array(row.envelope)
      messages.push({ place, messageId: asPlainUint8Array(row.messageId), envelope, storedAtMs })
    }
    return { messages, waiting: found.waiting, more }
  }

  /** Removes messages from a device's queue, and returns how many still wait in it. */
  acknowledgeAndCountRemaining(
    name: string,
    device: Uint8Array,
    messageIds: readonly Uint8Array[],
  ): number {
    const { queue, message, leave, less } = this.#statements
    const found = queue.get(name, device)
    if (found === undefined) return 0
    let removed = 0
    for (const messageId of messageIds) {
      const row = message.get(name, messageId)
      if (row === undefined || leave.run(row.message, found.queue).changes === 0) continue
      removed += 1
      this.#finished.releaseOneWaitingDevice(row, 'fetched')
    }
    if (removed > 0) less.run(removed, found.queue)
    return found.waiting - removed
  }

  /** Returns whether the device has a queue and has not been marked as active yet today. */
  needsActivityUpdate(name: string, device: Uint8Array, nowMs: number): boolean {
    const found = this.#statements.queue.get(name, device)
    return found !== undefined && nowMs > found.seenAtMs
  }

  /** Records that a device is active, to the day. */
  recordDeviceActive(name: string, device: Uint8Array, nowMs: number): void {
    this.#statements.setSeen.run(roundUpToDay(nowMs), name, device)
  }

  /** Returns the devices of a name that have a queue. */
  devicesOf(name: string): readonly Uint8Array[] {
    return this.#statements.devices.all(name).map(({ device }) => asPlainUint8Array(device))
  }

  /**
   * Detaches a queue from its device, so that it can no longer be read. The sweeper later deletes it and its messages.
   */
  dropDevice(name: string, device: Uint8Array): void {
    this.#statements.drop.run(name, device)
  }

  /**
   * Removes up to `rowsMax` entries from dropped queues, and deletes those that are empty. Returns the rows removed.
   */
  empty(rowsMax: number): number {
    const { dropped, inDropped, leave, removeQueue } = this.#statements
    let count = 0
    for (
      let droppedQueue = dropped.get();
      droppedQueue !== undefined && count < rowsMax;
      droppedQueue = dropped.get()
    ) {
      const rows = inDropped.all(droppedQueue.queue, rowsMax - count)
      for (const row of rows) {
        leave.run(row.message, droppedQueue.queue)
        this.#finished.releaseOneWaitingDevice(row, 'expired')
      }
      count += Math.max(1, rows.length)
      if (rows.length === 0) removeQueue.run(droppedQueue.queue)
    }
    return count
  }
}

function prepareStatements(sql: Database.Database) {
  return {
    queue: sql.prepare<[string, Uint8Array], QueueRow>(
      'SELECT queue, waiting, seen_at_ms AS seenAtMs, last_place AS lastPosition FROM queues WHERE name = ? AND device = ?',
    ),
    fetch: sql.prepare<[number, number], WaitingRow>(fetchStatement),
    message: sql.prepare<[string, Uint8Array], MessageRow>(
      `SELECT ${messageColumns} FROM messages WHERE recipient = ? AND message_id = ?`,
    ),
    leave: sql.prepare<[number, number]>('DELETE FROM waiting WHERE message = ? AND queue = ?'),
    less: sql.prepare<[number, number]>('UPDATE queues SET waiting = waiting - ? WHERE queue = ?'),
    setSeen: sql.prepare<[number, string, Uint8Array]>(
      'UPDATE queues SET seen_at_ms = ? WHERE name = ? AND device = ?',
    ),
    devices: sql.prepare<[string], { device: Uint8Array }>(
      'SELECT device FROM queues WHERE name = ? AND device IS NOT NULL',
    ),
    drop: sql.prepare<[string, Uint8Array]>(
      'UPDATE queues SET device = NULL WHERE name = ? AND device = ?',
    ),
    dropped: sql.prepare<[], { queue: number }>(
      'SELECT queue FROM queues WHERE device IS NULL ORDER BY queue LIMIT 1',
    ),
    inDropped: sql.prepare<[number, number], MessageRow>(
      `SELECT ${messageColumns} FROM messages CROSS JOIN
         (SELECT message AS held FROM waiting WHERE queue = ? ORDER BY place LIMIT ?)
       ON message = held`,
    ),
    removeQueue: sql.prepare<[number]>('DELETE FROM queues WHERE queue = ?'),
  }
}
