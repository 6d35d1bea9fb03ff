/** Tests that a message does not expire early because a home node has stored it with a clock that was behind. */
import t from 'tap'
import { createSettledGroup, day } from './gaps.js'

for (const { status, behindMs } of [
  { status: 'expired', behindMs: 15 * day },
  { status: 'unknown', behindMs: 60 * day },
])
  t.test(`a backdated envelope that is reported as ${status} is replaced daily`, async (t) => {
    const { world, clock, alice, bob, key } = await createSettledGroup(6695)
    const { office } = world
    await bob.messenger.close()
    office.storingBehindMs = behindMs
    const before = office.accepted.length
    const message = await alice.messenger.sendGroup(key, 'Hello')
    const stateForBob = async () =>
      (await alice.messenger.message(message.key)).deliveries.bob.state
    await clock.pass(5 * day)
    t.equal(await stateForBob(), 'sent', 'no mailbox has the message until the next copy')
    const copies = office.accepted.slice(before).filter(({ recipient }) => recipient === 'bob')
    t.ok(copies.length >= 4 && copies.length <= 8, `${copies.length} envelopes`)
    await clock.pass(11 * day)
    t.equal(await stateForBob(), 'expired')
  })

t.test("the daily copies do not go to the author's other devices", async (t) => {
  const { world, clock, bob, laptop, key } = await createSettledGroup(6697)
  await clock.pass(2 * day)
  await bob.messenger.close()
  world.office.storingBehindMs = 60 * day
  const before = world.office.accepted.length
  await laptop.messenger.sendGroup(key, 'Hello')
  await clock.pass(8 * day)
  const own = world.office.accepted.slice(before).filter(({ recipient }) => recipient === 'carol')
  t.ok(own.length <= 4, `${own.length} envelopes`)
})

t.test("the next copy is stored and delivered once the node's clock is right", async (t) => {
  const { world, clock, alice, bob, key } = await createSettledGroup(6696)
  await bob.messenger.close()
  world.office.storingBehindMs = 60 * day
  const message = await alice.messenger.sendGroup(key, 'Hello')
  const stateForBob = async () => (await alice.messenger.message(message.key)).deliveries.bob.state
  await clock.pass(day / 2)
  world.office.storingBehindMs = 0
  await clock.pass(2 * day)
  t.equal(await stateForBob(), 'stored')
  await bob.open()
  await clock.pass(day)
  t.strictSame(await bob.texts(key), ['Hello'])
  t.equal(await stateForBob(), 'delivered')
})
