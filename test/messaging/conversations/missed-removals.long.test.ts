/** Tests that a removed member cannot change a group through a device that was away during the removal. */
import t from 'tap'
import { pendingChangeRowKey } from '../../../client/messaging/membership/pending-changes.js'
import { day, hour, minute } from './gaps.js'
import { forgeCommit, takeOver } from './hostile.js'
import { createWalks, settings } from './walks.js'

for (const hasCommit of [false, true]) {
  t.test(
    `a removed admin changes nothing through an absent device, ${hasCommit ? 'with' : 'without'} a rival commit`,
    async (t) => {
      const { clock, alice, bob, phone, laptop, key, expectAllRead } = await createWalks(t)
      await alice.messenger.changeRoles(key, { promote: ['bob'] })
      await clock.pass(hour)
      for (const { messenger } of [phone, laptop]) await messenger.close()
      const forge = await takeOver(bob, key, { isPosted: true })
      await alice.messenger.remove(key, 'bob')
      await clock.pass(20 * day)
      const { random } = phone.world
      const nowMs = clock.nowMs()
      const lifetime = { seconds: 3_600, setAtMs: nowMs }
      await forge(phone, { kind: 'group-note', note: 'renamed', text: 'Forged' })
      await forge(phone, { kind: 'text', id: random(16), text: 'Timed', sentAtMs: nowMs, lifetime })
      await forge(phone, { kind: 'group-note', note: 'removed', text: '', name: 'alice' })
      await forge(phone, { kind: 'group-note', note: 'left', text: '' })
      if (hasCommit) await forgeCommit(bob, key, [], { isPosted: true })
      await phone.open()
      await clock.pass(3 * day)
      for (const { messenger } of [alice, phone]) {
        const { title, lifetimeMs } = messenger.conversation(key) ?? {}
        t.strictSame([title, lifetimeMs], ['Walks', 0])
      }
      const timed = (await phone.messenger.history(key)).find(({ text }) => text === 'Timed')
      t.equal(timed?.isAfterRemoval, true)
      await expectAllRead('Still here', phone, alice)
    },
  )
}

for (const isRemoved of [false, true]) {
  t.test(
    `a returning ${isRemoved ? 'removed ' : ''}member gets the changes in the mailbox`,
    async (t) => {
      const { clock, alice, bob, phone, laptop, key, changeSettings } = await createWalks(t)
      await bob.messenger.close()
      await clock.pass(20 * day)
      await changeSettings(alice)
      await alice.messenger.sendGroup(key, 'Timed')
      await clock.pass(hour)
      if (isRemoved) await alice.messenger.remove(key, 'bob')
      await clock.pass(hour)
      for (const { messenger } of [alice, phone, laptop]) await messenger.close()
      await bob.open()
      await clock.pass(2 * minute)
      const { title, lifetimeMs, standing } = bob.messenger.conversation(key) ?? {}
      t.strictSame({ title, lifetimeMs }, settings)
      t.equal(standing, isRemoved ? 'removed' : 'open')
      t.strictSame(await bob.texts(key), ['Timed'])
    },
  )
}

t.test(
  'a returning member applies a deletion by an admin who has stepped down since',
  async (t) => {
    const { clock, alice, bob, phone, laptop, key } = await createWalks(t)
    const sent = await phone.messenger.sendGroup(key, 'Spam')
    await clock.pass(hour)
    await bob.messenger.close()
    await clock.pass(13 * day)
    await alice.messenger.deleteForAll(sent.key)
    await clock.pass(hour)
    await alice.messenger.changeRoles(key, { promote: ['carol'], demote: ['alice'] })
    await clock.pass(hour)
    for (const { messenger } of [alice, phone, laptop]) await messenger.close()
    await bob.open()
    await clock.pass(2 * minute)
    t.strictSame(bob.messenger.conversation(key)?.roles?.admins, ['carol'])
    t.strictSame(await bob.texts(key), [])
  },
)

t.test(
  'a returning device honours a removal that was announced hours before its commit',
  async (t) => {
    const { clock, office, alice, bob, phone, laptop, key } = await createWalks(t)
    for (const { messenger } of [phone, laptop]) await messenger.close()
    await clock.pass(20 * day)
    await alice.messenger.changeRoles(key, { allow: ['rename'] })
    await clock.pass(hour)
    const forge = await takeOver(bob, key, { isPosted: true })
    office.silent.add('alice')
    await alice.messenger.remove(key, 'bob')
    await clock.pass(hour)
    await forge(phone, { kind: 'group-note', note: 'renamed', text: 'Forged' })
    await clock.pass(hour)
    office.silent.clear()
    await clock.pass(day)
    await phone.open()
    await clock.pass(hour)
    const { title, members } = phone.messenger.conversation(key) ?? {}
    t.strictSame([title, members], ['Walks', ['alice']])
  },
)

t.test(
  'a forbidden commit in the log does not end the wait for the removal behind it',
  async (t) => {
    const { clock, alice, bob, phone, laptop, key } = await createWalks(t)
    await alice.messenger.changeRoles(key, { allow: ['rename'] })
    await clock.pass(hour)
    for (const { messenger } of [phone, laptop]) await messenger.close()
    const forge = await takeOver(bob, key, { isPosted: true })
    const claim = { admins: ['alice', 'bob'], rights: [], isFirst: false, requests: [] }
    await forgeCommit(bob, key, [], { claim, isPosted: true })
    await clock.pass(hour)
    await alice.messenger.remove(key, 'bob')
    await clock.pass(20 * day)
    await forge(phone, { kind: 'group-note', note: 'renamed', text: 'Forged' })
    await phone.open()
    await clock.pass(hour)
    const { title, members } = phone.messenger.conversation(key) ?? {}
    t.strictSame([title, members], ['Walks', ['alice']])
  },
)

t.test(
  'a device that has missed the leave note of the admin does not accuse her successor',
  async (t) => {
    const { clock, office, alice, bob, phone, laptop, key, expectAllRead } = await createWalks(t)
    office.keepsWelcomes = false
    for (const { messenger } of [bob, phone, laptop]) await messenger.close()
    await alice.messenger.leave(key)
    await clock.pass(hour)
    await alice.messenger.close()
    await clock.pass(10 * day)
    await bob.open()
    await clock.pass(10 * day)
    await phone.open()
    await clock.pass(2 * day)
    t.strictSame(
      phone.warnings().filter((one) => one.startsWith('change-undone')),
      [],
    )
    t.strictSame(phone.messenger.conversation(key)?.roles?.admins, ['bob'])
    await expectAllRead('Back', phone, bob)
  },
)

t.test('a returning device marks what a member has written after his removal', async (t) => {
  const { clock, alice, bob, phone, laptop, key, expectAllRead } = await createWalks(t)
  await expectAllRead('Before', bob, phone)
  for (const { messenger } of [phone, laptop]) await messenger.close()
  const forge = await takeOver(bob, key, { isPosted: true })
  const write = (text: string) =>
    forge(phone, { kind: 'text', id: phone.world.random(16), text, sentAtMs: clock.nowMs() })
  await alice.messenger.remove(key, 'bob')
  await clock.pass(20 * day)
  await write('Read before the log')
  await forge(phone, { kind: 'group-note', note: 'renamed', text: 'Forged' })
  await write('Read after the log')
  await clock.pass(day)
  await phone.open()
  await clock.pass(hour)
  const texts = (await phone.messenger.history(key)).filter(({ kind }) => kind === 'text')
  t.strictSame(Object.fromEntries(texts.map((one) => [one.text, one.isAfterRemoval === true])), {
    Before: false,
    'Read before the log': true,
    'Read after the log': true,
  })
})

t.test('a returning device does not mark what a member wrote before his removal', async (t) => {
  const { clock, alice, bob, phone, laptop, key, expectAllRead } = await createWalks(t)
  for (const { messenger } of [phone, laptop]) await messenger.close()
  await alice.messenger.changeRoles(key, { restrict: ['rename'] })
  await clock.pass(20 * day)
  await expectAllRead('Before', bob, alice)
  await alice.messenger.remove(key, 'bob')
  await clock.pass(day)
  await phone.open()
  await clock.pass(hour)
  const texts = (await phone.messenger.history(key)).filter(({ kind }) => kind === 'text')
  t.strictSame(
    texts.map(({ text, isAfterRemoval }) => [text, isAfterRemoval]),
    [['Before', undefined]],
  )
})

t.test('a removed member does not overtake an announcement that waits for a lookup', async (t) => {
  const { clock, office, alice, bob, phone, laptop, key, expectAllRead } = await createWalks(t)
  await bob.messenger.send('carol', 'Hello')
  await expectAllRead('Before', bob, phone)
  for (const { messenger } of [phone, laptop]) await messenger.close()
  const forge = await takeOver(bob, key, { isPosted: true })
  office.silent.add('alice')
  await alice.messenger.remove(key, 'bob')
  await clock.pass(hour)
  await forge(phone, {
    kind: 'text',
    id: phone.world.random(16),
    text: 'Late',
    sentAtMs: clock.nowMs(),
  })
  office.faults = { ...office.faults, delayMsMax: 3_000 }
  await phone.open()
  await clock.pass(hour)
  t.strictSame(await phone.texts(key), ['Before'])
})

t.test('a returning device follows the takeover of a device that was replaced since', async (t) => {
  const { clock, alice, bob, phone, laptop, key, addDevice, expectAllRead } = await createWalks(t)
  await expectAllRead('Hello', bob, phone)
  await laptop.messenger.close()
  await clock.pass(day)
  await alice.messenger.leave(key)
  await clock.pass(day)
  await bob.messenger.close()
  const fresh = await addDevice('bob')
  await clock.pass(20 * day)
  await expectAllRead('Waiting', fresh, phone)
  for (const { messenger } of [alice, phone, fresh]) await messenger.close()
  await laptop.open()
  await clock.pass(2 * minute)
  t.strictSame(await laptop.texts(key), ['Hello', 'Waiting'])
})

t.test('a departure keeps its time if its commit follows more than 30 days later', async (t) => {
  const { clock, alice, bob, phone, key } = await createWalks(t)
  await alice.messenger.close()
  await bob.messenger.leave(key)
  await clock.pass(hour)
  const leftAtMs = clock.nowMs()
  await bob.messenger.close()
  await clock.pass(31 * day)
  const { memory } = phone
  const timesMs = []
  await phone.messenger.close()
  phone.memory = {
    ...memory,
    commit(changes) {
      for (const { put } of changes) if (put?.key.includes('/removed/')) timesMs.push(put.atMs)
      return memory.commit(changes)
    },
  }
  await phone.open()
  await alice.open()
  await clock.pass(day)
  const { members } = await memory.get('groups', key)
  t.notOk(
    members.some(({ name }) => name === 'bob'),
    'the commit has arrived',
  )
  t.ok(
    timesMs.length > 0 && Math.max(...timesMs) < leftAtMs,
    'nothing that he has sent since counts',
  )
})

t.test('a removed device that keeps running does not invite a member again', async (t) => {
  const { clock, alice, bob, phone, laptop, key, addDevice, expectAllRead } = await createWalks(t)
  for (const { messenger } of [bob, phone, laptop]) await messenger.close()
  const replacement = await addDevice('alice')
  await clock.pass(day)
  await alice.messenger.close()
  // The old device gets no more receipts, so it takes bob for a member who has never joined.
  const change = { group: key, want: 'renew', name: 'bob', deviceKey: bob.signer.publicKey }
  const put = {
    ...change,
    key: pendingChangeRowKey(key, change),
    shelf: key,
    attempts: 0,
    dueAtMs: 0,
  }
  await alice.memory.commit([{ table: 'wishes', put }])
  await alice.open()
  await clock.pass(hour)
  await alice.messenger.close()
  await bob.open()
  await clock.pass(day)
  await expectAllRead('Still here', bob, replacement)
})

t.test('a member who left while we were away is not shown as removed', async (t) => {
  const { clock, bob, phone, laptop, key, addDevice } = await createWalks(t)
  for (const { messenger } of [phone, laptop]) await messenger.close()
  const tablet = await addDevice('bob', bob)
  await clock.pass(day)
  await tablet.messenger.leave(key)
  await clock.pass(day)
  for (const { messenger } of [bob, tablet]) await messenger.close()
  await addDevice('bob')
  await clock.pass(day)
  await phone.open()
  await clock.pass(day)
  const notes = (await phone.messenger.history(key)).filter(
    ({ note }) => note === 'left' || note === 'removed',
  )
  t.strictSame(
    notes.map(({ sender, note }) => `${sender} ${note}`),
    ['bob left'],
  )
})

for (const commits of [1, 3])
  t.test(
    `a removed member does not overtake a removal that waits behind ${commits} commits`,
    async (t) => {
      const { clock, office, alice, bob, phone, laptop, key, expectAllRead } = await createWalks(t)
      await expectAllRead('Before', bob, phone)
      await alice.messenger.changeRoles(key, { promote: ['bob'] })
      await clock.pass(hour)
      for (const { messenger } of [phone, laptop]) await messenger.close()
      const forge = await takeOver(bob, key, { isPosted: true })
      await alice.messenger.rename(key, 'Hikes')
      for (let i = 0; i < commits; i++) {
        await alice.messenger.changeRoles(key, { [i % 2 ? 'demote' : 'promote']: ['carol'] })
        await clock.pass(minute)
      }
      await alice.messenger.remove(key, 'bob')
      await clock.pass(hour)
      await forge(phone, { kind: 'group-note', note: 'renamed', text: 'Forged' })
      await forge(phone, {
        kind: 'text',
        id: phone.world.random(16),
        text: 'Late',
        sentAtMs: clock.nowMs(),
      })
      office.faults = { ...office.faults, delayMsMax: 3_000 }
      await phone.open()
      await clock.pass(hour)
      t.equal(phone.messenger.conversation(key).title, 'Hikes')
      t.strictSame(await phone.texts(key), ['Before'])
    },
  )

for (const note of ['left', 'removed'])
  t.test(`a leave note that arrives after the commit is shown as ${note}`, async (t) => {
    const { clock, alice, bob, phone, key } = await createWalks(t)
    const send = await takeOver(bob, key)
    const leaveNote = { kind: 'group-note', note: 'left', text: '' } as const
    await (note === 'left' ? send(alice, leaveNote) : alice.messenger.remove(key, 'bob'))
    await clock.pass(5 * minute)
    t.strictSame(phone.messenger.conversation(key).members, ['alice'])
    await send(phone, leaveNote)
    t.equal((await phone.messenger.history(key)).at(-1).note, note)
  })

t.test('a removed member does not delete his messages on an absent device', async (t) => {
  const { clock, alice, bob, phone, laptop, key } = await createWalks(t)
  const sent = await bob.messenger.sendGroup(key, 'Evidence')
  await clock.pass(hour)
  for (const { messenger } of [phone, laptop]) await messenger.close()
  const forge = await takeOver(bob, key, { isPosted: true })
  await alice.messenger.remove(key, 'bob')
  await clock.pass(20 * day)
  const { id } = await alice.memory.get('history', sent.key)
  await forge(phone, { kind: 'deletion', id: phone.world.random(16), of: id })
  await phone.open()
  await clock.pass(hour)
  t.strictSame(await phone.texts(key), ['Evidence'])
})

t.test(
  'a returning device applies a deletion from just before its author was removed',
  async (t) => {
    const { clock, alice, bob, phone, laptop, key } = await createWalks(t)
    const sent = await bob.messenger.sendGroup(key, 'Regretted')
    await clock.pass(hour)
    for (const { messenger } of [phone, laptop]) await messenger.close()
    await clock.pass(20 * day)
    await bob.messenger.deleteForAll(sent.key)
    await clock.pass(minute)
    await alice.messenger.remove(key, 'bob')
    await clock.pass(day)
    await phone.open()
    await clock.pass(minute)
    t.strictSame(await phone.texts(key), [])
  },
)
