/** Tests the repair of a direct conversation whose other name has replaced its key or all its devices. */
import t, { type Test } from 'tap'
import { backUpWithPositions, countGapNotes, day, hour, minute } from './gaps.js'
import { closeAtEnd } from './hostile.js'
import { Device, register } from './people.js'
import { recover } from './recover.js'
import { loadReleasedMessenger } from './released-messenger.js'
import { queueChange } from './three-members.js'
import { createWalks } from './walks.js'

/** Creates a direct conversation of Alice and Bob. */
async function createChat(t: Test) {
  const walks = await createWalks(t)
  const { clock, alice, bob } = walks
  await bob.messenger.send('alice', 'Hello')
  await clock.pass(hour)
  await alice.messenger.send('bob', 'Hello too')
  await clock.pass(hour)
  const groupOn = async ({ memory }: Device) =>
    (await memory.all('groups')).find(({ conversation }) => conversation === '@alice')
  return { ...walks, groupOn }
}

t.test('a new device joins once, and the conversation continues with both', async (t) => {
  const { world, clock, alice, bob, addDevice, groupOn } = await createChat(t)
  const recovered = await recover(t, world, alice)
  await clock.pass(7 * hour)
  const tablet = await addDevice('bob', bob)
  await bob.messenger.checkContact('bob')
  await clock.pass(7 * hour)
  const { epoch, members } = await groupOn(bob)
  t.strictSame(
    members.map(({ name }) => name),
    ['bob', 'bob'],
  )
  await clock.pass(2 * day)
  t.equal((await groupOn(bob)).epoch, epoch, 'the tablet is not added again and again')
  t.equal((await groupOn(tablet))?.epoch, epoch)
  t.strictSame(tablet.warnings(), [])
  await bob.messenger.accept('alice')
  await tablet.messenger.send('alice', 'Back again?')
  await clock.pass(hour)
  await recovered.messenger.send('bob', 'Yes')
  await clock.pass(hour)
  for (const one of [bob, tablet]) {
    t.strictSame((await one.texts('@alice')).slice(-2), ['Back again?', 'Yes'])
    t.equal(await countGapNotes(one, '@alice'), 0)
  }
})

t.test('a new device gets the messages since its listing from the other one', async (t) => {
  const { world, clock, alice, bob, addDevice } = await createChat(t)
  await bob.messenger.close()
  const tablet = await addDevice('bob', bob)
  await clock.pass(minute)
  await alice.messenger.send('bob', 'Last words')
  await clock.pass(minute)
  await recover(t, world, alice)
  await clock.pass(day)
  await bob.open()
  await clock.pass(7 * hour)
  t.strictSame(await tablet.texts('@alice'), ['Last words'])
})

t.test(
  'a new device on 0.3.0, which refuses that Welcome, is not added again and again',
  async (t) => {
    const { world, clock, office, alice, bob, groupOn } = await createChat(t)
    const recovered = await recover(t, world, alice)
    await clock.pass(7 * hour)
    const tablet = new Device(world, 'bob')
    tablet.program = await loadReleasedMessenger('cc07c4f')
    const { sequence, ownerKey } = office.registered('bob')
    register(world, 'bob', [bob, tablet], sequence + 1, ownerKey)
    await tablet.open()
    closeAtEnd(t, tablet)
    await bob.messenger.checkContact('bob')
    await clock.pass(7 * hour)
    const { epoch } = await groupOn(bob)
    await clock.pass(2 * day)
    t.equal((await groupOn(bob)).epoch, epoch)
    await bob.messenger.accept('alice')
    await bob.messenger.send('alice', 'Back again?')
    await clock.pass(hour)
    await recovered.messenger.send('bob', 'Yes')
    await clock.pass(hour)
    t.strictSame(await tablet.texts('@alice'), ['Back again?', 'Yes'])
  },
)

t.test(
  'a restored device reads on while the changed key of the other name is not accepted',
  async (t) => {
    const { world, clock, office, alice, bob, groupOn } = await createChat(t)
    const newKey = new Device(world, 'alice').signer.publicKey
    register(world, 'alice', [alice], office.registered('alice').sequence + 1, newKey)
    await bob.messenger.checkContact('alice')
    const restore = await backUpWithPositions(bob)
    await bob.messenger.accept('alice')
    await bob.messenger.close()
    await queueChange(bob, (await groupOn(bob)).key, { want: 'refresh', name: 'bob' })
    await bob.open()
    await clock.pass(hour)
    await bob.messenger.close()
    await alice.messenger.send('bob', 'With a new key')
    await clock.pass(minute)
    await restore()
    await clock.pass(5 * minute)
    t.equal((await bob.texts('@alice')).at(-1), 'With a new key')
    t.equal(bob.messenger.contacts().find(({ name }) => name === 'alice')?.state, 'changed')
  },
)
