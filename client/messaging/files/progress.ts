/** Reports the progress of file transfers to listeners. */
import type { Clock } from '../../core/ports.js'
import type { AttachedFile } from '../content/attached-file.js'
import type { Message } from '../events.js'

/** The progress of the upload or download of a message's file. */
export interface FileProgress {
  readonly kind: 'file-progress'
  /** The `key` of the message. */
  readonly message: string
  readonly conversation: string
  /** `up` for an upload to a node, and `down` for a download from one. */
  readonly direction: 'up' | 'down'
  /**
   * The state of the transfer. No further event follows `done`, `stopped` or `failed`.
   * - `waiting`: it waits for other transfers, for a node, or for the sender to finish uploading.
   * - `going`: it is in progress.
   * - `stopped`: the user has cancelled it.
   * - `failed`: `reason` says why.
   */
  readonly state: 'waiting' | 'going' | 'done' | 'stopped' | 'failed'
  readonly doneBytes: number
  readonly bytes: number
  /** The estimated remaining time. Absent until it can be estimated. */
  readonly remainingMs?: number
  readonly reason?: string
}

/** The time and the progress at which a transfer started or resumed. */
export interface TransferStart {
  readonly atMs: number
  readonly doneBytes: number
}

/**
 * The minimum measuring time for an estimate. Before that, the first chunks reflect the latency more than the
 * bandwidth.
 */
const measuredMsMin = 1_000

/** Estimates the remaining time from the mean speed since the start. Returns undefined if there is too little data. */
export function estimateRemainingMs(
  { atMs, doneBytes: before }: TransferStart,
  nowMs: number,
  { doneBytes, bytes }: Pick<FileProgress, 'doneBytes' | 'bytes'>,
): number | undefined {
  const tookMs = nowMs - atMs
  const moved = doneBytes - before
  if (tookMs < measuredMsMin || moved <= 0) return undefined
  return Math.round(((bytes - doneBytes) * tookMs) / moved)
}

export interface TransferReporter {
  waiting(reason?: string): void
  going(doneBytes: number): void
  end(state: FileProgress['state'], reason?: string): void
}

/** Emits progress events to listeners, and tracks the active transfers. */
export class ProgressTracker {
  readonly #clock: Pick<Clock, 'elapsedMs'>
  readonly #listeners = new Set<(progress: FileProgress) => void>()
  readonly #activeTransfers = new Map<string, FileProgress>()

  constructor(clock: Pick<Clock, 'elapsedMs'>) {
    this.#clock = clock
  }

  get underWay(): readonly FileProgress[] {
    return [...this.#activeTransfers.values()]
  }

  /** Registers a listener, and returns a function that removes it. */
  listen(listener: (progress: FileProgress) => void): () => void {
    this.#listeners.add(listener)
    return () => this.#listeners.delete(listener)
  }

  /** Returns the reporter for one upload or download of a message's file. */
  reporterFor(
    { key, conversation }: Pick<Message, 'key' | 'conversation'>,
    { size }: Pick<AttachedFile, 'size'>,
    direction: FileProgress['direction'],
  ): TransferReporter {
    const clock = this.#clock
    const common = { kind: 'file-progress', message: key, conversation, direction } as const
    let doneBytes = 0
    let start: TransferStart | undefined
    let hasEnded = false
    const emit = (state: FileProgress['state'], more: Partial<FileProgress> = {}) => {
      // A chunk may still arrive just after the user has stopped the transfer.
      if (hasEnded) return
      const progress: FileProgress = { ...common, state, doneBytes, bytes: size, ...more }
      const name = `${direction} ${key}`
      if (state === 'waiting' || state === 'going') this.#activeTransfers.set(name, progress)
      else this.#activeTransfers.delete(name)
      for (const listener of [...this.#listeners]) listener(progress)
    }
    return {
      waiting(reason) {
        start = undefined
        emit('waiting', reason === undefined ? {} : { reason })
      },
      going(bytes) {
        doneBytes = bytes
        const nowMs = clock.elapsedMs()
        start ??= { atMs: nowMs, doneBytes }
        const leftMs = estimateRemainingMs(start, nowMs, { doneBytes, bytes: size })
        emit('going', leftMs === undefined ? {} : { remainingMs: leftMs })
      },
      end(state, reason) {
        emit(state, reason === undefined ? {} : { reason })
        hasEnded = true
      },
    }
  }
}
