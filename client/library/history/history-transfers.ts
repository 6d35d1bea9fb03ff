/** Runs the history transfers between the devices of one name, and resumes them after a restart. */
import { messageIdBytes } from '../../../proto/limits.js'
import { resultWithinTimeout, throwIfAborted } from '../../core/deadlines.js'
import { ClientError } from '../../core/errors.js'
import {
  asEndedTransferRow,
  progressOf,
  transferKey,
} from '../../messaging/account/transfer-rows.js'
import type { HistoryProgress, MessengerEvent } from '../../messaging/events.js'
import { estimateRemainingMs, type TransferStart } from '../../messaging/files/progress.js'
import { hasKey } from '../../messaging/membership/group-states.js'
import { errorMessageOf } from '../../messaging/runtime/messenger-deps.js'
import type { TransferRow } from '../../messaging/store/rows/history-rows.js'
import type { HistorySize } from '../interface/devices.js'
import { measureHistoryToTransfer } from './pack-part.js'
import { receiveHistory } from './receive-history.js'
import { sendHistory } from './send-history.js'
import { transferReasonCode, transferReasons } from './transfer-reasons.js'
import type { HistoryDeps, TransferTask } from './transfer-task.js'

export interface HistoryTransfersDeps extends HistoryDeps {
  /** Emits the progress events that the messenger does not emit itself: a transfer has begun or stopped waiting. */
  readonly tell: (progress: HistoryProgress) => void
}

interface RunningTransfer {
  readonly ending: AbortController
  readonly task: Promise<void>
  departure: TransferStart | undefined
  reason: string | undefined
}

/**
 * The costs for estimating the duration, as measured through a mixnet: the time until the first part arrives, the time
 * per message, and the time per megabyte of uncompressed data.
 */
const costMs = { begin: 20_000, message: 1, megabyte: 8_000 }

export class HistoryTransfers {
  readonly #deps: HistoryTransfersDeps
  /** The transfers that are being worked on, by the key of their row. */
  readonly #running = new Map<string, RunningTransfer>()
  readonly #wakeCallbacks = new Set<() => void>()
  readonly #stopListening: () => void
  #isResumed = false
  #isClosed = false

  constructor(deps: HistoryTransfersDeps) {
    this.#deps = deps
    this.#stopListening = deps.messenger.onEvent((event) => this.#handleEvent(event))
  }

  /** Returns the number of messages that `bring` would transfer, and the estimated duration. */
  async estimateTransferSize(): Promise<HistorySize> {
    const { memory, name } = this.#deps
    const { messages, bytes } = await measureHistoryToTransfer(memory, name)
    const transferMs = (bytes / 2 ** 20) * costMs.megabyte
    const aboutMs = Math.round(costMs.begin + messages * costMs.message + transferMs)
    return { messages, aboutMs }
  }

  list(): readonly HistoryProgress[] {
    return this.#deps.messenger.transfers.list().map((row) => this.#progressOf(row))
  }

  /**
   * Starts a transfer to a device, unless one is already running.
   * @param device The key of another listed device of this name.
   */
  async startTransferTo(device: Uint8Array): Promise<HistoryProgress> {
    const { memory, name, random, clock, messenger } = this.#deps
    const key = transferKey('out', device)
    if (this.#findTransferRow(key)?.state !== 'going') {
      const { messages: allMessages } = await measureHistoryToTransfer(memory, name)
      const newRow: TransferRow = {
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
      await messenger.transfers.change(key, (current) =>
        current?.state === 'going' ? undefined : { row: newRow },
      )
    }
    this.#startIfPending(key)
    return this.#progressOf(this.#requireTransferRow(key))
  }

  /** Cancels the transfers to and from a device, and notifies that device. */
  async cancelTransfersWith(device: Uint8Array): Promise<void> {
    for (const direction of ['in', 'out'] as const) {
      await this.#deps.messenger.transfers.change(transferKey(direction, device), (current) => {
        if (current?.state !== 'going') return undefined
        const { transfer } = current
        const content = { kind: 'history', step: 'stopped', transfer } as const
        return { row: asEndedTransferRow(current, 'stopped'), content }
      })
    }
  }

  /** Resumes the unfinished transfers, and from then on also runs each new one. */
  resumeUnfinished(): void {
    this.#isResumed = this.#deps.context !== undefined
    for (const { key } of this.#deps.messenger.transfers.list()) this.#startIfPending(key)
  }

  /** Stops working on the transfers. Unfinished ones resume the next time the home is opened. */
  async close(): Promise<void> {
    this.#isClosed = true
    this.#stopListening()
    const all = [...this.#running.values()]
    for (const { ending } of all) ending.abort()
    await Promise.all(all.map(({ task }) => task))
  }

  #findTransferRow(key: string): TransferRow | undefined {
    return this.#deps.messenger.transfers.list().find((row) => row.key === key)
  }

  #requireTransferRow(key: string): TransferRow {
    const row = this.#findTransferRow(key)
    if (row === undefined) throw new ClientError('closed', 'It was closed.')
    return row
  }

  #progressOf(row: TransferRow): HistoryProgress {
    const progress = progressOf(row)
    if (progress.state !== 'going') return withTroubleCode(progress)
    const { reason, departure } = this.#running.get(row.key) ?? {
      reason: transferReasons.offline,
      departure: undefined,
    }
    if (reason !== undefined) return withTroubleCode({ ...progress, state: 'waiting', reason })
    const { doneMessages: doneBytes, messages: bytes } = progress
    const nowMs = this.#deps.clock.elapsedMs()
    const leftMs = departure && estimateRemainingMs(departure, nowMs, { doneBytes, bytes })
    return leftMs === undefined ? progress : { ...progress, remainingMs: leftMs }
  }

  #handleEvent(event: MessengerEvent): void {
    if (event.kind === 'history-progress') {
      const key = transferKey(event.direction, event.device)
      if (event.state !== 'going') this.#running.get(key)?.ending.abort()
      else if (this.#isResumed) this.#startIfPending(key)
    }
    if (event.kind === 'history-progress' || event.kind === 'group-changed') {
      for (const wake of [...this.#wakeCallbacks]) wake()
    }
  }

  #startIfPending(key: string): void {
    const { context, clock } = this.#deps
    const row = this.#findTransferRow(key)
    if (context === undefined || this.#isClosed || row?.state !== 'going') return
    if (this.#running.has(key)) return
    const ending = new AbortController()
    const departure = { atMs: clock.elapsedMs(), doneBytes: row.messages }
    // Start in a microtask, so that the transfer is in `#running` when the work begins.
    const task = Promise.resolve().then(() => this.#runTransfer(row, ending.signal))
    this.#running.set(key, { ending, task, departure, reason: undefined })
  }

  async #runTransfer({ key, direction }: TransferRow, signal: AbortSignal): Promise<void> {
    const work: TransferTask = {
      parts: this.#deps,
      key,
      signal,
      row: () => this.#findTransferRow(key),
      waitFor: (reason) => this.#setWaitingReason(key, reason),
      changed: (withinMs) => this.#waitForChange(key, withinMs, signal),
    }
    try {
      await (direction === 'out' ? sendHistory(work) : receiveHistory(work))
    } catch (error) {
      if (!signal.aborted) await this.#markTransferFailed(key, error)
    } finally {
      this.#running.delete(key)
      // The transfer may have been stopped and started again before this task ended.
      if (signal.aborted) this.#startIfPending(key)
    }
  }

  async #markTransferFailed(key: string, error: unknown): Promise<void> {
    if (!(error instanceof ClientError)) throw error
    await this.#deps.messenger.transfers
      .change(key, (current) => {
        if (current?.state !== 'going') return undefined
        const { transfer } = current
        const content = { kind: 'history', step: 'stopped', transfer } as const
        return { row: asEndedTransferRow(current, 'failed', errorMessageOf(error)), content }
      })
      .catch(() => {})
  }

  #setWaitingReason(key: string, reason: string | undefined): void {
    const running = this.#running.get(key)
    const row = this.#findTransferRow(key)
    if (running === undefined || row?.state !== 'going' || running.reason === reason) return
    running.reason = reason
    this.#deps.tell(this.#progressOf(row))
  }

  /**
   * Waits for a relevant event, or for `withinMs`.
   * @throws ClientError `refused` if the other device was removed, `aborted`
   */
  async #waitForChange(key: string, withinMs: number, signal: AbortSignal): Promise<void> {
    let wake = () => {}
    const woken = new Promise<true>((resolve) => {
      wake = () => resolve(true)
      this.#wakeCallbacks.add(wake)
    })
    try {
      await resultWithinTimeout(woken, withinMs, { clock: this.#deps.clock, signal })
    } finally {
      this.#wakeCallbacks.delete(wake)
    }
    throwIfAborted(signal)
    const { memory, name } = this.#deps
    const own = await memory.get('contacts', name)
    const device = this.#findTransferRow(key)?.device
    if (own === undefined || device === undefined || hasKey(own.devices, device)) return
    throw new ClientError('refused', transferReasons.removed)
  }
}

function withTroubleCode(progress: HistoryProgress): HistoryProgress {
  const trouble = progress.reason === undefined ? undefined : transferReasonCode(progress.reason)
  return trouble === undefined ? progress : { ...progress, trouble }
}
