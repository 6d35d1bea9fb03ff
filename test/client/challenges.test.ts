/** A prefetched challenge is used once, and only while nodes accept it. */
import t from 'tap'
import { deadlineIn } from '../../client/core/deadlines.js'
import { ClientError } from '../../client/core/errors.js'
import { systemClock } from '../../client/core/ports.js'
import { PrefetchedChallenges } from '../../client/core/requests/challenges.js'

/** The node numbers its challenges, and fails the requests with the given numbers. */
function setUp(failing: readonly number[] = []) {
  const state = { elapsedMs: 0, requests: 0 }
  const clock = { ...systemClock, elapsedMs: () => state.elapsedMs }
  const challenges = new PrefetchedChallenges(clock, async () => {
    const number = ++state.requests
    if (failing.includes(number)) throw new ClientError('timeout', 'The node did not answer.')
    return Uint8Array.of(number)
  })
  const deadline = deadlineIn(clock, 3_600_000, undefined)
  const take = async (address = 'a', purpose: 'login' | 'register' = 'login') =>
    (await challenges.take(address, purpose, deadline))[0]
  challenges.prefetch('a', 'login', deadline)
  return { state, take }
}

t.test('a prefetched challenge is used once, for its node and its purpose', async (t) => {
  const { take } = setUp()
  t.strictSame(
    [await take('b'), await take('a', 'register'), await take(), await take()],
    [2, 3, 1, 4],
  )
})

t.test('a prefetched challenge is replaced after a minute', async (t) => {
  for (const [elapsedMs, expected] of [
    [59_999, 1],
    [60_000, 2],
  ] as const) {
    const { state, take } = setUp()
    state.elapsedMs = elapsedMs
    t.equal(await take(), expected)
  }
})

t.test('a failed prefetch is repeated, and only the second failure is reported', async (t) => {
  t.equal(await setUp([1]).take(), 2)
  await t.rejects(setUp([1, 2]).take(), { code: 'timeout' })
})
