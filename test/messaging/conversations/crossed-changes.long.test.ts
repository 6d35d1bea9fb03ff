/** Tests repairs that cross another event: a holiday, a departure, a removal or a restore. */
import t from 'tap'
import {
  backUpWithPositions,
  countGapNotes,
  day,
  hour,
  minute,
  unreadTextsOf,
  whileLosing,
} from './gaps.js'
import { closeAtEnd, takeOver } from './hostile.js'
import { Device, openUser, register } from './people.js'
import { updateLeaf } from './three-members.js'
import { createWalks } from './walks.js'

t.test('a disappearing message does not make the rest of its answer expire', async (t) => {
  const { clock, alice, bob, phone, laptop, key } = await createWalks(t)
  for (const { messenger } of [bob, phone, laptop]) await messenger.close()
  await alice.messenger.sendGroup(key, 'Kept')
  await alice.messenger.setLifetime(key, 28 * day)
  await alice.messenger.sendGroup(key, 'Timed')
  await clock.pass(hour)
  await alice.messenger.close()
  for (const [days, device] of [
    [16, bob],
    [2, alice],
    [20, bob],
  ] as const) {
    await clock.pass(days * day)
    await device.open()
    await clock.pass(3 * hour)
    await device.messenger.close()
  }
  await bob.open()
  t.strictSame(await bob.texts(key), ['Kept'])
})

t.test('a member who leaves is told of the invitation that has not been made', async (t) => {
  const { world, clock, office, bob, key } = await createWalks(t)
  closeAtEnd(t, await openUser(world, 'dave'), await openUser(world, 'erin'))
  office.silent.add('alice')
  await bob.messenger.invite(key, ['dave'])
  await clock.pass(minute)
  await bob.messenger.invite(key, ['erin'])
  await bob.messenger.leave(key)
  await clock.pass(minute)
  t.strictSame(bob.warnings(), ["not-changed: 'erin' could not be added: You have left the group."])
})

t.test('a read receipt counts on a device that has missed the end of its group', async (t) => {
  const { clock, alice, bob, phone, laptop, key } = await createWalks(t)
  await phone.messenger.send('bob', 'Hello')
  const sent = await bob.messenger.sendGroup(key, 'Last words')
  await clock.pass(hour)
  await whileLosing(laptop, () => alice.messenger.remove(key, 'carol'))
  t.strictSame(await unreadTextsOf(laptop), ['Last words'])
  await phone.messenger.noteShown([sent.key])
  await clock.pass(hour)
  t.equal(laptop.messenger.conversation(key)?.standing, 'open')
  t.strictSame(await unreadTextsOf(laptop), [])
})

t.test('a restored device learns of a departure that no admin has committed', async (t) => {
  const { clock, alice, bob, phone, key } = await createWalks(t)
  await alice.messenger.close()
  const restore = await backUpWithPositions(phone)
  await bob.messenger.leave(key)
  await clock.pass(hour)
  await restore()
  await clock.pass(3 * hour)
  t.equal((await phone.messenger.history(key)).at(-1)?.note, 'left')
  const { deliveries = {} } = await phone.messenger.sendGroup(key, 'Without bob')
  t.strictSame(Object.keys(deliveries), ['alice'])
})

for (const hasLeafUpdate of [false, true]) {
  const title = "invitations do not wait for a retired creator's successor"
  t.test(hasLeafUpdate ? `${title}, or for a refused leaf update` : title, async (t) => {
    const { world, clock, office, alice, bob, phone, laptop, key } = await createWalks(t)
    const [dave, erin] = [await openUser(world, 'dave'), await openUser(world, 'erin')]
    closeAtEnd(t, dave, erin)
    for (const { messenger } of [alice, bob]) await messenger.close()
    office.retire('alice')
    if (hasLeafUpdate) {
      await t.rejects(updateLeaf(phone), /No update was made/)
      t.ok(await phone.memory.get('pendings', key), 'the update waits for the sequencer')
    }
    await phone.messenger.invite(key, ['dave'])
    await clock.pass(10 * minute)
    t.strictSame(laptop.messenger.conversation(key)?.members, ['alice', 'bob', 'dave'])
    await laptop.messenger.invite(key, ['erin'])
    await clock.pass(10 * minute)
    t.strictSame(phone.messenger.conversation(key)?.members, ['alice', 'bob', 'dave', 'erin'])
    await bob.open()
    await clock.pass(day)
    await bob.messenger.sendGroup(key, 'Hello')
    await clock.pass(hour)
    for (const reader of [phone, laptop, dave, erin])
      t.strictSame(await reader.texts(key), ['Hello'], reader.name)
  })
}

for (const isRetired of [false, true]) {
  const others = isRetired ? 'only a retired name' : 'nobody else'
  t.test(`a former member cannot leave a gap note in a group with ${others}`, async (t) => {
    const { clock, office, alice, bob, phone, laptop, key } = await createWalks(t)
    const sendAsBob = await takeOver(bob, key)
    await alice.messenger.remove(key, 'bob')
    if (isRetired) {
      for (const { messenger } of [phone, laptop]) await messenger.close()
      office.retire('carol')
    } else await alice.messenger.remove(key, 'carol')
    await clock.pass(day)
    await updateLeaf(alice, 6)
    await clock.pass(20 * day)
    await sendAsBob(alice, { kind: 'receipt', ids: [alice.world.random(16)] })
    await clock.pass(day)
    t.equal(await countGapNotes(alice, key), 0)
  })
}

t.test('a member who was removed while recovering may not request the time outside', async (t) => {
  const { world, clock, alice, bob, phone, key } = await createWalks(t)
  await bob.messenger.close()
  const recovered = new Device(world, 'bob')
  register(world, 'bob', [recovered], 2, bob.signer.publicKey)
  await alice.messenger.sendGroup(key, 'Meanwhile')
  await clock.pass(day)
  await alice.messenger.remove(key, 'bob')
  await clock.pass(day)
  await recovered.open()
  closeAtEnd(t, recovered)
  await alice.messenger.invite(key, ['bob'])
  await clock.pass(2 * hour)
  for (const { memory } of [alice, phone]) {
    const readers = (await memory.get('streams', key))?.readers.filter(({ name }) => name === 'bob')
    t.strictSame(
      readers?.map(({ listedAtMs }) => listedAtMs),
      [undefined],
    )
  }
})

t.test(
  'the note for a message of an old epoch does not wait for a laptop that was past it',
  async (t) => {
    const { world, clock, alice, bob, laptop, key, expectAllRead } = await createWalks(t)
    const sendAsBob = await takeOver(bob, key)
    for (let round = 0; round < 8; round++) {
      await alice.messenger.changeRoles(
        key,
        round % 2 ? { demote: ['carol'] } : { promote: ['carol'] },
      )
      await clock.pass(hour)
    }
    await expectAllRead('Hello', alice, laptop)
    await laptop.messenger.close()
    await clock.pass(3 * day)
    await sendAsBob(alice, { kind: 'receipt', ids: [world.random(16)] })
    await clock.pass(3 * hour)
    t.equal(await countGapNotes(alice, key), 1)
    await bob.open()
    await clock.pass(3 * hour)
    t.equal(await countGapNotes(alice, key), 0)
  },
)

t.test('the deletion of a group reaches a device that reads its own removal first', async (t) => {
  const { clock, office, bob, phone, laptop, key, expectAllRead } = await createWalks(t)
  await phone.messenger.send('bob', 'Hello')
  await expectAllRead('Private', bob, laptop)
  await laptop.messenger.close()
  await phone.messenger.deleteConversation(key)
  await clock.pass(hour)
  office.reverseQueue('carol', laptop.signer.publicKey)
  laptop.options = {
    openMailbox: (options) =>
      office.openMailbox({
        ...options,
        take: (one) => clock.sleep(5_000).then(() => options.take(one)),
      }),
  }
  await laptop.open()
  await clock.pass(hour)
  t.notOk((await laptop.memory.all('history')).some(({ text }) => text === 'Private'))
})

t.test('a deletion and an edit do not wait behind a large gap', async (t) => {
  const { clock, alice, bob } = await createWalks(t)
  const secret = await alice.messenger.send('bob', 'Secret')
  const typo = await alice.messenger.send('bob', 'Tpyo')
  await clock.pass(hour)
  await bob.messenger.close()
  await alice.messenger.deleteForAll(secret.key)
  await alice.messenger.edit(typo.key, 'Typo')
  for (let i = 0; i < 8; i++) {
    const missed = await alice.messenger.send('bob', 'This one is in the gap')
    await alice.messenger.edit(missed.key, 'So its edit can wait')
  }
  for (let i = 0; i < 50; i++) await alice.messenger.send('bob', `${i}`.padEnd(16_000, '.'))
  await clock.pass(20 * day)
  await bob.open()
  await clock.pass(2 * hour)
  const texts = await bob.texts('@alice')
  t.ok(texts.length < 50, 'the gap is still open')
  t.strictSame(
    texts.filter(({ length }) => length < 10),
    ['Typo'],
  )
})

t.test(
  'a later newcomer does not hide the gap of a member who was invited while away',
  async (t) => {
    const { world, clock, alice, bob, key, expectAllRead } = await createWalks(t)
    const [dave, erin] = [await openUser(world, 'dave'), await openUser(world, 'erin')]
    t.teardown(() => Promise.all([dave, erin].map(({ messenger }) => messenger.close())))
    await clock.pass(hour)
    await dave.messenger.close()
    await alice.messenger.invite(key, ['dave'])
    await clock.pass(hour)
    await expectAllRead('Expired', bob, alice)
    await alice.messenger.invite(key, ['erin'])
    await clock.pass(20 * day)
    await expectAllRead('Waiting', bob, alice)
    await bob.messenger.close()
    await dave.open()
    await clock.pass(hour)
    t.strictSame([await dave.texts(key), await countGapNotes(dave, key)], [['Waiting'], 1])
    await dave.messenger.acceptRequest(key)
    await bob.open()
    await clock.pass(3 * hour)
    t.strictSame(
      [await dave.texts(key), await countGapNotes(dave, key)],
      [['Expired', 'Waiting'], 0],
    )
  },
)

t.test('a name with two devices gets a second copy of a direct Welcome at once', async (t) => {
  const { clock, office, alice, laptop } = await createWalks(t)
  await laptop.messenger.close()
  for (const name of ['bob', 'carol']) {
    const known = office.registered(name)
    office.register({ ...known, sequence: 2, homeNodes: [...known.homeNodes, new Uint8Array(32)] })
    await alice.messenger.checkContact(name)
  }
  const { memory } = alice
  const copiesFor = new Set<string>()
  alice.memory = {
    ...memory,
    commit(changes) {
      for (const { put } of changes)
        if (put?.alreadyAt && put.wantsLongRetention) copiesFor.add(put.recipient)
      return memory.commit(changes)
    },
  }
  for (const name of ['bob', 'carol']) await alice.messenger.send(name, 'Hello')
  await clock.pass(minute)
  t.strictSame([...copiesFor], ['carol'])
})

t.test('a timer that came with an unaccepted key follows from another member', async (t) => {
  const { world, clock, alice, bob, phone, key, expectAllRead } = await createWalks(t)
  await expectAllRead('Hello', bob, alice, phone)
  register(world, 'bob', [bob], 2, new Device(world, 'bob').signer.publicKey)
  for (const { messenger } of [alice, phone]) await messenger.checkContact('bob')
  await alice.messenger.accept('bob')
  await bob.messenger.setLifetime(key, day)
  await clock.pass(minute)
  await bob.messenger.close()
  await phone.messenger.accept('bob')
  await clock.pass(2 * hour)
  t.equal(phone.messenger.conversation(key)?.lifetimeMs, day)
})

t.test('a restored admin who repeats her lost leaf update is added again at once', async (t) => {
  const { clock, alice, bob, key } = await createWalks(t)
  await alice.messenger.close()
  const group = await alice.memory.get('groups', key)
  if (group === undefined) throw new Error('No group.')
  const leafUpdate = { dueAtMs: clock.nowMs() + hour, isReady: true }
  await alice.memory.commit([{ table: 'groups', put: { ...group, leafUpdate } }])
  await alice.open()
  const restore = await backUpWithPositions(alice)
  await clock.pass(3 * hour)
  t.ok(((await alice.memory.get('groups', key))?.epoch ?? 0) > group.epoch, 'she has committed')
  await bob.messenger.sendGroup(key, 'Hello')
  await clock.pass(hour)
  await restore()
  await clock.pass(3 * hour)
  t.strictSame(await alice.texts(key), ['Hello'])
})
