/** Tests how members and former members name a successor to a device that has missed its announcement. */

import t, { type Test } from 'tap'
import { sequencerGoneReason } from '../../../client/messaging/legacy/recreation-reasons.js'
import { groupReplacedReceiptIdOf } from '../../../client/messaging/legacy/successor-receipts.js'
import { hexToBytes } from '../../../proto/basics/bytes.js'
import { day, hour } from './gaps.js'
import { closeAtEnd, takeOver } from './hostile.js'
import { createMixedGroup, replaceDuringAbsence } from './mixed-group.js'
import { createWorld, Device, openDevices, openUser, register } from './people.js'
import { loadReleasedMessenger, openReleasedDevices } from './released-messenger.js'
import { closeAll } from './three-members.js'

t.test('a returning member finds the successor although a new device confirms her', async (t) => {
  const { place, clock, office, carol, dave, key, next, current } = await replaceDuringAbsence(t, {
    isQuiet: true,
  })
  const laptop = new Device(place, 'dave')
  const { sequence, ownerKey } = office.registered('dave')
  register(place, 'dave', [dave, laptop], sequence + 1, ownerKey)
  await dave.messenger.close()
  await laptop.open()
  closeAtEnd(t, laptop)
  await carol.open()
  await clock.pass(day)
  t.ok(laptop.messenger.conversation(key), 'carol has added the device to the old group')
  t.equal(await carol.memory.get('doubts', key), undefined, 'it has confirmed her state')
  t.equal(current(carol), key)
  await dave.open()
  await clock.pass(hour)
  t.equal(current(carol), next)
  t.equal(current(laptop), next, 'the new device is told by its own name')
})

for (const count of [1, 2])
  t.test(
    `a member of the successor with ${count} devices is invited to the old group`,
    async (t) => {
      const { place, clock, office, alice, bob, carol, key, current } = await createMixedGroup(
        t,
        7301,
      )
      const erin = await openDevices(place, 'erin', count)
      closeAtEnd(t, ...erin)
      await alice.messenger.close()
      office.silent.add('alice')
      await bob.messenger.invite(key, ['erin'])
      await clock.pass(2 * day)
      const next = current(carol)
      t.equal(carol.messenger.conversation(next).creator, 'bob')
      await erin[0].messenger.acceptRequest(next)
      bob.kill()
      office.retire('bob')
      await clock.pass(16 * day)
      office.silent.clear()
      await alice.open()
      await alice.messenger.invite(key, ['erin'])
      await clock.pass(4 * day)
      for (const device of erin) {
        t.ok(await device.memory.get('groups', key), 'alice has invited her to the old group')
        t.equal(current(device), current(carol))
      }
    },
  )

for (const days of [5, 20])
  t.test(`a leaver whom 0.3.0 has included leaves again after ${days} days offline`, async (t) => {
    const place = createWorld(7302)
    const { clock, office } = place
    const [bob] = await openReleasedDevices(place, 'bob', await loadReleasedMessenger('cc07c4f'))
    const [alice, carol] = [await openUser(place, 'alice'), await openUser(place, 'carol')]
    closeAtEnd(t, alice, bob, carol, await openUser(place, 'dave'))
    const key = await alice.messenger.createGroup('Walks', ['bob', 'carol'], { hasAdmins: true })
    await clock.pass(hour)
    for (const one of [bob, carol]) await one.messenger.acceptRequest(key)
    await clock.pass(3 * hour)
    office.silent.add('alice')
    await alice.messenger.leave(key)
    await clock.pass(hour)
    await alice.messenger.close()
    await clock.pass(2 * day)
    const next = carol.messenger.currentGroup(key)
    const members = () => carol.messenger.conversation(next).members
    await bob.messenger.invite(next, ['dave'])
    await bob.messenger.sendGroup(next, 'Hello')
    await clock.pass(days * day)
    t.strictSame(members(), ['alice', 'bob', 'dave'])
    office.silent.clear()
    await alice.open()
    await bob.messenger.sendGroup(next, 'This repeats an expired invitation')
    await clock.pass(3 * day)
    t.strictSame(members(), ['bob', 'dave'])
    t.equal(alice.messenger.conversation(next).standing, 'left')
  })

t.test('a leaver who is invited to the successor during her absence stays invited', async (t) => {
  const { clock, office, alice, bob, carol } = await createMixedGroup(t, 7305)
  const key = await bob.messenger.createGroup('Walks', ['alice', 'carol', 'dave'], {
    hasAdmins: true,
  })
  await clock.pass(3 * hour)
  await closeAll([alice])
  office.silent.add('bob')
  await carol.messenger.leave(key)
  await clock.pass(hour)
  await carol.messenger.close()
  await clock.pass(2 * day)
  const next = bob.messenger.currentGroup(key)
  t.not(next, key)
  office.silent.clear()
  await bob.messenger.invite(next, ['carol'])
  await clock.pass(20 * day)
  await carol.open()
  await clock.pass(day)
  t.strictSame(bob.messenger.conversation(next).members, ['alice', 'carol', 'dave'])
})

for (const hasLeft of [false, true])
  for (const daysLater of [0, 5])
    t.test(
      `a member who ${hasLeft ? 'has left' : 'was removed'} names the successor ${daysLater} days after a return`,
      async (t) => {
        const { clock, office, alice, bob, carol, dave, key, current } = await createMixedGroup(
          t,
          7306,
        )
        office.keepCommitLog()
        await carol.messenger.close()
        const next = await bob.messenger.recreate(key, sequencerGoneReason)
        await bob.messenger.invite(next, ['dave'])
        await clock.pass(hour)
        await dave.messenger.acceptRequest(next)
        await dave.messenger.remove(next, 'alice')
        await clock.pass(hour)
        await closeAll([alice])
        await (hasLeft ? bob.messenger.leave(next) : dave.messenger.remove(next, 'bob'))
        await clock.pass(hour)
        await closeAll([bob])
        await dave.messenger.remove(next, 'carol')
        await clock.pass(30 * day)
        await dave.messenger.invite(next, ['carol'])
        await clock.pass(hour)
        await carol.open()
        await clock.pass(hour + daysLater * day)
        t.strictSame(carol.messenger.conversation(next).members, ['dave'])
        t.equal(current(carol), key, 'no remaining member knows the old group')
        await bob.open()
        await clock.pass(hour)
        t.equal(current(carol), next)
      },
    )

t.test('a member who left before the successor was created names it', async (t) => {
  const { place, clock, office, alice, bob, carol, dave, key, current } = await createMixedGroup(
    t,
    7307,
  )
  const erin = await openUser(place, 'erin')
  closeAtEnd(t, erin)
  await bob.messenger.invite(key, ['erin'])
  await clock.pass(hour)
  await erin.messenger.acceptRequest(key)
  await closeAll([bob, carol])
  office.silent.add('alice')
  await erin.messenger.leave(key)
  await clock.pass(2 * day)
  const next = current(alice)
  t.not(next, key)
  office.silent.clear()
  await alice.messenger.invite(next, ['dave'])
  await clock.pass(day)
  await dave.messenger.acceptRequest(next)
  await closeAll([alice, erin])
  await dave.messenger.remove(next, 'carol')
  await clock.pass(30 * day)
  await dave.messenger.invite(next, ['carol'])
  await carol.open()
  await clock.pass(2 * day)
  t.ok(carol.messenger.conversation(next))
  t.equal(current(carol), key)
  t.equal(erin.messenger.conversation(next), undefined, 'erin has only read its announcement')
  await erin.open()
  await clock.pass(hour)
  t.equal(current(carol), next)
})

interface Forgery {
  readonly isAway?: boolean
  readonly isMixed?: boolean
  readonly isOlder?: boolean
  readonly members?: readonly string[]
  readonly daysLater?: number
  /** True if dave names the group in a notice of his own departure. */
  readonly isNotice?: boolean
  readonly isBlocked?: boolean
  readonly isByOutsider?: boolean
  /** True if carol leaves the group after her return, and no admin commits that. */
  readonly hasLeft?: boolean
}

/** Returns whether carol follows dave, who is no admin, when he names an unrelated group as the successor. */
async function followsForgery(t: Test, forgery: Forgery): Promise<boolean> {
  const { isAway = true, isMixed = true, isOlder, members, daysLater = 0, isNotice } = forgery
  const { place, clock, office, alice, bob, carol, dave } = await createMixedGroup(t, 7303)
  office.keepCommitLog()
  const erin = await openUser(place, 'erin')
  closeAtEnd(t, erin)
  const names = [isMixed ? alice.name : 'erin', 'carol', 'dave']
  const key = await bob.messenger.createGroup('Club', names, { hasAdmins: true })
  // Any member may replace the group by one of his own, so the notice names another's group.
  const [creator, guest] = isNotice ? [forgery.isByOutsider ? erin : bob, dave] : [dave, bob]
  const createOther = () =>
    creator.messenger.createGroup('Club', members ?? [names[0], guest.name, 'carol'])
  const older = isOlder ? await createOther() : undefined
  await clock.pass(2 * day)
  if (forgery.isBlocked) await carol.messenger.block('dave')
  if (isAway) await carol.messenger.close()
  await clock.pass(13 * day)
  const other = older ?? (await createOther())
  if (isNotice) {
    await creator.messenger.remove(other, 'dave')
    await clock.pass(hour)
    await closeAll([alice, dave])
    const row = await dave.memory.get('conversations', key)
    await dave.memory.commit([{ table: 'conversations', put: { ...row, continuedIn: other } }])
  }
  if (isAway) await carol.open()
  await clock.pass(hour + daysLater * day)
  if (forgery.hasLeft) {
    await closeAll([bob])
    await carol.messenger.leave(key)
  }
  if (isNotice) {
    await dave.open()
    await clock.pass(hour)
  } else {
    const forge = await takeOver(dave, other)
    const ids = [groupReplacedReceiptIdOf(hexToBytes(key))]
    await forge(carol, { kind: 'receipt', ids, knowsReactions: true })
  }
  await closeAll([alice, bob])
  t.not(carol.messenger.conversation(other).standing, 'left')
  return carol.messenger.currentGroup(key) === other
}

t.test('a returning device accepts a new group with the same members from anybody', async (t) => {
  t.equal(await followsForgery(t, {}), true)
  t.equal(await followsForgery(t, { isNotice: true }), true, 'also from a former member')
})

const refused: Record<string, Forgery> = {
  'the device has not been away': { isAway: false },
  'the device has been back for twelve days': { daysLater: 12 },
  'the group has no older client': { isMixed: false },
  'the named group is from before the absence': { isOlder: true },
  'the named group has only half of the members': { members: ['carol'] },
  'he has departed, and the device has been back for twelve days': {
    isNotice: true,
    daysLater: 12,
  },
  'he has departed, and the user has left too': { isNotice: true, hasLeft: true },
  'he has departed, and is blocked': { isNotice: true, isBlocked: true },
  'he has departed, and an outsider has created the named group': {
    isNotice: true,
    isByOutsider: true,
  },
  'he has departed, and the group has no older client': { isNotice: true, isMixed: false },
  'he has departed, and the named group is from before the absence': {
    isNotice: true,
    isOlder: true,
  },
}
for (const [condition, forgery] of Object.entries(refused))
  t.test(`a member cannot name a successor if ${condition}`, async (t) => {
    t.equal(await followsForgery(t, forgery), false)
  })

for (const creator of ['bob', 'erin'])
  t.test(
    `a device does not vouch for ${creator}'s group that a former member has named`,
    async (t) => {
      const { place, clock, office, alice, bob, dave } = await createMixedGroup(t, 7308)
      office.keepCommitLog()
      const [phone, laptop] = await openDevices(place, 'erin', 2)
      closeAtEnd(t, phone, laptop)
      const key = await bob.messenger.createGroup('Club', ['alice', 'dave', 'erin'])
      await clock.pass(hour)
      await phone.messenger.acceptRequest(key)
      await bob.messenger.setLifetime(key, 7 * day)
      await bob.messenger.changeLink(key, { entry: 'anybody' })
      await clock.pass(2 * day)
      await laptop.messenger.close()
      await clock.pass(13 * day)
      const [founder, guest] = creator === 'bob' ? [bob, 'erin'] : [phone, 'bob']
      const other = await founder.messenger.createGroup('Work', [guest, 'carol'])
      await clock.pass(hour)
      await closeAll([alice, dave])
      const row = await dave.memory.get('conversations', key)
      const successorOffers = [{ key: other, by: 'dave' }]
      await dave.memory.commit([
        { table: 'conversations', put: { ...row, standing: 'left', successorOffers } },
      ])
      await laptop.open()
      await clock.pass(hour)
      await dave.open()
      await clock.pass(hour)
      t.equal(laptop.messenger.currentGroup(key), other)
      for (const one of [phone, bob]) await one.messenger.sendGroup(key, 'Hello')
      await clock.pass(day)
      t.equal(phone.messenger.currentGroup(key), other, 'her own devices agree')
      t.equal(bob.messenger.currentGroup(key), key)
      for (const one of [laptop, phone, bob]) {
        const { door, lifetime } = await one.memory.get('conversations', other)
        t.strictSame([door?.link, lifetime], [undefined, undefined])
      }
    },
  )

const invitations = [
  { when: 'as a later member', isLate: true, daysLater: 0, follows: true },
  { when: 'as a founding member', isLate: false, daysLater: 0, follows: false },
  { when: 'twelve days ago', isLate: true, daysLater: 12, follows: false },
  { when: 'together with the other', isLate: true, isTogether: true, daysLater: 0, follows: false },
]
for (const { when, isLate, isTogether, daysLater, follows } of invitations)
  t.test(`a member names an earlier chat for a group that was joined ${when}`, async (t) => {
    const { clock, bob, carol, key: earlier } = await createMixedGroup(t, 7304)
    if (!isTogether) await clock.pass(2 * day)
    const key = await bob.messenger.createGroup('Club', isLate ? ['alice'] : ['alice', 'carol'])
    if (isLate) await bob.messenger.invite(key, ['carol'])
    await clock.pass(hour + daysLater * day)
    const forge = await takeOver(bob, earlier)
    const ids = [groupReplacedReceiptIdOf(hexToBytes(key))]
    await forge(carol, { kind: 'receipt', ids, knowsReactions: true })
    t.equal(carol.messenger.currentGroup(key), follows ? earlier : key)
  })
