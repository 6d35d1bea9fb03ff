/** Tests what the page says when keys could not be confirmed. */
import t from 'tap'
import { freshnessText } from '../../client/web/page/views/key-notices.js'

t.test('the notice says since when, and names a wrong clock with its direction', async (t) => {
  const unconfirmed = { state: 'unconfirmed', sinceMs: undefined } as const
  const withClock = (clockOffsetMs: number) =>
    freshnessText({ ...unconfirmed, cause: 'clock', clockOffsetMs })
  t.match(
    freshnessText({ ...unconfirmed, cause: 'outdated', sinceMs: Date.UTC(2020, 5, 15) }),
    /^Keys could not be confirmed since .*Jun.*\. No node has a recent confirmation\.$/,
  )
  t.match(withClock(-3 * 3_600_000 - 5_000), /^Keys could not be confirmed\. .* 3 hours ahead\./)
  t.match(withClock(25 * 60_000), / 25 minutes behind\./)
})
