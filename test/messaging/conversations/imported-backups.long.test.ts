/** Tests that a device which is restored from an exported backup keeps the user's deletions and blocks, and passes them on. */
import t, { type Test } from 'tap'
import { importBackup } from './further-devices.js'
import { createSettledGroup, hour } from './gaps.js'
import { Device, register } from './people.js'
import { closeAll } from './three-members.js'

async function createChats(t: Test) {
  const group = await createSettledGroup(7201)
  const { world, clock, alice, bob, phone, laptop } = group
  const devices = [alice, bob, phone, laptop]
  t.teardown(() => closeAll(devices))

  /** Lists a new device of carol beside some others, and opens it. */
  async function addDevice(device: Device, others: readonly Device[]): Promise<Device> {
    const { sequence, ownerKey } = world.office.registered('carol')
    register(world, 'carol', [...others, device], sequence + 1, ownerKey)
    devices.push(device)
    await device.open()
    for (const one of [alice, bob]) await one.messenger.checkContact('carol')
    await clock.pass(2 * hour)
    return device
  }

  /** Exports the phone, and replaces it with a device that imports the backup. */
  async function replacePhone(others: readonly Device[] = []): Promise<Device> {
    await closeAll([phone, laptop])
    return addDevice(await importBackup(phone), others)
  }

  const addSecondDevice = (first: Device) => addDevice(new Device(world, 'carol'), [first])
  return { ...group, replacePhone, addSecondDevice }
}

const blockedNamesOn = ({ messenger }: Device) =>
  messenger.contacts().flatMap(({ name, isBlocked }) => (isBlocked ? [name] : []))

t.test('an edit does not bring back a message that was deleted before the backup', async (t) => {
  const { clock, bob, phone, key, replacePhone, addSecondDevice } = await createChats(t)
  const deleted = await bob.messenger.sendGroup(key, 'Rude')
  const kept = await bob.messenger.sendGroup(key, 'Kind')
  await clock.pass(hour)
  await phone.messenger.deleteForMe([deleted.key])
  const restored = await replacePhone()
  const second = await addSecondDevice(restored)
  await bob.messenger.edit(deleted.key, 'Ruder')
  await bob.messenger.edit(kept.key, 'Kinder')
  await clock.pass(hour)
  t.strictSame(await restored.texts(key), ['Kinder'])
  t.strictSame(await second.texts(key), ['Kinder'], 'nor on a device that was added later')
})

t.test('an edit does not bring back a chat that was deleted before the backup', async (t) => {
  const { clock, bob, phone, replacePhone } = await createChats(t)
  await phone.messenger.send('bob', 'Hello')
  await clock.pass(hour)
  const deleted = await bob.messenger.send('carol', 'Rude')
  await clock.pass(hour)
  await phone.messenger.deleteConversation('@bob')
  const restored = await replacePhone()
  await bob.messenger.edit(deleted.key, 'Ruder')
  await bob.messenger.send('carol', 'Sorry')
  await clock.pass(hour)
  t.strictSame(await restored.texts('@bob'), ['Sorry'])
})

for (const hasTime of [true, false])
  t.test(
    `a later device gets a restored block ${hasTime ? 'with' : 'without'} a time`,
    async (t) => {
      const { phone, replacePhone, addSecondDevice } = await createChats(t)
      await phone.messenger.block('bob')
      await phone.messenger.close()
      // Earlier versions stored and exported no time.
      const { blockedAtMs: _, ...put } = await phone.memory.get('contacts', 'bob')
      if (!hasTime) await phone.memory.commit([{ table: 'contacts', put }])
      t.strictSame(blockedNamesOn(await addSecondDevice(await replacePhone())), ['bob'])
    },
  )

t.test('a restored block outranks an earlier unblock on a closed device', async (t) => {
  const { clock, phone, laptop, replacePhone } = await createChats(t)
  await phone.messenger.block('bob')
  await clock.pass(hour)
  await phone.messenger.unblock('bob')
  await clock.pass(hour)
  await laptop.messenger.close()
  await phone.messenger.block('bob')
  const restored = await replacePhone([laptop])
  await laptop.open()
  await clock.pass(6 * hour)
  t.strictSame(blockedNamesOn(restored), ['bob'])
  t.strictSame(blockedNamesOn(laptop), ['bob'])
})
