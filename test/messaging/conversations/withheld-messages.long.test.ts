/**
 * Tests that withheld messages appear once their sender is accepted or unblocked, even if envelopes are lost or late.
 */

import t from 'tap'
import { requestCharactersMax } from '../../../client/messaging/runtime/limits.js'
import { createWorld, Device, openUser, register, type World } from './people.js'
import { closeAll } from './three-members.js'

const hourMs = 3_600_000
const dayMs = 24 * hourMs

async function statesOf(from: Device, to: string): Promise<Record<string, string | undefined>> {
  const all = await from.messenger.history(`@${to}`, { limit: 200 })
  const own = all.filter(({ kind, direction }) => kind === 'text' && direction === 'out')
  return Object.fromEntries(own.map(({ text, state }) => [text.slice(0, 8).trim(), state]))
}

async function said(place: World, from: Device, to: Device, text: string): Promise<void> {
  await from.messenger.send(to.name, text)
  const isThere = async () => (await to.texts(`@${from.name}`)).includes(text)
  await place.clock.until(isThere, text)
}

/** Sets up a conversation in which bob and eve have both written, with nothing left in flight. */
async function friends(seed: number) {
  const place = createWorld(seed)
  const [bob, eve] = [await openUser(place, 'bob'), await openUser(place, 'eve')]
  await said(place, eve, bob, 'one')
  await said(place, bob, eve, 'two')
  await place.clock.pass(2 * hourMs)
  return { place, clock: place.clock, bob, eve }
}

/** Sends more text than a recipient stores from a stranger. */
async function writeTooMuch(from: Device, to: string): Promise<void> {
  const long = 'x'.repeat(requestCharactersMax / 20 - 10)
  for (let i = 0; i < 24; i++) await from.messenger.send(to, `${`${i}`.padEnd(8)}${long}`)
}

for (const seed of [201, 202]) {
  t.test(
    `delivers withheld messages if the sender is accepted before it learns of them (seed ${seed})`,
    async (t) => {
      const place = createWorld(seed)
      const [bob, bot] = [await openUser(place, 'bob'), await openUser(place, 'bot')]
      await writeTooMuch(bot, 'bob')
      await place.clock.pass(20_000)
      t.equal((await bob.texts('@bot')).length, 20)
      await bob.messenger.acceptRequest('@bot')
      await place.clock.pass(60_000)
      t.equal((await bob.texts('@bot')).length, 24, 'the others come within a minute')
      await place.clock.pass(2 * hourMs)
      t.strictSame(new Set(Object.values(await statesOf(bot, 'bob'))), new Set(['delivered']))
      t.strictSame(await bob.memory.all('owed'), [], 'nobody is asked any more')
      await closeAll([bob, bot])
    },
  )

  t.test(
    `delivers a message that was sent during a block of half a minute (seed ${seed})`,
    async (t) => {
      const { clock, bob, eve } = await friends(seed)
      await bob.messenger.block('eve')
      await eve.messenger.send('bob', 'three')
      await clock.pass(30_000)
      await bob.messenger.unblock('eve')
      await clock.pass(2 * hourMs)
      t.strictSame(await bob.texts('@eve'), ['one', 'two', 'three'])
      t.strictSame(await statesOf(eve, 'bob'), { one: 'delivered', three: 'delivered' })
      await closeAll([bob, eve])
    },
  )
}

t.test('delivers a withheld message if the resend request overtakes the held notice', async (t) => {
  const { place, clock, bob, eve } = await friends(204)
  await bob.messenger.block('eve')
  await eve.messenger.send('bob', 'three')
  await clock.pass(10_000)
  await eve.messenger.close()
  await clock.pass(hourMs)
  await bob.messenger.unblock('eve')
  await clock.pass(60_000)
  t.equal(place.office.waiting('eve', eve.signer.publicKey), 2, 'held, and wanted')
  place.office.reverseQueue('eve', eve.signer.publicKey)
  await eve.open()
  await clock.pass(2 * hourMs)
  t.strictSame(await bob.texts('@eve'), ['one', 'two', 'three'])
  t.strictSame(await statesOf(eve, 'bob'), { one: 'delivered', three: 'delivered' })
  await closeAll([bob, eve])
})

t.test('repeats the resend request for a sender who is offline for months', async (t) => {
  const { place, clock, bob, eve } = await friends(205)
  place.office.keepCommitLog()
  await bob.messenger.block('eve')
  await eve.messenger.send('bob', 'three')
  await clock.pass(3 * hourMs)
  t.strictSame(await statesOf(eve, 'bob'), { one: 'delivered', three: 'held' })
  await eve.messenger.close()
  await bob.messenger.unblock('eve')
  await clock.pass(100 * dayMs)
  await eve.open()
  await clock.pass(dayMs)
  t.strictSame(await bob.texts('@eve'), ['one', 'two', 'three'])
  t.strictSame(await statesOf(eve, 'bob'), { one: 'delivered', three: 'delivered' })
  t.strictSame(await bob.memory.all('owed'), [])
  await closeAll([bob, eve])
})

t.test(
  'resends a withheld message with the next one after the recipient has replaced its device',
  async (t) => {
    const { place, clock, bob, eve } = await friends(206)
    await bob.messenger.block('eve')
    await eve.messenger.send('bob', 'three')
    await clock.pass(3 * hourMs)
    await bob.messenger.close()
    const next = new Device(place, 'bob')
    register(place, 'bob', [next], 2, bob.signer.publicKey)
    await next.open()
    await clock.pass(dayMs)
    t.strictSame(await statesOf(eve, 'bob'), { one: 'delivered', three: 'held' })
    await eve.messenger.send('bob', 'four')
    await clock.pass(3 * hourMs)
    t.strictSame(await next.texts('@eve'), ['three', 'four'])
    t.strictSame(await statesOf(eve, 'bob'), {
      one: 'delivered',
      three: 'delivered',
      four: 'delivered',
    })
    await closeAll([next, eve])
  },
)

t.test(
  'delivers the withheld messages of a dismissed stranger who is accepted later',
  async (t) => {
    const place = createWorld(207)
    const { clock } = place
    const [bob, bot] = [await openUser(place, 'bob'), await openUser(place, 'bot')]
    await writeTooMuch(bot, 'bob')
    await clock.pass(3 * hourMs)
    await bob.messenger.dismissRequest('@bot')
    await clock.pass(3 * dayMs)
    t.strictSame(bob.messenger.conversations(), [], 'nothing comes back by itself')
    t.equal((await statesOf(bot, 'bob'))['21'], 'held')
    await bob.messenger.send('bot', 'who are you?')
    await clock.pass(3 * hourMs)
    const texts = (await bob.texts('@bot')).map((text) => text.slice(0, 8).trim())
    t.strictSame(texts.sort(), ['20', '21', '22', '23', 'who are'])
    t.strictSame(new Set(Object.values(await statesOf(bot, 'bob'))), new Set(['delivered']))
    await closeAll([bob, bot])
  },
)
