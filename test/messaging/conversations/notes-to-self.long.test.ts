/** Tests the conversation that only the user's own devices are in. */
import t from 'tap'
import { awaitedGroup } from '../../../client/messaging/membership/awaited-groups.js'
import { hexToBytes } from '../../../proto/basics/bytes.js'
import { backUpWithPositions, countGapNotes, day, hour } from './gaps.js'
import { closeAtEnd, forgeGroup } from './hostile.js'
import { createWorld, openDevices } from './people.js'
import { createWalks } from './walks.js'

t.test(
  'all devices share the notes, also after weeks away, and nobody else can join',
  async (t) => {
    const { clock, phone, laptop, addDevice } = await createWalks(t)
    const [key, again] = await Promise.all([
      phone.messenger.openNotes(),
      phone.messenger.openNotes(),
    ])
    t.equal(again, key)
    await phone.messenger.sendGroup(key, 'Milk')
    await clock.pass(hour)
    t.equal(await laptop.messenger.openNotes(), key)
    await t.rejects(laptop.messenger.invite(key, ['bob']), { code: 'refused' })
    await t.rejects(laptop.messenger.changeLink(key, {}), { code: 'refused' })
    await t.rejects(laptop.messenger.rename(key, 'Shared'), { code: 'refused' })
    await laptop.messenger.close()
    await phone.messenger.sendGroup(key, 'Bread')
    await clock.pass(21 * day)
    await laptop.open()
    await laptop.messenger.sendGroup(key, 'Tea')
    const tablet = await addDevice('carol', phone, laptop)
    await phone.messenger.syncDevices()
    await clock.pass(8 * hour)
    t.equal(await tablet.messenger.openNotes(), key)
    for (const one of [phone, laptop]) t.strictSame(await one.texts(key), ['Milk', 'Bread', 'Tea'])
  },
)

t.test(
  'a single device keeps writing after an absence and a restore, and can add another',
  async (t) => {
    const { clock, bob, addDevice } = await createWalks(t)
    const key = await bob.messenger.openNotes()
    await bob.messenger.sendGroup(key, 'One')
    await bob.messenger.close()
    await clock.pass(30 * day)
    await bob.open()
    await bob.messenger.sendGroup(key, 'Two')
    await clock.pass(hour)
    t.equal(await countGapNotes(bob, key), 0)
    await (await backUpWithPositions(bob))()
    const tablet = await addDevice('bob', bob)
    await bob.messenger.syncDevices()
    await clock.pass(hour)
    await bob.messenger.sendGroup(key, 'Three')
    await clock.pass(hour)
    t.strictSame(await bob.texts(key), ['One', 'Two', 'Three'])
    t.strictSame(await tablet.texts(key), ['Three'])
  },
)

t.test(
  'two devices that create notes at once lose none, and deleted notes start anew',
  async (t) => {
    const world = createWorld(6902)
    const devices = await openDevices(world, 'carol', 2)
    const [phone, laptop] = devices
    closeAtEnd(t, phone, laptop)
    const open = () => Promise.all(devices.map(({ messenger }) => messenger.openNotes()))
    const keys = await open()
    for (const [i, { messenger }] of devices.entries())
      await messenger.sendGroup(keys[i], `Note ${i}`)
    await world.clock.pass(hour)
    t.strictSame(
      [await laptop.texts(keys[0]), await phone.texts(keys[1])],
      [['Note 0'], ['Note 1']],
    )
    t.equal(new Set(await open()).size, 1)
    for (const key of keys) await phone.messenger.deleteConversation(key)
    await world.clock.pass(hour)
    t.strictSame(laptop.messenger.conversations(), [])
    t.notOk(keys.includes(await laptop.messenger.openNotes()))
    const choir = await phone.messenger.createGroup('Choir', [])
    t.equal(phone.messenger.conversation(choir).isNotes, undefined)
  },
)

t.test('a contact can neither plant notes nor replace their keys', async (t) => {
  const { clock, bob, phone, laptop } = await createWalks(t)
  const forge = (groupId: Uint8Array) =>
    forgeGroup(bob, phone, { groupId, kind: 'group', creatorName: 'carol' })
  await forge(new Uint8Array(32))
  await clock.pass(hour)
  t.equal(phone.messenger.conversation('00'.repeat(32)), undefined)
  const key = await phone.messenger.openNotes()
  await clock.pass(hour)
  for (const one of [phone, laptop]) await one.messenger.close()
  await clock.pass(30 * day)
  await phone.open()
  await clock.pass(30 * hour)
  await forge(hexToBytes(key))
  await clock.pass(hour)
  t.strictSame(phone.messenger.conversation(key).members, [])
})

t.test("notes from the backup of a name's only device continue as one chat", async (t) => {
  const { clock, bob, addDevice } = await createWalks(t)
  const old = await bob.messenger.openNotes()
  const { key: message } = await bob.messenger.sendGroup(old, 'Before')
  await bob.messenger.close()
  const restored = await addDevice('bob')
  await restored.messenger.close()
  await restored.memory.commit([
    {
      table: 'conversations',
      put: { ...(await bob.memory.get('conversations', old)), ...awaitedGroup, groups: [] },
    },
    { table: 'history', put: await bob.memory.get('history', message) },
  ])
  await restored.open()
  await clock.pass(hour)
  const key = await restored.messenger.openNotes()
  await restored.messenger.sendGroup(key, 'After')
  t.strictSame(await restored.texts(key), ['Before', 'After'])
})
