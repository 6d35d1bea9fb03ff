/**
 * Tests devices that come back after weeks or months: how they resync, what other members see, and that rejoin requests
 * cannot be abused.
 */
import t from 'tap'
import { encodeInner } from '../../../client/messaging/content/inner-message.js'
import { encodeRejoinRequest } from '../../../client/messaging/content/rejoin-request.js'
import { sealEnvelope } from '../../../client/messaging/envelope/envelope.js'
import { hexToBytes } from '../../../proto/basics/bytes.js'
import {
  createWorld,
  Device,
  federationId,
  openDevices,
  openUser,
  register,
  type World,
} from './people.js'

const dayMs = 86_400_000

function expectDevices(all: readonly Device[]): [Device, Device] {
  const [first, second] = all
  if (first === undefined || second === undefined) throw new Error('Two devices are missing.')
  return [first, second]
}

t.test('receives messages from a device that a contact added during the absence', async (t) => {
  const days = 18
  const place = createWorld(418)
  const { clock } = place
  const alice = await openUser(place, 'alice')
  const bob = await openUser(place, 'bob')
  await alice.messenger.send('bob', 'Bye')
  await clock.pass(dayMs)
  await alice.messenger.close()
  await clock.pass(dayMs)
  const laptop = new Device(place, 'bob')
  register(place, 'bob', [bob, laptop], 2, bob.signer.publicKey)
  await laptop.open()
  await bob.messenger.syncDevices()
  await clock.pass((days - 5) * dayMs)
  await laptop.messenger.send('alice', 'From my new laptop')
  await clock.pass(3 * dayMs)
  await alice.open()
  await clock.pass(dayMs)
  await alice.messenger.send('bob', 'Back again')
  await clock.pass(dayMs)
  await laptop.messenger.send('alice', 'I see')
  await clock.pass(dayMs)
  for (const each of [bob, laptop])
    t.strictSame((await each.texts('@alice')).slice(-2), ['Back again', 'I see'])
  t.strictSame((await alice.texts('@bob')).slice(-2), ['Back again', 'I see'])
  t.strictSame(
    [alice, bob, laptop].flatMap((each) => each.warnings()),
    [],
  )
  for (const each of [alice, bob, laptop]) await each.messenger.close()
})

t.test("the user's own tablet resyncs after half a year offline", async (t) => {
  const days = 180
  const place = createWorld(680)
  const { clock } = place
  const [phone, tablet] = expectDevices(await openDevices(place, 'alice', 2))
  const bob = await openUser(place, 'bob')
  const dave = await openUser(place, 'dave')
  await phone.messenger.send('bob', 'Hello')
  const group = await phone.messenger.createGroup('Walks', ['bob'])
  await clock.pass(dayMs)
  await bob.messenger.acceptRequest(group)
  await tablet.messenger.close()
  await clock.pass(dayMs)
  await phone.messenger.invite(group, ['dave'])
  await clock.pass((days - 2) * dayMs)
  await tablet.open()
  await clock.pass(dayMs)
  await dave.messenger.acceptRequest(group)
  await dave.messenger.sendGroup(group, 'Is the tablet there?')
  await bob.messenger.send('alice', 'And here?')
  await clock.pass(dayMs)
  await tablet.messenger.sendGroup(group, 'Yes')
  await tablet.messenger.send('bob', 'Here too')
  await clock.pass(dayMs)
  for (const each of [phone, tablet, bob, dave])
    t.strictSame((await each.texts(group)).slice(-2), ['Is the tablet there?', 'Yes'], each.address)
  for (const each of [phone, tablet])
    t.strictSame((await each.texts('@bob')).slice(-2), ['And here?', 'Here too'])
  t.strictSame((await bob.texts('@alice')).slice(-2), ['And here?', 'Here too'])
  t.strictSame(
    [phone, tablet, bob, dave].flatMap((each) => each.warnings()),
    [],
  )
  for (const each of [phone, tablet, bob, dave]) await each.messenger.close()
})

for (const isListed of [true, false]) {
  t.test(
    `a direct conversation survives when its sequencer is gone, ${isListed ? 'and still' : 'no longer'} listed`,
    async (t) => {
      const place = createWorld(440)
      const { clock, office } = place
      const alice = await openUser(place, 'alice')
      const bob = await openUser(place, 'bob')
      await alice.messenger.send('bob', 'Hello')
      await clock.pass(dayMs)
      await bob.messenger.send('alice', 'Hello yourself')
      await clock.pass(dayMs)
      office.silent.add('alice')
      if (!isListed) {
        const homeNodes = [new Uint8Array(32).fill(200)]
        office.register({ ...office.registered('alice'), sequence: 2, homeNodes })
      }
      const laptop = new Device(place, 'bob')
      register(place, 'bob', [bob, laptop], 2, bob.signer.publicKey)
      await laptop.open()
      await bob.messenger.syncDevices()
      await clock.pass(isListed ? 2 * dayMs : 3_600_000)
      await alice.messenger.send('bob', 'On all of your devices?')
      await clock.pass(3_600_000)
      t.strictSame(await laptop.texts('@alice'), ['On all of your devices?'])
      t.strictSame((await bob.texts('@alice')).slice(-1), ['On all of your devices?'])
      for (const each of [alice, bob, laptop]) await each.messenger.close()
    },
  )
}

t.test('a user who was offline for weeks learns that a member has left', async (t) => {
  const place = createWorld(421)
  place.office.keepCommitLog()
  const { clock } = place
  const alice = await openUser(place, 'alice')
  const bob = await openUser(place, 'bob')
  const group = await alice.messenger.createGroup('Walks', ['bob'])
  await clock.pass(3_600_000)
  await bob.messenger.acceptRequest(group)
  await alice.messenger.close()
  await bob.messenger.leave(group)
  await clock.pass(20 * dayMs)
  await alice.open()
  await alice.messenger.sendGroup(group, 'Anybody there?')
  await clock.pass(6 * dayMs)
  t.strictSame(alice.messenger.conversation(group)?.members, [])
  const history = await alice.messenger.history(group)
  t.equal(history.filter(({ note }) => note === 'left').length, 1)
  t.match(history.find(({ kind }) => kind === 'text')?.state, /expired|failed/)
  for (const each of [alice, bob]) await each.messenger.close()
})

t.test('a clock that is wrong for an hour does not trigger a resync', async (t) => {
  const place = createWorld(420)
  const { clock } = place
  const alice = await openUser(place, 'alice')
  const bob = await openUser(place, 'bob')
  await alice.messenger.send('bob', 'Hello')
  await clock.pass(dayMs)
  for (const shiftMs of [60 * dayMs, -60 * dayMs]) {
    clock.shift(shiftMs)
    await clock.pass(3_600_000)
    await alice.messenger.close()
    await alice.open()
    await clock.pass(3_600_000)
    clock.shift(-shiftMs)
    await clock.pass(dayMs)
    t.strictSame(await alice.memory.all('doubts'), [])
  }
  await alice.messenger.send('bob', 'Still here')
  await clock.pass(dayMs)
  t.strictSame(await bob.texts('@alice'), ['Hello', 'Still here'])
  for (const each of [alice, bob]) await each.messenger.close()
})

t.test('a node with a wrong clock does not trigger a resync', async (t) => {
  const place = createWorld(421)
  const { clock, office } = place
  const alice = await openUser(place, 'alice')
  const bob = await openUser(place, 'bob')
  await alice.messenger.send('bob', 'Hello')
  await clock.pass(dayMs)
  const letters = office.accepted.length
  for (const aheadMs of [60 * dayMs, 0, -60 * dayMs, 0]) {
    office.aheadMs = aheadMs
    await clock.pass(2 * dayMs)
  }
  t.equal(office.accepted.length, letters, 'nobody asks whether he missed something')
  for (const each of [alice, bob]) await each.messenger.close()
})

t.test(
  'both sides of a direct conversation return, and confirm that they missed nothing',
  async (t) => {
    const place = createWorld(422)
    const { clock } = place
    const alice = await openUser(place, 'alice')
    const bob = await openUser(place, 'bob')
    await alice.messenger.send('bob', 'Hello')
    await clock.pass(dayMs)
    for (const each of [alice, bob]) await each.messenger.close()
    await clock.pass(40 * dayMs)
    for (const each of [alice, bob]) await each.open()
    await clock.pass(600_000)
    for (const each of [alice, bob]) {
      t.strictSame(await each.memory.all('doubts'), [])
      t.strictSame(each.warnings(), [])
      await each.messenger.close()
    }
  },
)

t.test('resyncs with a group that gained and lost a device during the absence', async (t) => {
  const place = createWorld(423)
  const { clock } = place
  const alice = await openUser(place, 'alice')
  const bob = await openUser(place, 'bob')
  const [phone, tablet] = expectDevices(await openDevices(place, 'dave', 2))
  const group = await alice.messenger.createGroup('Walks', ['bob'])
  await clock.pass(dayMs)
  await bob.messenger.acceptRequest(group)
  await alice.messenger.close()
  await bob.messenger.invite(group, ['dave'])
  await clock.pass(dayMs)
  await tablet.messenger.close()
  register(place, 'dave', [phone], 2)
  await phone.messenger.syncDevices()
  await clock.pass(dayMs)
  await phone.messenger.acceptRequest(group)
  await phone.messenger.sendGroup(group, 'I lost my tablet')
  await clock.pass(2 * dayMs)
  await alice.open()
  await clock.pass(3_600_000)
  await alice.messenger.sendGroup(group, 'I am back')
  await clock.pass(3_600_000)
  for (const each of [alice, bob, phone]) {
    t.strictSame(await each.texts(group), ['I lost my tablet', 'I am back'], each.address)
    t.strictSame(each.warnings(), [])
    await each.messenger.close()
  }
})

t.test('joins a group whose creator lost a device during the absence', async (t) => {
  const place = createWorld(426)
  const { clock } = place
  const alice = await openUser(place, 'alice')
  const [phone, tablet] = expectDevices(await openDevices(place, 'dave', 2))
  await alice.messenger.send('dave', 'Hello')
  await clock.pass(dayMs)
  await alice.messenger.close()
  const group = await phone.messenger.createGroup('Walks', ['alice'])
  await phone.messenger.sendGroup(group, 'Who comes?')
  await clock.pass(dayMs)
  await tablet.messenger.close()
  register(place, 'dave', [phone], 2)
  await phone.messenger.syncDevices()
  await clock.pass(dayMs)
  await alice.open()
  await clock.pass(3_600_000)
  t.strictSame(await alice.texts(group), ['Who comes?'])
  await alice.messenger.sendGroup(group, 'Me')
  await clock.pass(3_600_000)
  t.strictSame(await phone.texts(group), ['Who comes?', 'Me'])
  for (const each of [alice, phone]) {
    t.strictSame(each.warnings(), [])
    await each.messenger.close()
  }
})

t.test(
  'a user learns that he was removed from a group while he was offline for weeks',
  async (t) => {
    const place = createWorld(425)
    const { clock } = place
    const alice = await openUser(place, 'alice')
    const bob = await openUser(place, 'bob')
    const carol = await openUser(place, 'carol')
    const group = await alice.messenger.createGroup('Walks', ['bob', 'carol'])
    await clock.pass(dayMs)
    for (const each of [bob, carol]) await each.messenger.acceptRequest(group)
    await bob.messenger.close()
    await alice.messenger.remove(group, 'bob')
    await clock.pass(28 * dayMs)
    await bob.open()
    await clock.pass(3_600_000)
    t.equal(bob.messenger.conversation(group)?.standing, 'removed')
    await t.rejects(bob.messenger.sendGroup(group, 'Am I still here?'), { code: 'refused' })
    t.strictSame(await carol.texts(group), [])
    for (const each of [alice, bob, carol]) {
      t.strictSame(each.warnings(), [])
      await each.messenger.close()
    }
  },
)

for (const areMovesForgotten of [false, true]) {
  const nodes = areMovesForgotten ? 'of 2cf1d87' : 'of today'
  t.test(
    `a group keeps working when its creator changes home nodes, with nodes ${nodes}`,
    async (t) => {
      const place = createWorld(424)
      const { clock, office } = place
      office.areMovesForgotten = areMovesForgotten
      const [alice, bob, carol, dave, erin] = [
        await openUser(place, 'alice'),
        await openUser(place, 'bob'),
        await openUser(place, 'carol'),
        await openUser(place, 'dave'),
        await openUser(place, 'erin'),
      ]
      const group = await alice.messenger.createGroup('Walks', ['bob', 'carol'])
      await clock.pass(dayMs)
      for (const each of [bob, carol]) await each.messenger.acceptRequest(group)
      await carol.messenger.close()
      const move = (...numbers: number[]) => {
        const homeNodes = numbers.map((number) => new Uint8Array(32).fill(number))
        office.setHomeNodes('alice', homeNodes)
      }
      // This commit is ordered by the old home node, just before the creator leaves it.
      await bob.messenger.invite(group, ['dave'])
      await clock.pass(60_000)
      move(201, 202, 203)
      await clock.pass(dayMs)
      await dave.messenger.acceptRequest(group)
      await bob.messenger.invite(group, ['erin'])
      await clock.pass(dayMs)
      move(203, 202, 204)
      await carol.open()
      await clock.pass(60_000)
      await carol.messenger.remove(group, 'dave')
      await clock.pass(dayMs)
      await erin.messenger.acceptRequest(group)
      const all = [alice, bob, carol, erin]
      for (const each of all) await each.messenger.sendGroup(group, `I am ${each.name}`)
      await clock.pass(dayMs)
      for (const each of all) {
        t.strictSame((await each.texts(group)).sort(), all.map(({ name }) => `I am ${name}`).sort())
        t.strictSame(each.warnings(), [])
      }
      for (const each of [...all, dave]) await each.messenger.close()
    },
  )
}

/** Puts a rejoin request into a mailbox, as any holder of a device key can. */
async function ask(
  { random, office }: World,
  by: Device,
  to: Device,
  claim: { groupId: Uint8Array; sentAtMs: number },
): Promise<void> {
  const message = encodeRejoinRequest(federationId, by.signer, {
    id: random(16),
    epoch: 0,
    epochAuthenticator: random(32),
    name: by.name,
    deviceKey: by.signer.publicKey,
    turn: 0,
    ...claim,
  })
  const sealing = { federationId, name: to.name, deviceKeys: [to.signer.publicKey], random }
  const envelope = await sealEnvelope({ ...sealing, inner: encodeInner(message, 'rejoin') })
  const mail = office.mail(by.address, () => true)
  const letter = { recipient: to.name, messageId: random(16), receiptHash: random(32), envelope }
  await mail.post(letter, { clock: office.clock, atMs: Number.POSITIVE_INFINITY } as never)
}

t.test('a rejoin request admits no non-member, and cannot be replayed', async (t) => {
  const place = createWorld(430)
  const { clock, office } = place
  const alice = await openUser(place, 'alice')
  const bob = await openUser(place, 'bob')
  const eve = await openUser(place, 'eve')
  const group = await alice.messenger.createGroup('Walks', ['bob', 'eve'])
  await clock.pass(dayMs)
  await alice.messenger.remove(group, 'eve')
  await clock.pass(dayMs)
  const groupId = hexToBytes(group)
  const epoch = async () => (await alice.memory.all('groups')).map((row) => row.epoch)
  const before = await epoch()
  await ask(place, eve, alice, { groupId, sentAtMs: office.nowMs })
  await clock.pass(dayMs)
  t.strictSame(await epoch(), before, 'eve stays out')
  await ask(place, bob, alice, { groupId, sentAtMs: office.nowMs - 40 * dayMs })
  await clock.pass(dayMs)
  t.strictSame(await epoch(), before, 'too old')

  const sentAtMs = office.nowMs
  await ask(place, bob, alice, { groupId, sentAtMs })
  await clock.pass(dayMs)
  const after = await epoch()
  t.not(after[0], before[0], 'bob is added again')
  await ask(place, bob, alice, { groupId, sentAtMs })
  await clock.pass(dayMs)
  t.strictSame(await epoch(), after, 'a replay changes nothing')
  for (const each of [alice, bob, eve]) await each.messenger.close()
})
