/** Tests that an envelope cannot be dated back to before the device last emptied its mailbox. */
import t, { type Test } from 'tap'
import type { MailboxOptions } from '../../../client/messaging/mail/mail.js'
import { createWorld, Device, register } from '../conversations/people.js'
import { postOffice, testEnvelope } from '../post-office.js'

const [minute, day] = [60_000, 86_400_000]

/** Starts a home node that pushes nothing, and states that every envelope is three days old. */
async function startBackdatingNode(t: Test) {
  const office = await postOffice(t)
  const device = office.name('bob', [2])
  const bob = await office.enter()
  // The fake node stores envelopes only after it has answered a request.
  const { mailbox } = await office.open(bob, 'bob', device)
  await office.clock.settle()
  await office.clock.outcome(mailbox.close())
  const nowMs = Math.min(office.clock.nowMs(), bob.context.federation.earliestTimeMs)
  const storedAtMs = Math.floor(nowMs - 3 * day)
  office.at(2).pushes = 'nothing'
  office.twist(2, (said) =>
    said.kind === 'fetch'
      ? { ...said, messages: said.messages.map((one) => ({ ...one, storedAtMs })) }
      : said,
  )
  const store = () => office.at(2).store({ kind: 'send', ...testEnvelope('bob', 1) })
  const agesInMinutes = ({ taken }) =>
    taken.map((one) => Math.round((nowMs - one.storedAtMs) / minute))
  return { office, device, bob, nowMs, storedAtMs, store, agesInMinutes }
}

for (const way of ['fetch', 'push']) {
  t.test(`a running device limits the age that a ${way} states`, async (t) => {
    const { office, device, bob, storedAtMs, store, agesInMinutes } = await startBackdatingNode(t)
    const box = await office.open(bob, 'bob', device)
    await office.clock.settle()
    const message = { ...testEnvelope('bob', 1), place: 1, storedAtMs }
    store()
    if (way === 'push') await office.place.at(0).push({ kind: 'arrived', message, waiting: 1 })
    await office.clock.pass(3 * minute)
    t.strictSame(agesInMinutes(box), [10])
  })
}

for (const [days, age] of [
  [1, day + 10 * minute],
  [5, 3 * day],
  // The clocks were ahead at the last fetch.
  [-60, 3 * day],
]) {
  t.test(`a device believes an age only within its absence of ${days} days`, async (t) => {
    const { office, device, bob, nowMs, store, agesInMinutes } = await startBackdatingNode(t)
    store()
    const positions = {
      lastAt: () => undefined,
      save: async () => {},
      emptiedAtMs: () => nowMs - days * day,
    }
    const box = await office.open(bob, 'bob', device, { positions })
    await office.clock.settle()
    t.strictSame(agesInMinutes(box), [age / minute])
  })
}

t.test('an envelope that could not be stored keeps its age', async (t) => {
  const { office, device, bob, store, agesInMinutes } = await startBackdatingNode(t)
  store()
  let failures = 2
  const take = async () => {
    if (failures-- > 0) throw new Error('The disk is full.')
  }
  const box = await office.open(bob, 'bob', device, { take })
  await office.clock.pass(5 * minute)
  t.strictSame(agesInMinutes(box), [(3 * day) / minute])
})

t.test('the messenger keeps the time of the last complete fetch for its next run', async (t) => {
  const world = createWorld(6691)
  const bob = new Device(world, 'bob')
  register(world, 'bob', [bob], 1)
  let mailbox: MailboxOptions
  bob.options.openMailbox = (options) => {
    mailbox = options
    return world.office.openMailbox(options)
  }
  const [node, nowMs] = [new Uint8Array(32).fill(9), world.clock.nowMs()]
  await bob.open()
  await world.clock.pass(minute)
  await mailbox.onRead(node, nowMs - 2 * day, nowMs)
  await bob.messenger.close()
  await bob.open()
  await world.clock.pass(minute)
  t.equal(mailbox.positions.emptiedAtMs(node), nowMs)
  await bob.messenger.close()
})
