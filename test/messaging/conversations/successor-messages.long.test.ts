/** Tests the messages of a replaced group that a device gets, changes or confirms in its successor. */

import t, { type Test } from 'tap'
import { ClientError } from '../../../client/core/errors.js'
import { sequencerGoneReason } from '../../../client/messaging/legacy/recreation-reasons.js'
import { bytesToHex } from '../../../proto/basics/bytes.js'
import { countGapNotes, day, hour, unreadTextsOf, whileLosing } from './gaps.js'
import { takeOver } from './hostile.js'
import { createMixedGroup } from './mixed-group.js'
import { openDevices } from './people.js'
import { closeAll, notesOf, queueChange } from './three-members.js'

/** Returns a group that only erin's phone has joined. The invitation of her laptop has expired. */
async function inviteWhileLaptopIsAway(t: Test) {
  const { place, clock, office, alice, bob, key, current } = await createMixedGroup(t, 5032)
  const [phone, laptop] = await openDevices(place, 'erin', 2)
  t.teardown(() => closeAll([phone, laptop]))
  await laptop.messenger.close()
  await alice.messenger.invite(key, ['erin'])
  await clock.pass(hour)
  await phone.messenger.acceptRequest(key)
  await clock.pass(15 * day)
  const replaceAndOpenLaptop = async () => {
    alice.kill()
    office.forget('alice')
    await bob.messenger.invite(key, ['dave'])
    await clock.pass(hour)
    await laptop.open()
    await clock.pass(day)
  }
  return { clock, bob, phone, laptop, key, current, replaceAndOpenLaptop }
}

t.test(
  'a device that has never joined the replaced group gets its messages, and one note',
  async (t) => {
    const { clock, bob, phone, key, current, laptop, replaceAndOpenLaptop } =
      await inviteWhileLaptopIsAway(t)
    await phone.messenger.sendGroup(key, 'Own')
    await clock.pass(hour)
    const missed = await bob.messenger.sendGroup(key, 'Mised')
    await bob.messenger.edit(missed.key, 'Missed')
    await bob.messenger.deleteForAll((await bob.messenger.sendGroup(key, 'Deleted')).key)
    await clock.pass(hour)
    await replaceAndOpenLaptop()
    for (const one of [phone, laptop])
      t.strictSame(await one.texts(current(bob)), ['Own', 'Missed'])
    const own = (await laptop.messenger.history(current(bob))).find(({ text }) => text === 'Own')
    t.strictSame(Object.keys(own.deliveries), ['alice', 'bob', 'carol'], 'dave is no recipient')
    const notes = await notesOf(laptop, current(bob))
    t.equal(notes.filter((note) => note.includes('messages-lost')).length, 1)
  },
)

/** Dave misses a message and both invitations, and returns after 40 days. Bob has already resent the messages `earlierResends` times. */
async function returnToNeitherGroup(t: Test, earlierResends: number) {
  const { clock, bob, dave, key } = await createMixedGroup(t, 5033)
  await dave.messenger.send('bob', 'Hello')
  await clock.pass(hour)
  await bob.messenger.acceptRequest('@dave')
  let next = ''
  await whileLosing(dave, async () => {
    await bob.messenger.invite(key, ['dave'])
    await clock.pass(hour)
    await bob.messenger.sendGroup(key, 'Missed')
    await clock.pass(hour)
    next = await bob.messenger.recreate(key, sequencerGoneReason)
  })
  await dave.messenger.close()
  const record = `${key}/resent-in-successor/${bytesToHex(dave.signer.publicKey)}`
  if (earlierResends > 0) {
    await bob.messenger.close()
    const put = { key: record, shelf: key, atMs: Date.now(), times: earlierResends }
    await bob.memory.commit([{ table: 'returns', put }])
    await bob.open()
  }
  await clock.pass(40 * day)
  await dave.open()
  await clock.pass(day)
  const resends = async () => (await bob.memory.get('returns', record)).times
  return { clock, bob, dave, next, resends }
}

t.test(
  'a device that has joined neither group gets the messages once it is added again',
  async (t) => {
    const { clock, bob, dave, next, resends } = await returnToNeitherGroup(t, 0)
    t.strictSame(await dave.texts(next), ['Missed'])
    t.equal(await resends(), 2)
    await bob.messenger.close()
    await queueChange(bob, next, { want: 'renew', name: 'dave', deviceKey: dave.signer.publicKey })
    await bob.open()
    await clock.pass(day)
    t.equal(await resends(), 2, 'a device that could read the messages does not get them again')
  },
)

t.test('the messages of a replaced group are resent a third time', async (t) => {
  const { dave, next, resends } = await returnToNeitherGroup(t, 1)
  t.strictSame(await dave.texts(next), ['Missed'])
  t.equal(await resends(), 3)
})

t.test(
  'a device that could not read the third resend gets a note instead of a fourth',
  async (t) => {
    const { dave, next } = await returnToNeitherGroup(t, 2)
    t.strictSame(await dave.texts(next), [])
    const history = await dave.messenger.history(next)
    t.equal(history.filter((row) => row.note === 'messages-lost' && row.sender === 'bob').length, 1)
  },
)

t.test('a message that arrives in both a group and its successor is one message', async (t) => {
  const { clock, office, bob, carol, key, current } = await createMixedGroup(t, 5080)
  const sent = await bob.messenger.sendGroup(key, 'Once')
  await clock.pass(hour)
  office.silent.add('alice')
  await bob.messenger.invite(key, ['dave'])
  await clock.pass(2 * day)
  const next = current(carol)
  t.not(next, key)
  const { id, sentAtMs } = await bob.memory.get('history', sent.key)
  const resend = await takeOver(bob, next)
  await resend(carol, { kind: 'text', id, text: 'Once', sentAtMs })
  await clock.pass(hour)
  const count = async () => (await carol.texts(next)).filter((text) => text === 'Once').length
  t.equal(await count(), 1)
  await resend(carol, { kind: 'deletion', id: id.toReversed(), of: id })
  await clock.pass(hour)
  t.equal(await count(), 0)
})

t.test(
  "a removed member cannot reach the successor's messages through the old group",
  async (t) => {
    const { clock, office, bob, carol, key, current } = await createMixedGroup(t, 5082)
    office.silent.add('alice')
    await bob.messenger.invite(key, ['dave'])
    await clock.pass(2 * day)
    const next = current(bob)
    const sent = await carol.messenger.sendGroup(next, 'Evidence')
    await clock.pass(hour)
    const { id } = await carol.memory.get('history', sent.key)
    const forge = await takeOver(carol, key)
    // The removal is only announced, because the successor's sequencer is silent too.
    office.silent.add('bob')
    await bob.messenger.remove(next, 'carol')
    await clock.pass(hour)
    await forge(bob, { kind: 'deletion', id: id.toReversed(), of: id })
    await clock.pass(hour)
    t.ok((await bob.texts(next)).includes('Evidence'))
  },
)

t.test('own devices agree on a message that one of them has only in the successor', async (t) => {
  const { clock, bob, phone, key, current, laptop, replaceAndOpenLaptop } =
    await inviteWhileLaptopIsAway(t)
  const keysOf = async ({ messenger }, text: string) =>
    (await messenger.history(current(bob))).filter((one) => one.text === text).map((one) => one.key)
  const read = async (device, text: string) => {
    const keys = await keysOf(device, text)
    await device.messenger.noteShown(keys)
    await device.memory.commit(keys.map((remove) => ({ table: 'news', remove })))
  }
  const kept = ['read early', 'read 0', 'read 1', 'unread']
  for (const text of [...kept, 'deleted 0', 'deleted 1']) await bob.messenger.sendGroup(key, text)
  await clock.pass(hour)
  await read(phone, 'read early')
  await replaceAndOpenLaptop()
  t.notSame(await keysOf(phone, 'unread'), await keysOf(laptop, 'unread'))
  for (const [i, device] of [phone, laptop].entries()) {
    await read(device, `read ${i}`)
    await device.messenger.deleteForMe(await keysOf(device, `deleted ${i}`))
  }
  await clock.pass(day)
  for (const device of [phone, laptop]) {
    t.strictSame(await device.texts(current(bob)), kept)
    t.strictSame(await unreadTextsOf(device), ['unread'])
  }
})

for (const texts of [['Without Carol'], []])
  t.test(
    `a member who joins a successor late gets a note for ${texts.length} messages`,
    async (t) => {
      const { clock, office, bob, carol, key, current, membersAt } = await createMixedGroup(t, 6680)
      const mail = office.mail(bob.address, () => true)
      let isReachable = false
      const takeKeyPackages = async (name, ...rest) => {
        if (name === 'carol' && !isReachable) throw new ClientError('timeout', 'No answer came.')
        return mail.takeKeyPackages(name, ...rest)
      }
      await bob.messenger.close()
      bob.options = { mail: { ...mail, takeKeyPackages } }
      await bob.open()
      office.silent.add('alice')
      await bob.messenger.invite(key, ['dave'])
      await clock.pass(2 * day)
      t.notOk(membersAt(bob).includes('carol'))
      for (const text of texts) await bob.messenger.sendGroup(current(bob), text)
      await clock.pass(hour)
      isReachable = true
      await clock.pass(day)
      t.equal(current(carol), current(bob))
      t.equal(await countGapNotes(carol, current(carol)), texts.length)
    },
  )

for (const isAway of [true, false])
  t.test(
    `a replaced group's message comes once if its device is ${isAway ? 'away' : 'online'}`,
    async (t) => {
      const { place, clock, office, alice, bob, dave, key, current } = await createMixedGroup(
        t,
        6684,
      )
      const [phone, laptop] = await openDevices(place, 'erin', 2)
      t.teardown(() => closeAll([phone, laptop]))
      await dave.messenger.close()
      await alice.messenger.invite(key, ['erin', 'dave'])
      await clock.pass(hour)
      await phone.messenger.acceptRequest(key)
      alice.kill()
      await clock.pass(15 * day)
      await laptop.messenger.sendGroup(key, 'From the laptop')
      await clock.pass(2 * hour)
      if (isAway) await laptop.messenger.close()
      office.forget('alice')
      await bob.messenger.remove(key, 'carol')
      await clock.pass(hour)
      await dave.open()
      await clock.pass(hour)
      await dave.messenger.acceptRequest(current(bob))
      await clock.pass(2 * day)
      t.strictSame(await dave.texts(current(bob)), ['From the laptop'])
    },
  )

t.test('a member who has asked to join just before a successor gets all messages', async (t) => {
  const { clock, office, alice, bob, carol, dave, key, current } = await createMixedGroup(t, 7252)
  for (const one of [bob, carol]) await dave.messenger.send(one.name, 'Hello')
  await clock.pass(hour)
  for (const one of [bob, carol]) await one.messenger.acceptRequest('@dave')
  await clock.pass(hour)
  await dave.messenger.close()
  await alice.messenger.invite(key, ['dave'])
  await clock.pass(hour)
  alice.kill()
  for (const one of [bob, carol]) await one.messenger.sendGroup(key, `From ${one.name}`)
  await clock.pass(40 * day)
  office.silent.add('alice')
  await dave.open()
  await clock.pass(3 * day)
  t.not(current(bob), key)
  t.strictSame((await dave.texts(current(bob))).sort(), ['From bob', 'From carol'])
})

t.test('a receipt counts for an earlier group although its own was replaced too', async (t) => {
  const { clock, office, alice, bob, dave, key, current } = await createMixedGroup(t, 7255)
  await dave.messenger.send('bob', 'Hello')
  await clock.pass(hour)
  await bob.messenger.acceptRequest('@dave')
  await dave.messenger.close()
  await alice.messenger.invite(key, ['dave'])
  await clock.pass(hour)
  alice.kill()
  const sent = await bob.messenger.sendGroup(key, 'Missed')
  await clock.pass(40 * day)
  office.silent.add('alice')
  await dave.open()
  const isShown = async () => (await dave.texts(current(bob)).catch(() => [])).includes('Missed')
  for (const endMs = clock.nowMs() + 5 * day; clock.nowMs() < endMs && !(await isShown());)
    await clock.pass(1000)
  t.ok(await isShown())
  // Dave's receipt is delayed, and travels in the first successor.
  await dave.messenger.close()
  const first = current(bob)
  office.silent.add('bob')
  office.silent.add('carol')
  await bob.messenger.remove(first, 'carol')
  await clock.pass(2 * day)
  t.not(current(bob), first)
  office.silent.clear()
  await dave.open()
  await clock.pass(day)
  const row = (await bob.messenger.history(key)).find((one) => one.key === sent.key)
  t.equal(row.deliveries.dave.state, 'delivered')
})

t.test('a new device stores a message once that is resent in two rival successors', async (t) => {
  const { place, clock, bob, carol } = await createMixedGroup(t, 7309)
  // The device cannot know yet that the two groups will be one chat.
  const rivals = [
    await bob.messenger.createGroup('Club', ['alice', 'carol']),
    await bob.messenger.createGroup('Club', ['alice', 'carol']),
  ]
  await clock.pass(hour)
  const text = {
    kind: 'text',
    id: place.random(16),
    text: 'Once',
    sentAtMs: clock.nowMs(),
  } as const
  for (const key of rivals) await (await takeOver(bob, key))(carol, text)
  t.strictSame([await carol.texts(rivals[0]), await carol.texts(rivals[1])], [['Once'], []])
})

t.test(
  'a message of the successor counts once although its author was removed there',
  async (t) => {
    const { clock, bob, carol, key } = await createMixedGroup(t, 5083)
    const next = await bob.messenger.recreate(key, sequencerGoneReason)
    await clock.pass(hour)
    const sent = await carol.messenger.sendGroup(next, 'Once')
    await clock.pass(hour)
    const { id, sentAtMs } = await carol.memory.get('history', sent.key)
    const write = await takeOver(carol, key)
    await bob.messenger.remove(next, 'carol')
    await clock.pass(hour)
    // She wrote both before her removal, and they were delayed.
    await write(bob, { kind: 'text', id, sentAtMs, text: 'Once' }, sentAtMs)
    await write(bob, { kind: 'text', id: id.toReversed(), sentAtMs, text: 'Other' }, sentAtMs)
    t.strictSame((await bob.texts(next)).slice(3).sort(), ['Once', 'Other'])
  },
)

t.test('a message of the old group counts once although its author has left that', async (t) => {
  const { clock, office, bob, carol, key, current } = await createMixedGroup(t, 5084)
  const sent = await carol.messenger.sendGroup(key, 'Once')
  await clock.pass(hour)
  const { id, sentAtMs } = await carol.memory.get('history', sent.key)
  await bob.messenger.remove(key, 'carol')
  await clock.pass(hour)
  office.silent.add('alice')
  await bob.messenger.invite(key, ['carol'])
  await clock.pass(2 * day)
  const next = current(bob)
  t.not(next, key)
  const write = await takeOver(carol, next)
  await write(bob, { kind: 'text', id, sentAtMs, text: 'Once' })
  t.equal(await bob.memory.get('history', sent.key.replace(key, next)), undefined)
  await write(bob, { kind: 'deletion', id: id.toReversed(), of: id })
  t.equal((await bob.memory.get('history', sent.key)).isDeleted, true, 'she can still delete it')
})
