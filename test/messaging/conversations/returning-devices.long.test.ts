/** Tests how soon a device that was restored, renewed or replaced is back in its group. */
import t from 'tap'
import { pendingChangeRowKey } from '../../../client/messaging/membership/pending-changes.js'
import { createClub } from './club.js'
import {
  backUp,
  backUpWithPositions,
  createSettledGroup,
  day,
  hour,
  minute,
  whileLosing,
} from './gaps.js'
import { Device, register } from './people.js'
import { closeAll, epochOf, updateLeaf } from './three-members.js'

/** Makes a closed device add another one again when it opens. */
async function queueRenewal(by: Device, { name, signer }: Device, key: string): Promise<void> {
  const change = { want: 'renew', name, deviceKey: signer.publicKey } as const
  const put = {
    ...change,
    key: pendingChangeRowKey(key, change),
    shelf: key,
    group: key,
    attempts: 0,
    dueAtMs: 0,
  }
  await by.memory.commit([{ table: 'wishes', put }])
}

/** Makes a device create a commit while the sequencer is silent, and then notice a gap in its mailbox. */
async function abandonLeafUpdate(device: Device, key: string): Promise<void> {
  const { office, clock } = device.world
  await device.messenger.close()
  office.silent.add('alice')
  const group = await device.memory.get('groups', key)
  if (group === undefined) throw new Error('No group.')
  const homes = await device.memory.all('homes')
  await device.memory.commit([
    { table: 'groups', put: { ...group, leafUpdate: { dueAtMs: 0, isReady: true } } },
    { table: 'doubts', remove: key },
    ...homes.map((home) => ({ table: 'homes', put: { ...home, resyncedAtMs: 0 } }) as const),
  ])
  const reopen = await backUpWithPositions(device)
  await reopen()
  await clock.pass(1000)
  const records = await device.memory.all('returns')
  if (!records.some((row) => row.key === `${key}/abandoned-commit`))
    throw new Error('No commit was abandoned.')
}

t.test(
  'a restored device that finds its own commit in the log rejoins without an admin',
  async (t) => {
    const { clock, alice, bob, carol, key, reads } = await createClub(t)
    const restore = await backUp(carol)
    await updateLeaf(carol)
    await alice.messenger.changeRoles(key, { restrict: ['rename'] })
    await clock.pass(hour)
    await alice.messenger.close()
    const epoch = await epochOf(bob)
    await restore()
    await bob.messenger.sendGroup(key, 'News')
    await clock.pass(4 * minute)
    t.equal(await epochOf(carol), epoch + 1)
    t.ok(await reads(carol, bob))
  },
)

for (const restarts of [1, 2]) {
  t.test(`a restored device recognises its commit after ${restarts} abandoned ones`, async (t) => {
    const { clock, office, alice, bob, carol, key, reads } = await createClub(t)
    const restore = await backUp(carol)
    await updateLeaf(carol)
    await alice.messenger.close()
    await restore()
    for (let done = 0; done < restarts; done++) await abandonLeafUpdate(carol, key)
    office.silent.delete('alice')
    await bob.messenger.sendGroup(key, 'News')
    await clock.pass(15 * minute)
    t.ok(await reads(carol, bob))
    t.ok((await carol.texts(key)).includes('News'))
  })
}

t.test('a device that finds its renewal in the log asks for the Welcome at once', async (t) => {
  const { clock, alice, carol, key } = await createClub(t)
  await closeAll([alice, carol])
  await queueRenewal(alice, carol, key)
  await whileLosing(carol, () => alice.open())
  await carol.messenger.close()
  await alice.messenger.sendGroup(key, 'News')
  await clock.pass(5 * minute)
  await carol.open()
  await clock.pass(minute)
  t.strictSame(await carol.texts(key), ['News'])
})

t.test('a device asks at once for a group whose messages have waited in its mailbox', async (t) => {
  const { clock, alice, bob, phone, laptop } = await createSettledGroup(6621)
  t.teardown(() => closeAll([alice, bob, phone, laptop]))
  let key = ''
  await whileLosing(laptop, async () => {
    key = await alice.messenger.createGroup('Choir', ['carol'])
  })
  await laptop.messenger.close()
  for (const text of ['One', 'Two']) await alice.messenger.sendGroup(key, text)
  await clock.pass(hour)
  const epoch = (await alice.memory.get('groups', key))?.epoch ?? 0
  await laptop.open()
  await clock.pass(minute)
  t.equal((await laptop.memory.get('groups', key))?.epoch, epoch + 1)
})

t.test("a member adds an admin's replacement device", async (t) => {
  const { clock, alice, bob, carol, dave, key, replaceDevice, reads } = await createClub(t)
  await bob.messenger.close()
  const fresh = await replaceDevice(alice)
  await carol.messenger.checkContact('alice')
  await clock.pass(10 * minute)
  t.ok(await reads(fresh, dave))
  await bob.open()
  await clock.pass(hour)
  for (const one of [fresh, bob, carol, dave]) {
    t.strictSame(one.messenger.conversation(key)?.roles?.admins, ['alice'], one.name)
    t.strictSame(one.warnings(), [])
  }
})

t.test('a new device waits about an hour for a sequencer that is off', async (t) => {
  const { clock, office, alice, bob, carol, key, replaceDevice, reads } = await createClub(t)
  await alice.messenger.changeRoles(key, { promote: ['bob'] })
  await clock.pass(hour)
  office.silent.add('alice')
  const fresh = await replaceDevice(carol)
  await bob.messenger.checkContact('carol')
  await clock.pass(50 * minute)
  t.equal(fresh.messenger.conversation(key), undefined)
  await clock.pass(hour)
  t.ok(await reads(fresh, alice))
})

t.test(
  'a device accepts a Welcome that it did not expect, once it has found the commit',
  async (t) => {
    const { clock, alice, carol, key } = await createClub(t)
    await closeAll([alice, carol])
    await queueRenewal(alice, carol, key)
    await alice.open()
    await clock.pass(minute)
    await alice.messenger.sendGroup(key, 'News')
    await clock.pass(hour)
    await alice.messenger.close()
    await carol.open()
    await clock.pass(minute / 2)
    t.strictSame(await carol.texts(key), ['News'])
  },
)

t.test('a rejoin request that a commit has overtaken causes no renewal', async (t) => {
  const { clock, office, alice, bob, carol, dave, erin, key } = await createClub(t)
  await closeAll([alice, carol, dave, erin])
  await clock.pass(13 * day)
  office.relayed.add('bob')
  await carol.open()
  await clock.pass(minute)
  await bob.messenger.invite(key, ['erin'])
  await clock.pass(minute)
  const epoch = await epochOf(bob)
  office.relayed.clear()
  office.relay()
  await clock.pass(9 * minute)
  t.equal(await epochOf(bob), epoch)
  t.strictSame(await carol.memory.all('doubts'), [])
})

t.test('a newcomer whose visit is too short for a receipt is not invited again', async (t) => {
  const { clock, alice, bob, erin, key } = await createClub(t)
  await erin.messenger.close()
  await alice.messenger.invite(key, ['erin'])
  await clock.pass(minute)
  await bob.messenger.sendGroup(key, 'Hello')
  await clock.pass(hour)
  await erin.open()
  await clock.pass(100)
  await erin.messenger.close()
  await clock.pass(day)
  t.equal(await epochOf(bob), await epochOf(erin))
})

t.test('a new device causes no warning in a direct conversation with a retired name', async (t) => {
  const { world, all, clock, office, bob, erin } = await createClub(t)
  await erin.messenger.send('bob', 'Hello')
  await clock.pass(hour)
  await bob.messenger.acceptRequest('@erin')
  await erin.messenger.close()
  office.retire('erin')
  const laptop = new Device(world, 'bob')
  register(world, 'bob', [bob, laptop], 2)
  await laptop.open()
  all.push(laptop)
  await clock.pass(day)
  t.strictSame(bob.warnings(), [])
})

t.test(
  'a returning admin does not remove a member who has left and was invited again',
  async (t) => {
    const { clock, alice, bob, carol, key } = await createClub(t)
    await alice.messenger.changeRoles(key, { promote: ['bob'] })
    await carol.messenger.sendGroup(key, 'Goodbye')
    await clock.pass(hour)
    await closeAll([alice, bob])
    await carol.messenger.leave(key)
    await clock.pass(minute)
    await alice.open()
    await clock.pass(hour)
    await alice.messenger.invite(key, ['carol'])
    await clock.pass(hour)
    await bob.open()
    await clock.pass(hour)
    t.strictSame(alice.messenger.conversation(key)?.members, ['bob', 'carol', 'dave'])
  },
)
