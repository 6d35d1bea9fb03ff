/** Tests the longer retention of Welcomes, and its limits. */
import t from 'tap'
import { dayMs } from '../../proto/basics/days.js'
import {
  laptop,
  messageTo,
  openTestMailboxes,
  phone,
  startMs,
  type TestMailboxes,
} from './support/mailboxes.js'

const welcomeTo = (name: string) => ({ ...messageTo(name), isLasting: true })

/** Stores a Welcome, and returns for how many days it is kept. */
async function daysKept(box: TestMailboxes, name: string, { isByStranger = false } = {}) {
  const { outcome } = await box.store(welcomeTo(name), { isByStranger })
  return outcome.outcome === 'stored' && Math.round((outcome.untilMs - startMs) / dayMs)
}

t.test('strangers and contacts each have a small share of a mailbox', async (t) => {
  const box = openTestMailboxes(t, { settings: { messagesPerName: 8 } })
  t.equal(await daysKept(box, 'ada', { isByStranger: true }), 400)
  t.equal(await daysKept(box, 'ada', { isByStranger: true }), 14)
  t.equal(await daysKept(box, 'ada'), 400)
  box.reopen()
  t.equal(await daysKept(box, 'ada'), 14, 'a restart frees nothing')
  await box.sweepAll(startMs + 399 * dayMs)
  t.equal(box.fetch('ada').waiting, 2)
  await box.sweepAll(startMs + 401 * dayMs)
  t.equal(box.fetch('ada').waiting, 0)
  t.equal(await daysKept(box, 'ada'), 400, 'the share is free again')
})

t.test('many names together get a small share of the node', async (t) => {
  const box = openTestMailboxes(t, { settings: { bytesMax: 16 * 10_000 } })
  t.strictSame([await daysKept(box, 'ada'), await daysKept(box, 'bob')], [400, 14])
})

t.test(
  'the trace and the forwarded copy of a Welcome last as long as those of a message',
  async (t) => {
    const box = openTestMailboxes(t)
    const fetched = welcomeTo('ada')
    for (const welcome of [fetched, welcomeTo('ada')]) await box.store(welcome)
    await box.sweepAll(startMs + 200 * dayMs)
    await box.mailboxes.acknowledge('ada', phone, [fetched.messageId])
    const expiries: number[] = []
    await box.database.write(() =>
      box.mailboxes.handOn('ada', ({ expiresAtMs }) => {
        expiries.push(expiresAtMs)
        return 'taken'
      }),
    )
    t.strictSame(expiries, [startMs + 214 * dayMs])
    for (const [day, state] of [
      [303, 'fetched'],
      [305, 'unknown'],
    ] as const) {
      await box.sweepAll(startMs + day * dayMs)
      t.equal(box.mailboxes.stateOf('ada', fetched.messageId, fetched.receiptKey), state)
    }
  },
)

t.test('its sender can make a relayed envelope lasting, within the same limits', async (t) => {
  const box = openTestMailboxes(t, { settings: { messagesPerName: 16 } })
  const [first, second, third] = [welcomeTo('ada'), welcomeTo('ada'), welcomeTo('ada')]
  for (const one of [first, second, third]) await box.store({ ...one, isLasting: false })
  await t.rejects(box.store({ ...third, receiptHash: first.receiptHash }), { code: 'malformed' })
  const days = []
  for (const one of [first, first, second, third]) {
    const { outcome } = await box.store(one)
    days.push(Math.round((outcome.untilMs - startMs) / dayMs))
  }
  t.strictSame(days, [400, 400, 400, 14])
  await box.sweepAll(startMs + 399 * dayMs)
  t.equal(box.fetch('ada').waiting, 2)
  await box.sweepAll(startMs + 401 * dayMs)
  t.equal(await daysKept(box, 'ada'), 400, 'the share is free again')
})

for (const isByStranger of [false, true])
  t.test(
    `a full mailbox evicts the Welcome of a ${isByStranger ? 'stranger' : 'contact'} last`,
    async (t) => {
      const box = openTestMailboxes(t, { settings: { messagesPerName: 8 } })
      const options = { devices: [phone, laptop], isByStranger }
      const welcome = welcomeTo('ada')
      const others = Array.from({ length: isByStranger ? 3 : 7 }, () => messageTo('ada'))
      for (const one of [welcome, ...others]) await box.store(one, options)
      await box.mailboxes.acknowledge(
        'ada',
        phone,
        [welcome, ...others].map(({ messageId }) => messageId),
      )
      const nowMs = startMs + 4 * dayMs
      const storeOne = () => box.store(messageTo('ada', { sentAtMs: nowMs }), { ...options, nowMs })
      const oldestId = () => box.fetch('ada', laptop).messages[0]?.messageId
      for (const _ of others) await storeOne()
      t.strictSame(oldestId(), welcome.messageId)
      await storeOne()
      t.strictNotSame(oldestId(), welcome.messageId, 'it does not keep the mailbox full')
    },
  )
