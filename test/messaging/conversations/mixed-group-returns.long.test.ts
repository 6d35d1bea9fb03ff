/** Tests how a returning member gets the missed commits and messages of a group with a released client. */

import t, { type Test } from 'tap'
import { keptUpdatesMax } from '../../../client/messaging/runtime/limits.js'
import { bytesToHex } from '../../../proto/basics/bytes.js'
import { countGapNotes } from './gaps.js'
import { closeAtEnd, takeOver } from './hostile.js'
import { createMixedGroup } from './mixed-group.js'
import { createWorld, openDevices, openUser } from './people.js'
import { loadReleasedMessenger, openReleasedDevices } from './released-messenger.js'
import { closeAll, updateLeaf } from './three-members.js'

const [hourMs, dayMs] = [3_600_000, 86_400_000]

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

t.test(
  'a member who has missed more commits than are kept gets the messages and a note',
  async (t) => {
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
    t.strictSame(await carol.texts(current(bob)), ['Hello', 'Hello', 'Hello', 'Last'])
    t.equal(await countGapNotes(carol, current(bob)), 1, 'the older client resends nothing')
  },
)

t.test('an author who returns later still supplies a member who cannot catch up', async (t) => {
  const { place, clock, office, bob, carol, dave, key, current } = await createMixedGroup(t, 5036)
  await bob.messenger.invite(key, ['dave'])
  await clock.pass(hourMs)
  await dave.messenger.acceptRequest(key)
  await carol.messenger.deleteForMe(
    (await carol.messenger.history(key))
      .filter(({ sender, text }) => sender === 'bob' && text === 'Hello')
      .map((one) => one.key),
  )
  await carol.messenger.close()
  await openUser(place, 'erin').then(({ messenger }) => messenger.close())
  for (let i = 0; i < keptUpdatesMax + 2; i++) {
    await (i % 2 ? bob.messenger.remove(key, 'erin') : bob.messenger.invite(key, ['erin']))
    await clock.pass(60_000)
  }
  await dave.messenger.sendGroup(key, 'From dave')
  await clock.pass(15 * dayMs)
  office.silent.add('alice')
  await bob.messenger.remove(key, 'alice')
  await clock.pass(2 * dayMs)
  await dave.messenger.close()
  await carol.open()
  await clock.pass(20 * dayMs)
  t.not(current(carol), key)
  await dave.open()
  await clock.pass(14 * dayMs)
  t.strictSame(await carol.texts(current(bob)), ['Hello', 'Hello', 'From dave'])
})

for (const commits of [1, 2]) {
  t.test(
    `a member on a fork of ${commits} commits gets the messages of a replaced group`,
    async (t) => {
      const { place, clock, office, bob, carol, key, current } = await createMixedGroup(t, 5037)
      await openUser(place, 'erin').then(({ messenger }) => messenger.close())
      const forgetSlots = office.backUpSlots()
      for (const name of ['alice', 'bob', 'erin']) office.swallowed.add(name)
      await bob.messenger.close()
      await carol.messenger.invite(key, ['erin'])
      await clock.pass(60_000)
      if (commits > 1) await carol.messenger.remove(key, 'erin')
      await clock.pass(60_000)
      await carol.messenger.close()
      office.swallowed.clear()
      forgetSlots()
      await bob.open()
      await bob.messenger.invite(key, ['dave'])
      await clock.pass(hourMs)
      await bob.messenger.sendGroup(key, 'Last')
      await clock.pass(15 * dayMs)
      office.silent.add('alice')
      await bob.messenger.remove(key, 'dave')
      await clock.pass(2 * dayMs)
      t.not(current(bob), key)
      await carol.open()
      await clock.pass(3 * dayMs)
      t.equal(current(carol), current(bob))
      t.strictSame(await carol.texts(current(bob)), ['Hello', 'Hello', 'Hello', 'Last'])
    },
  )
}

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
    await clock.pass(2 * hourMs)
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

/** Lets Carol return while the sequencer is silent. Dave's invitation has expired in her mailbox, and a message waits there. */
async function returnBehindInvitation(t: Test, seed: number) {
  const group = await createMixedGroup(t, seed)
  const { clock, office, alice, bob, carol, dave, key } = group
  office.keepCommitLog()
  await carol.messenger.close()
  await bob.messenger.invite(key, ['dave'])
  await clock.pass(hourMs)
  await dave.messenger.acceptRequest(key)
  await clock.pass(15 * dayMs)
  await alice.messenger.sendGroup(key, 'Waiting')
  await clock.pass(hourMs)
  office.silent.add('alice')
  await carol.open()
  return group
}

t.test('a message reaches the member whom a repeated commit adds', async (t) => {
  const { clock, carol, dave, key, current } = await returnBehindInvitation(t, 6695)
  await clock.pass(60_000)
  await carol.messenger.sendGroup(key, 'Back')
  await clock.pass(6 * hourMs)
  t.strictSame(await dave.texts(current(dave)), ['Waiting', 'Back'])
})

t.test('a returning device does not ask a released client during a short outage', async (t) => {
  const { clock, office, alice, bob, carol, key } = await returnBehindInvitation(t, 6696)
  await bob.messenger.close()
  await clock.pass(6 * hourMs)
  t.strictSame(
    (await alice.memory.all('wishes')).filter(({ want }) => want === 'renew'),
    [],
  )
  office.silent.clear()
  await clock.pass(6 * hourMs)
  t.equal((await carol.texts(key)).at(-1), 'Waiting')
})

t.test('members repeat commits from before a time without released clients', async (t) => {
  const { clock, office, bob, carol, key, current, membersAt } = await missedByCarol(t, 6701, 2)
  await bob.messenger.remove(key, 'alice')
  await clock.pass(hourMs)
  await updateLeaf(bob, 2)
  await bob.messenger.invite(key, ['alice'])
  await clock.pass(hourMs)
  await bob.messenger.sendGroup(key, 'Missed')
  await clock.pass(15 * dayMs)
  office.silent.add('alice')
  await carol.open()
  await clock.pass(3 * hourMs)
  t.strictSame((await carol.texts(key)).slice(-2), ['Last', 'Missed'])
  t.strictSame([current(carol), membersAt(carol)], [key, ['alice', 'bob']])
})

t.test('no commits are kept long after the last released client has gone', async (t) => {
  const { clock, bob, key } = await createMixedGroup(t, 6702)
  await bob.messenger.remove(key, 'alice')
  await clock.pass(hourMs)
  const countKept = async () =>
    (await bob.memory.all('returns')).filter((row) => row.key.includes('/update/')).length
  await updateLeaf(bob, keptUpdatesMax - 1)
  t.equal(await countKept(), keptUpdatesMax)
  await updateLeaf(bob)
  t.equal(await countKept(), 0)
})

t.test('a member who must be added again waits only a day for a silent sequencer', async (t) => {
  const { clock, office, bob, carol, current } = await missedByCarol(t, 6703, keptUpdatesMax + 2)
  await clock.pass(15 * dayMs)
  office.silent.add('alice')
  await carol.open()
  await clock.pass(30 * hourMs)
  await bob.messenger.sendGroup(current(bob), 'Welcome back')
  await clock.pass(hourMs)
  t.equal((await carol.texts(current(carol))).at(-1), 'Welcome back')
})

t.test(
  'a returning device asks again in a direct chat if recent commits are missing too',
  async (t) => {
    const place = createWorld(7308)
    const { clock, office } = place
    const [phone, laptop] = await openDevices(place, 'alice', 2)
    const [bob] = await openReleasedDevices(place, 'bob', await loadReleasedMessenger('cc07c4f'))
    closeAtEnd(t, phone, laptop, bob)
    await phone.messenger.send('bob', 'Hello')
    await clock.pass(hourMs)
    await laptop.messenger.close()
    await updateLeaf(phone, 2)
    await clock.pass(20 * dayMs)
    office.swallowed.add('alice')
    await updateLeaf(phone, 5)
    office.swallowed.clear()
    await phone.messenger.send('bob', 'Later')
    await clock.pass(hourMs)
    office.silent.add('alice')
    await laptop.open()
    await clock.pass(dayMs + 4 * hourMs)
    t.strictSame(await laptop.texts('@bob'), ['Hello', 'Later'])
  },
)
