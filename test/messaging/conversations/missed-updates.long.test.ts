/** Checks that leaf updates lose no message, neither for members who were offline nor while the sequencer is down. */

import t, { type Test } from 'tap'
import { keptUpdatesMax, pastEpochsMax } from '../../../client/messaging/runtime/limits.js'
import { matches } from '../../support/matches.js'
import { countGapNotes } from './gaps.js'
import { closeAtEnd } from './hostile.js'
import { createWorld, type Device, openDevices, openUser, type World } from './people.js'
import { loadReleasedMessenger, openReleasedDevices, upgradeClient } from './released-messenger.js'
import { createGroupOfThree, epochOf, notesOf, updateLeaf } from './three-members.js'

const minuteMs = 60_000
const hourMs = 60 * minuteMs
const dayMs = 24 * hourMs
const released = await loadReleasedMessenger('f24a687')

async function personOf(place: World, name: string, isReleased: boolean): Promise<Device> {
  const [device] = isReleased
    ? await openReleasedDevices(place, name, released)
    : await openDevices(place, name)
  if (device === undefined) throw new Error('No device.')
  return device
}

async function expectNoLoss(t: Test, device: Device, key: string) {
  const lost = (await notesOf(device, key)).filter((note) => note.includes('messages-lost'))
  t.strictSame([...lost, ...device.warnings()], [], `${device.name} is told of no loss`)
}

for (const isReleased of [false, true]) {
  const client = isReleased ? 'f24a687' : 'this version'

  t.test(
    `a peer on ${client} reads a message after an expired update, with its sender offline`,
    async (t) => {
      const place = createWorld(801)
      if (!isReleased) place.office.keepCommitLog()
      const { clock } = place
      const alice = await personOf(place, 'alice', isReleased)
      const bob = await openUser(place, 'bob')
      closeAtEnd(t, alice)
      await alice.messenger.send('bob', 'Off I go')
      await clock.pass(hourMs)
      await alice.messenger.close()
      await bob.messenger.acceptRequest('@alice')
      await clock.pass(hourMs)
      t.equal(await epochOf(bob), 2)
      await bob.messenger.send('alice', 'This one expires')
      await clock.pass(10 * dayMs)
      await bob.messenger.send('alice', 'Welcome back')
      await clock.pass(minuteMs)
      await bob.messenger.close()
      await clock.pass(13 * dayMs)
      await alice.open()
      await clock.pass(minuteMs)
      t.strictSame(await alice.texts('@bob'), ['Off I go', 'Welcome back'])
      await clock.pass(dayMs)
      t.equal(
        await countGapNotes(alice, '@bob'),
        isReleased ? 0 : 1,
        'the expired message is noticed',
      )
      await bob.open()
      await clock.pass(2 * hourMs)
      await expectNoLoss(t, alice, '@bob')
    },
  )

  t.test(`a member on ${client} catches up on expired updates of a group`, async (t) => {
    const place = createWorld(802)
    if (!isReleased) place.office.keepCommitLog()
    const { clock } = place
    const alice = await personOf(place, 'alice', isReleased)
    const [bob, carol, dave] = [
      await openUser(place, 'bob'),
      await openUser(place, 'carol'),
      await openUser(place, 'dave'),
    ]
    closeAtEnd(t, alice, bob)
    const key = await alice.messenger.createGroup('Walks', ['bob', 'carol', 'dave'])
    await clock.pass(hourMs)
    await alice.messenger.close()
    for (const { messenger } of [bob, carol, dave]) await messenger.acceptRequest(key)
    await clock.pass(hourMs)
    t.equal(await epochOf(bob), 4)
    for (const { messenger } of [bob, dave]) await messenger.sendGroup(key, 'This one expires')
    await clock.pass(10 * dayMs)
    await carol.messenger.sendGroup(key, 'Farewell')
    await carol.messenger.rename(key, 'Hikes')
    await carol.messenger.leave(key)
    await clock.pass(hourMs)
    for (const { messenger } of [carol, dave]) await messenger.close()
    await clock.pass(8 * dayMs)
    await alice.open()
    await clock.pass(2 * hourMs)
    t.strictSame(
      await alice.texts(key),
      isReleased ? ['Farewell'] : ['This one expires', 'Farewell'],
    )
    matches(t, alice.messenger.conversation(key), { title: 'Hikes' })
    t.strictSame(alice.messenger.conversation(key)?.members, ['bob', 'dave'])
    t.strictSame(await alice.memory.all('doubts'), [])
    await expectNoLoss(t, alice, key)
  })
}

t.test(
  'a second device that was offline reads the messages that the first one has confirmed',
  async (t) => {
    const place = createWorld(803)
    place.office.keepCommitLog()
    const { clock } = place
    const [phone, tablet] = (await openDevices(place, 'alice', 2)) as [Device, Device]
    const bob = await openUser(place, 'bob')
    closeAtEnd(t, phone, tablet, bob)
    await phone.messenger.send('bob', 'Hello')
    await clock.pass(hourMs)
    await tablet.messenger.close()
    await bob.messenger.acceptRequest('@alice')
    await clock.pass(hourMs)
    await phone.messenger.send('bob', 'This one expires')
    await clock.pass(10 * dayMs)
    await bob.messenger.send('alice', 'For both')
    await clock.pass(8 * dayMs)
    for (const { messenger } of [phone, bob]) await messenger.close()
    await tablet.open()
    await clock.pass(6 * hourMs)
    await phone.open()
    await clock.pass(hourMs)
    t.strictSame(await tablet.texts('@bob'), ['Hello', 'This one expires', 'For both'])
    await expectNoLoss(t, tablet, '@bob')
  },
)

for (const isReleased of [true, false])
  t.test(
    isReleased
      ? 'an update is repeated at most hourly, and only until another name answers'
      : 'an update is not repeated for a current client',
    async (t) => {
      const place = createWorld(804)
      const { clock, office } = place
      const [alice, bob] = [
        await personOf(place, 'alice', isReleased),
        await openUser(place, 'bob'),
      ]
      closeAtEnd(t, alice, bob)
      await alice.messenger.send('bob', 'Hello')
      await clock.pass(hourMs)
      await alice.messenger.close()
      await bob.messenger.acceptRequest('@alice')
      await clock.pass(hourMs)
      const envelopesOfText = async (thenMs: number) => {
        const before = office.accepted.length
        await bob.messenger.send('alice', 'Hi')
        await clock.pass(thenMs)
        return office.accepted.length - before
      }
      const counts = [await envelopesOfText(minuteMs), await envelopesOfText(hourMs)]
      counts.push(await envelopesOfText(minuteMs))
      await alice.open()
      await clock.pass(2 * hourMs)
      await alice.messenger.close()
      counts.push(await envelopesOfText(minuteMs))
      t.strictSame(counts, isReleased ? [2, 1, 2, 1] : [1, 1, 1, 1])
    },
  )

/**
 * Returns a group whose member carol has restarted, still offline, after missing `missed` updates that are `awayDays`
 * days old.
 */
async function afterAbsence(
  t: Test,
  missed: number,
  awayDays: number,
  { hasReleasedClient = false, hasLog = false } = {},
) {
  const place = createWorld(805)
  if (hasLog) place.office.keepCommitLog()
  const members = await createGroupOfThree(place)
  const { alice, bob, carol } = members
  closeAtEnd(t, alice, bob, carol)
  if (hasReleasedClient) {
    const olga = await personOf(place, 'olga', true)
    await alice.messenger.invite(members.key, ['olga'])
    await place.clock.pass(minuteMs)
    await olga.messenger.close()
  }
  await place.clock.pass(hourMs)
  await carol.messenger.close()
  await updateLeaf(bob, missed)
  await place.clock.pass(awayDays * dayMs)
  place.office.isDown = true
  await carol.open()
  return { ...members, ...place }
}

for (const [missed, awayDays, hasLog] of [
  [pastEpochsMax, 1, false],
  [pastEpochsMax + 1, 1, false],
  [keptUpdatesMax, 15, false],
  [keptUpdatesMax + 1, 15, false],
  [keptUpdatesMax + 1, 15, true],
] as const) {
  t.test(
    `a member writes before she has read ${missed} updates from ${awayDays} days ago${hasLog ? ' in the log' : ''}`,
    async (t) => {
      const { alice, carol, key, clock, office } = await afterAbsence(t, missed, awayDays, {
        hasReleasedClient: !hasLog,
        hasLog,
      })
      const epoch = await epochOf(alice)
      await carol.messenger.sendGroup(key, 'Back again')
      await carol.messenger.rename(key, 'Hikes')
      await carol.messenger.changeLink(key, { entry: 'by-hand' })
      office.isDown = false
      await clock.pass(4 * minuteMs)
      t.strictSame(await alice.texts(key), ['Back again'])
      matches(t, alice.messenger.conversation(key), { title: 'Hikes', entry: 'by-hand' })
      const additions = missed > keptUpdatesMax && !hasLog ? 1 : 0
      t.equal(await epochOf(carol), epoch + additions, 'she is added again only beyond the limit')
      // A device that was added again updates its leaf within the hour.
      await clock.pass(hourMs)
      await updateLeaf(alice, pastEpochsMax + 1)
      const renamings = (await notesOf(alice, key)).filter((note) => note.includes('renamed'))
      t.equal(renamings.length, 1)
    },
  )
}

for (const [missed, awayDays, hasLog] of [
  [pastEpochsMax + 1, 1, false],
  [pastEpochsMax + 1, 15, false],
  [keptUpdatesMax + 1, 15, false],
  [pastEpochsMax + 1, 15, true],
] as const) {
  t.test(
    `a member leaves before she has read ${missed} updates from ${awayDays} days ago${hasLog ? ' in the log' : ''}`,
    async (t) => {
      const absence = await afterAbsence(t, missed, awayDays, { hasLog })
      const { alice, carol, key, clock, office } = absence
      await carol.messenger.leave(key)
      office.isDown = false
      await clock.pass(hourMs)
      t.strictSame(alice.messenger.conversation(key)?.members, ['bob'])
      t.equal((await notesOf(alice, key)).at(-1), 'carol left carol')
      t.equal(carol.messenger.conversation(key)?.standing, 'left')
      t.strictSame(await carol.memory.all('groups'), [])
    },
  )
}

t.test(
  'an update that waits for the sequencer delays no message and causes no warning',
  async (t) => {
    const place = createWorld(807)
    const { clock, office } = place
    const { alice, bob, carol, key } = await createGroupOfThree(place)
    closeAtEnd(t, alice, bob, carol)
    await carol.messenger.close()
    await clock.pass(hourMs)
    // Carol finds bob's update, which the sequencer cannot confirm to her, and bob makes another one.
    office.silent.add('alice')
    await carol.open()
    await t.rejects(updateLeaf(bob), /No update/)
    await clock.pass(12 * hourMs)
    t.equal((await bob.memory.all('pendings')).length, 1)
    t.equal((await carol.memory.all('unproven')).length, 1)
    await bob.messenger.sendGroup(key, 'Still here')
    await clock.pass(10_000)
    for (const device of [alice, carol]) t.strictSame(await device.texts(key), ['Still here'])
    t.strictSame([bob.warnings(), carol.warnings()], [[], []])
    await openUser(place, 'dave').then((dave) => closeAtEnd(t, dave))
    for (const { messenger } of [bob, carol]) await messenger.invite(key, ['dave'])
    await clock.pass(20 * minuteMs)
    for (const device of [bob, carol])
      matches(t, device.warnings(), [/^group-stuck/], 'an invitation waits')
  },
)

t.test('a leaf of f24a687 is replaced once after an upgrade', async (t) => {
  const place = createWorld(808)
  const { clock } = place
  const [alice, bob] = [await personOf(place, 'alice', true), await personOf(place, 'bob', true)]
  closeAtEnd(t, alice, bob)
  await alice.messenger.send('bob', 'Hello')
  await clock.pass(hourMs)
  await bob.messenger.acceptRequest('@alice')
  for (const start of ['first', 'second']) {
    await upgradeClient(bob)
    await clock.pass(4 * hourMs)
    t.equal(await epochOf(alice), 2, `after the ${start} start`)
  }
})
