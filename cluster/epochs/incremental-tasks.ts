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
export type IncrementalTask = Generator<undefined, undefined, Turn>

export class IncrementalTaskQueue {
  #tasks: IncrementalTask[] = []
  #progress: EpochWork | undefined

  /** The progress of the running task, or undefined if none is running. */
  get progress(): EpochWork | undefined {
    return this.isRunning ? this.#progress : undefined
  }

  set progress(progress: EpochWork) {
    this.#progress = progress
  }

  get isRunning(): boolean {
    return this.#tasks.length > 0
  }

  /** Queues a task. It runs after all earlier tasks have finished. */
  add(task: IncrementalTask): void {
    task.next()
    this.#tasks.push(task)
  }

  /**
   * Queues a task, and runs its first slice in this turn if no other task is ahead of it.
   * @throws Any error that the task throws.
   */
  addAndRunIfFirst(task: IncrementalTask, turn: Turn): void {
    const isFirst = !this.isRunning
    this.add(task)
    if (isFirst) this.runSliceOfOldestTask(turn)
  }

  /**
   * Runs one slice of the oldest task.
   * @throws Any error that the task throws, which also ends the task.
   */
  runSliceOfOldestTask(turn: Turn): void {
    const [task] = this.#tasks
    if (task === undefined) return
    let isDone = true
    try {
      isDone = task.next(turn).done === true
    } finally {
      if (isDone) this.#tasks = this.#tasks.filter((one) => one !== task)
    }
  }

  clear(): void {
    this.#tasks = []
  }
}
