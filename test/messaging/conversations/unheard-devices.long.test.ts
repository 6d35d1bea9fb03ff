/** Tests what a device shows if it has lost envelopes during an absence, and the device that wrote them does not answer. */
import t, { type Test } from 'tap'
import { findByDevice, hasGap } from '../../../client/messaging/streams/streams.js'
import { bring, importBackup } from './further-devices.js'
import { countGapNotes, day, hour, openAfterGap } from './gaps.js'
import { closeAtEnd } from './hostile.js'
import { type Device, openUser, register } from './people.js'
import { recover } from './recover.js'
import { createWalks } from './walks.js'

/** Carol's laptop is closed. Her phone is closed too, or was removed before. Bob then writes a message, and deletes an earlier one. */
async function startAbsence(t: Test, phone: 'open' | 'away' | 'removed' = 'removed') {
  const walks = await createWalks(t)
  const { world, office, clock, alice, bob, laptop, key } = walks
  const keepOnly = (...devices: Device[]) => {
    const { name, sequence, ownerKey } = office.registered(devices[0].name)
    register(world, name, devices, sequence + 1, ownerKey)
  }
  if (phone === 'removed') {
    await walks.phone.messenger.close()
    keepOnly(laptop)
  }
  // Bob is a contact of both, so that his new device accepts the group from either.
  for (const one of [alice, laptop]) await one.messenger.send('bob', 'Hello')
  await clock.pass(hour)
  for (const chat of ['@alice', '@carol']) await bob.messenger.acceptRequest(chat)
  await clock.pass(2 * day)
  const send = async (text: string) => [
    await bob.messenger.sendGroup(key, text),
    await bob.messenger.send('carol', text),
  ]
  const regretted = await send('Regretted')
  await clock.pass(hour)
  const leave = async () => {
    await laptop.messenger.close()
    if (phone === 'away') await walks.phone.messenger.close()
    await clock.pass(hour)
    await send('Missed')
    for (const { key } of regretted) await bob.messenger.deleteForAll(key)
    await clock.pass(hour)
  }
  const comeBack = async (awayMs = 16 * day) => {
    await clock.pass(awayMs)
    if (phone === 'away') await openAfterGap(walks.phone)
    await openAfterGap(laptop)
    await clock.pass(8 * hour)
  }
  const shown = async (chat: string, device = laptop) => ({
    texts: (await device.texts(chat)).filter((text) => /Regretted|Missed/.test(text)),
    notes: await countGapNotes(device, chat),
  })
  const deleteNotes = async (chat: string) => {
    const notes = (await laptop.messenger.history(chat)).filter(
      ({ note }) => note === 'messages-lost',
    )
    await laptop.messenger.deleteForMe(notes.map((one) => one.key))
  }
  return { ...walks, keepOnly, leave, comeBack, shown, deleteNotes }
}

const marked = { texts: ['Regretted'], notes: 1 }
const repaired = { texts: ['Missed'], notes: 0 }

t.test('an author who answers causes no note, also if she leaves later', async (t) => {
  const { clock, bob, key, leave, comeBack, shown } = await startAbsence(t)
  await leave()
  await comeBack()
  await bob.messenger.leave(key)
  await clock.pass(3 * day)
  t.strictSame(await shown(key), repaired)
  t.strictSame(await shown('@bob'), repaired)
})

t.test('a note marks the absence if the author has left the group', async (t) => {
  const { bob, key, leave, comeBack, shown } = await startAbsence(t)
  await leave()
  await bob.messenger.leave(key)
  await comeBack()
  t.strictSame(await shown(key), marked)
  t.strictSame(await shown('@bob'), repaired)
})

t.test('a note marks the absence if the author has recovered her name', async (t) => {
  const { world, bob, key, leave, comeBack, shown } = await startAbsence(t)
  await leave()
  await recover(t, world, bob)
  await comeBack()
  for (const chat of [key, '@bob']) t.strictSame(await shown(chat), marked)
})

t.test('a retired author causes one note, and none after a later absence', async (t) => {
  const { clock, office, bob, laptop, key, leave, comeBack, shown, deleteNotes } =
    await startAbsence(t)
  await leave()
  await bob.messenger.close()
  office.retire('bob')
  await comeBack()
  for (const chat of [key, '@bob']) t.strictSame(await shown(chat), marked)
  await deleteNotes('@bob')
  await clock.pass(3 * day)
  await laptop.messenger.close()
  await comeBack()
  t.equal(await countGapNotes(laptop, '@bob'), 0)
})

t.test('an absence without a gap in a mailbox causes no note', async (t) => {
  const { clock, bob, laptop, key, shown } = await startAbsence(t)
  await laptop.messenger.close()
  await bob.messenger.leave(key)
  await clock.pass(13 * day)
  await laptop.open()
  await clock.pass(8 * hour)
  t.equal((await shown(key)).notes, 0)
})

t.test('an own device that was online answers for an author who has left', async (t) => {
  const { bob, key, leave, comeBack, shown } = await startAbsence(t, 'open')
  await leave()
  await bob.messenger.leave(key)
  await comeBack()
  t.strictSame(await shown(key), repaired)
})

t.test('the note stays only until such a device has answered', async (t) => {
  const { clock, bob, phone, key, leave, comeBack, shown } = await startAbsence(t, 'open')
  await leave()
  await bob.messenger.leave(key)
  await clock.pass(15 * day)
  await phone.messenger.close()
  await comeBack(day)
  t.strictSame(await shown(key), marked)
  await phone.open()
  await clock.pass(hour)
  t.strictSame(await shown(key), repaired)
})

t.test('two devices that were both away do not answer for the author', async (t) => {
  const { bob, phone, key, leave, comeBack, shown } = await startAbsence(t, 'away')
  await leave()
  await bob.messenger.leave(key)
  await comeBack()
  t.strictSame(await shown(key), marked)
  t.strictSame(await shown(key, phone), marked)
})

t.test("the author's other device answers for one that was lost", async (t) => {
  const { clock, bob, key, addDevice, keepOnly, leave, comeBack, shown } = await startAbsence(t)
  const tablet = await addDevice('bob', bob)
  await clock.pass(day)
  await leave()
  await bob.messenger.close()
  keepOnly(tablet)
  await comeBack(30 * day)
  for (const chat of [key, '@bob']) t.strictSame(await shown(chat), repaired)
})

t.test('a silent device causes a note only once its name is online without it', async (t) => {
  const { clock, bob, key, addDevice, leave, comeBack, shown } = await startAbsence(t)
  await leave()
  await bob.messenger.close()
  await comeBack()
  await clock.pass(3 * day)
  t.equal((await shown(key)).notes, 0, 'bob may be away')
  const tablet = await addDevice('bob', bob)
  await clock.pass(day)
  if (tablet.messenger.conversation(key)?.standing === 'request')
    await tablet.messenger.acceptRequest(key)
  await tablet.messenger.sendGroup(key, 'My new tablet')
  await clock.pass(hour)
  t.strictSame(await shown(key), marked)
  await bob.open()
  await clock.pass(day)
  t.strictSame(await shown(key), repaired)
})

for (const way of ['history transfer', 'backup'])
  t.test(`a new device supplies what it has got by a ${way}`, async (t) => {
    const { clock, bob, key, addDevice, keepOnly, leave, comeBack, shown } = await startAbsence(t)
    await leave()
    await clock.pass(15 * day)
    const next = way === 'backup' ? await importBackup(bob) : await addDevice('bob', bob)
    closeAtEnd(t, next)
    await clock.pass(day)
    if (way !== 'backup') await bring(bob, next)
    await bob.messenger.close()
    keepOnly(next)
    if (way === 'backup') await next.open()
    await comeBack(30 * day)
    await clock.pass(day)
    for (const chat of [key, '@bob']) {
      t.strictSame((await shown(chat)).texts, ['Missed'])
      const sent = (await next.messenger.history(chat === key ? key : '@carol')).find(
        ({ text }) => text === 'Missed',
      )
      t.equal(sent?.deliveries?.carol?.isConfirmed, true)
    }
  })

t.test('a new device supplies nothing from before a member joined', async (t) => {
  const { world, clock, alice, bob, key, keepOnly, leave } = await startAbsence(t)
  await leave()
  const { key: own } = await bob.messenger.sendGroup(key, 'Before dave')
  await bob.messenger.react(own, '👍')
  const dave = await openUser(world, 'dave')
  await alice.messenger.invite(key, ['dave'])
  await clock.pass(hour)
  await dave.messenger.acceptRequest(key)
  await dave.messenger.close()
  await bob.messenger.sendGroup(key, 'For dave')
  await clock.pass(15 * day)
  const next = await importBackup(bob)
  closeAtEnd(t, dave, next)
  await bob.messenger.close()
  keepOnly(next)
  await next.open()
  await clock.pass(30 * day)
  await openAfterGap(dave)
  await clock.pass(day)
  t.strictSame(await dave.texts(key), ['For dave'])
  const early = (await dave.memory.all('seen')).filter(({ reactions }) => reactions)
  t.strictSame(early, [], 'nor a reaction')
})

t.test('a device that joins after the return causes no note', async (t) => {
  const { clock, bob, key, addDevice, keepOnly, leave, comeBack, shown } = await startAbsence(t)
  await leave()
  await comeBack()
  await clock.pass(3 * day)
  const tablet = await addDevice('bob', bob)
  await tablet.messenger.close()
  await bob.messenger.syncDevices()
  await clock.pass(day)
  keepOnly(bob)
  await clock.pass(day)
  for (const chat of [key, '@bob']) t.strictSame(await shown(chat), repaired)
})

t.test('a note marks the absence if a member has come and gone during it', async (t) => {
  const { world, clock, alice, key, leave, comeBack, shown } = await startAbsence(t)
  await leave()
  const dave = await openUser(world, 'dave')
  closeAtEnd(t, dave)
  await alice.messenger.invite(key, ['dave'])
  await clock.pass(hour)
  await dave.messenger.acceptRequest(key)
  await dave.messenger.sendGroup(key, 'Missed too')
  await clock.pass(hour)
  await dave.messenger.leave(key)
  await comeBack()
  t.strictSame(await shown(key), { texts: ['Missed'], notes: 1 })
})

t.test('a snapshot of an own device does not answer for an author', async (t) => {
  const { clock, bob, phone, key, leave, comeBack, shown } = await startAbsence(t, 'open')
  await leave()
  await bob.messenger.leave(key)
  await clock.pass(15 * day)
  await phone.messenger.close()
  const row = await phone.memory.get('streams', key)
  const { device } = row.readers.find(({ name }) => name === 'carol')
  const answers = [{ device, dueAtMs: 0, streams: row.streams }]
  await phone.memory.commit([{ table: 'streams', put: { ...row, answers } }])
  await phone.open()
  await clock.pass(hour)
  await phone.messenger.close()
  await comeBack(day)
  t.strictSame(await shown(key), marked)
})

t.test('a backup accepts the note, although nodes report fractions of a millisecond', async (t) => {
  const { bob, laptop, key, leave, comeBack, shown } = await startAbsence(t)
  await leave()
  for (const row of await laptop.memory.all('homes')) {
    const put = { ...row, readAtMs: row.readAtMs + 0.5, readAtOwnMs: row.readAtMs + 0.5 }
    await laptop.memory.commit([{ table: 'homes', put }])
  }
  await bob.messenger.leave(key)
  await comeBack()
  t.strictSame(await shown(key), marked)
  await t.resolves(importBackup(laptop))
})

t.test('a number that comes without its message leaves a gap', async (t) => {
  const { clock, bob, laptop, key, keepOnly, leave, comeBack } = await startAbsence(t)
  await leave()
  await clock.pass(15 * day)
  const missed = (await bob.messenger.history(key)).find(({ text }) => text === 'Missed')
  const next = await importBackup(bob)
  closeAtEnd(t, next)
  await next.memory.commit([{ table: 'history', remove: missed.key }])
  await bob.messenger.close()
  keepOnly(next)
  await next.open()
  await comeBack(30 * day)
  const { streams } = await laptop.memory.get('streams', key)
  t.ok(hasGap(findByDevice(streams, bob.signer.publicKey)))
})

t.test('a receipt counts although the old device has written more after the backup', async (t) => {
  const { clock, bob, laptop, key, keepOnly, leave } = await startAbsence(t)
  await leave()
  const next = await importBackup(bob)
  closeAtEnd(t, next)
  await laptop.open()
  await bob.messenger.sendGroup(key, 'After the backup')
  await clock.pass(30 * day)
  await bob.messenger.close()
  keepOnly(next)
  await next.open()
  await clock.pass(day)
  await next.messenger.sendGroup(key, 'From the new device')
  await clock.pass(hour)
  const sent = (await next.messenger.history(key)).find(({ text }) => text === 'Missed')
  t.equal(sent?.deliveries?.carol?.isConfirmed, true)
})

t.test(
  'devices that are given up on different days share one note, even a deleted one',
  async (t) => {
    const { clock, office, alice, bob, key, leave, comeBack, shown, deleteNotes } =
      await startAbsence(t)
    await leave()
    await bob.messenger.leave(key)
    await clock.pass(hour)
    await alice.messenger.close()
    await comeBack()
    t.strictSame(await shown(key), marked)
    await deleteNotes(key)
    office.retire('alice')
    await clock.pass(3 * day)
    t.equal((await shown(key)).notes, 0)
  },
)

t.test('a new invitation does not revive an earlier absence', async (t) => {
  const { clock, alice, bob, laptop, key, addDevice, leave, comeBack, shown } =
    await startAbsence(t)
  await leave()
  await comeBack()
  await laptop.messenger.leave(key)
  const tablet = await addDevice('bob', bob)
  await clock.pass(day)
  await tablet.messenger.close()
  await clock.pass(14 * day)
  await alice.messenger.invite(key, ['carol'])
  await clock.pass(hour)
  if (laptop.messenger.conversation(key)?.standing === 'request')
    await laptop.messenger.acceptRequest(key)
  await bob.messenger.sendGroup(key, 'Welcome back')
  await clock.pass(day)
  t.equal((await laptop.texts(key)).at(-1), 'Welcome back')
  t.strictSame(await shown(key), repaired)
})

t.test('a chat that was deleted after the return gets no note', async (t) => {
  const { world, clock, bob, laptop, leave, comeBack, shown } = await startAbsence(t)
  await leave()
  await bob.messenger.close()
  await comeBack()
  await laptop.messenger.deleteConversation('@bob')
  const next = await recover(t, world, bob)
  await next.messenger.send('carol', 'Hello again')
  await clock.pass(hour)
  if (laptop.messenger.conversation('@bob')?.standing === 'request')
    await laptop.messenger.acceptRequest('@bob')
  await clock.pass(day)
  t.strictSame(await laptop.texts('@bob'), ['Hello again'])
  t.equal((await shown('@bob')).notes, 0)
})

t.test('a note marks a group that a member has left before its old Welcome is read', async (t) => {
  const { clock, alice, bob, leave, comeBack, shown } = await startAbsence(t)
  await leave()
  const key = await alice.messenger.createGroup('Trips', ['bob', 'carol'])
  await clock.pass(hour)
  await bob.messenger.sendGroup(key, 'Missed')
  await clock.pass(hour)
  await bob.messenger.leave(key)
  await comeBack()
  t.strictSame(await shown(key), { texts: [], notes: 1 })
})

t.test('a group that was replaced before the absence gets no note', async (t) => {
  const { world, clock, alice, bob, laptop, key, comeBack, shown } = await startAbsence(t)
  const next = await alice.messenger.recreate(key, 'A fresh start')
  await clock.pass(3 * day)
  t.equal(laptop.messenger.conversation(key)?.successor, next)
  await laptop.messenger.close()
  await clock.pass(day)
  await recover(t, world, bob)
  await comeBack()
  t.strictSame([(await shown(key)).notes, (await shown(next)).notes], [0, 1])
})

t.test('a second absence gets its own note, although a request is still unanswered', async (t) => {
  const absence = await startAbsence(t)
  const { clock, office, alice, bob, laptop, key, leave, comeBack, shown, deleteNotes } = absence
  await leave()
  await bob.messenger.leave(key)
  await clock.pass(hour)
  await alice.messenger.close()
  await comeBack()
  t.strictSame(await shown(key), marked)
  await deleteNotes(key)
  await clock.pass(2 * day)
  await laptop.messenger.close()
  t.not((await laptop.memory.get('streams', key)).requests.length, 0)
  await clock.pass(day)
  office.retire('alice')
  await comeBack()
  t.equal((await shown(key)).notes, 1)
})

t.test('the note does not wait for an admin to remove an author who has left', async (t) => {
  const { alice, bob, key, leave, comeBack, shown } = await startAbsence(t)
  await leave()
  await alice.messenger.close()
  await bob.messenger.leave(key)
  await comeBack()
  t.strictSame(await shown(key), marked)
})

t.test(
  'a member who left before the absence causes no note, although no admin has removed her',
  async (t) => {
    const { clock, alice, bob, laptop, key, comeBack, shown } = await startAbsence(t)
    await alice.messenger.close()
    await bob.messenger.leave(key)
    await clock.pass(2 * day)
    await laptop.messenger.close()
    await comeBack()
    t.equal((await shown(key)).notes, 0)
  },
)
