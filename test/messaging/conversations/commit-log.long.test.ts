/** Checks that a device catches up from the sequencer's log while no other member is online. */
import t, { type Test } from 'tap'
import { keptUpdatesMax } from '../../../client/messaging/runtime/limits.js'
import { closeAtEnd } from './hostile.js'
import { createWorld, openUser, register } from './people.js'
import { closeAll, createGroupOfThree, epochOf, updateLeaf } from './three-members.js'
import { createWalks } from './walks.js'

const minuteMs = 60_000
const dayMs = 86_400_000

/** Returns a group that carol has just closed, at nodes that keep commits as long as real ones. */
async function groupWithoutCarol(t: Test) {
  const world = createWorld(6602)
  world.office.keepCommitLog()
  const members = await createGroupOfThree(world)
  const dave = await openUser(world, 'dave')
  closeAtEnd(t, members.alice, members.bob, members.carol, dave)
  await world.clock.pass(60 * minuteMs)
  await closeAll([members.carol, dave])
  return { ...world, ...members }
}

t.test('a returning device reads expired commits, and changes the group at once', async (t) => {
  const { alice, bob, carol, key, clock, office } = await groupWithoutCarol(t)
  await alice.messenger.remove(key, 'bob')
  await clock.pass(minuteMs)
  await updateLeaf(alice, keptUpdatesMax + 1)
  await closeAll([alice, bob])
  t.equal(office.slotReads, 0, 'members who stay online read nothing')
  await clock.pass(20 * dayMs)
  await carol.open()
  await clock.pass(minuteMs)
  t.equal(await epochOf(carol), await epochOf(alice))
  t.equal(office.slotReads, keptUpdatesMax + 4, 'each commit costs one read, and the end two')
  await carol.messenger.invite(key, ['dave'])
  await clock.pass(minuteMs)
  t.strictSame(carol.messenger.conversation(key)?.members, ['alice', 'dave'])
})

t.test('a returning device learns that it was removed, also if its first read fails', async (t) => {
  const { alice, bob, carol, key, clock, office } = await groupWithoutCarol(t)
  await alice.messenger.remove(key, 'carol')
  await clock.pass(minuteMs)
  await closeAll([alice, bob])
  await clock.pass(20 * dayMs)
  office.silent.add('alice')
  await carol.open()
  await clock.pass(minuteMs / 2)
  office.silent.clear()
  await clock.pass(minuteMs)
  t.equal(carol.messenger.conversation(key)?.standing, 'removed')
})

t.test('a free slot at a node that has lost the log allows no commit', async (t) => {
  const { alice, bob, carol, key, clock, office } = await groupWithoutCarol(t)
  await updateLeaf(bob)
  await closeAll([alice, bob])
  await clock.pass(25 * dayMs)
  office.placesKnownMs = 0
  await carol.open()
  await carol.messenger.invite(key, ['dave'])
  await clock.pass(60 * minuteMs)
  t.equal(await epochOf(carol), (await epochOf(alice)) - 1)
})

t.test(
  'a slot that a returning device fills again does not make a lost log look complete',
  async (t) => {
    const { alice, bob, carol, key, clock, office } = await groupWithoutCarol(t)
    await carol.open()
    // Carol closes her client before it has checked her commit at the sequencer once more.
    await updateLeaf(carol)
    await closeAll([carol])
    await updateLeaf(bob)
    await closeAll([alice, bob])
    await clock.pass(25 * dayMs)
    office.placesKnownMs = 60 * minuteMs
    await carol.open()
    await carol.messenger.invite(key, ['dave'])
    await clock.pass(10 * minuteMs)
    t.equal(await epochOf(carol), (await epochOf(alice)) - 1)
  },
)

for (const [node, withinMinutes] of [
  ['current', 2],
  ['older', 11],
] as const) {
  t.test(
    `a message whose commits were lost shows within ${withinMinutes} minutes at ${node} nodes`,
    async (t) => {
      const { alice, bob, carol, key, clock, office } = await groupWithoutCarol(t)
      office.servesCommitLog = node === 'current'
      office.dropped.add('carol')
      await updateLeaf(bob, 3)
      office.dropped.clear()
      await carol.open()
      await alice.messenger.sendGroup(key, 'News')
      await clock.pass(15_000)
      await closeAll([alice, bob])
      await clock.pass(withinMinutes * minuteMs)
      t.strictSame(await carol.texts(key), ['News'])
      const probes = (await epochOf(carol)) - (await epochOf(alice))
      t.equal(probes, node === 'current' ? 0 : 1)
    },
  )
}

for (const change of ['has retired', 'has left the sequencer']) {
  t.test(
    `a returning device reads a conditional commit although the creator ${change}`,
    async (t) => {
      const { world, clock, office, alice, bob, phone, laptop, key } = await createWalks(t)
      await closeAll([alice, bob, laptop])
      // A member may remove a device only while its name does not list it.
      const { sequence, ownerKey } = office.registered('carol')
      register(world, 'carol', [phone], sequence + 1, ownerKey)
      await clock.pass(dayMs)
      await updateLeaf(phone)
      await clock.pass(20 * dayMs)
      await phone.messenger.sendGroup(key, 'Hello')
      await clock.pass(minuteMs)
      await phone.messenger.close()
      if (change === 'has retired') office.retire('alice')
      else office.setHomeNodes('alice', [new Uint8Array(32).fill(9)])
      await bob.open()
      await clock.pass(5 * minuteMs)
      t.strictSame(await bob.texts(key), ['Hello'])
    },
  )
}
