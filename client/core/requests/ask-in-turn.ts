/**
 * Asks candidates one after another, with hedged requests: if a candidate is slow, the next one is asked in parallel.
 */

import { deadlineIn, narrowDeadline, resultWithinDeadline } from '../deadlines.js'
import type { Clock } from '../ports.js'
import { NodeWaitStopwatch } from '../stopwatch.js'

export interface AskInTurnOptions<Asked, Answer> {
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
   * Measures the time until a candidate counts as slow. Pass it to `deadlineWithStopwatch` for the requests' deadline, so that time
   * in our own send queue does not count.
   */
  readonly stopwatch?: NodeWaitStopwatch
  readonly onDoubt?: (asked: Asked) => void
}

export interface CandidateOutcome<Asked, Answer> {
  readonly asked: Asked
  /** The candidate's response or failure. The promise is already settled. */
  readonly answer: Promise<Answer>
}

interface PendingRequest<Asked, Answer> extends CandidateOutcome<Asked, Answer> {
  isDoubted: boolean
}

/**
 * Yields each response as it arrives, including late ones and failures. Further candidates are asked only while the
 * consumer keeps iterating. Requests that are in flight when it stops are not cancelled.
 */
export async function* askInTurn<Asked, Answer>(
  candidates: readonly Asked[],
  {
    clock,
    ask,
    width = 1,
    doubtMs,
    stopwatch = new NodeWaitStopwatch(clock),
    onDoubt,
  }: AskInTurnOptions<Asked, Answer>,
): AsyncGenerator<CandidateOutcome<Asked, Answer>, void, undefined> {
  const never = deadlineIn(clock, Number.POSITIVE_INFINITY)
  const queue = [...candidates.entries()]
  const inFlight = new Map<PendingRequest<Asked, Answer>, Promise<PendingRequest<Asked, Answer>>>()
  const notYetSlow = () => [...inFlight.keys()].filter(({ isDoubted }) => !isDoubted)
  for (;;) {
    while (notYetSlow().length < width) {
      const next = queue.shift()
      if (next === undefined) break
      const [index, asked] = next
      const request = { asked, answer: ask(asked, index), isDoubted: false }
      const settled = () => request
      inFlight.set(request, request.answer.then(settled, settled))
    }
    if (inFlight.size === 0) return
    const first = Promise.race(inFlight.values())
    const settled =
      queue.length === 0
        ? await first
        : await resultWithinDeadline(first, narrowDeadline(never, doubtMs(), stopwatch))
    if (settled === undefined) {
      for (const request of notYetSlow()) {
        request.isDoubted = true
        onDoubt?.(request.asked)
      }
    } else {
      inFlight.delete(settled)
      yield settled
    }
  }
}
