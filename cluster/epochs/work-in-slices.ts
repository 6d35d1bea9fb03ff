/**
 * Runs tasks that take long when there are many names, one slice per turn, so that lookups are answered in between. A
 * task sends nothing before it is complete, and begins again after a crash.
 */
import type { EpochWork } from '../ports.js'
import type { Turn } from '../state/turn.js'

/**
 * A task that spans several turns. It must begin with a `yield`. Each `yield` ends a slice and evaluates to the turn in
 * which the task resumes.
 */
export type Work = Generator<undefined, undefined, Turn>

export class LongWork {
  #works: Work[] = []
  #progress: EpochWork | undefined

  /** The progress of the running task, or undefined if none is running. */
  get progress(): EpochWork | undefined {
    return this.isUnderWay ? this.#progress : undefined
  }

  set progress(progress: EpochWork) {
    this.#progress = progress
  }

  get isUnderWay(): boolean {
    return this.#works.length > 0
  }

  /** Queues a task. It runs after all earlier tasks have finished. */
  add(work: Work): void {
    work.next()
    this.#works.push(work)
  }

  /**
   * Queues a task, and runs its first slice in this turn if no other task is ahead of it.
   * @throws Any error that the task throws.
   */
  start(work: Work, turn: Turn): void {
    const isFirst = !this.isUnderWay
    this.add(work)
    if (isFirst) this.goOn(turn)
  }

  /**
   * Runs one slice of the oldest task.
   * @throws Any error that the task throws, which also ends the task.
   */
  goOn(turn: Turn): void {
    const [work] = this.#works
    if (work === undefined) return
    let isDone = true
    try {
      isDone = work.next(turn).done === true
    } finally {
      if (isDone) this.#works = this.#works.filter((one) => one !== work)
    }
  }

  clear(): void {
    this.#works = []
  }
}
