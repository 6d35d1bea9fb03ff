/** Asking one after the other, without waiting for those that are silent. */
import type { Clock } from '../ports.js'
import { Stopwatch } from '../stopwatch.js'
import { before, deadlineIn, sooner } from '../waiting.js'

export interface Turns<Asked, Answer> {
  readonly clock: Clock
  /** Ends by itself. @param index of the one that is asked */
  readonly ask: (asked: Asked, index: number) => Promise<Answer>
  /** So many are asked at once. */
  readonly width?: number
  /** Who has said nothing for so long is doubted: the next one is asked besides. */
  readonly doubtMs: () => number
  /** Measures that time. Ask under a deadline that is `timedBy` it, so that time in our own queue does not count. */
  readonly stopwatch?: Stopwatch
  readonly onDoubt?: (asked: Asked) => void
}

export interface InTurn<Asked, Answer> {
  readonly asked: Asked
  /** Settled. */
  readonly answer: Promise<Answer>
}

interface Question<Asked, Answer> extends InTurn<Asked, Answer> {
  isDoubted: boolean
}

/**
 * Gives each answer as it comes, late ones and failures too; others are asked when whoever takes them wants more. What
 * is under way when nobody does is left to end.
 */
export async function* askInTurn<Asked, Answer>(
  all: readonly Asked[],
  {
    clock,
    ask,
    width = 1,
    doubtMs,
    stopwatch = new Stopwatch(clock),
    onDoubt,
  }: Turns<Asked, Answer>,
): AsyncGenerator<InTurn<Asked, Answer>, void, undefined> {
  const never = deadlineIn(clock, Number.POSITIVE_INFINITY)
  const queue = [...all.entries()]
  const underWay = new Map<Question<Asked, Answer>, Promise<Question<Asked, Answer>>>()
  const trusted = () => [...underWay.keys()].filter(({ isDoubted }) => !isDoubted)
  for (;;) {
    while (trusted().length < width) {
      const next = queue.shift()
      if (next === undefined) break
      const [index, asked] = next
      const question = { asked, answer: ask(asked, index), isDoubted: false }
      const over = () => question
      underWay.set(question, question.answer.then(over, over))
    }
    if (underWay.size === 0) return
    const first = Promise.race(underWay.values())
    const over =
      queue.length === 0 ? await first : await before(first, sooner(never, doubtMs(), stopwatch))
    if (over === undefined) {
      for (const question of trusted()) {
        question.isDoubted = true
        onDoubt?.(question.asked)
      }
    } else {
      underWay.delete(over)
      yield over
    }
  }
}
