/**
 * Asks candidates one after another, with hedged requests: if a candidate is slow, the next one is asked in parallel.
 */
import type { Clock } from '../ports.js'
import { Stopwatch } from '../stopwatch.js'
import { before, deadlineIn, sooner } from '../waiting.js'

export interface Turns<Asked, Answer> {
  readonly clock: Clock
  /**
   * Asks one candidate. The call must time out by itself.
   * @param index The candidate's position in the list.
   */
  readonly ask: (asked: Asked, index: number) => Promise<Answer>
  /** The number of candidates that are asked at once. It defaults to 1. */
  readonly width?: number
  /**
   * Returns the time without a response after which a candidate counts as slow, and the next one is asked in parallel.
   */
  readonly doubtMs: () => number
  /**
   * Measures the time until a candidate counts as slow. Pass it to `timedBy` for the requests' deadline, so that time
   * in our own send queue does not count.
   */
  readonly stopwatch?: Stopwatch
  readonly onDoubt?: (asked: Asked) => void
}

export interface InTurn<Asked, Answer> {
  readonly asked: Asked
  /** The candidate's response or failure. The promise is already settled. */
  readonly answer: Promise<Answer>
}

interface Question<Asked, Answer> extends InTurn<Asked, Answer> {
  isDoubted: boolean
}

/**
 * Yields each response as it arrives, including late ones and failures. Further candidates are asked only while the
 * consumer keeps iterating. Requests that are in flight when it stops are not cancelled.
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
