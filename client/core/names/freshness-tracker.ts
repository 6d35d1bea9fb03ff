/** Remembers what a client knows about checkpoints, and how fresh its latest lookups were. All lanes share it. */
import type { Tell } from '../events.js'
import {
  checkpointSearchIntervalMs,
  checkpointSearchPauseMs,
  confirmedTimeResaveMs,
  fallbackPauseMs,
} from '../limits.js'
import type { Clock, Memory } from '../ports.js'
import type { CheckpointMemory, CheckpointRecord } from './checkpoint-memory.js'
import type { Freshness, UnconfirmedFreshness } from './freshness.js'

/** What a lookup can try after an unconfirmed answer. `search` asks the members whether they have checkpoints at all. */
export type FallbackStep = 'search' | 'other-nodes' | 'quorum'

interface TrackerPorts {
  readonly memory: Memory & CheckpointMemory
  readonly clock: Clock
  readonly tell: Tell
}

export class FreshnessTracker {
  /** The running search for a first checkpoint, which concurrent lookups share. */
  search: Promise<object> | undefined
  readonly #ports: TrackerPorts
  #record: CheckpointRecord
  #confirmedAtMs: number | undefined
  #current: Freshness | undefined
  /** When each step last failed, by the monotonic clock. */
  readonly #failedAtMs = new Map<FallbackStep, number>()

  static async load(ports: TrackerPorts): Promise<FreshnessTracker> {
    return new FreshnessTracker(ports, (await ports.memory.loadCheckpointRecord?.()) ?? {})
  }

  private constructor(ports: TrackerPorts, record: CheckpointRecord) {
    this.#ports = ports
    this.#record = record
    this.#confirmedAtMs = record.confirmedAtMs
  }

  /** The freshness of the latest lookup. */
  get current(): Freshness | undefined {
    return this.#current
  }

  /** Whether the federation is known to make checkpoints. A node that then shows none is not believed. */
  get expectsCheckpoints(): boolean {
    return this.#record.hasSeenCheckpoint === true
  }

  /** Whether the members should be asked for a first checkpoint. */
  get isSearchDue(): boolean {
    const ageMs = this.#ports.clock.nowMs() - (this.#record.searchedAtMs ?? 0)
    // A time in the future was saved while the clock was wrong.
    const isRecent = ageMs >= 0 && ageMs < checkpointSearchIntervalMs
    return !this.expectsCheckpoints && !isRecent && !this.hasFailedRecently('search')
  }

  /** Returns the label for an answer that has no proof. */
  unconfirmed(): UnconfirmedFreshness {
    // Only several members can show that a federation has no checkpoints. A single node may be cut off, or lying.
    const isUnsupported = !this.expectsCheckpoints && this.#record.searchedAtMs !== undefined
    const cause = isUnsupported ? 'unsupported' : 'outdated'
    return { state: 'unconfirmed', cause, sinceMs: this.#confirmedAtMs }
  }

  /** Records a valid checkpoint, or that a quorum of the members can make one. */
  async recordCheckpoint(): Promise<void> {
    if (!this.expectsCheckpoints) await this.#save({ hasSeenCheckpoint: true })
  }

  /** Records that too many members run a version without checkpoints. */
  recordNoCheckpoints(): Promise<void> {
    return this.#save({ hasSeenCheckpoint: false, searchedAtMs: this.#ports.clock.nowMs() })
  }

  recordFailure(step: FallbackStep): void {
    this.#failedAtMs.set(step, this.#ports.clock.elapsedMs())
  }

  hasFailedRecently(step: FallbackStep): boolean {
    const atMs = this.#failedAtMs.get(step)
    const pauseMs = step === 'search' ? checkpointSearchPauseMs : fallbackPauseMs
    return atMs !== undefined && this.#ports.clock.elapsedMs() - atMs < pauseMs
  }

  /** Records the freshness of a finished lookup, and emits `freshness-changed` if its state or cause is new. */
  async report(freshness: Freshness): Promise<void> {
    const before = this.#current
    if (freshness.state === 'confirmed') {
      this.#confirmedAtMs = freshness.atMs
      if (freshness.by === 'checkpoint') this.#failedAtMs.clear()
      this.#current = freshness
    } else {
      // A node that replays an old checkpoint must not make the interruption look longer than it is.
      const sinceMs = Math.max(freshness.sinceMs ?? 0, this.#confirmedAtMs ?? 0) || undefined
      this.#current = { ...freshness, sinceMs }
    }
    if (causeOf(before) !== causeOf(freshness))
      this.#ports.tell({ kind: 'freshness-changed', freshness: this.#current })
    if (freshness.state !== 'confirmed') return
    if (Math.abs(freshness.atMs - (this.#record.confirmedAtMs ?? 0)) > confirmedTimeResaveMs)
      await this.#save({ confirmedAtMs: freshness.atMs })
  }

  async #save(changes: CheckpointRecord): Promise<void> {
    this.#record = { ...this.#record, ...changes }
    // A full disk must not prevent lookups. The next run then asks the members again.
    await this.#ports.memory.saveCheckpointRecord?.(this.#record).catch(() => {})
  }
}

function causeOf(freshness: Freshness | undefined): string | undefined {
  return freshness?.state === 'unconfirmed' ? freshness.cause : freshness?.state
}
