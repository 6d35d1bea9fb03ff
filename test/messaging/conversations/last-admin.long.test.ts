/** Tests a group whose last admin has left, or has lost her device. */
import t from 'tap'
import { bytesToHex } from '../../../proto/basics/bytes.js'
import { closeAtEnd, takeOver } from './hostile.js'
import { createWorld, Device, openDevices, openUser, register } from './people.js'
import { loadReleasedMessenger, openReleasedDevices } from './released-messenger.js'
import { closeAll, createGroupOfThree } from './three-members.js'

const hourMs = 3_600_000

t.test('the last admin who has left accepts her successor', async (t) => {
  const place = createWorld(5150)
  const { clock } = place
  const [alice, bob] = [await openUser(place, 'alice'), await openUser(place, 'bob')]
  closeAtEnd(t, alice, bob)
  const key = await alice.messenger.createGroup('Walks', ['bob'], { hasAdmins: true })
  await clock.pass(hourMs)
  await bob.messenger.acceptRequest(key)
  await alice.messenger.leave(key)
  await clock.pass(2 * hourMs)
  t.strictSame(bob.messenger.conversation(key)?.roles?.admins, ['bob'])
  t.strictSame(alice.warnings(), [])
  t.strictSame(await alice.memory.all('states'), [], 'she has followed her removal')
})

t.test('a member who has missed that the admin left does not split the group', async (t) => {
  const dayMs = 24 * hourMs
  const place = createWorld(5061)
  const { clock, office } = place
  office.placesKnownMs = 400 * dayMs
  const { alice, bob, carol } = await createGroupOfThree(place)
  const dave = await openUser(place, 'dave')
  const key = await alice.messenger.createGroup('Club', ['bob', 'carol'], { hasAdmins: true })
  await clock.pass(2 * hourMs)
  await carol.messenger.close()
  await alice.messenger.leave(key)
  await clock.pass(2 * hourMs)
  await closeAll([alice, bob])
  await clock.pass(15 * dayMs)
  await carol.open()
  await carol.messenger.invite(key, ['dave'])
  await clock.pass(3 * dayMs)
  t.equal(dave.messenger.conversation(key), undefined, 'dave is not added to a second branch')
  await bob.open()
  t.teardown(() => closeAll([bob, carol, dave]))
  await clock.pass(3 * dayMs)
  for (const each of [bob, carol, dave])
    t.strictSame(each.messenger.conversation(key)?.roles?.admins, ['bob'], each.name)
})

for (const [when, isAccepted] of [
  ['before', false],
  ['after', true],
] as const) {
  t.test(`a late reader judges a recreation from ${when} the admin lost her device`, async (t) => {
    const place = createWorld(5062)
    const { clock, random } = place
    const { alice, bob, carol } = await createGroupOfThree(place)
    closeAtEnd(t, carol)
    const key = await alice.messenger.createGroup('Club', ['bob', 'carol'], { hasAdmins: true })
    await clock.pass(hourMs)
    await carol.messenger.acceptRequest(key)
    const hostile = await takeOver(bob, key)
    await alice.messenger.close()
    await clock.pass(hourMs)
    const lostAtMs = clock.nowMs()
    register(place, 'alice', [new Device(place, 'alice')], 2)
    await clock.pass(60_000)
    await carol.messenger.checkContact('alice')
    const groupId = random(32)
    const note = { kind: 'group-note', note: 'recreated', text: '', groupId } as const
    await hostile(carol, note, isAccepted ? lostAtMs : lostAtMs - 1)
    const { successor } = (await carol.memory.get('conversations', key)) ?? {}
    t.equal(successor, isAccepted ? bytesToHex(groupId) : undefined)
  })
}

for (const source of ['the admin who has left', 'the log'])
  t.test(`${source} helps those who know no other member`, async (t) => {
    const dayMs = 24 * hourMs
    const place = createWorld(5271)
    const { clock } = place
    const { alice, bob, carol } = await createGroupOfThree(place)
    // Requests are forwarded only in a group with a released client.
    if (source === 'the log') place.office.keepCommitLog()
    const [dave] = (
      source === 'the log'
        ? await openDevices(place, 'dave')
        : await openReleasedDevices(place, 'dave', await loadReleasedMessenger('cc07c4f'))
    ) as [Device]
    const key = await alice.messenger.createGroup('Club', ['bob', 'carol'], { hasAdmins: true })
    await clock.pass(2 * hourMs)
    await closeAll([bob, carol])
    await alice.messenger.invite(key, ['dave'])
    await clock.pass(hourMs)
    await dave.messenger.acceptRequest(key)
    await alice.messenger.remove(key, 'carol')
    await clock.pass(hourMs)
    await alice.messenger.leave(key)
    await clock.pass(hourMs)
    await clock.pass(15 * dayMs)
    for (const each of [bob, carol]) await each.open()
    t.teardown(() => closeAll([alice, bob, carol, dave]))
    await clock.pass(4 * dayMs)
    t.equal(carol.messenger.conversation(key)?.standing, 'removed', 'carol learns of her removal')
    t.strictSame(bob.messenger.conversation(key)?.members.includes('carol'), false)
    await bob.messenger.sendGroup(key, 'I am back')
    await clock.pass(hourMs)
    t.strictSame(await dave.texts(key), ['I am back'])
    t.strictSame(dave.messenger.conversation(key)?.roles?.admins, ['bob'])
  })
