/** Tests the notes on a device that learns a stream only from its user's other device. */
import t from 'tap'
import { countGapNotes, day, hour, whileLosing } from './gaps.js'
import { closeAtEnd } from './hostile.js'
import { createWorld, Device, openDevices, openUser, register } from './people.js'
import { createWalks } from './walks.js'

for (const isAccepted of [false, true])
  for (const isLost of [true, false])
    t.test(
      `a ${isLost ? 'lost message gets a' : 'timer gets no'} note in a ${isAccepted ? 'chat' : 'request'}`,
      async (t) => {
        const world = createWorld(6683)
        const { clock, office } = world
        office.keepsWelcomes = true
        office.keepCommitLog()
        const bob = await openUser(world, 'bob')
        const [phone, laptop] = await openDevices(world, 'carol', 2)
        closeAtEnd(t, bob, phone, laptop)
        await laptop.messenger.close()
        await bob.messenger.send('carol', 'one')
        await clock.pass(hour)
        if (isLost) await whileLosing(phone, () => bob.messenger.send('carol', 'two'))
        else
          for (const lifetimeMs of [day, 0]) await bob.messenger.setLifetime('@carol', lifetimeMs)
        await bob.messenger.send('carol', 'three')
        await clock.pass(10_000)
        await bob.messenger.close()
        if (isAccepted) await phone.messenger.acceptRequest('@bob')
        await clock.pass(20 * day)
        await laptop.open()
        await clock.pass(hour)
        t.strictSame(await laptop.texts('@bob'), ['one', 'three'])
        t.equal(await countGapNotes(laptop, '@bob'), Number(isLost))
        if (!isAccepted) await phone.messenger.acceptRequest('@bob')
        await bob.open()
        await clock.pass(day)
        t.strictSame(await laptop.texts('@bob'), await bob.texts('@carol'))
        t.equal(await countGapNotes(laptop, '@bob'), 0)
      },
    )

for (const name of ['alice', 'bob'])
  t.test(
    `a newer device of ${name} supplies only the end of a stream, which gets a note`,
    async (t) => {
      const { clock, alice, bob, key, addDevice } = await createWalks(t)
      await alice.messenger.close()
      await bob.messenger.sendGroup(key, 'First')
      await clock.pass(day)
      const tablet = await addDevice(name, name === 'bob' ? bob : alice)
      await clock.pass(2 * day)
      if (tablet.messenger.conversation(key).standing === 'request')
        await tablet.messenger.acceptRequest(key)
      await bob.messenger.sendGroup(key, 'Second')
      await clock.pass(hour)
      await bob.messenger.close()
      await clock.pass(20 * day)
      await alice.open()
      await clock.pass(day)
      t.strictSame([await alice.texts(key), await countGapNotes(alice, key)], [['Second'], 1])
      await bob.open()
      await clock.pass(day)
      t.strictSame(
        [await alice.texts(key), await countGapNotes(alice, key)],
        [['First', 'Second'], 0],
      )
    },
  )

t.test('a gap just before the first message that a new device gets has a note', async (t) => {
  const world = createWorld(6707)
  const { clock } = world
  const [bob, phone] = [await openUser(world, 'bob'), await openUser(world, 'carol')]
  await bob.messenger.send('carol', 'one')
  await clock.pass(hour)
  await phone.messenger.acceptRequest('@bob')
  await clock.pass(day)
  // The laptop has no key packages yet, so nobody can add it.
  const laptop = new Device(world, 'carol')
  closeAtEnd(t, bob, phone, laptop)
  register(world, 'carol', [phone, laptop], 2)
  await clock.pass(hour)
  await whileLosing(phone, () => bob.messenger.send('carol', 'two'))
  await bob.messenger.send('carol', 'three')
  await clock.until(async () => (await phone.texts('@bob')).includes('three'), 'the gap shows')
  await bob.messenger.close()
  await laptop.open()
  await clock.pass(day)
  t.strictSame(await laptop.texts('@bob'), ['three'])
  t.equal(await countGapNotes(laptop, '@bob'), 1)
  await bob.open()
  await clock.pass(day)
  t.strictSame(await laptop.texts('@bob'), ['two', 'three'])
  t.equal(await countGapNotes(laptop, '@bob'), 0)
})
