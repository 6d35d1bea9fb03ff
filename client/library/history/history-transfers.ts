/** Runs the history transfers between the devices of one name, and resumes them after a restart. */
import { messageIdBytes } from '../../../proto/limits.js'
import { ClientError } from '../../core/errors.js'
import { expectGoingOn, within } from '../../core/waiting.js'
import { endedTransfer, progressOf, transferKey } from '../../messaging/conversations/transfers.js'
import type { HistoryProgress, MessengerEvent } from '../../messaging/events.js'
import { type Departure, remainingMs } from '../../messaging/files/progress.js'
import { hasKey } from '../../messaging/groups/group-states.js'
import { sentenceOf } from '../../messaging/runtime/messenger-parts.js'
import type { TransferRow } from '../../messaging/store/message-store.js'
import type { HistorySize } from '../rookery.js'
import { measureHistory } from './pack-part.js'
import { sendHistory } from './send-history.js'
import { takeHistory } from './take-history.js'
import type { HistoryParts, TransferWork } from './transfer-work.js'
import { troubleOf, troubles } from './troubles.js'

export interface HistoryTransfersParts extends HistoryParts {
  /** Emits the progress events that the messenger does not emit itself: a transfer has begun or stopped waiting. */
  readonly tell: (progress: HistoryProgress) => void
}

interface Running {
  readonly ending: AbortController
  readonly task: Promise<void>
  departure: Departure | undefined
  reason: string | undefined
}

/**
 * The costs for estimating the duration, as measured through a mixnet: the time until the first part arrives, the time
 * per message, and the time per megabyte of uncompressed data.
 */
const costMs = { begin: 20_000, message: 1, megabyte: 8_000 }

export class HistoryTransfers {
  readonly #parts: HistoryTransfersParts
  /** The transfers that are being worked on, by the key of their row. */
  readonly #running = new Map<string, Running>()
  readonly #waiting = new Set<() => void>()
  readonly #stopListening: () => void
  #goesOn = false
  #isClosed = false

  constructor(parts: HistoryTransfersParts) {
    this.#parts = parts
    this.#stopListening = parts.messenger.onEvent((event) => this.#follow(event))
  }

  /** Returns the number of messages that `bring` would transfer, and the estimated duration. */
  async size(): Promise<HistorySize> {
    const { memory, name } = this.#parts
    const { messages, bytes } = await measureHistory(memory, name)
    const ofBytes = (bytes / 2 ** 20) * costMs.megabyte
    const aboutMs = Math.round(costMs.begin + messages * costMs.message + ofBytes)
    return { messages, aboutMs }
  }

  list(): readonly HistoryProgress[] {
    return this.#parts.messenger.transfers.list().map((row) => this.#progressOf(row))
  }

  /**
   * Starts a transfer to a device, unless one is already running.
   * @param device The key of another listed device of this name.
   */
  async bring(device: Uint8Array): Promise<HistoryProgress> {
    const { memory, name, random, clock, messenger } = this.#parts
    const key = transferKey('out', device)
    if (this.#row(key)?.state !== 'going') {
      const { messages: allMessages } = await measureHistory(memory, name)
      const begun: TransferRow = {
        key,
        direction: 'out',
        device,
        transfer: random(messageIdBytes),
        state: 'going',
        messages: 0,
        allMessages,
        number: 0,
        rounds: {
          before: Number.MAX_SAFE_INTEGER,
          until: 0,
          begunAt: Math.max(1, Math.floor(clock.nowMs())) * 1_000,
          bytes: 0,
          partAtMs: 0,
          toldAtMs: 0,
          toldTimes: 0,
        },
      }
      await messenger.transfers.change(key, (now) =>
        now?.state === 'going' ? undefined : { row: begun },
      )
    }
    this.#begin(key)
    return this.#progressOf(this.#expectRow(key))
  }

  /** Cancels the transfers to and from a device, and notifies that device. */
  async stop(device: Uint8Array): Promise<void> {
    for (const direction of ['in', 'out'] as const) {
      await this.#parts.messenger.transfers.change(transferKey(direction, device), (now) => {
        if (now?.state !== 'going') return undefined
        const { transfer } = now
        const content = { kind: 'history', step: 'stopped', transfer } as const
        return { row: endedTransfer(now, 'stopped'), content }
      })
    }
  }

  /** Resumes the unfinished transfers, and from then on also runs each new one. */
  goOn(): void {
    this.#goesOn = this.#parts.context !== undefined
    for (const { key } of this.#parts.messenger.transfers.list()) this.#begin(key)
  }

  /** Stops working on the transfers. Unfinished ones resume the next time the home is opened. */
  async close(): Promise<void> {
    this.#isClosed = true
    this.#stopListening()
    const all = [...this.#running.values()]
    for (const { ending } of all) ending.abort()
    await Promise.all(all.map(({ task }) => task))
  }

  #row(key: string): TransferRow | undefined {
    return this.#parts.messenger.transfers.list().find((row) => row.key === key)
  }

  #expectRow(key: string): TransferRow {
    const row = this.#row(key)
    if (row === undefined) throw new ClientError('closed', 'It was closed.')
    return row
  }

  #progressOf(row: TransferRow): HistoryProgress {
    const progress = progressOf(row)
    if (progress.state !== 'going') return withTrouble(progress)
    const { reason, departure } = this.#running.get(row.key) ?? {
      reason: troubles.offline,
      departure: undefined,
    }
    if (reason !== undefined) return withTrouble({ ...progress, state: 'waiting', reason })
    const { doneMessages: doneBytes, messages: bytes } = progress
    const nowMs = this.#parts.clock.elapsedMs()
    const leftMs = departure && remainingMs(departure, nowMs, { doneBytes, bytes })
    return leftMs === undefined ? progress : { ...progress, remainingMs: leftMs }
  }

  #follow(event: MessengerEvent): void {
    if (event.kind === 'history-progress') {
      const key = transferKey(event.direction, event.device)
      if (event.state !== 'going') this.#running.get(key)?.ending.abort()
      else if (this.#goesOn) this.#begin(key)
    }
    if (event.kind === 'history-progress' || event.kind === 'group-changed') {
      for (const wake of [...this.#waiting]) wake()
    }
  }

  #begin(key: string): void {
    const { context, clock } = this.#parts
    const row = this.#row(key)
    if (context === undefined || this.#isClosed || row?.state !== 'going') return
    if (this.#running.has(key)) return
    const ending = new AbortController()
    const departure = { atMs: clock.elapsedMs(), doneBytes: row.messages }
    // Start in a microtask, so that the transfer is in `#running` when the work begins.
    const task = Promise.resolve().then(() => this.#work(row, ending.signal))
    this.#running.set(key, { ending, task, departure, reason: undefined })
  }

  async #work({ key, direction }: TransferRow, signal: AbortSignal): Promise<void> {
    const work: TransferWork = {
      parts: this.#parts,
      key,
      signal,
      row: () => this.#row(key),
      waitFor: (reason) => this.#waitFor(key, reason),
      changed: (withinMs) => this.#changed(key, withinMs, signal),
    }
    try {
      await (direction === 'out' ? sendHistory(work) : takeHistory(work))
    } catch (error) {
      if (!signal.aborted) await this.#fail(key, error)
    } finally {
      this.#running.delete(key)
      // The transfer may have been stopped and started again before this task ended.
      if (signal.aborted) this.#begin(key)
    }
  }

  async #fail(key: string, error: unknown): Promise<void> {
    if (!(error instanceof ClientError)) throw error
    await this.#parts.messenger.transfers
      .change(key, (now) => {
        if (now?.state !== 'going') return undefined
        const { transfer } = now
        const content = { kind: 'history', step: 'stopped', transfer } as const
        return { row: endedTransfer(now, 'failed', sentenceOf(error)), content }
      })
      .catch(() => {})
  }

  #waitFor(key: string, reason: string | undefined): void {
    const running = this.#running.get(key)
    const row = this.#row(key)
    if (running === undefined || row?.state !== 'going' || running.reason === reason) return
    running.reason = reason
    this.#parts.tell(this.#progressOf(row))
  }

  /**
   * Waits for a relevant event, or for `withinMs`.
   * @throws ClientError `refused` if the other device was removed, `aborted`
   */
  async #changed(key: string, withinMs: number, signal: AbortSignal): Promise<void> {
    let wake = () => {}
    const woken = new Promise<true>((resolve) => {
      wake = () => resolve(true)
      this.#waiting.add(wake)
    })
    try {
      await within(woken, withinMs, { clock: this.#parts.clock, signal })
    } finally {
      this.#waiting.delete(wake)
    }
    expectGoingOn(signal)
    const { memory, name } = this.#parts
    const own = await memory.get('contacts', name)
    const device = this.#row(key)?.device
    if (own === undefined || device === undefined || hasKey(own.devices, device)) return
    throw new ClientError('refused', troubles.removed)
  }
}

function withTrouble(progress: HistoryProgress): HistoryProgress {
  const trouble = progress.reason === undefined ? undefined : troubleOf(progress.reason)
  return trouble === undefined ? progress : { ...progress, trouble }
}
