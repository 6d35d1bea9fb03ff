/**
 * Tests that only a receipt from the recipient's client settles a message. Unconfirmed messages are resent, and never
 * shown twice.
 */

import t from 'tap'
import { deadlineIn } from '../../../client/core/deadlines.js'
import { encodeInner } from '../../../client/messaging/content/inner-message.js'
import { sealEnvelope } from '../../../client/messaging/envelope/envelope.js'
import { createDeviceMlsEngine } from '../../../client/messaging/mls/engine.js'
import { decodeGroup, encodeGroup } from '../../../client/messaging/mls/group.js'
import { encryptApplicationMessage } from '../../../client/messaging/mls/messages.js'
import { envelopesPerGroupMax } from '../../../client/messaging/runtime/limits.js'
import { messageKeyOf } from '../../../client/messaging/runtime/messenger-deps.js'
import type { Delivery } from '../../../client/messaging/store/rows/history-rows.js'
import { portableSignatures } from '../../../proto/signatures/portable-signatures.js'
import * as wire from '../../../proto/wire.js'
import { matches } from '../../support/matches.js'
import { createWorld, Device, federationId, openUser, register } from './people.js'
import { closeAll, createGroupOfThree } from './three-members.js'

const hourMs = 3_600_000
const dayMs = 24 * hourMs

async function deliveryOf(from: Device, key: string, text: string): Promise<Delivery | undefined> {
  const all = await from.messenger.history(key, { limit: 200 })
  return Object.values(all.find((one) => one.text === text)?.deliveries ?? {})[0]
}

t.test('resends a message that a device fetched and lost', async (t) => {
  const place = createWorld(171)
  const { clock, office } = place
  const [alice, bob] = [await openUser(place, 'alice'), await openUser(place, 'bob')]
  await alice.messenger.send('bob', 'one')
  await clock.pass(hourMs)
  await bob.messenger.send('alice', 'two')
  await clock.pass(hourMs)
  office.dropped.add('bob')
  await alice.messenger.send('bob', 'three')
  await clock.pass(hourMs)
  const reason = "Confirmed by the home node of 'bob', not yet by 'bob'."
  t.strictSame(await deliveryOf(alice, '@bob', 'three'), {
    state: 'delivered',
    reason,
    translatable: { code: 'node-confirmed-recipient-pending', name: 'bob' },
    isConfirmed: false,
  })
  office.dropped.clear()
  await clock.pass(3 * dayMs)
  t.strictSame(await bob.texts('@alice'), ['one', 'two', 'three'])
  t.strictSame(await deliveryOf(alice, '@bob', 'three'), { state: 'delivered', isConfirmed: true })
  t.strictSame(await alice.memory.all('outbox'), [], 'nothing is watched for ever')
  await closeAll([alice, bob])
})

t.test('repeats a lost Welcome, followed by all messages in order', async (t) => {
  const place = createWorld(172)
  const { clock, office } = place
  const [alice, bob] = [await openUser(place, 'alice'), await openUser(place, 'bob')]
  office.dropped.add('bob')
  await alice.messenger.send('bob', 'one')
  await clock.pass(hourMs)
  office.dropped.clear()
  await alice.messenger.send('bob', 'two')
  await clock.pass(3 * dayMs)
  t.strictSame(await bob.texts('@alice'), ['one', 'two'])
  for (const text of ['one', 'two']) {
    t.strictSame(
      await deliveryOf(alice, '@bob', text),
      { state: 'delivered', isConfirmed: true },
      text,
    )
  }
  await closeAll([alice, bob])
})

t.test(
  'a message that is never confirmed does not count as delivered, whatever the home node reports',
  async (t) => {
    const place = createWorld(173)
    const [alice, bob] = [await openUser(place, 'alice'), await openUser(place, 'bob')]
    place.office.dropped.add('bob')
    await alice.messenger.send('bob', 'one')
    await place.clock.pass(dayMs)
    await alice.messenger.send('bob', 'two')
    await place.clock.pass(30 * dayMs)
    for (const text of ['one', 'two']) {
      const reason = /never confirmed it, although it was sent again/
      matches(t, await deliveryOf(alice, '@bob', text), { state: 'expired', reason }, text)
    }
    t.strictSame(await alice.memory.all('outbox'), [])
    t.ok(place.office.accepted.length < 20, `${place.office.accepted.length} letters`)
    place.office.dropped.clear()
    const [message] = await alice.messenger.history('@bob')
    await alice.messenger.retry(message?.key ?? '')
    await place.clock.pass(hourMs)
    t.strictSame(await deliveryOf(alice, '@bob', 'one'), { state: 'delivered', isConfirmed: true })
    await closeAll([alice, bob])
  },
)

t.test(
  'a message that is fetched twice but not confirmed no longer counts as delivered',
  async (t) => {
    const place = createWorld(179)
    const { clock, office } = place
    const { alice, bob, carol, key } = await createGroupOfThree(place)
    const dave = await openUser(place, 'dave')
    await alice.messenger.changeRoles(key, {})
    // Let bob's first leaf update finish. Otherwise the sequencer would answer it with the commit that he is meant to
    // miss.
    await clock.pass(hourMs)
    // Bob misses a commit, and the sequencer, which could supply it, is down.
    office.swallowed.add('bob')
    await alice.messenger.invite(key, ['dave'])
    await clock.pass(hourMs)
    office.swallowed.clear()
    office.silent.add('alice')
    // The admin would move the group to add him again.
    await alice.messenger.close()
    // The other members would do so without the sequencer, if they got his requests.
    for (const name of ['carol', 'dave']) office.swallowed.add(name)
    await carol.messenger.sendGroup(key, 'To the lake?')
    const told = async () => (await carol.messenger.history(key)).at(-1)?.deliveries?.bob
    await clock.pass(dayMs)
    matches(t, await told(), { state: 'delivered', reason: /home node/ })
    const reason = "A device of 'bob' received it, but has not confirmed that it can read it."
    for (const days of [1, 4]) {
      await clock.pass(days * dayMs)
      t.strictSame(await bob.texts(key), [])
      t.strictSame(await told(), {
        state: 'stored',
        reason,
        translatable: { code: 'received-not-yet-confirmed', name: 'bob' },
        isConfirmed: false,
      })
    }
    office.silent.clear()
    office.swallowed.clear()
    await clock.pass(dayMs)
    t.strictSame(await bob.texts(key), ['To the lake?'])
    t.strictSame(await told(), { state: 'delivered', isConfirmed: true })
    await closeAll([alice, bob, carol, dave])
  },
)

t.test(
  'a fetched and lost message does not stay delivered when its recipient goes offline',
  async (t) => {
    const place = createWorld(181)
    const { clock, office } = place
    const [alice, bob] = [await openUser(place, 'alice'), await openUser(place, 'bob')]
    await alice.messenger.send('bob', 'one')
    await clock.pass(hourMs)
    office.dropped.add('bob')
    await alice.messenger.send('bob', 'two')
    await clock.pass(hourMs)
    await bob.messenger.close()
    office.dropped.clear()
    matches(t, await deliveryOf(alice, '@bob', 'two'), { state: 'delivered' })
    await clock.pass(17 * dayMs)
    const reason = /received it, but never confirmed it/
    matches(t, await deliveryOf(alice, '@bob', 'two'), { state: 'expired', reason })
    await closeAll([alice])
  },
)

t.test(
  'does not give up on a message that no node knows while a mailbox may still hold it',
  async (t) => {
    const place = createWorld(180)
    const [alice, bob] = [await openUser(place, 'alice'), await openUser(place, 'bob')]
    place.office.swallowed.add('bob')
    await alice.messenger.send('bob', 'one')
    await place.clock.pass(13 * dayMs)
    t.strictSame(await deliveryOf(alice, '@bob', 'one'), { state: 'stored' })
    await place.clock.pass(2 * dayMs)
    matches(t, await deliveryOf(alice, '@bob', 'one'), { state: 'expired' })
    t.strictSame(await alice.memory.all('outbox'), [])
    await closeAll([alice, bob])
  },
)

t.test('the sender learns that the recipient cannot show a message', async (t) => {
  const place = createWorld(178)
  const { clock, office, random } = place
  const [alice, bob] = [await openUser(place, 'alice'), await openUser(place, 'bob')]
  await alice.messenger.send('bob', 'one')
  await clock.pass(hourMs)
  await alice.messenger.close()
  // Encrypt a text directly, like a client that allows characters which others reject.
  const id = random(16)
  const [said] = await alice.memory.all('groups')
  const [row] = await alice.memory.page('history', '@bob', Number.MAX_SAFE_INTEGER, 1)
  if (said === undefined || row === undefined) throw new Error('Nothing was said.')
  const { signer, name } = alice
  const own = { name, signer, signatures: portableSignatures, random, isCertified: () => true }
  const engine = await createDeviceMlsEngine(own)
  const state = (await alice.memory.get('states', said.key))?.state ?? new Uint8Array()
  const text = { id, text: 'bell\u0007', sentAtMs: clock.nowMs() }
  const content = wire.Content.encode({ text }).finish()
  const { group, message } = await encryptApplicationMessage(
    engine,
    decodeGroup(engine, state),
    content,
  )
  const key = messageKeyOf('@bob', 'alice', id)
  const put = { ...row, key, id, text: 'bell', deliveries: { bob: { state: 'sent' } } } as const
  await alice.memory.commit([
    { table: 'states', put: { key: said.key, state: encodeGroup(group) } },
    { table: 'history', put: { ...put, place: (row.place ?? 0) + 1 } },
  ])
  const inner = encodeInner(message)
  const sealing = { federationId, name: 'bob', deviceKeys: [bob.signer.publicKey], random }
  const envelope = await sealEnvelope({ ...sealing, inner })
  const letter = { recipient: 'bob', messageId: random(16), receiptHash: random(32), envelope }
  await office.mail('anybody', () => true).post(letter, deadlineIn(clock, 1_000))
  await alice.open()
  await clock.pass(hourMs)
  matches(t, bob.warnings(), [/cannot show/])
  const reason = "The version of Rookery that 'bob' uses cannot show it."
  t.strictSame(await deliveryOf(alice, '@bob', 'bell'), {
    state: 'failed',
    reason,
    translatable: { code: 'recipient-cannot-show', name: 'bob' },
  })
  await closeAll([alice, bob])
})

t.test(
  'delivered messages do not count as expired after an absence longer than nodes remember',
  async (t) => {
    const place = createWorld(174)
    const { clock } = place
    const [alice, bob, carol] = [
      await openUser(place, 'alice'),
      await openUser(place, 'bob'),
      await openUser(place, 'carol'),
    ]
    await alice.messenger.send('bob', 'old times')
    const group = await alice.messenger.createGroup('Walks', ['bob', 'carol'])
    await clock.pass(hourMs)
    await Promise.all([bob.messenger.close(), carol.messenger.close()])
    await alice.messenger.send('bob', 'see you')
    await alice.messenger.sendGroup(group, 'bye all')
    await clock.pass(60_000)
    await alice.messenger.close()
    await clock.pass(dayMs)
    await Promise.all([bob.open(), carol.open()])
    await clock.pass(25 * dayMs)
    await alice.open()
    await clock.pass(dayMs)
    t.strictSame(await deliveryOf(alice, '@bob', 'see you'), {
      state: 'delivered',
      isConfirmed: true,
    })
    t.strictSame(await deliveryOf(alice, group, 'bye all'), {
      state: 'delivered',
      isConfirmed: true,
    })
    t.strictSame(alice.messenger.conversation(group)?.members, ['bob', 'carol'])
    t.strictSame(await bob.texts('@alice'), ['old times', 'see you'], 'once')
    t.strictSame(await carol.texts(group), ['bye all'], 'once')
    await closeAll([alice, bob, carol])
  },
)

t.test('a message that waited for a replaced device reaches the new one', async (t) => {
  const place = createWorld(177)
  const { clock } = place
  const [alice, bob] = [await openUser(place, 'alice'), await openUser(place, 'bob')]
  await alice.messenger.send('bob', 'one')
  await clock.pass(hourMs)
  await bob.messenger.close()
  await alice.messenger.send('bob', 'two')
  await clock.pass(hourMs)
  const next = new Device(place, 'bob')
  register(place, 'bob', [next], 2, bob.signer.publicKey)
  await next.open()
  await clock.pass(2 * dayMs)
  t.strictSame(await next.texts('@alice'), ['two'])
  t.strictSame(await deliveryOf(alice, '@bob', 'two'), { state: 'delivered', isConfirmed: true })
  await closeAll([alice, next])
})

t.test('a clock that is 60 days ahead for an hour loses no message', async (t) => {
  const place = createWorld(175)
  const { clock, office } = place
  const [alice, bob] = [await openUser(place, 'alice'), await openUser(place, 'bob')]
  await alice.messenger.send('bob', 'one')
  await clock.pass(hourMs)
  await bob.messenger.close()
  await alice.messenger.send('bob', 'two')
  await clock.pass(60_000)
  office.isDown = true
  await alice.messenger.send('bob', 'three')
  await alice.messenger.close()
  let aheadMs = 60 * dayMs
  const ownClock = { ...clock, nowMs: () => clock.nowMs() + aheadMs }
  alice.options = { clock: ownClock, timeMs: () => clock.nowMs() }
  await alice.open()
  await clock.pass(hourMs / 2)
  office.isDown = false
  await clock.pass(hourMs / 2)
  aheadMs = 0
  await clock.pass(hourMs)
  t.equal((await deliveryOf(alice, '@bob', 'two'))?.state, 'stored')
  t.equal((await deliveryOf(alice, '@bob', 'three'))?.state, 'stored')
  await bob.open()
  await clock.pass(dayMs)
  t.strictSame(await bob.texts('@alice'), ['one', 'two', 'three'])
  t.strictSame(await deliveryOf(alice, '@bob', 'three'), { state: 'delivered', isConfirmed: true })
  await closeAll([alice, bob])
})

t.test('messages queued offline for a large group do not delay other conversations', async (t) => {
  const place = createWorld(176)
  const { clock, office } = place
  const alice = await openUser(place, 'alice')
  const friend = await openUser(place, 'friend')
  const names = Array.from({ length: 6 }, (_, i) => `member-${i}`)
  const members: Device[] = []
  for (const name of names) members.push(await openUser(place, name))
  const group = await alice.messenger.createGroup('All', names)
  await clock.pass(hourMs)
  office.isDown = true
  const count = envelopesPerGroupMax / 6 + 5
  for (let i = 0; i < count; i++) await alice.messenger.sendGroup(group, `${i}`)
  t.ok((await alice.memory.all('drafts')).length > 1, 'the last ones are not encrypted yet')
  await alice.messenger.send('friend', 'hi')
  await alice.messenger.close()
  await alice.open()
  office.isDown = false
  await clock.pass(2 * hourMs)
  const all = Array.from({ length: Math.ceil(count) }, (_, i) => `${i}`)
  for (const member of members) t.strictSame(await member.texts(group), all, member.name)
  t.strictSame(await friend.texts('@alice'), ['hi'])
  await closeAll([alice, friend, ...members])
})
