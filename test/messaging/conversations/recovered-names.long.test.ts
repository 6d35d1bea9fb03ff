/** Tests that a name that has replaced all its devices and its key returns to its groups, unless it was removed. */

import t, { type Test } from 'tap'
import { ClientError } from '../../../client/core/errors.js'
import type { RecipientInfo } from '../../../client/messaging/mail/mail.js'
import { envelopesPerGroupMax } from '../../../client/messaging/runtime/limits.js'
import { shouldWaitForUser } from '../../../client/messaging/send/unreachable-names.js'
import type { DeliveryState } from '../../../client/messaging/store/rows/history-rows.js'
import { createWorld, Device, openUser, register } from './people.js'
import { recover } from './recover.js'
import { loadReleasedMessenger, openReleasedDevices } from './released-messenger.js'
import { closeAll, createGroupOfThree, notesOf } from './three-members.js'

const [hourMs, dayMs] = [3_600_000, 86_400_000]

/** Returns a group of three in which all members have received a message from carol. */
async function walks(t: Test, seed: number) {
  const place = createWorld(seed)
  const { alice, bob, carol, key } = await createGroupOfThree(place)
  t.teardown(() => closeAll([alice, bob]))
  await carol.messenger.sendGroup(key, 'Hello')
  await place.clock.pass(hourMs)
  return { place, clock: place.clock, alice, bob, carol, key }
}

const departures = async (device: Device, key: string) =>
  (await notesOf(device, key)).filter((note) => / (removed|left) /.test(note))

for (const accepting of ['alice', 'bob'] as const) {
  t.test(`a recovered name is back when ${accepting} accepts its key`, async (t) => {
    const { place, clock, carol, key, ...members } = await walks(t, 5011)
    const { alice, bob } = members
    await alice.messenger.send('carol', 'Just us')
    await clock.pass(hourMs)
    // Bob still remembers the old registration when Alice's commit arrives.
    await bob.messenger.checkContact('carol')
    await clock.pass(120_000)
    const fresh = await recover(t, place, carol)
    await alice.messenger.checkContact('carol')
    await clock.pass(dayMs)
    t.strictSame(bob.messenger.conversation(key)?.members, ['alice'])
    t.equal(fresh.messenger.conversation(key), undefined)
    await members[accepting].messenger.accept('carol')
    await clock.pass(hourMs)
    await members[accepting].messenger.sendGroup(key, 'Welcome back')
    await clock.pass(hourMs)
    t.strictSame(await fresh.texts(key), ['Welcome back'])
    for (const each of [alice, bob])
      t.strictSame(await departures(each, key), ['carol left carol no-device'], each.name)
    t.strictSame(await departures(alice, '@carol'), [])
  })
}

t.test('a name that is removed while it has no device stays out', async (t) => {
  const { place, clock, alice, bob, carol, key } = await walks(t, 5012)
  const fresh = await recover(t, place, carol)
  await clock.pass(dayMs)
  await alice.messenger.remove(key, 'carol')
  await clock.pass(hourMs)
  for (const each of [alice, bob]) await each.messenger.accept('carol')
  await clock.pass(dayMs)
  t.equal(fresh.messenger.conversation(key), undefined)
  t.equal((await departures(bob, key)).at(-1), 'alice removed carol')
})

t.test('a removal also wins against a commit that waits to add the name again', async (t) => {
  const { place, clock, alice, bob, carol, key } = await walks(t, 5013)
  await recover(t, place, carol)
  await clock.pass(dayMs)
  place.office.silent.add('alice')
  await bob.messenger.accept('carol')
  await clock.pass(hourMs)
  await alice.messenger.remove(key, 'carol')
  await clock.pass(hourMs)
  place.office.silent.clear()
  await clock.pass(hourMs)
  t.strictSame(alice.messenger.conversation(key)?.members, ['bob'])
})

t.test(
  'a member who was offline for weeks adds no name whose removal it may have missed',
  async (t) => {
    const { place, clock, alice, bob, carol, key } = await walks(t, 5014)
    const fresh = await recover(t, place, carol)
    await clock.pass(dayMs)
    await bob.messenger.close()
    await alice.messenger.remove(key, 'carol')
    await clock.pass(15 * dayMs)
    await bob.open()
    await bob.messenger.accept('carol')
    await clock.pass(3 * dayMs)
    t.equal(fresh.messenger.conversation(key), undefined)
  },
)

for (const source of ['a Welcome', 'the sequencer'] as const) {
  t.test(`a member who catches up from ${source} adds no name that was removed`, async (t) => {
    const { place, clock, alice, bob, carol, key } = await walks(t, 5034)
    const isAliceAway = source === 'the sequencer'
    if (isAliceAway) place.office.placesKnownMs = 400 * dayMs
    await bob.messenger.close()
    const fresh = await recover(t, place, carol)
    await clock.pass(dayMs)
    await alice.messenger.remove(key, 'carol')
    await clock.pass(hourMs)
    if (isAliceAway) await alice.messenger.close()
    await clock.pass(15 * dayMs)
    await bob.open()
    await bob.messenger.checkContact('carol')
    await bob.messenger.accept('carol')
    await clock.pass(3 * dayMs)
    t.strictSame(bob.messenger.conversation(key)?.members, ['alice'])
    t.equal(fresh.messenger.conversation(key), undefined)
  })
}

t.test('a name that is removed after it has recovered stays out', async (t) => {
  const { place, clock, alice, bob, carol, key } = await walks(t, 5015)
  const fresh = await recover(t, place, carol)
  // Alice, the creator, gets the commit from the sequencer, but never the announcement.
  place.office.relayed.add('alice')
  await bob.messenger.checkContact('carol')
  await bob.messenger.remove(key, 'carol')
  await clock.pass(hourMs)
  for (const each of [alice, bob]) {
    await each.messenger.checkContact('carol')
    await each.messenger.accept('carol')
  }
  await clock.pass(dayMs)
  t.equal(fresh.messenger.conversation(key), undefined)
  t.strictSame(await departures(alice, key), ['bob removed carol'])
})

t.test('a member cannot disguise a removal as the loss of a device', async (t) => {
  const { clock, alice, bob, carol, key } = await walks(t, 5016)
  t.teardown(() => closeAll([carol]))
  await bob.messenger.close()
  const contact = await bob.memory.get('contacts', 'carol')
  if (contact === undefined) throw new Error('Bob does not know Carol.')
  const change = { key: 'forged', group: key, want: 'remove', name: 'carol' } as const
  await bob.memory.commit([
    { table: 'contacts', put: { ...contact, devices: [] } },
    {
      table: 'wishes',
      put: { ...change, deviceKey: carol.signer.publicKey, attempts: 0, dueAtMs: 0 },
    },
  ])
  await bob.open()
  await clock.pass(hourMs)
  t.strictSame(await departures(alice, key), ['bob removed carol'])
})

t.test('a new holder of a retired name does not inherit its groups', async (t) => {
  const { place, clock, alice, carol, key } = await walks(t, 5017)
  const fresh = await recover(t, place, carol)
  const registration = { action: 'claim' } as NonNullable<RecipientInfo['registration']>
  place.office.register({ ...place.office.registered('carol'), registration })
  await clock.pass(dayMs)
  await alice.messenger.accept('carol')
  await clock.pass(hourMs)
  t.equal(fresh.messenger.conversation(key), undefined)
})

t.test('an older client follows a marked commit, and is not blamed for its own', async (t) => {
  const place = createWorld(5018)
  const alice = await openUser(place, 'alice')
  const [bob] = await openReleasedDevices(place, 'bob', await loadReleasedMessenger())
  if (bob === undefined) throw new Error('Bob has no device.')
  const [carol, dave] = [await openUser(place, 'carol'), await openUser(place, 'dave')]
  t.teardown(() => closeAll([alice, bob]))
  const key = await alice.messenger.createGroup('Walks', ['bob', 'carol', 'dave'])
  await place.clock.pass(hourMs)
  for (const { messenger } of [bob, carol, dave]) {
    await messenger.acceptRequest(key)
    await messenger.sendGroup(key, 'Hello')
  }
  await place.clock.pass(hourMs)
  for (const [lost, noticing, other] of [
    [carol, alice, bob],
    [dave, bob, alice],
  ] as const) {
    await other.messenger.close()
    await recover(t, place, lost)
    await noticing.messenger.checkContact(lost.name)
    await place.clock.pass(hourMs)
    await other.open()
    await place.clock.pass(hourMs)
  }
  t.strictSame(bob.messenger.conversation(key)?.members, ['alice'])
  t.strictSame(bob.warnings(), [])
  t.strictSame(await departures(alice, key), [
    'carol left carol no-device',
    'dave left dave no-device',
  ])
})

t.test('the replaced device does not say that a member removed its name', async (t) => {
  const { place, clock, alice, carol, key } = await walks(t, 5029)
  await recover(t, place, carol)
  await alice.messenger.checkContact('carol')
  await clock.pass(hourMs)
  await carol.open()
  const dave = await openUser(place, 'dave')
  t.teardown(() => closeAll([carol, dave]))
  // Its mailbox is gone, so it sees the commit only when it asks the sequencer.
  await carol.messenger.invite(key, ['dave'])
  await clock.pass(hourMs)
  t.strictSame(await departures(carol, key), ['carol left carol no-device'])
})

t.test('a message that is sent again waits until this device accepts the new key', async (t) => {
  const error = new ClientError('key-changed', 'The key has changed.')
  const waits = (state: DeliveryState) =>
    shouldWaitForUser(error, { recipient: 'carol' }, { deliveries: { carol: { state } } })
  t.strictSame((['waiting', 'stored', 'delivered'] as const).map(waits), [false, true, true])
})

t.test('a replaced device that still runs does not add the new one', async (t) => {
  const { place, clock, alice, bob, carol, key } = await walks(t, 5030)
  const fresh = await recover(t, place, carol)
  await carol.open()
  t.teardown(() => closeAll([carol]))
  await carol.messenger.checkContact('carol')
  await clock.pass(dayMs)
  for (const each of [alice, bob]) await each.messenger.accept('carol')
  await clock.pass(hourMs)
  t.strictSame(fresh.warnings(), [])
  t.strictSame(fresh.messenger.conversation(key)?.members, ['alice', 'bob'])
})

t.test('a new device is invited again if a lost one has withheld its Welcome', async (t) => {
  const { place, clock, alice, bob, carol, key } = await walks(t, 5031)
  const fresh = new Device(place, 'carol')
  register(place, 'carol', [carol, fresh], 2)
  await fresh.open()
  t.teardown(() => closeAll([fresh]))
  place.office.swallowed.add('carol')
  await carol.messenger.checkContact('carol')
  await clock.pass(hourMs)
  carol.kill()
  register(place, 'carol', [fresh], 3, carol.signer.publicKey)
  await clock.pass(dayMs)
  place.office.swallowed.clear()
  for (const each of [alice, bob]) await each.messenger.accept('carol')
  await alice.messenger.sendGroup(key, 'Are you there?')
  await clock.pass(hourMs)
  t.equal(fresh.messenger.conversation(key), undefined)
  await clock.pass(2 * dayMs)
  t.strictSame(await fresh.texts(key), ['Are you there?'])
})

t.test('a member who has missed its own removal does not take over as admin', async (t) => {
  const { place, clock, alice, bob, carol } = await walks(t, 5032)
  const key = await alice.messenger.createGroup('Club', ['bob', 'carol'], { hasAdmins: true })
  await clock.pass(hourMs)
  await bob.messenger.close()
  await clock.pass(13 * dayMs)
  place.office.silent.add('alice')
  await alice.messenger.remove(key, 'bob')
  await clock.pass(hourMs)
  await alice.messenger.close()
  register(place, 'alice', [new Device(place, 'alice')], 2)
  place.office.silent.clear()
  await carol.messenger.checkContact('alice')
  await clock.pass(hourMs)
  t.strictSame(carol.messenger.conversation(key)?.roles?.admins, ['carol'])
  await carol.messenger.close()
  await bob.open()
  await bob.messenger.checkContact('alice')
  await clock.pass(3 * dayMs)
  t.strictSame(bob.messenger.conversation(key)?.roles?.admins, ['alice'])
  await carol.open()
  t.teardown(() => closeAll([carol]))
  await clock.pass(dayMs)
  t.equal(bob.messenger.conversation(key)?.standing, 'removed')
})

t.test('the owner cannot edit a marked message of her lost device', async (t) => {
  const { clock, alice, key } = await walks(t, 5033)
  const sent = await alice.messenger.sendGroup(key, 'Pay to 6666')
  await clock.pass(hourMs)
  await alice.messenger.close()
  const row = await alice.memory.get('history', sent.key)
  if (row === undefined) throw new Error('The message is missing.')
  await alice.memory.commit([{ table: 'history', put: { ...row, isAfterRemoval: true } }])
  await alice.open()
  await t.rejects(alice.messenger.edit(sent.key, 'Do not pay'), { code: 'refused' })
})

/** Returns a group whose only admin, alice, is offline, and in which carol has recovered her name. */
async function recoveredWithoutAdmin(t: Test) {
  const place = createWorld(5029)
  const { alice, bob, carol } = await createGroupOfThree(place)
  t.teardown(() => closeAll([alice, bob]))
  const key = await alice.messenger.createGroup('Club', ['bob', 'carol'], { hasAdmins: true })
  await place.clock.pass(hourMs)
  await bob.messenger.acceptRequest(key)
  await alice.messenger.close()
  const fresh = await recover(t, place, carol)
  await bob.messenger.checkContact('carol')
  await bob.messenger.accept('carol')
  const stateAtCarol = async () =>
    (await bob.messenger.history(key, { limit: 1 }))[0]?.deliveries?.carol
  return { clock: place.clock, alice, bob, fresh, key, stateAtCarol }
}

const awaitsDevice = {
  reason: "'carol' has a new device that has not been added to the group yet.",
  translatable: { code: 'recipient-awaits-device', name: 'carol' },
}

t.test('a message to a recovered name waits until an admin has added its device', async (t) => {
  const { clock, alice, bob, fresh, key, stateAtCarol } = await recoveredWithoutAdmin(t)
  await bob.messenger.sendGroup(key, 'Are you back?')
  await clock.pass(hourMs)
  t.strictSame(await stateAtCarol(), { state: 'waiting', ...awaitsDevice })
  await clock.pass(11 * dayMs)
  await alice.open()
  await alice.messenger.checkContact('carol')
  await alice.messenger.accept('carol')
  await clock.pass(hourMs)
  t.strictSame(await fresh.texts(key), ['Are you back?'])
})

t.test('a message to a recovered name expires if no admin adds its device', async (t) => {
  const { clock, alice, bob, key, stateAtCarol } = await recoveredWithoutAdmin(t)
  await bob.messenger.sendGroup(key, 'Are you back?')
  await clock.pass(14 * dayMs + 2 * hourMs)
  t.strictSame(await stateAtCarol(), { state: 'expired', ...awaitsDevice })
  await alice.open()
})

t.test('messages that wait for a recovered name do not hold up the others', async (t) => {
  const { clock, alice, bob, key } = await recoveredWithoutAdmin(t)
  await bob.messenger.sendGroup(key, 'First')
  await clock.pass(60_000)
  await bob.messenger.close()
  const row = (await bob.memory.all('outbox')).find(
    ({ text, recipient }) => text && recipient === 'carol',
  )
  if (row === undefined) throw new Error('No message waits for carol.')
  const keys = Array.from({ length: envelopesPerGroupMax }, (_, i) => `${row.key}${i}`)
  await bob.memory.commit(
    keys.map((key) => ({
      table: 'outbox',
      put: { ...row, key, lane: key, dueAtMs: clock.nowMs() + hourMs },
    })),
  )
  await bob.open()
  await bob.messenger.sendGroup(key, 'Second')
  await clock.pass(60_000)
  t.equal((await bob.messenger.history(key, { limit: 1 }))[0]?.deliveries?.alice?.state, 'stored')
  await alice.open()
})

t.test('a recovered name is added although its device is first opened days later', async (t) => {
  const { place, clock, alice, carol, key } = await walks(t, 6681)
  carol.kill()
  const fresh = new Device(place, 'carol')
  register(place, 'carol', [fresh], 2)
  await clock.pass(dayMs)
  await alice.messenger.accept('carol')
  await clock.pass(2 * dayMs)
  await fresh.open()
  t.teardown(() => closeAll([fresh]))
  await clock.pass(7 * hourMs)
  t.strictSame(fresh.messenger.conversation(key)?.members, ['alice', 'bob'])
})

t.test('a device that had no key package when a chat began needs no other device', async (t) => {
  const place = createWorld(6682)
  const [alice, drawer] = [await openUser(place, 'alice'), await openUser(place, 'bob')]
  const phone = new Device(place, 'bob')
  await drawer.messenger.close()
  register(place, 'bob', [drawer, phone], 2)
  await alice.messenger.send('bob', 'Hello')
  await place.clock.pass(dayMs)
  await phone.open()
  t.teardown(() => closeAll([alice, phone]))
  await place.clock.pass(7 * hourMs)
  t.strictSame(await phone.texts('@alice'), ['Hello'])
})
