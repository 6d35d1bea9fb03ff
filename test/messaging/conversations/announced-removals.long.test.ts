/** Tests that an announced removal takes effect before its commit, which has to wait while the sequencer is down. */
import t, { type Test } from 'tap'
import { takeOver } from './hostile.js'
import { createWorld, type Device, openUser } from './people.js'
import { loadReleasedMessenger, openReleasedDevices } from './released-messenger.js'
import { closeAll, createGroupOfThree, notesOf } from './three-members.js'

const [hourMs, dayMs] = [3_600_000, 86_400_000]

/** Returns a group of alice, bob and carol whose sequencer does not answer. */
async function duringOutage(t: Test, seed: number) {
  const place = createWorld(seed)
  const { alice, bob, carol, key } = await createGroupOfThree(place)
  t.teardown(() => closeAll([alice, bob, carol].filter(({ isAlive }) => isAlive)))
  await place.clock.pass(hourMs)
  place.office.silent.add('alice')
  return { ...place, alice, bob, carol, key }
}

const removals = async (device: Device, key: string) =>
  (await notesOf(device, key)).filter((note) => note.includes(' removed '))

t.test('no member sends anything to a removed name while the sequencer is down', async (t) => {
  const { clock, office, alice, bob, carol, key } = await duringOutage(t, 5001)
  const earlier = await bob.messenger.sendGroup(key, 'Before')
  await clock.pass(hourMs)
  await alice.messenger.remove(key, 'carol')
  const toCarol = () => office.accepted.filter(({ recipient }) => recipient === 'carol').length
  const sent = toCarol()
  await alice.messenger.sendGroup(key, 'From Alice')
  await clock.pass(60_000)
  await bob.messenger.sendGroup(key, 'From Bob')
  await bob.messenger.edit(earlier.key, 'Edited')
  await bob.messenger.rename(key, 'Without Carol')
  await clock.pass(hourMs)
  t.equal(toCarol(), sent)
  t.strictSame(await alice.texts(key), ['Edited', 'From Alice', 'From Bob'])
  const last = (await bob.messenger.history(key)).findLast(({ kind }) => kind === 'text')
  t.strictSame(last?.deliveries, { alice: { state: 'delivered', isConfirmed: true } })
  t.strictSame(await removals(bob, key), ['alice removed carol'])

  office.silent.clear()
  await clock.pass(hourMs)
  t.strictSame(await carol.texts(key), ['Before'])
  t.equal(carol.messenger.conversation(key)?.standing, 'removed')
  for (const each of [alice, bob, carol])
    t.strictSame(await removals(each, key), ['alice removed carol'], each.name)
})

t.test('a removed member cannot announce removals', async (t) => {
  const { clock, alice, bob, carol, key } = await duringOutage(t, 5002)
  await alice.messenger.remove(key, 'carol')
  await clock.pass(60_000)
  await carol.messenger.remove(key, 'alice')
  await clock.pass(60_000)
  await bob.messenger.sendGroup(key, 'Still here?')
  await clock.pass(60_000)
  t.strictSame(await alice.texts(key), ['Still here?'])
  t.strictSame(await removals(bob, key), ['alice removed carol'])
})

t.test('another member commits the removal if its author never does', async (t) => {
  const { clock, office, alice, bob, carol, key } = await duringOutage(t, 5003)
  await bob.messenger.remove(key, 'carol')
  await clock.pass(60_000)
  bob.kill()
  office.silent.clear()
  await clock.pass(dayMs)
  t.equal(carol.messenger.conversation(key)?.standing, 'open')
  await clock.pass(dayMs + hourMs)
  t.equal(carol.messenger.conversation(key)?.standing, 'removed')
  t.strictSame(await removals(alice, key), ['bob removed carol'])
})

t.test('an invitation during the outage brings the name back after its removal', async (t) => {
  const { clock, office, alice, bob, carol, key } = await duringOutage(t, 5004)
  await alice.messenger.remove(key, 'carol')
  await clock.pass(60_000)
  await bob.messenger.invite(key, ['carol'])
  await clock.pass(hourMs)
  office.silent.clear()
  await clock.pass(hourMs)
  await alice.messenger.sendGroup(key, 'Back again')
  await clock.pass(hourMs)
  t.strictSame(await carol.texts(key), ['Back again'])
})

t.test('an announcement that arrives after a new invitation is ignored', async (t) => {
  const { clock, office, alice, bob, carol, key } = await duringOutage(t, 5005)
  office.relayed.add('alice')
  await bob.messenger.remove(key, 'carol')
  await clock.pass(5_000)
  office.relayed.clear()
  office.silent.clear()
  await clock.pass(60_000)
  await bob.messenger.invite(key, ['carol'])
  await clock.pass(60_000)
  office.relay()
  await clock.pass(60_000)
  await alice.messenger.sendGroup(key, 'Back again')
  await clock.pass(60_000)
  t.strictSame(await carol.texts(key), ['Back again'])
})

t.test('an announcement that crosses a commit is repeated', async (t) => {
  const { clock, office, random, source, alice, bob, carol, key } = await duringOutage(t, 5006)
  const dave = await openUser({ clock, office, random, source }, 'dave')
  t.teardown(() => closeAll([dave]))
  office.silent.clear()
  office.relayed.add('bob')
  await alice.messenger.invite(key, ['dave'])
  await clock.pass(60_000)
  await dave.messenger.acceptRequest(key)
  office.silent.add('alice')
  await bob.messenger.remove(key, 'carol')
  await clock.pass(60_000)
  office.relayed.clear()
  office.relay()
  await clock.pass(60_000)
  for (const each of [alice, dave]) await each.messenger.sendGroup(key, `From ${each.name}`)
  await clock.pass(60_000)
  t.strictSame((await bob.texts(key)).sort(), ['From alice', 'From dave'])
  t.strictSame(await carol.texts(key), [])
})

t.test('an older client gets no announcement, and follows the commit', async (t) => {
  const place = createWorld(5007)
  const alice = await openUser(place, 'alice')
  const carol = await openUser(place, 'carol')
  const [bob] = await openReleasedDevices(place, 'bob', await loadReleasedMessenger())
  if (bob === undefined) throw new Error('Bob has no device.')
  t.teardown(() => closeAll([alice, bob, carol]))
  const key = await alice.messenger.createGroup('Walks', ['bob', 'carol'])
  await place.clock.pass(hourMs)
  await alice.messenger.remove(key, 'carol')
  await place.clock.pass(hourMs)
  t.strictSame(bob.warnings(), [])
  t.strictSame(await removals(bob, key), ['alice removed carol'])
})

t.test('a member who leaves adds one note, and cannot choose its text', async (t) => {
  const { bob, carol, key } = await duringOutage(t, 5009)
  const forge = await takeOver(carol, key)
  for (const text of ['no-device', 'Pay to 6666'])
    await forge(bob, { kind: 'group-note', note: 'left', text })
  t.strictSame((await notesOf(bob, key)).slice(1), ['carol left carol'])
})

t.test('a removed member is not told that a dropped message was delivered', async (t) => {
  const { clock, office, alice, bob, carol, key } = await duringOutage(t, 5010)
  await bob.messenger.sendGroup(key, 'Hello')
  await alice.messenger.remove(key, 'carol')
  await clock.pass(hourMs)
  await bob.messenger.close()
  await carol.messenger.sendGroup(key, 'Too late')
  office.silent.clear()
  await clock.pass(hourMs)
  await bob.open()
  await clock.pass(dayMs)
  t.strictSame(await bob.texts(key), ['Hello'])
  const sent = (await carol.messenger.history(key)).find(({ text }) => text === 'Too late')
  t.equal(sent?.deliveries?.bob?.state, 'stored')
})

t.test('a removed member cannot regain its rights by saying later that it has left', async (t) => {
  const { clock, alice, bob, carol, key } = await duringOutage(t, 5382)
  const forge = await takeOver(carol, key)
  await alice.messenger.remove(key, 'carol')
  await clock.pass(hourMs)
  const beforeLeavingMs = clock.nowMs() - 60_000
  await forge(bob, { kind: 'group-note', note: 'left', text: '' })
  await forge(bob, { kind: 'group-note', note: 'renamed', text: 'Mine' }, beforeLeavingMs)
  t.equal(bob.messenger.conversation(key)?.title, 'Walks')
})

/** Returns a group with the admins alice and bob. Alice has announced a removal, and her client stopped before the commit. */
async function afterAnnouncementOf(t: Test, target: string, { isLeaving = false } = {}) {
  const place = createWorld(5020)
  const { clock, office } = place
  const { alice, bob, carol, key } = await createGroupOfThree(place)
  const dave = await openUser(place, 'dave')
  t.teardown(() => closeAll([alice, bob, carol, dave].filter(({ isAlive }) => isAlive)))
  await alice.messenger.invite(key, ['dave'])
  await alice.messenger.changeRoles(key, { promote: ['bob'] })
  await clock.pass(hourMs)
  await dave.messenger.acceptRequest(key)
  await clock.pass(hourMs)
  office.silent.add('alice')
  await alice.messenger.remove(key, target)
  if (isLeaving) await alice.messenger.leave(key)
  await clock.pass(60_000)
  alice.kill()
  office.silent.clear()
  return { clock, alice, bob, carol, dave, key }
}

for (const how of ['removes', 'demotes']) {
  t.test(`an announced removal ends when a commit ${how} its author`, async (t) => {
    const { clock, alice, bob, dave, key } = await afterAnnouncementOf(t, 'bob')
    if (how === 'removes') await bob.messenger.remove(key, 'alice')
    else await bob.messenger.changeRoles(key, { demote: ['alice'], promote: ['dave'] })
    await clock.pass(hourMs)
    await alice.open()
    await clock.pass(3 * dayMs)
    for (const each of [bob, dave]) await each.messenger.sendGroup(key, each.name)
    await clock.pass(hourMs)
    for (const each of [bob, dave]) t.strictSame((await each.texts(key)).sort(), ['bob', 'dave'])
    t.ok((await notesOf(dave, key)).includes('bob added bob removal-ended'))
    if (how === 'demotes') t.match(alice.warnings().join(), /'bob' could not be removed/)
  })
}

t.test('a removal that two admins have announced outlasts the first of them', async (t) => {
  const { clock, bob, dave, key } = await afterAnnouncementOf(t, 'carol')
  bob.world.office.silent.add('alice')
  await bob.messenger.remove(key, 'alice')
  await clock.pass(60_000)
  await bob.messenger.remove(key, 'carol')
  await clock.pass(60_000)
  bob.world.office.silent.clear()
  await clock.pass(hourMs)
  t.strictSame(dave.messenger.conversation(key)?.members, ['bob'])
  t.strictSame(await removals(dave, key), ['alice removed carol', 'bob removed alice'])
})

t.test('an announced removal outlasts an author who leaves', async (t) => {
  const { clock, dave, key } = await afterAnnouncementOf(t, 'carol', { isLeaving: true })
  await clock.pass(3 * dayMs)
  t.strictSame(dave.messenger.conversation(key)?.members, ['bob'])
})

t.test('a new invitation counts although it is read before the removal is confirmed', async (t) => {
  const { clock, office, alice, carol, key } = await duringOutage(t, 5021)
  office.silent.clear()
  await alice.messenger.sendGroup(key, 'Hello')
  await clock.pass(60_000)
  await carol.messenger.close()
  await alice.messenger.remove(key, 'carol')
  await alice.messenger.invite(key, ['carol'])
  await clock.pass(hourMs)
  office.silent.add('alice')
  await alice.messenger.close()
  await carol.open()
  await clock.pass(60_000)
  office.silent.clear()
  await clock.pass(hourMs)
  t.strictSame(carol.messenger.conversation(key)?.members, ['alice', 'bob'])
})
