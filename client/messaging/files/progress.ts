/** How far files are, for whoever looks at them. */
import type { Clock } from '../../core/ports.js'
import type { AttachedFile } from '../content/attached-file.js'
import type { Message } from '../events.js'

/** How far the file of a message is. */
export interface FileProgress {
  readonly kind: 'file-progress'
  /** `key` of the message. */
  readonly message: string
  readonly conversation: string
  /** up: from here to a node; down: from there to us. */
  readonly direction: 'up' | 'down'
  /**
   * waiting: for its turn, for a node, or for its sender, who has not sent all of it; stopped: by its user; failed: `reason`
   * says why. Nothing follows after done, stopped and failed.
   */
  readonly state: 'waiting' | 'going' | 'done' | 'stopped' | 'failed'
  readonly doneBytes: number
  readonly bytes: number
  /** About how long it will take. Absent: nobody knows yet. */
  readonly remainingMs?: number
  readonly reason?: string
}

/** Where it was when it began to move, or went on. */
export interface Departure {
  readonly atMs: number
  readonly doneBytes: number
}

/** Sooner the first pieces tell more of how long the way is than of how wide. */
const measuredMsMin = 1_000

/** By the mean speed since then. @returns undefined: too little has come to say so */
export function remainingMs(
  { atMs, doneBytes: before }: Departure,
  nowMs: number,
  { doneBytes, bytes }: Pick<FileProgress, 'doneBytes' | 'bytes'>,
): number | undefined {
  const tookMs = nowMs - atMs
  const moved = doneBytes - before
  if (tookMs < measuredMsMin || moved <= 0) return undefined
  return Math.round(((bytes - doneBytes) * tookMs) / moved)
}

export interface Told {
  waiting(reason?: string): void
  going(doneBytes: number): void
  end(state: FileProgress['state'], reason?: string): void
}

/** Tells whoever listens how files go on, and knows what is under way. */
export class ProgressTeller {
  readonly #clock: Pick<Clock, 'elapsedMs'>
  readonly #listeners = new Set<(progress: FileProgress) => void>()
  readonly #underWay = new Map<string, FileProgress>()

  constructor(clock: Pick<Clock, 'elapsedMs'>) {
    this.#clock = clock
  }

  get underWay(): readonly FileProgress[] {
    return [...this.#underWay.values()]
  }

  /** @returns how to stop */
  listen(listener: (progress: FileProgress) => void): () => void {
    this.#listeners.add(listener)
    return () => this.#listeners.delete(listener)
  }

  /** Tells how the file of a message goes on, one way. */
  of(
    { key, conversation }: Pick<Message, 'key' | 'conversation'>,
    { size }: Pick<AttachedFile, 'size'>,
    direction: FileProgress['direction'],
  ): Told {
    const clock = this.#clock
    const common = { kind: 'file-progress', message: key, conversation, direction } as const
    let doneBytes = 0
    let departure: Departure | undefined
    let isOver = false
    const tell = (state: FileProgress['state'], more: Partial<FileProgress> = {}) => {
      // A piece may come just after somebody has stopped.
      if (isOver) return
      const progress: FileProgress = { ...common, state, doneBytes, bytes: size, ...more }
      const name = `${direction} ${key}`
      if (state === 'waiting' || state === 'going') this.#underWay.set(name, progress)
      else this.#underWay.delete(name)
      for (const listener of [...this.#listeners]) listener(progress)
    }
    return {
      waiting(reason) {
        departure = undefined
        tell('waiting', reason === undefined ? {} : { reason })
      },
      going(bytes) {
        doneBytes = bytes
        const nowMs = clock.elapsedMs()
        departure ??= { atMs: nowMs, doneBytes }
        const leftMs = remainingMs(departure, nowMs, { doneBytes, bytes: size })
        tell('going', leftMs === undefined ? {} : { remainingMs: leftMs })
      },
      end(state, reason) {
        tell(state, reason === undefined ? {} : { reason })
        isOver = true
      },
    }
  }
}
