import t from 'tap'
import { systemClock } from '../../client/core/ports.js'

t.test('a past deadline sets no negative timer, which Node.js would warn about', (t) => {
  const calls = t.capture(globalThis, 'setTimeout')
  systemClock.startTimer(-0.5, () => {})
  t.strictSame(
    calls().map(({ args }) => args[1]),
    [0],
  )
  t.end()
})
