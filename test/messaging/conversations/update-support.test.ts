/** Tests how clients learn which devices support reactions, edits and files when the group's leaves do not show it. */
import t from 'tap'
import { hasKey } from '../../../client/messaging/membership/group-states.js'
import { createWorld, Device, openUser, register } from './people.js'
import { loadReleasedMessenger, openReleasedDevices, upgradeClient } from './released-messenger.js'

const hourMs = 3_600_000
const earlier = await loadReleasedMessenger()

async function knows(device: Device, other: Device): Promise<boolean> {
  const contacts = await device.memory.all('contacts')
  const { reactingDevices = [] } = contacts.find(({ key }) => key === other.name) ?? {}
  return hasKey(reactingDevices, other.signer.publicKey)
}

t.test('a receipt signals support, and a removed device is forgotten', async (t) => {
  const place = createWorld(301)
  const { clock, office } = place
  const alice = await openUser(place, 'alice')
  const [bob] = await openReleasedDevices(place, 'bob', earlier)
  if (bob === undefined) throw new Error('No device.')
  await alice.messenger.send('bob', 'one')
  await clock.pass(2 * hourMs)
  t.strictSame(await bob.texts('@alice'), ['one'])
  t.notOk(await knows(alice, bob), 'his program says nothing of it')
  // Silence the sequencer, so that no leaf can be updated.
  office.silent.add('alice')
  await upgradeClient(bob)
  await alice.messenger.send('bob', 'two')
  await clock.pass(2 * hourMs)
  t.ok(await knows(alice, bob))
  t.strictSame(bob.warnings(), [])

  office.silent.delete('alice')
  const phone = new Device(place, 'bob')
  register(place, 'bob', [phone], 2, bob.signer.publicKey)
  await bob.messenger.close()
  await phone.open()
  await clock.pass(12 * hourMs)
  t.notOk(await knows(alice, bob))
  for (const each of [alice, phone]) await each.messenger.close()
})

t.test('devices of one name signal support to each other, but only occasionally', async (t) => {
  const place = createWorld(302)
  const { clock, office } = place
  const [laptop, phone] = await openReleasedDevices(place, 'alice', earlier, 2)
  const bob = await openUser(place, 'bob')
  if (laptop === undefined || phone === undefined) throw new Error('No devices.')
  await bob.messenger.send('alice', 'one')
  await clock.pass(2 * hourMs)
  t.strictSame(await phone.texts('@bob'), ['one'])
  // Silence the sequencer, so that no leaf can be updated.
  office.silent.add('bob')
  for (const each of [phone, laptop]) await upgradeClient(each)
  const toAlice = () => office.accepted.filter(({ recipient }) => recipient === 'alice').length
  const before = toAlice()
  for (const text of ['two', 'three']) {
    await laptop.messenger.send('bob', text)
    await clock.pass(2 * hourMs)
  }
  t.ok(await knows(laptop, phone))
  t.notOk(await knows(phone, laptop), 'the phone has written nothing')
  t.equal(toAlice() - before, 5, 'two copies, two receipts of bob, and one of the phone')
  t.strictSame(
    [...laptop.warnings(), ...phone.warnings()].filter((one) => !/group-stuck/.test(one)),
    [],
  )
  for (const each of [laptop, phone, bob]) await each.messenger.close()
})
