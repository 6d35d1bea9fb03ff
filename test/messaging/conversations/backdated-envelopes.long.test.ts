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
    t.equal(await stateForBob(), 'stored')
    const copies = office.accepted.slice(before).filter(({ recipient }) => recipient === 'bob')
    t.ok(copies.length >= 4 && copies.length <= 8, `${copies.length} envelopes`)
    await clock.pass(11 * day)
    t.equal(await stateForBob(), 'expired')
  })
