/** Tests members who return to a group with a released client after its sequencer has gone. */

import t, { type Test } from 'tap'
import { ClientError } from '../../../client/core/errors.js'
import { groupReplacedReceiptIdOf } from '../../../client/messaging/legacy/missed-successors.js'
import { keptUpdatesMax } from '../../../client/messaging/runtime/limits.js'
import { bytesToHex } from '../../../proto/basics/bytes.js'
import { countGapNotes, unreadTextsOf } from './gaps.js'
import { takeOver } from './hostile.js'
import { createMixedGroup } from './mixed-group.js'
import { createWorld, openDevices } from './people.js'
import { closeAll, createGroupOfThree, notesOf, updateLeaf } from './three-members.js'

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

/** Makes many commits and then a message, while Carol is away. */
async function missedByCarol(t: Test, seed: number, commits: number) {
  const group = await createMixedGroup(t, seed)
  const { clock, bob, carol, key } = group
  await carol.messenger.close()
  for (let i = 0; i < commits; i++) {
    await (i % 2 ? bob.messenger.remove(key, 'dave') : bob.messenger.invite(key, ['dave']))
    await clock.pass(60_000)
  }
  await bob.messenger.sendGroup(key, 'Last')
  await clock.pass(hourMs)
  return group
}

t.test(
  'a returning member gets the expired messages of a replaced group after many commits',
  async (t) => {
    const { clock, office, bob, carol, key, current } = await missedByCarol(t, 5034, 20)
    await clock.pass(15 * dayMs)
    office.silent.add('alice')
    await bob.messenger.invite(key, ['dave'])
    await clock.pass(2 * dayMs)
    t.not(current(bob), key)
    await carol.open()
    await clock.pass(3 * hourMs)
    t.equal((await carol.texts(current(bob))).at(-1), 'Last')
  },
)

t.test('a member who has missed more commits than are kept sees a note', async (t) => {
  const { clock, office, bob, carol, key, current } = await missedByCarol(
    t,
    5035,
    keptUpdatesMax + 2,
  )
  await clock.pass(15 * dayMs)
  office.silent.add('alice')
  await bob.messenger.invite(key, ['dave'])
  await clock.pass(2 * dayMs)
  await carol.open()
  await clock.pass(3 * hourMs)
  t.not(current(carol), key)
  t.equal(await countGapNotes(carol, current(bob)), 1)
})

t.test('a returning member who writes does not wait a day for a silent sequencer', async (t) => {
  const { clock, office, alice, bob, carol, key } = await createMixedGroup(t, 5074)
  await clock.pass(dayMs)
  await carol.messenger.close()
  await updateLeaf(bob, 7)
  await alice.messenger.sendGroup(key, 'Expired')
  await clock.pass(15 * dayMs)
  await bob.messenger.sendGroup(key, 'Waiting')
  await clock.pass(hourMs)
  office.silent.add('alice')
  await carol.open()
  await clock.pass(hourMs / 6)
  await carol.messenger.sendGroup(key, 'I am back')
  await clock.pass(2 * hourMs)
  t.equal((await bob.texts(key)).at(-1), 'I am back')
  t.ok((await carol.texts(key)).includes('Waiting'))
})

t.test('a returning member follows 40 commits while the sequencer is silent', async (t) => {
  const { clock, office, carol, key } = await missedByCarol(t, 5071, 40)
  office.silent.add('alice')
  await carol.open()
  await clock.pass(hourMs)
  t.equal((await carol.texts(key)).at(-1), 'Last')
})

t.test('a member who has been behind for days finds a new successor within minutes', async (t) => {
  const { clock, office, bob, carol, key, current } = await missedByCarol(t, 5073, 2)
  await clock.pass(15 * dayMs)
  await bob.messenger.sendGroup(key, 'Waiting')
  await clock.pass(hourMs)
  office.silent.add('alice')
  await carol.open()
  await clock.pass(30 * hourMs)
  t.equal(current(bob), key)
  await bob.messenger.invite(key, ['dave'])
  for (let i = 0; i < 600 && current(bob) === key; i++) await clock.pass(hourMs / 12)
  await clock.pass(hourMs / 4)
  t.not(current(bob), key)
  t.equal(current(carol), current(bob))
})

t.test("a user's other device supplies the expired messages of a released client", async (t) => {
  const { place, clock, office, alice, key } = await createMixedGroup(t, 5035)
  office.keepCommitLog()
  const [phone, laptop] = await openDevices(place, 'erin', 2)
  t.teardown(() => closeAll([phone, laptop]))
  await alice.messenger.invite(key, ['erin'])
  await clock.pass(hourMs)
  await phone.messenger.acceptRequest(key)
  const sent = []
  for (const text of ['Kept', 'Edited', 'Deleted'])
    sent.push(await alice.messenger.sendGroup(key, text))
  await clock.pass(2 * hourMs)
  await laptop.messenger.close()
  await alice.messenger.edit(sent[1].key, 'Changed')
  await alice.messenger.deleteForAll(sent[2].key)
  await alice.messenger.sendGroup(key, 'Missed')
  await clock.pass(15 * dayMs)
  await laptop.open()
  await clock.pass(hourMs)
  for (const one of [phone, laptop])
    t.strictSame(await one.texts(key), ['Kept', 'Changed', 'Missed'])
})

t.test(
  'a removed member cannot rename a group with a released client through an absent device',
  async (t) => {
    const { clock, office, alice, bob, carol, key } = await createMixedGroup(t, 5060)
    office.placesKnownMs = 400 * dayMs
    await bob.messenger.close()
    const forge = await takeOver(carol, key, { isPosted: true })
    await alice.messenger.invite(key, ['dave'])
    await clock.pass(hourMs)
    await alice.messenger.remove(key, 'carol')
    await clock.pass(17 * dayMs)
    await forge(bob, { kind: 'group-note', note: 'renamed', text: 'Forged' })
    await alice.messenger.setLifetime(key, 28 * dayMs)
    await alice.messenger.sendGroup(key, 'Later')
    await clock.pass(hourMs)
    await bob.open()
    await clock.pass(5 * 60_000)
    const { title, lifetimeMs, members } = bob.messenger.conversation(key)
    t.strictSame(
      [title, lifetimeMs, members],
      [alice.messenger.conversation(key).title, 28 * dayMs, ['alice', 'dave']],
    )
    t.equal((await bob.texts(key)).at(-1), 'Later')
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

t.test('a returning member catches up before she resends a message', async (t) => {
  const { clock, office, bob, carol, key } = await createMixedGroup(t, 5081)
  office.keepCommitLog()
  await bob.messenger.close()
  await carol.messenger.sendGroup(key, 'Missed')
  await clock.pass(60_000)
  await carol.messenger.close()
  await clock.pass(15 * dayMs)
  await bob.open()
  await clock.pass(dayMs)
  await updateLeaf(bob, 7)
  await clock.pass(40 * dayMs)
  const { memory } = carol
  const epochs = new Set()
  carol.memory = {
    ...memory,
    commit(changes) {
      for (const { table, put } of changes)
        if (table === 'outbox' && put?.timesAgain) epochs.add(put.epoch)
      return memory.commit(changes)
    },
  }
  const { epoch } = await bob.memory.get('groups', key)
  await carol.open()
  await clock.pass(5 * 60_000)
  t.ok(epochs.size > 0 && Math.min(...epochs) >= epoch, `resent in ${[...epochs]} of ${epoch}`)
  t.ok((await bob.texts(key)).includes('Missed'))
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

t.test('a returning member finds a successor whose title she has missed', async (t) => {
  const { clock, office, bob, carol, key, current } = await missedByCarol(t, 5033, 1)
  await bob.messenger.rename(key, 'Renamed')
  await clock.pass(15 * dayMs)
  await bob.messenger.sendGroup(key, 'Behind the commit')
  office.silent.add('alice')
  await bob.messenger.remove(key, 'dave')
  await clock.pass(2 * dayMs)
  t.not(current(bob), key)
  await carol.open()
  await clock.pass(hourMs / 4)
  t.equal(current(carol), current(bob))
})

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

t.test(
  'members repeat a removal for a returning device while the sequencer is silent',
  async (t) => {
    const { clock, office, bob, carol, dave, key, current, membersAt } = await createMixedGroup(
      t,
      6685,
    )
    await bob.messenger.invite(key, ['dave'])
    await clock.pass(2 * hourMs)
    await carol.messenger.close()
    await bob.messenger.remove(key, 'dave')
    await clock.pass(hourMs)
    await bob.messenger.sendGroup(key, 'Missed')
    await clock.pass(15 * dayMs)
    await bob.messenger.sendGroup(key, 'Waiting')
    await clock.pass(hourMs)
    office.silent.add('alice')
    await carol.open()
    await clock.pass(dayMs + 3 * hourMs)
    t.strictSame((await carol.texts(key)).slice(-2), ['Missed', 'Waiting'])
    t.strictSame(membersAt(carol), ['alice', 'bob'])
    const removal = await carol.memory.get(
      'returns',
      `${key}/removed/${bytesToHex(dave.signer.publicKey)}`,
    )
    t.equal(removal.isUndated, true)
    office.silent.clear()
    await clock.pass(2 * hourMs)
    await carol.messenger.sendGroup(key, 'Back')
    await clock.pass(hourMs)
    t.equal(current(bob), key)
    t.equal((await bob.texts(key)).at(-1), 'Back')
  },
)
