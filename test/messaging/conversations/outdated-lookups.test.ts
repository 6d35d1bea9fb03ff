/** Tests that an unconfirmed registration, which lacks a new device, removes neither the device nor its messages. */
import t from 'tap'
import { createWorld, Device, openDevices, openUser, register } from './people.js'
import { closeAll, createGroupOfThree, joined } from './three-members.js'

t.test('the Welcome of a device that is newer than the answer waits', async (t) => {
  const place = createWorld(561)
  const { clock, office } = place
  const [alice, bob] = [await openUser(place, 'alice'), await openUser(place, 'bob')]
  const outdated = office.registered('alice')
  const second = new Device(place, 'alice')
  register(place, 'alice', [second], 2, alice.signer.publicKey)
  alice.kill()
  await second.open()
  office.unconfirmed.set('bob', outdated)
  await second.messenger.send('bob', 'from the second')
  await clock.pass(600_000)
  t.equal(bob.messenger.conversation('@alice'), undefined)
  office.unconfirmed.clear()
  await clock.until(async () => (await bob.texts('@alice')).length === 1, 'the text')
  t.strictSame(bob.warnings(), [])
  await closeAll([second, bob])
})

t.test('a group goes on, and keeps a device that is newer than the answer', async (t) => {
  const place = createWorld(562)
  const { clock, office } = place
  const { alice, bob, carol, key } = await createGroupOfThree(place)
  office.unconfirmed.set('bob', office.registered('alice'))
  const second = new Device(place, 'alice')
  register(place, 'alice', [alice, second], 2)
  await second.open()
  await alice.messenger.syncDevices()
  await clock.until(joined(second.messenger, key, ['bob', 'carol']), 'in the group')
  await second.messenger.sendGroup(key, 'from the second')
  await clock.pass(60_000)
  await carol.messenger.sendGroup(key, 'from carol')
  await bob.messenger.checkContact('alice')
  t.equal(bob.messenger.conversation(key)?.changesWaiting, 0, 'no removal is queued')
  await clock.pass(600_000)
  t.strictSame(await bob.texts(key), ['from carol'])
  office.unconfirmed.clear()
  await clock.until(async () => (await bob.texts(key)).length === 2, 'the held text')
  t.strictSame(bob.warnings(), [])
  await closeAll([alice, second, bob, carol])
})

t.test('a device whose revocation was seen is removed also without a confirmation', async (t) => {
  const place = createWorld(563)
  const { clock, office } = place
  const [alice, revoked] = await openDevices(place, 'alice', 2)
  const [bob, carol] = [await openUser(place, 'bob'), await openUser(place, 'carol')]
  await bob.messenger.send('alice', 'hello')
  await clock.until(async () => (await alice.texts('@bob')).length === 1, 'the text')
  const outdated = office.registered('alice')
  register(place, 'alice', [alice], 2)
  office.unconfirmed.set('bob', office.registered('alice'))
  await bob.messenger.checkContact('alice')
  for (const device of [alice, revoked]) device.kill()
  // The nodes that carol asks have not learned of the revocation.
  office.register(outdated)
  const key = await carol.messenger.createGroup('Walks', ['alice', 'bob'])
  await clock.until(joined(bob.messenger, key, ['alice', 'carol']), 'bob in')
  t.equal(bob.messenger.conversation(key)?.changesWaiting, 1, 'the removal is queued')
  await closeAll([bob, carol])
})
