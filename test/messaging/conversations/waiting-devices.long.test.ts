/** Tests that a device which waits to be added does not wait twice for an admin, or for days for a silent member. */
import t, { type Test } from 'tap'
import { openMessenger } from '../../../client/messaging/messenger.js'
import { backUpWithPositions, countGapNotes, day, hour, minute, whileLosing } from './gaps.js'
import { closeAtEnd } from './hostile.js'
import { createMixedGroup } from './mixed-group.js'
import { type Device, register } from './people.js'
import { loadReleasedMessenger, openReleasedDevices } from './released-messenger.js'
import { updateLeaf } from './three-members.js'
import { createWalks } from './walks.js'

for (const { awayMs, isAdded } of [
  { awayMs: day, isAdded: true },
  { awayMs: minute, isAdded: false },
])
  t.test(
    `a new device that has waited ${isAdded ? 'for a day is' : 'briefly is not'} added without a slot`,
    async (t) => {
      const { clock, office, alice, bob, phone, laptop, key, addDevice } = await createWalks(t)
      for (const { messenger } of [alice, bob, phone, laptop]) await messenger.close()
      office.silent.add('alice')
      const tablet = await addDevice('bob', bob)
      await clock.pass(awayMs)
      await phone.open()
      await phone.messenger.sendGroup(key, 'Hello')
      await clock.pass(3 * hour)
      t.equal(tablet.messenger.conversation(key) !== undefined, isAdded)
    },
  )

t.test('a device that has asked a day ago is added again without a slot', async (t) => {
  const { clock, office, alice, bob, phone, laptop, key, expectAllRead } = await createWalks(t)
  const restore = await backUpWithPositions(bob)
  await updateLeaf(bob)
  await clock.pass(hour)
  await phone.messenger.sendGroup(key, 'Before')
  await clock.pass(hour)
  for (const { messenger } of [alice, phone, laptop]) await messenger.close()
  await restore()
  await clock.pass(day)
  office.silent.add('alice')
  await phone.open()
  await clock.pass(3 * hour)
  await expectAllRead('After', phone, bob)
})

const kinds = ['direct chat', 'direct chat with 0.3.0', 'group'] as const

/** Lets dave write to carol while her laptop is closed. Then all three devices are away, and the sequencer loses its log. */
async function createAbsence(t: Test, kind: (typeof kinds)[number]) {
  const walks = await createWalks(t)
  const { world, clock, office, phone, laptop } = walks
  const program = kind.endsWith('0.3.0') ? await loadReleasedMessenger('cc07c4f') : openMessenger
  const [dave] = await openReleasedDevices(world, 'dave', program)
  closeAtEnd(t, dave)
  const loseLog = office.backUpSlots()
  let key = '@dave'
  const write = (device: Device, text: string) =>
    kind === 'group'
      ? device.messenger.sendGroup(key, text)
      : device.messenger.send(device === dave ? 'carol' : 'dave', text)
  await whileLosing(laptop, async () => {
    if (kind === 'group')
      key = await dave.messenger.createGroup('Two', ['carol'], { hasAdmins: true })
    await write(dave, 'Hello')
    await clock.pass(hour)
    await phone.messenger.acceptRequest(key)
    await clock.pass(2 * hour)
    await phone.messenger.close()
  })
  await laptop.messenger.close()
  const passWeeks = async (daveAwayMs = 20 * day) => {
    await clock.pass(20 * day - daveAwayMs)
    await dave.messenger.close()
    await clock.pass(daveAwayMs)
    loseLog()
  }
  return { ...walks, dave, key, write, passWeeks }
}

for (const kind of kinds) {
  t.test(`a device without a state waits for hours in a silent ${kind}, not days`, async (t) => {
    const { clock, phone, laptop, key, passWeeks } = await createAbsence(t, kind)
    await passWeeks()
    await phone.open()
    await laptop.open()
    await clock.pass(5 * hour)
    t.equal(laptop.messenger.conversation(key), undefined, 'dave gets time to answer')
    await clock.pass(3 * hour)
    t.strictSame(await laptop.texts(key), ['Hello'])
  })

  t.test(`a new device waits for hours in a silent ${kind}, not days`, async (t) => {
    const { clock, phone, laptop, key, passWeeks, addDevice } = await createAbsence(t, kind)
    await passWeeks()
    await phone.open()
    const tablet = await addDevice('carol', phone, laptop)
    await clock.pass(8 * hour)
    t.ok(tablet.messenger.conversation(key))
  })

  for (const [away, awayMs] of [
    ['hours', hour],
    ['weeks', 20 * day],
  ] as const)
    t.test(
      `a ${kind} heals from that addition to an outdated state if dave was away for ${away}`,
      async (t) => {
        const { clock, dave, phone, laptop, key, write, passWeeks } = await createAbsence(t, kind)
        await updateLeaf(dave)
        await clock.pass(hour)
        await write(dave, 'Missed')
        await clock.pass(hour)
        await passWeeks(awayMs)
        await phone.open()
        await laptop.open()
        await clock.pass(8 * hour)
        await laptop.messenger.acceptRequest(key)
        await write(laptop, 'On the fork')
        await clock.pass(hour)
        await dave.open()
        await write(dave, 'Back')
        // An admin who was not long away accepts a member's Welcome to the other branch only after a day.
        await clock.pass(kind === 'group' && away === 'hours' ? 2 * day : day)
        for (const device of [phone, laptop, dave]) {
          const chat = device === dave && key === '@dave' ? '@carol' : key
          const texts = await device.texts(chat)
          // A client of 0.3.0 does not repeat a message that has expired.
          const lost = kind.endsWith('0.3.0') && device !== dave ? ['Missed'] : []
          t.strictSame(
            [...texts, ...lost].sort(),
            ['Back', 'Hello', 'Missed', 'On the fork'],
            device.name,
          )
          const notes = await countGapNotes(device, chat)
          if (device === laptop && lost.length > 0) t.ok(notes > 0, 'the loss is marked')
          else t.equal(notes, lost.length)
        }
      },
    )
}

t.test('a removed device without a state does not shorten the wait for members', async (t) => {
  const { world, clock, office, dave, phone, laptop, key, write, passWeeks } = await createAbsence(
    t,
    'group',
  )
  await passWeeks()
  await dave.open()
  await write(dave, 'Makes the laptop ask')
  await clock.pass(hour)
  await dave.messenger.close()
  await laptop.open()
  await clock.pass(hour)
  await laptop.messenger.close()
  const { sequence, ownerKey } = office.registered('carol')
  register(world, 'carol', [phone], sequence + 1, ownerKey)
  await phone.open()
  await clock.pass(12 * hour)
  t.ok((await phone.memory.all('doubts')).some((row) => row.key === key))
})

t.test('a member repeats an expired invitation of 0.3.0 within hours of the return', async (t) => {
  const { clock, alice, bob, dave, key } = await createMixedGroup(t, 6673)
  await dave.messenger.close()
  await alice.messenger.invite(key, ['dave'])
  await clock.pass(hour)
  await alice.messenger.close()
  await clock.pass(15 * day)
  await dave.open()
  await bob.messenger.sendGroup(key, 'Are you there?')
  await clock.pass(4 * hour)
  t.strictSame(await dave.texts(key), ['Are you there?'])
})
