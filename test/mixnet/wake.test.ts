import { mock } from 'node:test'
import t from 'tap'
import { watchForWake } from '../../client/mixnet/stream/link-supervisor.js'
import { mockTime } from './mock-time.js'

t.test('a sleep is noticed once, within a second of waking', async (t) => {
  const pass = mockTime(t, 1_000)
  let wakes = 0
  watchForWake(() => wakes++)
  pass(60_000)
  t.equal(wakes, 0)
  // Timers stand still during sleep, and the wall clock goes on.
  const { now } = Date
  mock.method(Date, 'now', () => now() + 3_600_000)
  pass(1_000)
  t.equal(wakes, 1)
  pass(60_000)
  t.equal(wakes, 1)
})
