/** Tests members who return to a group with a released client after its sequencer has gone. */

import t, { type Test } from 'tap'
import { ClientError } from '../../../client/core/errors.js'
import { groupReplacedReceiptIdOf } from '../../../client/messaging/legacy/successor-receipts.js'
import { bytesToHex, hexToBytes } from '../../../proto/basics/bytes.js'
import { backUpWithPositions, countGapNotes, unreadTextsOf } from './gaps.js'
import { takeOver } from './hostile.js'
import { createMixedGroup, replaceDuringAbsence } from './mixed-group.js'
import { createWorld, Device, openDevices, register } from './people.js'
import { closeAll, createGroupOfThree, notesOf } from './three-members.js'

const [hourMs, dayMs] = [3_600_000, 86_400_000]

for (const outage of ['retired', 'silent'] as const) {
  t.test(`a member who is behind finds the successor: the sequencer is ${outage}`, async (t) => {
    const { clock, office, alice, bob, carol, dave, key, current } = await createMixedGroup(t, 5041)
    await carol.messenger.close()
    await bob.messenger.invite(key, ['dave'])
    await clock.pass(15 * dayMs)
    alice.kill()
    office.areMovesForgotten = true
    if (outage === 'retired') office.forget('alice')
    else office.silent.add('alice')
    await bob.messenger.remove(key, 'dave')
    await clock.pass(2 * dayMs)
    t.not(current(bob), key)
    await carol.open()
    await clock.pass(outage === 'retired' ? 2 * hourMs : 2 * dayMs)
    t.equal(current(carol), current(bob))
    t.equal(dave.messenger.conversation(current(bob)), undefined)
  })
}

t.test('a member who is no admin cannot name a successor in its answer', async (t) => {
  const place = createWorld(5042)
  const { alice, bob, carol } = await createGroupOfThree(place)
  const key = await alice.messenger.createGroup('Club', ['bob', 'carol'], { hasAdmins: true })
  const other = await carol.messenger.createGroup('Club', ['bob'])
  await place.clock.pass(hourMs)
  await closeAll([alice, bob])
  const forge = await takeOver(carol, other)
  const request = place.random(16)
  const nowMs = place.clock.nowMs()
  const doubt = { key, sinceMs: nowMs, asked: [request], isForgotten: true, attempts: 1 }
  await bob.memory.commit([{ table: 'doubts', put: { ...doubt, dueAtMs: nowMs + hourMs } }])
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
  await clock.pass(26 * hourMs)
  t.not(current(bob), key)
  office.silent.clear()
  await bob.messenger.remove(current(bob), 'carol')
  await clock.pass(16 * dayMs)
  await carol.open()
  await clock.pass(dayMs)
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
      await clock.pass(15 * dayMs)
      alice.kill()
      office.silent.add('alice')
      await bob.messenger.invite(key, ['dave'])
      await clock.pass(26 * hourMs)
      t.not(current(bob), key)
      if (isBack) await bob.messenger.invite(current(bob), ['carol'])
      await carol.open()
      await clock.pass(dayMs)
      t.equal(carol.messenger.conversation(key)?.standing, 'removed')
      t.equal(carol.messenger.conversation(current(bob)) !== undefined, isBack)
    },
  )

for (const days of [0, 4]) {
  t.test(`any member names the successor, ${days} days after a device has returned`, async (t) => {
    const { clock, office, alice, bob, carol, dave, key, current } = await createMixedGroup(t, 5391)
    await bob.messenger.invite(key, ['dave'])
    await clock.pass(hourMs)
    await dave.messenger.acceptRequest(key)
    await closeAll([carol])
    office.silent.add('alice')
    await bob.messenger.remove(key, 'alice')
    await clock.pass(26 * hourMs)
    t.equal(dave.messenger.conversation(current(dave))?.creator, 'bob')
    await closeAll([alice])
    // The note in the old group expires, and the invitation to the successor is repeated.
    await clock.pass(16 * dayMs)
    await closeAll([bob, dave])
    await carol.open()
    await clock.pass(days * dayMs)
    await dave.open()
    await clock.pass(6 * hourMs)
    t.equal(current(carol), current(dave))
  })
}

t.test('any member names the successor after the older client has left', async (t) => {
  const { clock, carol, key, next, current } = await replaceDuringAbsence(t, {
    leavesOlderClient: true,
  })
  await carol.open()
  await clock.pass(hourMs)
  t.ok((await carol.memory.get('groups', key))?.upkeep, 'the log has shown the departure')
  t.equal(current(carol), next)
})

t.test('a new device that is added to a replaced group is told by its own name', async (t) => {
  const { place, clock, office, carol, dave, key, next, current } = await replaceDuringAbsence(t)
  const laptop = new Device(place, 'dave')
  const { sequence, ownerKey } = office.registered('dave')
  register(place, 'dave', [dave, laptop], sequence + 1, ownerKey)
  await laptop.open()
  t.teardown(() => closeAll([laptop]))
  await clock.pass(8 * hourMs)
  await closeAll([dave, laptop])
  await carol.open()
  await clock.pass(dayMs)
  for (const device of [dave, laptop]) await device.open()
  await clock.pass(hourMs)
  t.ok(laptop.messenger.conversation(key), 'carol has added the device to the old group')
  t.equal(current(laptop), next)
})

t.test('a member cannot name a group from before the absence as the successor', async (t) => {
  const { clock, alice, bob, carol, key, current } = await createMixedGroup(t, 5392)
  const other = await alice.messenger.createGroup('Work', ['bob', 'carol'])
  await clock.pass(dayMs)
  await closeAll([alice, bob])
  const forge = await takeOver(carol, other)
  await clock.pass(16 * dayMs)
  await bob.open()
  await clock.pass(hourMs)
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
  await clock.pass(dayMs)
  await closeAll([alice, bob])
  await clock.pass(13 * dayMs)
  const other = await dave.messenger.createGroup('Work', ['bob', 'carol'], { hasAdmins: true })
  await clock.pass(hourMs)
  const [inOld, inOther] = [await takeOver(carol, key), await takeOver(carol, other)]
  await bob.open()
  await clock.pass(hourMs)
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
  'a device that has never joined the replaced group gets its messages, and one note',
  async (t) => {
    const { place, clock, office, alice, bob, key, current } = await createMixedGroup(t, 5032)
    const [phone, laptop] = await openDevices(place, 'erin', 2)
    t.teardown(() => closeAll([phone, laptop]))
    await laptop.messenger.close()
    await alice.messenger.invite(key, ['erin'])
    await clock.pass(hourMs)
    await phone.messenger.acceptRequest(key)
    await clock.pass(15 * dayMs)
    await phone.messenger.sendGroup(key, 'Own')
    await clock.pass(hourMs)
    const missed = await bob.messenger.sendGroup(key, 'Mised')
    await bob.messenger.edit(missed.key, 'Missed')
    await bob.messenger.deleteForAll((await bob.messenger.sendGroup(key, 'Deleted')).key)
    await clock.pass(hourMs)
    alice.kill()
    office.forget('alice')
    await bob.messenger.invite(key, ['dave'])
    await clock.pass(hourMs)
    await laptop.open()
    await clock.pass(dayMs)
    for (const one of [phone, laptop])
      t.strictSame(await one.texts(current(bob)), ['Own', 'Missed'])
    const own = (await laptop.messenger.history(current(bob))).find(({ text }) => text === 'Own')
    t.strictSame(Object.keys(own.deliveries), ['alice', 'bob', 'carol'], 'dave is no recipient')
    const notes = await notesOf(laptop, current(bob))
    t.equal(notes.filter((note) => note.includes('messages-lost')).length, 1)
  },
)

t.test(
  'a returning member finds the successor within minutes while the sequencer is silent',
  async (t) => {
    const { clock, office, bob, carol, key, current } = await createMixedGroup(t, 5033)
    await carol.messenger.close()
    await bob.messenger.invite(key, ['dave'])
    await clock.pass(15 * dayMs)
    await bob.messenger.sendGroup(key, 'Behind the commit')
    office.silent.add('alice')
    await bob.messenger.remove(key, 'dave')
    await clock.pass(2 * dayMs)
    t.not(current(bob), key)
    await carol.open()
    await clock.pass(hourMs / 4)
    t.equal(current(carol), current(bob))
    t.equal((await carol.texts(current(bob))).at(-1), 'Behind the commit')
  },
)

t.test('a message that arrives in both a group and its successor is one message', async (t) => {
  const { clock, office, bob, carol, key, current } = await createMixedGroup(t, 5080)
  const sent = await bob.messenger.sendGroup(key, 'Once')
  await clock.pass(hourMs)
  office.silent.add('alice')
  await bob.messenger.invite(key, ['dave'])
  await clock.pass(2 * dayMs)
  const next = current(carol)
  t.not(next, key)
  const { id, sentAtMs } = await bob.memory.get('history', sent.key)
  const resend = await takeOver(bob, next)
  await resend(carol, { kind: 'text', id, text: 'Once', sentAtMs })
  await clock.pass(hourMs)
  const count = async () => (await carol.texts(next)).filter((text) => text === 'Once').length
  t.equal(await count(), 1)
  await resend(carol, { kind: 'deletion', id: id.toReversed(), of: id })
  await clock.pass(hourMs)
  t.equal(await count(), 0)
})

t.test(
  "a removed member cannot reach the successor's messages through the old group",
  async (t) => {
    const { clock, office, bob, carol, key, current } = await createMixedGroup(t, 5082)
    office.silent.add('alice')
    await bob.messenger.invite(key, ['dave'])
    await clock.pass(2 * dayMs)
    const next = current(bob)
    const sent = await carol.messenger.sendGroup(next, 'Evidence')
    await clock.pass(hourMs)
    const { id } = await carol.memory.get('history', sent.key)
    const forge = await takeOver(carol, key)
    // The removal is only announced, because the successor's sequencer is silent too.
    office.silent.add('bob')
    await bob.messenger.remove(next, 'carol')
    await clock.pass(hourMs)
    await forge(bob, { kind: 'deletion', id: id.toReversed(), of: id })
    await clock.pass(hourMs)
    t.ok((await bob.texts(next)).includes('Evidence'))
  },
)

t.test('own devices agree on a message that one of them has only in the successor', async (t) => {
  const { place, clock, office, alice, bob, key, current } = await createMixedGroup(t, 5032)
  const [phone, laptop] = await openDevices(place, 'erin', 2)
  t.teardown(() => closeAll([phone, laptop]))
  const keysOf = async ({ messenger }, text: string) =>
    (await messenger.history(current(bob))).filter((one) => one.text === text).map((one) => one.key)
  const read = async (device, text: string) => {
    const keys = await keysOf(device, text)
    await device.messenger.noteShown(keys)
    await device.memory.commit(keys.map((remove) => ({ table: 'news', remove })))
  }
  await laptop.messenger.close()
  await alice.messenger.invite(key, ['erin'])
  await clock.pass(hourMs)
  await phone.messenger.acceptRequest(key)
  await clock.pass(15 * dayMs)
  const kept = ['read early', 'read 0', 'read 1', 'unread']
  for (const text of [...kept, 'deleted 0', 'deleted 1']) await bob.messenger.sendGroup(key, text)
  await clock.pass(hourMs)
  await read(phone, 'read early')
  alice.kill()
  office.forget('alice')
  await bob.messenger.invite(key, ['dave'])
  await clock.pass(hourMs)
  await laptop.open()
  await clock.pass(dayMs)
  t.notSame(await keysOf(phone, 'unread'), await keysOf(laptop, 'unread'))
  for (const [i, device] of [phone, laptop].entries()) {
    await read(device, `read ${i}`)
    await device.messenger.deleteForMe(await keysOf(device, `deleted ${i}`))
  }
  await clock.pass(dayMs)
  for (const device of [phone, laptop]) {
    t.strictSame(await device.texts(current(bob)), kept)
    t.strictSame(await unreadTextsOf(device), ['unread'])
  }
})

for (const texts of [['Without Carol'], []])
  t.test(
    `a member who joins a successor late gets a note for ${texts.length} messages`,
    async (t) => {
      const { clock, office, bob, carol, key, current, membersAt } = await createMixedGroup(t, 6680)
      const mail = office.mail(bob.address, () => true)
      let isReachable = false
      const takeKeyPackages = async (name, ...rest) => {
        if (name === 'carol' && !isReachable) throw new ClientError('timeout', 'No answer came.')
        return mail.takeKeyPackages(name, ...rest)
      }
      await bob.messenger.close()
      bob.options = { mail: { ...mail, takeKeyPackages } }
      await bob.open()
      office.silent.add('alice')
      await bob.messenger.invite(key, ['dave'])
      await clock.pass(2 * dayMs)
      t.notOk(membersAt(bob).includes('carol'))
      for (const text of texts) await bob.messenger.sendGroup(current(bob), text)
      await clock.pass(hourMs)
      isReachable = true
      await clock.pass(dayMs)
      t.equal(current(carol), current(bob))
      t.equal(await countGapNotes(carol, current(carol)), texts.length)
    },
  )

for (const isAway of [true, false])
  t.test(
    `a replaced group's message comes once if its device is ${isAway ? 'away' : 'online'}`,
    async (t) => {
      const { place, clock, office, alice, bob, dave, key, current } = await createMixedGroup(
        t,
        6684,
      )
      const [phone, laptop] = await openDevices(place, 'erin', 2)
      t.teardown(() => closeAll([phone, laptop]))
      await dave.messenger.close()
      await alice.messenger.invite(key, ['erin', 'dave'])
      await clock.pass(hourMs)
      await phone.messenger.acceptRequest(key)
      alice.kill()
      await clock.pass(15 * dayMs)
      await laptop.messenger.sendGroup(key, 'From the laptop')
      await clock.pass(2 * hourMs)
      if (isAway) await laptop.messenger.close()
      office.forget('alice')
      await bob.messenger.remove(key, 'carol')
      await clock.pass(hourMs)
      await dave.open()
      await clock.pass(hourMs)
      await dave.messenger.acceptRequest(current(bob))
      await clock.pass(2 * dayMs)
      t.strictSame(await dave.texts(current(bob)), ['From the laptop'])
    },
  )

t.test('a member who joins a successor late and alone keeps the timer', async (t) => {
  const { clock, office, alice, bob, carol, key, current } = await createMixedGroup(t, 5043)
  office.keepsWelcomes = true
  await bob.messenger.setLifetime(key, 7 * dayMs)
  await clock.pass(hourMs)
  await carol.messenger.close()
  alice.kill()
  office.forget('alice')
  await bob.messenger.invite(key, ['dave'])
  await clock.pass(2 * dayMs)
  const next = current(bob)
  await bob.messenger.close()
  await clock.pass(20 * dayMs)
  await carol.open()
  await clock.pass(hourMs)
  t.equal(current(carol), next)
  t.not(next, key)
  t.equal(carol.messenger.conversation(next)?.lifetimeMs, 7 * dayMs)
})

t.test('a member who has asked to join just before a successor gets all messages', async (t) => {
  const { clock, office, alice, bob, carol, dave, key, current } = await createMixedGroup(t, 7252)
  for (const one of [bob, carol]) await dave.messenger.send(one.name, 'Hello')
  await clock.pass(hourMs)
  for (const one of [bob, carol]) await one.messenger.acceptRequest('@dave')
  await clock.pass(hourMs)
  await dave.messenger.close()
  await alice.messenger.invite(key, ['dave'])
  await clock.pass(hourMs)
  alice.kill()
  for (const one of [bob, carol]) await one.messenger.sendGroup(key, `From ${one.name}`)
  await clock.pass(40 * dayMs)
  office.silent.add('alice')
  await dave.open()
  await clock.pass(3 * dayMs)
  t.not(current(bob), key)
  t.strictSame((await dave.texts(current(bob))).sort(), ['From bob', 'From carol'])
})

t.test('a receipt counts for an earlier group although its own was replaced too', async (t) => {
  const { clock, office, alice, bob, dave, key, current } = await createMixedGroup(t, 7255)
  await dave.messenger.send('bob', 'Hello')
  await clock.pass(hourMs)
  await bob.messenger.acceptRequest('@dave')
  await dave.messenger.close()
  await alice.messenger.invite(key, ['dave'])
  await clock.pass(hourMs)
  alice.kill()
  const sent = await bob.messenger.sendGroup(key, 'Missed')
  await clock.pass(40 * dayMs)
  office.silent.add('alice')
  await dave.open()
  while (!(await dave.texts(current(bob)).catch(() => [])).includes('Missed'))
    await clock.pass(1000)
  // Dave's receipt is delayed, and travels in the first successor.
  await dave.messenger.close()
  const first = current(bob)
  office.silent.add('bob')
  office.silent.add('carol')
  await bob.messenger.remove(first, 'carol')
  await clock.pass(2 * dayMs)
  t.not(current(bob), first)
  office.silent.clear()
  await dave.open()
  await clock.pass(dayMs)
  const row = (await bob.messenger.history(key)).find((one) => one.key === sent.key)
  t.equal(row.deliveries.dave.state, 'delivered')
})

/** Returns a group with 0.3.0 whose only admin, bob, has created it. */
async function createMixedGroupWithAdmin(t: Test, seed: number) {
  const group = await createMixedGroup(t, seed)
  const { clock, office, alice, bob, carol, dave } = group
  office.keepCommitLog()
  const key = await bob.messenger.createGroup('Club', ['alice', 'carol', 'dave'], {
    hasAdmins: true,
  })
  await clock.pass(hourMs)
  await dave.messenger.acceptRequest(key)
  for (const one of [alice, bob, carol, dave]) await one.messenger.sendGroup(key, 'Hello')
  await clock.pass(hourMs)
  return { ...group, key, current: (one: Device) => one.messenger.currentGroup(key) }
}

t.test('any member names the successor to a restored device', async (t) => {
  const { clock, office, alice, bob, carol, dave, current } = await createMixedGroupWithAdmin(
    t,
    7256,
  )
  const restore = await backUpWithPositions(carol)
  await clock.pass(hourMs)
  bob.kill()
  office.retire('bob')
  await clock.pass(6 * dayMs)
  t.equal(dave.messenger.conversation(current(dave)).creator, alice.name)
  office.loseKeyPackages('carol')
  await restore()
  await clock.pass(2 * dayMs)
  t.equal(current(carol), current(dave))
})

t.test('a gap in a mailbox lets no member name a successor while the log answers', async (t) => {
  const { clock, alice, bob, carol, dave, key, current } = await createMixedGroupWithAdmin(t, 7257)
  const restore = await backUpWithPositions(carol)
  for (const one of [alice, bob]) one.kill()
  await restore()
  const other = await dave.messenger.createGroup('Club', ['carol'])
  await clock.pass(10_000)
  const forge = await takeOver(dave, other, { isPosted: true })
  for (let minutes = 0; minutes < 60; minutes += 5) {
    const { asked = [] } = (await carol.memory.get('doubts', key)) ?? {}
    const ids = [...asked, hexToBytes(key)].map(groupReplacedReceiptIdOf)
    await forge(carol, { kind: 'receipt', ids, knowsReactions: true })
    await clock.pass(hourMs / 12)
  }
  t.equal(carol.messenger.conversation(other)?.standing, 'open')
  t.equal(current(carol), key)
})

t.test("a creator is told if another member's successor ends her change of roles", async (t) => {
  const { clock, office, bob, carol } = await createMixedGroup(t, 7261)
  const sequencer = new Uint8Array(32).fill(201)
  office.setHomeNodes('bob', [sequencer])
  await clock.pass(dayMs)
  const key = await bob.messenger.createGroup('Club', ['alice', 'carol'])
  await clock.pass(hourMs)
  office.silentNodes.add(bytesToHex(sequencer))
  await bob.messenger.changeRoles(key, { promote: ['bob'] })
  await bob.messenger.close()
  await carol.messenger.invite(key, ['dave'])
  await clock.pass(2 * dayMs)
  await bob.open()
  await clock.pass(hourMs)
  t.equal(bob.messenger.conversation(bob.messenger.currentGroup(key)).creator, 'carol')
  t.strictSame(
    bob.warnings().filter((one) => one.includes('roles')),
    [
      "not-changed: The roles could not be changed: The group was recreated. Only 'carol', who created this group, can turn admins on.",
    ],
  )
})
