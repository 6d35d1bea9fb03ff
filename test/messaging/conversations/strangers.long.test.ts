/** Tests senders whom the user has not accepted: which of their messages are stored, and what they can learn. */

import t from 'tap'
import {
  requestCharactersMax,
  requestMessagesMax,
  requestsPerInviterMax,
} from '../../../client/messaging/runtime/limits.js'
import type { Delivery } from '../../../client/messaging/store/rows/history-rows.js'
import { matches } from '../../support/matches.js'
import { createWorld, type Device, openUser, type World } from './people.js'
import { closeAll } from './three-members.js'

const hourMs = 3_600_000

async function deliveries(from: Device, to: string): Promise<(Delivery | undefined)[]> {
  const all = await from.messenger.history(`@${to}`, { limit: 200 })
  return all.filter(({ kind }) => kind === 'text').map(({ deliveries = {} }) => deliveries[to])
}

async function stateOf(from: Device, to: string, text: string): Promise<string | undefined> {
  const all = await from.messenger.history(`@${to}`, { limit: 200 })
  return all.find((one) => one.text === text)?.deliveries?.[to]?.state
}

async function said(place: World, from: Device, to: Device, text: string): Promise<void> {
  await from.messenger.send(to.name, text)
  const isThere = async () => (await to.texts(`@${from.name}`)).includes(text)
  await place.clock.until(isThere, text)
}

t.test(
  "withholds a stranger's messages beyond the size limit until the request is accepted",
  async (t) => {
    const place = createWorld(164)
    const { clock } = place
    const bob = await openUser(place, 'bob')
    const bot = await openUser(place, 'bot')
    const long = 'x'.repeat(requestCharactersMax / 20)
    for (let i = 0; i < 21; i++)
      await bot.messenger.send('bob', `${i} ${long}`.slice(0, long.length))
    await bot.messenger.send('bob', 'short')
    await clock.pass(2 * hourMs)
    const kept = await bob.texts('@bot')
    t.equal(kept.length, 20, 'what came first stays')
    const told = await deliveries(bot, 'bob')
    t.strictSame(told.slice(0, 20), Array(20).fill({ state: 'delivered', isConfirmed: true }))
    const held = {
      state: 'held',
      reason: "'bob' has not accepted your message request yet.",
      translatable: { code: 'recipient-not-accepted', name: 'bob' },
    }
    t.strictSame(told.slice(20), [held, held], 'a short one does not overtake a long one')

    await bob.messenger.acceptRequest('@bot')
    await clock.until(async () => (await bob.texts('@bot')).length === 22, 'the rest')
    await clock.pass(2 * hourMs)
    t.strictSame((await bob.texts('@bot')).at(-1), 'short')
    t.strictSame(
      await deliveries(bot, 'bob'),
      Array(22).fill({ state: 'delivered', isConfirmed: true }),
    )
    await closeAll([bob, bot])
  },
)

t.test('withholds the first message beyond the count limit', async (t) => {
  const place = createWorld(165)
  const bob = await openUser(place, 'bob')
  const bot = await openUser(place, 'bot')
  await said(place, bot, bob, 'first')
  await bob.messenger.close()
  // Pretend that the request is one message below the limit.
  const [row] = await bob.memory.all('conversations')
  if (row === undefined) throw new Error('No conversation.')
  const put = { ...row, requestTexts: requestMessagesMax - 1 }
  await bob.memory.commit([{ table: 'conversations', put }])
  await bob.open()
  for (const text of ['last', 'one more']) await bot.messenger.send('bob', text)
  await place.clock.pass(2 * hourMs)
  t.strictSame(await bob.texts('@bot'), ['first', 'last'])
  t.equal(await stateOf(bot, 'bob', 'last'), 'delivered')
  t.equal(await stateOf(bot, 'bob', 'one more'), 'held')
  await bob.messenger.send('bot', 'who are you?')
  const isThere = async () => (await bob.texts('@bot')).includes('one more')
  await place.clock.until(isThere, 'an answer accepts, too')
  await closeAll([bob, bot])
})

t.test('a dismissed stranger who writes again is a new request, and can be answered', async (t) => {
  const place = createWorld(166)
  const bob = await openUser(place, 'bob')
  const carol = await openUser(place, 'carol')
  await said(place, carol, bob, 'hello')
  await bob.messenger.dismissRequest('@carol')
  t.strictSame(bob.messenger.conversations(), [])
  t.strictSame(bob.messenger.contacts(), [])
  t.strictSame(await bob.memory.all('history'), [])
  t.strictSame(await bob.memory.all('news'), [])
  await place.clock.pass(3 * 24 * hourMs)
  t.strictSame(
    await deliveries(carol, 'bob'),
    [{ state: 'delivered', isConfirmed: true }],
    'it was shown',
  )
  t.strictSame(bob.messenger.conversations(), [], 'and does not come back')

  await said(place, carol, bob, 'it is about your bike')
  t.equal(bob.messenger.conversation('@carol')?.standing, 'request')
  t.strictSame(await bob.texts('@carol'), ['it is about your bike'])
  await bob.messenger.dismissRequest('@carol')
  await said(place, bob, carol, 'which bike?')
  await said(place, carol, bob, 'the red one')
  t.equal(bob.messenger.conversation('@carol')?.standing, 'open')
  t.strictSame(await bob.texts('@carol'), ['which bike?', 'the red one'])
  await closeAll([bob, carol])
})

for (const answer of ['deleted', 'blocked for a while'] as const) {
  t.test(`a request that was ${answer} does not reappear when its message is resent`, async (t) => {
    const place = createWorld(171)
    const bob = await openUser(place, 'bob')
    const carol = await openUser(place, 'carol')
    await said(place, carol, bob, 'hello')
    // Carol never gets the receipt.
    place.office.dropped.add('carol')
    if (answer === 'deleted') await bob.messenger.dismissRequest('@carol')
    else await bob.messenger.block('carol')
    await place.clock.pass(2 * hourMs)
    place.office.dropped.delete('carol')
    if (answer !== 'deleted') await bob.messenger.unblock('carol')
    await place.clock.pass(5 * 24 * hourMs)
    t.strictSame(
      await deliveries(carol, 'bob'),
      [{ state: 'delivered', isConfirmed: true }],
      'it was shown once',
    )
    t.strictSame(bob.messenger.conversations(), [], 'and does not come back')

    await said(place, carol, bob, 'it is about your bike')
    t.strictSame(await bob.texts('@carol'), ['it is about your bike'])
    await closeAll([bob, carol])
  })
}

t.test('a blocked sender is hidden, and learns no more than any stranger', async (t) => {
  const place = createWorld(167)
  const { clock } = place
  const bob = await openUser(place, 'bob')
  const eve = await openUser(place, 'eve')
  await t.rejects(bob.messenger.block('eve'), { code: 'unknown-name' })
  await said(place, eve, bob, 'buy this')
  await bob.messenger.block('eve')
  t.strictSame(bob.messenger.conversations(), [])
  matches(t, bob.messenger.contacts(), [{ name: 'eve', isBlocked: true }])
  await t.rejects(bob.messenger.send('eve', 'no'), { code: 'refused', message: /blocked/ })

  await eve.messenger.send('bob', 'buy that')
  await eve.messenger.createGroup('Buy', ['bob'])
  await clock.pass(2 * hourMs)
  t.strictSame(bob.messenger.conversations(), [])
  t.equal(await stateOf(eve, 'bob', 'buy that'), 'held')
  t.strictSame(eve.messenger.conversations().find(({ title }) => title === 'Buy')?.members, [])

  await bob.messenger.close()
  await bob.open()
  await bob.messenger.unblock('eve')
  await clock.until(async () => (await bob.texts('@eve')).includes('buy that'), 'what was held')
  t.equal(bob.messenger.conversation('@eve')?.standing, 'request')
  await closeAll([bob, eve])
})

t.test('blocking a contact keeps earlier messages and hides new ones', async (t) => {
  const place = createWorld(168)
  const bob = await openUser(place, 'bob')
  const eve = await openUser(place, 'eve')
  await said(place, eve, bob, 'one')
  await said(place, bob, eve, 'two')
  await bob.messenger.block('eve')
  await eve.messenger.send('bob', 'three')
  await place.clock.pass(2 * hourMs)
  t.strictSame(await bob.texts('@eve'), ['one', 'two'])
  t.equal(await stateOf(eve, 'bob', 'three'), 'held')
  await bob.messenger.unblock('eve')
  await place.clock.until(async () => (await bob.texts('@eve')).length === 3, 'three')
  t.equal(bob.messenger.conversation('@eve')?.standing, 'open')
  await closeAll([bob, eve])
})

t.test('many invitations from one stranger leave room for other requests', async (t) => {
  const place = createWorld(169)
  const { clock } = place
  const bob = await openUser(place, 'bob')
  const crowd = await openUser(place, 'crowd')
  const count = requestsPerInviterMax + 3
  for (let i = 0; i < count; i++) await crowd.messenger.createGroup(`No. ${i}`, ['bob'])
  await clock.pass(2 * hourMs)
  t.equal(bob.messenger.conversations().length, requestsPerInviterMax)
  const joined = crowd.messenger.conversations().filter(({ members }) => members.includes('bob'))
  t.equal(joined.length, requestsPerInviterMax, 'the others show that bob is not there')

  const friend = await openUser(place, 'friend')
  await said(place, friend, bob, 'it is me')
  await clock.pass(hourMs)
  t.equal(await stateOf(friend, 'bob', 'it is me'), 'delivered')

  const [first, second] = bob.messenger.conversations()
  await bob.messenger.dismissRequest(first?.key ?? '')
  await clock.pass(2 * hourMs)
  t.strictSame(
    crowd.messenger.conversation(first?.key ?? '')?.members,
    [],
    'a declined invitation shows',
  )
  await bob.messenger.acceptRequest(second?.key ?? '')
  t.equal(bob.messenger.conversation(second?.key ?? '')?.standing, 'open')
  await closeAll([bob, crowd, friend])
})
