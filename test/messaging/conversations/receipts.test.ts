/**
 * Tests receipts, which are delayed to resist timing analysis. Until one arrives, the home node reports whether a
 * message was fetched.
 */
import t from 'tap'
import { randomDelayMs } from '../../../client/messaging/runtime/timings.js'
import type { Delivery } from '../../../client/messaging/store/rows/history-rows.js'
import { createSeededRandom } from '../../../client/mixnet/seeded-random.js'
import { matches } from '../../support/matches.js'
import { createWorld, type Device, openUser } from './people.js'
import { closeAll, createGroupOfThree } from './three-members.js'

const minuteMs = 60_000
const hourMs = 60 * minuteMs

async function lastDelivery(device: Device): Promise<Delivery | undefined> {
  const message = (await device.messenger.history('@bob')).at(-1)
  return message?.deliveries?.bob
}

t.test('delays are random and have the configured mean', async (t) => {
  const { bytes } = createSeededRandom(1)
  const delays = Array.from({ length: 10_000 }, () => randomDelayMs(10 * minuteMs, bytes))
  const averageMs = delays.reduce((sum, one) => sum + one, 0) / delays.length
  t.ok(averageMs > 9 * minuteMs && averageMs < 11 * minuteMs, `${averageMs} ms`)
  t.ok(Math.max(...delays) <= 40 * minuteMs)
  t.ok(delays.filter((one) => one < minuteMs).length > 800, 'some are short')
  t.equal(randomDelayMs(0, bytes), 0)
})

t.test(
  'the home node reports a fetched message at once, and the receipt follows later',
  async (t) => {
    const place = createWorld(41)
    const { clock, office } = place
    const alice = await openUser(place, 'alice')
    const bob = await openUser(place, 'bob')
    const lettersTo = (name: string) =>
      office.accepted.filter(({ recipient }) => recipient === name).length
    await alice.messenger.send('bob', 'Are you there?')
    const isDelivered = async () => (await lastDelivery(alice))?.state === 'delivered'
    await clock.until(isDelivered, 'by the word of the home node', 10_000)
    matches(t, await lastDelivery(alice), { reason: /Confirmed by the home node of 'bob'/ })
    t.equal(lettersTo('alice'), 0, 'nothing that a node could see')

    await clock.pass(hourMs)
    t.strictSame(
      await lastDelivery(alice),
      { state: 'delivered', isConfirmed: true },
      'bob has said so himself',
    )
    t.equal(lettersTo('alice'), 1)
    for (const each of [alice, bob]) await each.messenger.close()
  },
)

t.test('sends receipts immediately if the delay is set to zero', async (t) => {
  const place = createWorld(42)
  const alice = await openUser(place, 'alice')
  const bob = await openUser(place, 'bob')
  await bob.messenger.close()
  bob.options = { pace: { receiptDelayMs: 0 } }
  await bob.open()
  await alice.messenger.send('bob', 'Are you there?')
  await place.clock.until(
    async () => (await lastDelivery(alice))?.state === 'delivered',
    'soon',
    2_000,
  )
  t.strictSame(await lastDelivery(alice), { state: 'delivered', isConfirmed: true })
  for (const each of [alice, bob]) await each.messenger.close()
})

t.test('viewing a conversation queries the state of its messages', async (t) => {
  const place = createWorld(43)
  const alice = await openUser(place, 'alice')
  const bob = await openUser(place, 'bob')
  await bob.messenger.close()
  await alice.messenger.send('bob', 'When you come back')
  await place.clock.pass(5 * minuteMs)
  matches(t, await lastDelivery(alice), { state: 'stored' })
  await bob.open()
  await place.clock.pass(1_000)
  matches(t, await lastDelivery(alice), { state: 'stored' }, 'nobody has asked yet')
  await alice.messenger.checkDeliveries('@carol')
  matches(t, await lastDelivery(alice), { state: 'stored' })
  await alice.messenger.checkDeliveries('@bob')
  matches(t, await lastDelivery(alice), { state: 'delivered' })
  for (const each of [alice, bob]) await each.messenger.close()
})

t.test("a member's receipt saves only keys and states, not the whole group", async (t) => {
  const place = createWorld(73)
  const { alice, bob, carol, key } = await createGroupOfThree(place)
  // The first leaf updates save the whole group, so let them finish first.
  await place.clock.pass(hourMs)
  const sayAndHear = async (text: string) => {
    const { key: said } = await alice.messenger.sendGroup(key, text)
    const areConfirmed = async () => {
      const { deliveries = {} } = (await alice.messenger.message(said)) ?? {}
      // A `delivered` with a reason is only a node's report, not a receipt.
      return Object.values(deliveries).every((one) => one.state === 'delivered' && !one.reason)
    }
    await place.clock.until(areConfirmed, `'${text}' is confirmed`)
  }
  await sayAndHear('Hello')
  const written: string[][] = []
  const { memory } = alice
  alice.memory = {
    ...memory,
    commit(changes) {
      written.push(changes.map(({ table }) => table))
      return memory.commit(changes)
    },
  }
  await sayAndHear('To the lake?')
  const receipts = written.filter((tables) => tables.includes('seen'))
  t.ok(receipts.length >= 2)
  for (const tables of receipts) {
    t.ok(tables.includes('states'))
    t.notOk(tables.includes('groups'), tables.join(' '))
  }
  await closeAll([alice, bob, carol])
})
