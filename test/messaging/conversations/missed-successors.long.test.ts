/** Tests members who return to a group with a released client after its sequencer has gone. */

import t, { type Test } from 'tap'
import { groupReplacedReceiptIdOf } from '../../../client/messaging/legacy/successor-receipts.js'
import { hexToBytes } from '../../../proto/basics/bytes.js'
import { backUpWithPositions, day, hour } from './gaps.js'
import { takeOver } from './hostile.js'
import { createMixedGroup, replaceDuringAbsence } from './mixed-group.js'
import { createWorld, type Device } from './people.js'
import { closeAll, createGroupOfThree } from './three-members.js'

for (const outage of ['retired', 'silent'] as const) {
  t.test(`a member who is behind finds the successor: the sequencer is ${outage}`, async (t) => {
    const { clock, office, alice, bob, carol, dave, key, current } = await createMixedGroup(t, 5041)
    await carol.messenger.close()
    await bob.messenger.invite(key, ['dave'])
    await clock.pass(15 * day)
    alice.kill()
    office.areMovesForgotten = true
    if (outage === 'retired') office.forget('alice')
    else office.silent.add('alice')
    await bob.messenger.remove(key, 'dave')
    await clock.pass(2 * day)
    t.not(current(bob), key)
    await carol.open()
    await clock.pass(outage === 'retired' ? 2 * hour : 2 * day)
    t.equal(current(carol), current(bob))
    t.equal(dave.messenger.conversation(current(bob)), undefined)
  })
}

t.test('a member who is no admin cannot name a successor in its answer', async (t) => {
  const place = createWorld(5042)
  const { alice, bob, carol } = await createGroupOfThree(place)
  const key = await alice.messenger.createGroup('Club', ['bob', 'carol'], { hasAdmins: true })
  const other = await carol.messenger.createGroup('Club', ['bob'])
  await place.clock.pass(hour)
  await closeAll([alice, bob])
  const forge = await takeOver(carol, other)
  const request = place.random(16)
  const nowMs = place.clock.nowMs()
  const doubt = { key, sinceMs: nowMs, asked: [request], isForgotten: true, attempts: 1 }
  await bob.memory.commit([{ table: 'doubts', put: { ...doubt, dueAtMs: nowMs + hour } }])
  await bob.open()
  t.teardown(() => closeAll([bob]))
  await forge(bob, {
    kind: 'receipt',
    ids: [groupReplacedReceiptIdOf(request)],
    knowsReactions: true,
  })
  t.equal(bob.messenger.currentGroup(key), key)
})

t.test('a member who missed the successor and the removal from it is told so', async (t) => {
  const { clock, office, alice, bob, carol, key, current } = await createMixedGroup(t, 5383)
  await carol.messenger.close()
  office.silent.add('alice')
  await bob.messenger.invite(key, ['dave'])
  await clock.pass(26 * hour)
  t.not(current(bob), key)
  office.silent.clear()
  await bob.messenger.remove(current(bob), 'carol')
  await clock.pass(16 * day)
  await carol.open()
  await clock.pass(day)
  t.equal(carol.messenger.conversation(key)?.standing, 'removed')
  t.strictSame(alice.messenger.conversation(current(alice))?.members, ['bob', 'dave'])
})

for (const isBack of [false, true])
  t.test(
    `a removed member is told so after the group was replaced${isBack ? ', and she was invited again' : ''}`,
    async (t) => {
      const { clock, office, alice, bob, carol, key, current } = await createMixedGroup(t, 5384)
      await carol.messenger.close()
      await bob.messenger.remove(key, 'carol')
      await clock.pass(15 * day)
      alice.kill()
      office.silent.add('alice')
      await bob.messenger.invite(key, ['dave'])
      await clock.pass(26 * hour)
      t.not(current(bob), key)
      if (isBack) await bob.messenger.invite(current(bob), ['carol'])
      await carol.open()
      await clock.pass(day)
      t.equal(carol.messenger.conversation(key)?.standing, 'removed')
      t.equal(carol.messenger.conversation(current(bob)) !== undefined, isBack)
    },
  )

for (const days of [0, 4]) {
  t.test(`any member names the successor, ${days} days after a device has returned`, async (t) => {
    const { clock, office, alice, bob, carol, dave, key, current } = await createMixedGroup(t, 5391)
    await bob.messenger.invite(key, ['dave'])
    await clock.pass(hour)
    await dave.messenger.acceptRequest(key)
    await closeAll([carol])
    office.silent.add('alice')
    await bob.messenger.remove(key, 'alice')
    await clock.pass(26 * hour)
    t.equal(dave.messenger.conversation(current(dave))?.creator, 'bob')
    await closeAll([alice])
    // The note in the old group expires, and the invitation to the successor is repeated.
    await clock.pass(16 * day)
    await closeAll([bob, dave])
    await carol.open()
    await clock.pass(days * day)
    await dave.open()
    await clock.pass(6 * hour)
    t.equal(current(carol), current(dave))
  })
}

t.test('any member names the successor after the older client has left', async (t) => {
  const { clock, carol, key, next, current } = await replaceDuringAbsence(t, {
    leavesOlderClient: true,
  })
  await carol.open()
  await clock.pass(hour)
  t.ok((await carol.memory.get('groups', key))?.upkeep, 'the log has shown the departure')
  t.equal(current(carol), next)
})

t.test('a member cannot name a group from before the absence as the successor', async (t) => {
  const { clock, alice, bob, carol, key, current } = await createMixedGroup(t, 5392)
  const other = await alice.messenger.createGroup('Work', ['bob', 'carol'])
  await clock.pass(day)
  await closeAll([alice, bob])
  const forge = await takeOver(carol, other)
  await clock.pass(16 * day)
  await bob.open()
  await clock.pass(hour)
  const { asked = [] } = (await bob.memory.get('doubts', key)) ?? {}
  t.not(asked.length, 0)
  await forge(bob, {
    kind: 'receipt',
    ids: asked.map(groupReplacedReceiptIdOf),
    knowsReactions: true,
  })
  t.equal(current(bob), key)
})

t.test('a member gains no rights in a group by naming it as the successor', async (t) => {
  const { clock, office, bob, carol, dave, alice, key, current } = await createMixedGroup(t, 5393)
  office.keepCommitLog()
  office.keepsWelcomes = true
  await bob.messenger.changeLink(key, { entry: 'anybody' })
  await clock.pass(day)
  await closeAll([alice, bob])
  await clock.pass(13 * day)
  const other = await dave.messenger.createGroup('Work', ['bob', 'carol'], { hasAdmins: true })
  await clock.pass(hour)
  const [inOld, inOther] = [await takeOver(carol, key), await takeOver(carol, other)]
  await bob.open()
  await clock.pass(hour)
  const { asked = [] } = (await bob.memory.get('doubts', key)) ?? {}
  await inOther(bob, {
    kind: 'receipt',
    ids: asked.map(groupReplacedReceiptIdOf),
    knowsReactions: true,
  })
  t.equal(current(bob), other)
  await inOld(bob, { kind: 'group-note', note: 'removed', text: '', name: 'dave' })
  t.equal((await bob.memory.get('groups', other))?.removals, undefined)
  t.equal((await bob.memory.get('conversations', other))?.door, undefined)
})

t.test(
  'a returning member finds the successor within minutes while the sequencer is silent',
  async (t) => {
    const { clock, office, bob, carol, key, current } = await createMixedGroup(t, 5033)
    await carol.messenger.close()
    await bob.messenger.invite(key, ['dave'])
    await clock.pass(15 * day)
    await bob.messenger.sendGroup(key, 'Behind the commit')
    office.silent.add('alice')
    await bob.messenger.remove(key, 'dave')
    await clock.pass(2 * day)
    t.not(current(bob), key)
    await carol.open()
    await clock.pass(hour / 4)
    t.equal(current(carol), current(bob))
    t.equal((await carol.texts(current(bob))).at(-1), 'Behind the commit')
  },
)

t.test('a member who joins a successor late and alone keeps the timer', async (t) => {
  const { clock, office, alice, bob, carol, key, current } = await createMixedGroup(t, 5043)
  office.keepsWelcomes = true
  await bob.messenger.setLifetime(key, 7 * day)
  await clock.pass(hour)
  await carol.messenger.close()
  alice.kill()
  office.forget('alice')
  await bob.messenger.invite(key, ['dave'])
  await clock.pass(2 * day)
  const next = current(bob)
  await bob.messenger.close()
  await clock.pass(20 * day)
  await carol.open()
  await clock.pass(hour)
  t.equal(current(carol), next)
  t.not(next, key)
  t.equal(carol.messenger.conversation(next)?.lifetimeMs, 7 * day)
})

/** Returns a group with 0.3.0 whose only admin, bob, has created it. */
async function createMixedGroupWithAdmin(t: Test, seed: number) {
  const group = await createMixedGroup(t, seed)
  const { clock, office, alice, bob, carol, dave } = group
  office.keepCommitLog()
  const key = await bob.messenger.createGroup('Club', ['alice', 'carol', 'dave'], {
    hasAdmins: true,
  })
  await clock.pass(hour)
  await dave.messenger.acceptRequest(key)
  for (const one of [alice, bob, carol, dave]) await one.messenger.sendGroup(key, 'Hello')
  await clock.pass(hour)
  return { ...group, key, current: (one: Device) => one.messenger.currentGroup(key) }
}

t.test('any member names the successor to a restored device', async (t) => {
  const { clock, office, alice, bob, carol, dave, current } = await createMixedGroupWithAdmin(
    t,
    7256,
  )
  const restore = await backUpWithPositions(carol)
  await clock.pass(hour)
  bob.kill()
  office.retire('bob')
  await clock.pass(6 * day)
  t.equal(dave.messenger.conversation(current(dave)).creator, alice.name)
  office.loseKeyPackages('carol')
  await restore()
  await clock.pass(2 * day)
  t.equal(current(carol), current(dave))
})

t.test('a gap in a mailbox lets no member name a successor while the log answers', async (t) => {
  const { clock, alice, bob, carol, dave, key, current } = await createMixedGroupWithAdmin(t, 7257)
  const restore = await backUpWithPositions(carol)
  for (const one of [alice, bob]) one.kill()
  await restore()
  const other = await dave.messenger.createGroup('Club', ['alice', 'bob', 'carol'])
  await clock.pass(10_000)
  const forge = await takeOver(dave, other, { isPosted: true })
  for (let minutes = 0; minutes < 60; minutes += 5) {
    const { asked = [] } = (await carol.memory.get('doubts', key)) ?? {}
    const ids = [...asked, hexToBytes(key)].map(groupReplacedReceiptIdOf)
    await forge(carol, { kind: 'receipt', ids, knowsReactions: true })
    await clock.pass(hour / 12)
  }
  t.equal(carol.messenger.conversation(other)?.standing, 'open')
  t.equal(current(carol), key)
})
