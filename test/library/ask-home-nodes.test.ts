/** Tests how long a client waits for the record sets of slow home nodes. */
import t from 'tap'
import { deadlineIn, narrowDeadline } from '../../client/core/deadlines.js'
import { askHomeNodes } from '../../client/library/records/ask-home-nodes.js'
import { virtualClock } from '../messaging/conversations/virtual-clock.js'

const [silenceSeconds, shareSeconds] = [5, 30]

/** Asks nodes that answer after the given delays. */
async function ask(delaysSeconds: number[], isPatient: boolean) {
  const clock = virtualClock()
  const federation = {
    silenceMs: 1_000 * silenceSeconds,
    addressOf: ([index]) => index,
    quickRequestDeadline: (deadline) => deadline,
    deadlineShareForNode: (deadline) => narrowDeadline(deadline, 1_000 * shareSeconds),
    async ask(index) {
      await clock.sleep(1_000 * delaysSeconds[index])
      return { body: { stored: new Uint8Array() } }
    },
  }
  const registration = { name: 'shop', homeNodes: delaysSeconds.map((_, i) => Uint8Array.of(i)) }
  const startMs = clock.nowMs()
  const { answered, missing } = await clock.outcome(
    askHomeNodes({ federation }, registration, deadlineIn(clock, 120_000), { isPatient }),
  )
  return { answered, missing, seconds: (clock.nowMs() - startMs) / 1_000 }
}

t.test('the other nodes get a limited time after the first answer', async (t) => {
  t.strictSame(await ask([10, 12, 14], false), { answered: 3, missing: 0, seconds: 14 })
  t.strictSame(await ask([1, 20, 20], false), { answered: 1, missing: 2, seconds: 6 })
})

t.test('a publisher waits longer, but only if most nodes are silent', async (t) => {
  t.strictSame(await ask([1, 20, 20], true), { answered: 3, missing: 0, seconds: 20 })
  t.strictSame(await ask([1, 2, 20], true), { answered: 2, missing: 1, seconds: 6 })
  t.strictSame(await ask([1, 90, 90], true), { answered: 1, missing: 2, seconds: 36 })
})
