import t from 'tap'
import { systemClock } from '../../client/core/ports.js'

t.test('a deadline that has passed sets no negative timer, for which Node.js would warn', (t) => {
  const calls = t.capture(globalThis, 'setTimeout')
  systemClock.startTimer(-0.5, () => {})
  t.strictSame(
    calls().map(({ args }) => args[1]),
    [0],
  )
  t.end()
})
