/** Tests how a restored device finds a chat that began after its copy, with somebody whom it knows from no other chat. */
import t from 'tap'
import { backUpWithPositions, day, hour, minute } from './gaps.js'
import { closeAtEnd, takeOver } from './hostile.js'
import { createWorld, Device, openUser, register } from './people.js'
import { createWalks } from './walks.js'

async function createBackedUpUser(seed: number) {
  const world = createWorld(seed)
  const { office, clock } = world
  const [alice, bob] = [await openUser(world, 'alice'), await openUser(world, 'bob')]
  await clock.pass(hour)
  const putBack = await backUpWithPositions(bob)
  const restore = (state: { hasGap: boolean }) => clock.pass(day).then(() => putBack(state))
  return { office, clock, alice, bob, restore }
}

t.test('the next message brings back a direct chat, and then its earlier messages', async (t) => {
  const { clock, alice, bob, restore } = await createBackedUpUser(1)
  await alice.messenger.send('bob', 'one')
  await restore({ hasGap: true })
  await alice.messenger.send('bob', 'two')
  await clock.pass(5 * minute)
  t.strictSame(await bob.texts('@alice'), ['two'])
  await bob.messenger.acceptRequest('@alice')
  await clock.pass(3 * hour)
  t.strictSame(await bob.texts('@alice'), ['one', 'two'])
})

t.test('a repeated message brings back a group', async (t) => {
  const { clock, alice, bob, restore } = await createBackedUpUser(2)
  const key = await alice.messenger.createGroup('Walks', ['bob'], { hasAdmins: true })
  await alice.messenger.sendGroup(key, 'one')
  await restore({ hasGap: true })
  await alice.messenger.sendGroup(key, 'two')
  await clock.pass(2 * day)
  t.ok((await bob.texts(key)).includes('two'))
})

for (const isBlocked of [true, false]) {
  t.test(
    `a device does not write to the named sender ${isBlocked ? 'who is blocked' : 'without a sign of loss'}`,
    async (t) => {
      const { office, clock, alice, bob, restore } = await createBackedUpUser(3)
      await alice.messenger.send('bob', 'one')
      await restore({ hasGap: isBlocked })
      if (isBlocked) {
        // Only a contact can be blocked.
        await alice.messenger.createGroup('Walks', ['bob'])
        await clock.pass(minute)
        await bob.messenger.block('alice')
        await clock.pass(day)
      }
      office.accepted.splice(0)
      await alice.messenger.send('bob', 'two')
      await clock.pass(hour)
      t.strictSame([...new Set(office.accepted.map(({ recipient }) => recipient))], ['bob'])
    },
  )
}

t.test(
  'a second device supplies its expired message in a chat that had no reply yet',
  async (t) => {
    const { clock, bob, phone, laptop } = await createWalks(t)
    await bob.messenger.close()
    await phone.messenger.send('bob', 'One')
    await clock.pass(hour)
    await phone.messenger.close()
    const sent = await laptop.messenger.send('bob', 'Two')
    await clock.pass(16 * day)
    await bob.open()
    await clock.pass(4 * hour)
    t.strictSame(await bob.texts('@carol'), ['One', 'Two'])
    t.equal((await laptop.messenger.message(sent.key))?.deliveries?.bob?.isConfirmed, true)
  },
)

t.test('each name vouches for a device that has come and gone during an absence', async (t) => {
  const { world, clock, alice, bob, phone, laptop, key, addDevice } = await createWalks(t)
  for (const { messenger } of [bob, phone, laptop]) await messenger.close()
  const dave = await openUser(world, 'dave')
  for (const [owner, text] of [
    [alice, 'One'],
    [dave, 'Two'],
  ] as const) {
    const tablet = await addDevice(owner.name, owner)
    if (owner === dave) await alice.messenger.invite(key, ['dave'])
    await clock.pass(7 * hour)
    if (owner === dave) await tablet.messenger.acceptRequest(key)
    await tablet.messenger.sendGroup(key, text)
    await clock.pass(hour)
    await tablet.messenger.close()
    // With another owner key, the remaining device does not resend the message by itself.
    register(world, owner.name, [owner], 3, tablet.signer.publicKey)
    await clock.pass(7 * hour)
  }
  await bob.open()
  await clock.pass(minute)
  await bob.messenger.accept('alice')
  await clock.pass(3 * hour)
  t.strictSame(await bob.texts(key), ['One', 'Two'])
  await dave.messenger.close()
})

t.test('a direct chat keeps its MLS group if only the nodes have lost a message', async (t) => {
  const { clock, office, alice, bob } = await createWalks(t)
  await alice.messenger.send('bob', 'One')
  await clock.pass(3 * hour)
  for (const { messenger } of [alice, bob]) await messenger.close()
  alice.options = {
    mail: { ...office.mail(alice.address, () => true), stateOf: async () => 'unknown' },
  }
  await alice.open()
  await alice.messenger.send('bob', 'Two')
  await clock.pass(2 * day)
  t.equal((await alice.memory.get('conversations', '@bob'))?.groups.length, 1)
  await bob.open()
  await clock.pass(minute)
  t.strictSame(await bob.texts('@alice'), ['One', 'Two'])
})

t.test('an answer confirms the messages beyond a gap, unless they were not shown', async (t) => {
  const { clock, alice, bob, key } = await createWalks(t)
  const asBob = await takeOver(bob, key)
  for (const text of ['One', 'Two', 'Three']) await alice.messenger.sendGroup(key, text)
  await clock.pass(hour)
  const progress = {
    device: alice.signer.publicKey,
    received: [{ first: 2, last: 3, tag: 0 }],
    unshown: [{ first: 3, last: 3, tag: 0 }],
  }
  await asBob(alice, {
    kind: 'gap-answer',
    parts: [],
    snapshot: [],
    hasMore: false,
    report: { streams: [progress] },
  })
  const confirmed = (await alice.messenger.history(key)).filter(
    ({ deliveries }) => deliveries?.bob?.isConfirmed,
  )
  t.strictSame(
    confirmed.map(({ text }) => text),
    ['Two'],
  )
})

for (const seed of [1, 2, 3, 4]) {
  t.test(
    `a new device follows a restored one to a new group while the peer is away (${seed})`,
    async (t) => {
      const world = createWorld(seed)
      const { clock, office } = world
      office.keepCommitLog()
      const [phone, erin] = [await openUser(world, 'alice'), await openUser(world, 'erin')]
      await erin.messenger.send('alice', 'Hello')
      await clock.pass(minute)
      await phone.messenger.send('erin', 'Hello')
      await clock.pass(hour)
      await erin.messenger.close()
      const restore = await backUpWithPositions(phone)
      const laptop = new Device(world, 'alice')
      register(world, 'alice', [phone, laptop], 2)
      await laptop.open()
      await clock.pass(day)
      await restore()
      closeAtEnd(t, phone, laptop)
      await clock.pass(day)
      await laptop.messenger.send('erin', 'From the laptop')
      await clock.pass(hour)
      t.equal((await phone.texts('@erin')).at(-1), 'From the laptop')
    },
  )
}

t.test('a message request stays one when a restored device recreates its group', async (t) => {
  const world = createWorld(6651)
  const { clock, office } = world
  office.keepCommitLog()
  const [phone, erin] = [await openUser(world, 'alice'), await openUser(world, 'erin')]
  // The last two exceed what a request may hold.
  for (let i = 0; i < 14; i++) await erin.messenger.send('alice', `${i}`.padEnd(16_000, '.'))
  await clock.pass(hour)
  const restore = await backUpWithPositions(phone)
  const laptop = new Device(world, 'alice')
  register(world, 'alice', [phone, laptop], 2)
  await phone.messenger.checkContact('alice')
  await laptop.open()
  await clock.pass(day)
  await restore()
  closeAtEnd(t, phone, laptop, erin)
  await clock.pass(day)
  t.equal((await phone.memory.all('groups')).length, 2, 'the group was recreated')
  for (const { messenger } of [phone, laptop])
    t.equal(messenger.conversation('@erin')?.standing, 'request')
  await laptop.messenger.acceptRequest('@erin')
  await clock.pass(3 * hour)
  t.equal((await phone.texts('@erin')).length, 14)
})

t.test(
  'a restored device finds a lost chat when it meets that contact in a new group',
  async (t) => {
    const { world, clock, alice, bob } = await createWalks(t)
    const dave = await openUser(world, 'dave')
    closeAtEnd(t, dave)
    const restore = await backUpWithPositions(bob)
    await bob.messenger.send('dave', 'Hello')
    await clock.pass(minute)
    await dave.messenger.send('bob', 'Lost')
    await clock.pass(day)
    await restore()
    await clock.pass(day)
    const key = await alice.messenger.createGroup('Choir', ['bob', 'dave'])
    await clock.pass(minute)
    await dave.messenger.acceptRequest(key)
    await clock.pass(3 * hour)
    t.strictSame(await bob.texts('@dave'), ['Lost'])
  },
)

t.test('a restored device gets a message from an author who answers six weeks later', async (t) => {
  const { clock, alice, bob } = await createWalks(t)
  await alice.messenger.send('bob', 'Hello')
  await clock.pass(hour)
  const restore = await backUpWithPositions(bob)
  await alice.messenger.send('bob', 'Lost')
  await clock.pass(hour)
  await alice.messenger.close()
  await restore()
  await clock.pass(42 * day)
  await alice.open()
  await clock.pass(3 * hour)
  t.strictSame(await bob.texts('@alice'), ['Hello', 'Lost'])
})
