/** Tests that a display name and a picture reach only the contacts that the user writes to. */

import t from 'tap'
import { stripProfilePicture } from '../../../client/messaging/content/profile-picture.js'
import { matches } from '../../support/matches.js'
import { smallJpeg } from '../../support/small-jpeg.js'
import { createMixedGroup } from './mixed-group.js'
import { createWorld, Device, openDevices, openUser, register, type World } from './people.js'
import { loadReleasedMessenger, openReleasedDevices } from './released-messenger.js'
import { closeAll } from './three-members.js'

const hourMs = 3_600_000
const dayMs = 24 * hourMs
const earlier = await loadReleasedMessenger()
const picture = stripProfilePicture(smallJpeg()) ?? new Uint8Array()

const shown = (device: Device) => device.messenger.profiles().map(({ picture: _, ...one }) => one)

function lettersTo({ office }: World, name: string): number {
  return office.accepted.filter(({ recipient }) => recipient === name).length
}

t.test('a profile is sent with the next message, once per change', async (t) => {
  const place = createWorld(401)
  const { clock } = place
  const [alice, bob] = [await openUser(place, 'alice'), await openUser(place, 'bob')]
  await alice.messenger.send('bob', 'Tea?')
  await clock.pass(hourMs)
  await bob.messenger.acceptRequest('@alice')
  await clock.pass(hourMs)
  const before = lettersTo(place, 'bob')
  matches(t, await alice.messenger.setProfile({ displayName: ' Alice  Bell ', picture }), {
    displayName: 'Alice Bell',
  })
  await clock.pass(2 * dayMs)
  t.equal(lettersTo(place, 'bob'), before, 'nothing leaves by itself')
  await alice.messenger.send('bob', 'at five')
  await clock.pass(10_000)
  t.equal(lettersTo(place, 'bob'), before + 2)
  t.strictSame(shown(bob), [{ name: 'alice', displayName: 'Alice Bell' }])
  t.strictSame(await bob.messenger.profilePicture('alice'), picture)
  t.ok(bob.events.some((event) => event.kind === 'profile-changed' && event.name === 'alice'))
  await clock.pass(hourMs)
  for (const text of ['or six', 'or seven']) await alice.messenger.send('bob', text)
  await clock.pass(hourMs)
  t.equal(lettersTo(place, 'bob'), before + 4, 'once')

  await alice.messenger.setProfile({ picture: new Uint8Array() })
  await bob.messenger.send('alice', 'six')
  await clock.pass(2 * hourMs)
  t.strictSame(
    bob.messenger.profiles(),
    [{ name: 'alice', displayName: 'Alice Bell' }],
    'by a receipt',
  )
  t.equal(await bob.messenger.profilePicture('alice'), undefined)
  await alice.messenger.setProfile({ displayName: '' })
  await alice.messenger.send('bob', 'fine')
  await clock.pass(2 * hourMs)
  t.strictSame(bob.messenger.profiles(), [{ name: 'alice' }])
  for (const device of [alice, bob]) {
    t.strictSame(await device.memory.all('outbox'), [])
    t.strictSame(await device.memory.all('owed'), [])
    t.strictSame(device.warnings(), [])
  }
  await closeAll([alice, bob])
})

t.test('no profile goes to an unanswered stranger or to a group', async (t) => {
  const place = createWorld(402)
  const { clock } = place
  const [alice, eve, carol] = [
    await openUser(place, 'alice'),
    await openUser(place, 'eve'),
    await openUser(place, 'carol'),
  ]
  await alice.messenger.setProfile({ displayName: 'Alice Bell', picture })
  await eve.messenger.setProfile({ displayName: 'Eva Stone' })
  await eve.messenger.send('alice', 'Hello?')
  const group = await alice.messenger.createGroup('Tea', ['carol'])
  await clock.pass(hourMs)
  await carol.messenger.acceptRequest(group)
  await alice.messenger.sendGroup(group, 'Tea?')
  await carol.messenger.sendGroup(group, 'Yes')
  await clock.pass(dayMs)
  t.strictSame([...eve.messenger.profiles(), ...carol.messenger.profiles()], [])
  t.strictSame(await eve.memory.all('pictures'), [])
  t.strictSame(alice.messenger.profiles(), [], 'what a stranger calls himself is not shown')
  await alice.messenger.acceptRequest('@eve')
  t.strictSame(shown(alice), [{ name: 'eve', displayName: 'Eva Stone' }])
  t.strictSame(eve.messenger.profiles(), [])
  await eve.messenger.send('alice', 'thanks')
  await clock.pass(2 * hourMs)
  t.strictSame(shown(eve), [{ name: 'alice', displayName: 'Alice Bell' }], 'once accepted')
  await closeAll([alice, eve, carol])
})

t.test(
  'concurrent changes on two devices converge, and an offline device catches up',
  async (t) => {
    const place = createWorld(403)
    const { clock, office } = place
    const bob = await openUser(place, 'bob')
    const [laptop, phone] = await openDevices(place, 'alice', 2)
    if (laptop === undefined || phone === undefined) throw new Error('No devices.')
    await laptop.messenger.send('bob', 'Tea?')
    await clock.pass(2 * hourMs)
    await bob.messenger.send('alice', 'Yes')
    await clock.pass(hourMs)
    await Promise.all([
      laptop.messenger.setProfile({ displayName: 'Alice Bell' }),
      phone.messenger.setProfile({ displayName: 'Ali' }),
    ])
    for (const device of [laptop, phone]) await device.messenger.send('bob', 'at five')
    await clock.pass(3 * hourMs)
    const names = async () =>
      Promise.all(
        [laptop, phone].map(async ({ messenger }) => (await messenger.ownProfile()).displayName),
      )
    const [first = '', second] = await names()
    t.equal(first, second)
    t.strictSame(shown(bob), [{ name: 'alice', displayName: first }])

    await phone.messenger.close()
    await laptop.messenger.setProfile({ displayName: 'Alice B.' })
    await clock.pass(16 * dayMs)
    office.reverseQueue('alice', phone.signer.publicKey)
    await phone.open()
    await phone.messenger.attend()
    await clock.pass(dayMs)
    t.strictSame(await names(), ['Alice B.', 'Alice B.'])

    const tablet = new Device(place, 'alice')
    register(place, 'alice', [laptop, phone, tablet], 2)
    await tablet.open()
    await laptop.messenger.syncDevices()
    await clock.pass(3 * hourMs)
    t.equal((await tablet.messenger.ownProfile()).displayName, 'Alice B.', 'a new device')
    await bob.messenger.setProfile({ displayName: 'Bobby' })
    await bob.messenger.send('alice', 'six')
    await clock.pass(3 * hourMs)
    for (const device of [laptop, phone, tablet]) {
      t.strictSame(shown(device), [{ name: 'bob', displayName: 'Bobby' }])
    }
    await closeAll([laptop, phone, tablet, bob])
  },
)

t.test('blocking a contact deletes its profile, and unblocking fetches it again', async (t) => {
  const place = createWorld(404)
  const { clock } = place
  const [alice, eve] = [await openUser(place, 'alice'), await openUser(place, 'eve')]
  await eve.messenger.setProfile({ displayName: 'Eva Stone', picture })
  await eve.messenger.send('alice', 'Hello?')
  await clock.pass(hourMs)
  await alice.messenger.send('eve', 'Hello')
  await clock.pass(hourMs)
  t.strictSame(shown(alice), [{ name: 'eve', displayName: 'Eva Stone' }])
  await alice.messenger.block('eve')
  t.strictSame(alice.messenger.profiles(), [])
  t.strictSame(await alice.memory.all('pictures'), [])
  t.notMatch(JSON.stringify(await alice.memory.all('profiles')), 'Eva')
  await clock.pass(dayMs)
  await alice.messenger.unblock('eve')
  await clock.pass(3 * hourMs)
  t.strictSame(shown(alice), [{ name: 'eve', displayName: 'Eva Stone' }])
  t.strictSame(await alice.messenger.profilePicture('eve'), picture)
  await clock.pass(dayMs)
  for (const device of [alice, eve]) t.strictSame(await device.memory.all('owed'), [])
  await closeAll([alice, eve])
})

t.test('a blocked contact gets no new name or picture, even on request', async (t) => {
  const place = createWorld(408)
  const { clock } = place
  const [alice, eve] = [await openUser(place, 'alice'), await openUser(place, 'eve')]
  await alice.messenger.setProfile({ displayName: 'Alice Bell' })
  await eve.messenger.send('alice', 'Hello?')
  await clock.pass(hourMs)
  await alice.messenger.send('eve', 'Hello')
  await clock.pass(hourMs)
  t.strictSame(shown(eve), [{ name: 'alice', displayName: 'Alice Bell' }])
  await alice.messenger.block('eve')
  await alice.messenger.setProfile({ displayName: 'Alice Stone', picture })
  // Blocking and unblocking makes eve's client request the profile that it has removed.
  await eve.messenger.block('alice')
  await eve.messenger.unblock('alice')
  await clock.pass(dayMs)
  t.strictSame(shown(eve), [])
  await alice.messenger.unblock('eve')
  await alice.messenger.send('eve', 'again')
  await clock.pass(dayMs)
  t.strictSame(shown(eve), [{ name: 'alice', displayName: 'Alice Stone' }])
  await closeAll([alice, eve])
})

t.test('a display name cannot impersonate another contact', async (t) => {
  const place = createWorld(405)
  const { clock } = place
  const [alice, bob, eve] = [
    await openUser(place, 'alice'),
    await openUser(place, 'bob'),
    await openUser(place, 'eve'),
  ]
  await bob.messenger.setProfile({ displayName: 'Robert Miller' })
  for (const [device, text] of [
    [bob, 'one'],
    [eve, 'two'],
  ] as const) {
    await device.messenger.send('alice', text)
    await clock.pass(hourMs)
    await alice.messenger.acceptRequest(`@${device.name}`)
  }
  const eveIs = async (displayName: string) => {
    await eve.messenger.setProfile({ displayName })
    await eve.messenger.send('alice', 'me')
    await clock.pass(hourMs)
    return shown(alice).find(({ name }) => name === 'eve')
  }
  const alike = { name: 'eve', hidden: { why: 'alike', alike: 'bob' } }
  t.strictSame(await eveIs('Bob'), alike, 'a registered name')
  t.strictSame(await eveIs('Robert  Мiller'.replace('М', 'M')), alike, 'a display name')
  t.strictSame(await eveIs('Eva Stone'), { name: 'eve', displayName: 'Eva Stone' })
  await t.rejects(eve.messenger.setProfile({ displayName: 'alicia' }), { code: 'invalid-input' })
  await t.rejects(eve.messenger.setProfile({ displayName: 'Alice' }), { code: 'invalid-input' })
  await t.rejects(eve.messenger.setProfile({ displayName: 'Eva ✅' }), { code: 'invalid-input' })
  await closeAll([alice, bob, eve])
})

t.test("a new holder of a name does not inherit the former holder's profile", async (t) => {
  const place = createWorld(407)
  const { clock } = place
  const [alice, bob] = [await openUser(place, 'alice'), await openUser(place, 'bob')]
  await bob.messenger.setProfile({ displayName: 'Robert Miller', picture })
  await alice.messenger.send('bob', 'Tea?')
  await clock.pass(hourMs)
  await bob.messenger.send('alice', 'Yes')
  await clock.pass(hourMs)
  t.strictSame(shown(alice), [{ name: 'bob', displayName: 'Robert Miller' }])
  register(place, 'bob', [bob], 2, place.random(33).fill(2, 0, 1))
  await alice.messenger.checkContact('bob')
  t.strictSame(alice.messenger.profiles(), [], 'while the key is not accepted')
  t.equal(await alice.messenger.profilePicture('bob'), undefined)
  await alice.messenger.accept('bob')
  t.strictSame(alice.messenger.profiles(), [])
  t.strictSame(await alice.memory.all('pictures'), [])
  await closeAll([alice, bob])
})

t.test('an older client gets no profile', async (t) => {
  const place = createWorld(406)
  const { clock } = place
  const alice = await openUser(place, 'alice')
  const [carol] = await openReleasedDevices(place, 'carol', earlier)
  if (carol === undefined) throw new Error('No device.')
  await alice.messenger.setProfile({ displayName: 'Alice Bell', picture })
  await alice.messenger.send('carol', 'Tea?')
  await clock.pass(2 * hourMs)
  const before = lettersTo(place, 'carol')
  await alice.messenger.send('carol', 'at five')
  await clock.pass(2 * hourMs)
  t.equal(lettersTo(place, 'carol'), before + 1, 'the text alone')
  t.strictSame(await carol.texts('@alice'), ['Tea?', 'at five'])
  t.strictSame(carol.warnings(), [])
  await closeAll([alice, carol])
})

t.test('a released client gets a display name without its emoji, and so shows it', async (t) => {
  const { clock, alice, bob, carol } = await createMixedGroup(t, 6903)
  await bob.messenger.setProfile({ displayName: 'Robert 🌻 Bell' })
  for (const one of [alice, carol]) await one.messenger.send('bob', 'Hello')
  await clock.pass(3_600_000)
  for (const { name } of [alice, carol]) await bob.messenger.send(name, 'Hello')
  await clock.pass(3_600_000)
  t.strictSame(
    [alice, carol].map(({ messenger }) => messenger.profiles()[0].displayName),
    ['Robert Bell', 'Robert 🌻 Bell'],
  )
})

t.test('a profile arrives although both sides have started the chat at once', async (t) => {
  const place = createWorld(420)
  const { clock, office } = place
  const [alice, bob] = [await openUser(place, 'alice'), await openUser(place, 'bob')]
  t.teardown(() => closeAll([alice, bob]))
  await alice.messenger.setProfile({ displayName: 'Alice Bell' })
  // Her envelopes are still in the outbox when his later MLS group replaces hers.
  office.full.add('bob')
  await alice.messenger.send('bob', 'Tea?')
  await clock.pass(5_000)
  await bob.messenger.send('alice', 'Coffee?')
  await clock.pass(5_000)
  office.full.delete('bob')
  await clock.pass(hourMs)
  t.strictSame((await bob.texts('@alice')).sort(), ['Coffee?', 'Tea?'])
  t.strictSame(shown(bob), [{ name: 'alice', displayName: 'Alice Bell' }])
})
