/** Tests that the delivery state of each message is accurate, and gives a reason if the message cannot be sent. */
import t from 'tap'
import { ClientError } from '../../../client/core/errors.js'
import { positionFromTimestamps } from '../../../client/messaging/conversations/message-positions.js'
import { NothingSavedError } from '../../../client/messaging/store/message-store.js'
import { createInMemoryMessageStore } from '../../../client/messaging/store/store-in-memory.js'
import { matches } from '../../support/matches.js'
import { noFaults } from './office-settings.js'
import { createWorld, Device, openDevices, openUser, register } from './people.js'

async function last(device: Device, conversation: string) {
  const message = (await device.messenger.history(conversation))
    .filter(({ kind }) => kind === 'text')
    .at(-1)
  return {
    state: message?.state,
    reason: Object.values(message?.deliveries ?? {})[0]?.reason,
    message,
  }
}

t.test('a message that cannot be sent fails with a reason, and can be retried', async (t) => {
  const place = createWorld(31)
  const alice = await openUser(place, 'alice')
  const { clock } = place
  const failed = async (name: string) => {
    await alice.messenger.send(name, 'Hello')
    await clock.until(async () => (await last(alice, `@${name}`)).state !== 'waiting', 'an end')
    return last(alice, `@${name}`)
  }
  matches(t, await failed('nobody'), { state: 'failed', reason: /'nobody' is not registered/ })
  t.strictSame(alice.messenger.contacts(), [], 'nothing half done')
  t.equal(alice.messenger.conversation('@nobody')?.ownDevices, 0)

  const nobody = await openUser(place, 'nobody')
  const { message } = await last(alice, '@nobody')
  await alice.messenger.retry(message?.key ?? '')
  await clock.until(async () => (await last(alice, '@nobody')).state === 'delivered', 'second try')
  t.strictSame(await nobody.texts('@alice'), ['Hello'])
  await t.rejects(alice.messenger.retry(message?.key ?? ''), { code: 'refused' })
  await alice.messenger.close()
  await nobody.messenger.close()
})

/** The cases of a registered name that cannot receive messages yet, each with the expected reason. */
const unready = [
  { what: 'no home node', listed: { homeNodes: [] }, reason: /has no home node/ },
  {
    what: 'no device that has logged in',
    listed: {},
    reason: /no device of this name has logged in/,
  },
]

for (const { what, listed, reason } of unready) {
  t.test(`${what}: the message waits with a reason, and is sent once that changes`, async (t) => {
    const place = createWorld(52)
    const { clock, office } = place
    const alice = await openUser(place, 'alice')
    const bob = new Device(place, 'bob')
    register(place, 'bob', [bob], 1)
    const found = office.registered('bob')
    office.register({ ...found, ...listed })
    await alice.messenger.send('bob', 'first')
    await clock.until(async () => (await last(alice, '@bob')).reason !== undefined, 'a reason')
    matches(t, await last(alice, '@bob'), { state: 'waiting', reason })

    const asked = office.lookups('bob')
    await clock.pass(86_400_000)
    const questions = office.lookups('bob') - asked
    t.ok(questions > 10 && questions < 50, `${questions} questions in a day`)

    office.register({ ...found, sequence: 2 })
    await bob.open()
    await clock.until(async () => (await last(alice, '@bob')).state === 'delivered', 'it goes')
    t.strictSame(await bob.texts('@alice'), ['first'])
    t.notMatch((await last(alice, '@bob')).reason, reason)
    await alice.messenger.close()
    await bob.messenger.close()
  })
}

t.test('some events trigger an early retry for a recipient who was not ready', async (t) => {
  const place = createWorld(53)
  const { clock, office } = place
  const alice = await openUser(place, 'alice')
  const soonMs = 60_000
  const waiting = async (name: string) => {
    const device = new Device(place, name)
    register(place, name, [device], 1)
    await alice.messenger.send(name, 'first')
    await clock.pass(3 * 3_600_000)
    matches(t, await last(alice, `@${name}`), { state: 'waiting' })
    return device
  }
  const isThere = async (name: string) => {
    const all = await alice.messenger.history(`@${name}`)
    return all.find(({ text }) => text === 'first')?.state === 'delivered'
  }
  const arrives = (name: string) => clock.until(() => isThere(name), name, soonMs)

  const ben = await waiting('ben')
  await ben.open()
  await alice.messenger.send('ben', 'second')
  await arrives('ben')
  t.strictSame(await ben.texts('@alice'), ['first', 'second'], 'the next one takes it along')

  const carl = await waiting('carl')
  await carl.open()
  await alice.messenger.close()
  await alice.open()
  await arrives('carl')

  const dora = await waiting('dora')
  await dora.open()
  await dora.messenger.send('alice', 'I am here')
  await arrives('dora')

  await waiting('eve')
  const asked = office.lookups('eve')
  for (let i = 0; i < 20; i++) {
    await alice.messenger.close()
    await alice.open()
    await clock.pass(1_000)
  }
  t.ok(office.lookups('eve') - asked <= 2, 'not with each of many commands')
  await clock.pass(15 * 86_400_000)
  matches(t, await last(alice, '@eve'), {
    state: 'expired',
    reason: /no device of this name has logged in/,
  })
  for (const each of [alice, ben, carl, dora]) await each.messenger.close()
})

t.test('rejects invalid texts and names immediately', async (t) => {
  const place = createWorld(32)
  const alice = await openUser(place, 'alice')
  await t.rejects(alice.messenger.send('Not a name', 'x'), { code: 'invalid-name' })
  await t.rejects(alice.messenger.send('bob', ''), { code: 'invalid-input' })
  await t.rejects(alice.messenger.send('bob', 'x'.repeat(16_001)), { code: 'invalid-input' })
  await t.rejects(alice.messenger.send('alice', 'me'), { code: 'invalid-input' })
  await t.rejects(alice.messenger.send('bob', 'x', { replyTo: 'zz' }), { code: 'invalid-input' })
  await t.rejects(alice.messenger.sendGroup('none', 'x'), { code: 'unknown-name' })
  t.strictSame(alice.messenger.conversations(), [])
  await alice.messenger.close()
})

t.test('messages written offline survive a restart and are sent in order', async (t) => {
  const place = createWorld(33)
  const alice = await openUser(place, 'alice')
  const bob = await openUser(place, 'bob')
  place.office.isDown = true
  for (const text of ['one', 'two', 'three']) await alice.messenger.send('bob', text)
  await place.clock.pass(3_600_000)
  matches(t, await last(alice, '@bob'), { state: 'waiting' })
  await alice.messenger.close()
  await alice.open()
  place.office.isDown = false
  await place.clock.until(async () => (await last(alice, '@bob')).state === 'delivered', 'there')
  t.strictSame(await bob.texts('@alice'), ['one', 'two', 'three'])
  place.office.isDown = true
  await alice.messenger.send('bob', 'four')
  await place.clock.pass(60_000)
  matches(t, await last(alice, '@bob'), { state: 'waiting' }, 'it has not left')
  place.office.isDown = false
  await place.clock.until(async () => (await last(alice, '@bob')).state === 'delivered', 'four')
  await alice.messenger.close()
  await bob.messenger.close()
})

t.test(
  'after half an hour offline, queued messages are sent without waiting for their next retry',
  async (t) => {
    const place = createWorld(38)
    const { clock, office } = place
    const alice = await openUser(place, 'alice')
    const bob = await openUser(place, 'bob')
    const halfHour = 1_800_000
    const soonMs = 60_000
    const arrives = (what: string) =>
      clock.until(async () => (await last(alice, '@bob')).state === 'delivered', what, soonMs)

    office.isDown = true
    await alice.messenger.send('bob', 'first')
    await clock.pass(halfHour)
    office.isDown = false
    await arrives('a first text, when a home can be reached again')

    office.isDown = true
    await alice.messenger.send('bob', 'second')
    await clock.pass(halfHour)
    office.isDown = false
    await arrives('a text, likewise')

    office.isDown = true
    await alice.messenger.send('bob', 'third')
    await clock.pass(halfHour)
    await alice.messenger.close()
    office.isDown = false
    await alice.open()
    await arrives('a text, when the messenger is opened again')

    // Lose all requests without the connections to the home nodes noticing.
    office.faults = { ...noFaults, loss: 1 }
    await alice.messenger.send('bob', 'fourth')
    await clock.pass(halfHour)
    office.faults = noFaults
    await alice.messenger.send('bob', 'fifth')
    await arrives('a text, with the next one')

    t.strictSame(await bob.texts('@alice'), ['first', 'second', 'third', 'fourth', 'fifth'])
    await alice.messenger.close()
    await bob.messenger.close()
  },
)

t.test('sending a message retries an unreachable home node early', async (t) => {
  const place = createWorld(40)
  const alice = await openUser(place, 'alice')
  await openUser(place, 'bob')
  place.office.isDown = true
  const asked = place.office.fetches
  await alice.messenger.send('bob', 'one')
  await alice.messenger.send('bob', 'two')
  t.equal(place.office.fetches, asked + 1, 'once at a time')
  await place.clock.pass(1)
  await alice.messenger.send('bob', 'three')
  t.equal(place.office.fetches, asked + 2)
  place.office.isDown = false
  await place.clock.pass(1)
  await alice.messenger.send('bob', 'four')
  t.equal(place.office.fetches, asked + 2, 'it is there')
  await alice.messenger.close()
})

t.test('reports queued, stored and expired as the nodes do', async (t) => {
  const place = createWorld(34)
  const alice = await openUser(place, 'alice')
  const bob = await openUser(place, 'bob')
  await alice.messenger.send('bob', 'first')
  await place.clock.until(async () => (await last(alice, '@bob')).state === 'delivered', 'first')
  place.office.relayed.add('bob')
  await alice.messenger.send('bob', 'by relay')
  await place.clock.until(async () => (await last(alice, '@bob')).state === 'queued', 'queued')
  place.office.loseRelays()
  place.office.relayed.clear()
  await place.clock.until(async () => (await last(alice, '@bob')).state === 'delivered', 'again')
  t.strictSame(await bob.texts('@alice'), ['first', 'by relay'])
  // Wait for bob's own receipts too, because unconfirmed messages are resent.
  await place.clock.pass(4 * 3_600_000)

  bob.kill()
  await alice.messenger.send('bob', 'too late')
  await place.clock.until(async () => (await last(alice, '@bob')).state === 'stored', 'stored')
  await place.clock.pass(13 * 86_400_000)
  matches(t, await last(alice, '@bob'), { state: 'stored' })
  await place.clock.pass(2 * 86_400_000)
  matches(t, await last(alice, '@bob'), { state: 'expired', reason: /was offline too long/ })
  await alice.messenger.close()
})

t.test('receipts are batched, and are never acknowledged themselves', async (t) => {
  const place = createWorld(35)
  const alice = await openUser(place, 'alice')
  const bob = await openUser(place, 'bob')
  for (let i = 0; i < 10; i++) await alice.messenger.send('bob', `text ${i}`)
  await place.clock.until(async () => (await last(alice, '@bob')).state === 'delivered', 'all')
  await place.clock.pass(86_400_000)
  const toAlice = place.office.accepted.filter(({ recipient }) => recipient === 'alice')
  t.ok(toAlice.length <= 2, `${toAlice.length} letters with receipts`)
  const toBob = place.office.accepted.filter(({ recipient }) => recipient === 'bob')
  t.equal(toBob.length, 11, 'a Welcome and ten texts')
  await alice.messenger.close()
  await bob.messenger.close()
})

t.test(
  'if both sides start a conversation at once, both messages arrive and they settle on one group',
  async (t) => {
    const place = createWorld(36)
    const alice = await openUser(place, 'alice')
    const bob = await openUser(place, 'bob')
    await Promise.all([alice.messenger.send('bob', 'a1'), bob.messenger.send('alice', 'b1')])
    await place.clock.until(async () => (await alice.texts('@bob')).length === 2, 'both at alice')
    await place.clock.until(async () => (await bob.texts('@alice')).length === 2, 'both at bob')
    const writes = async (device: Device) => {
      const groups = (await device.memory.all('groups')).filter(({ isSuperseded }) => !isSuperseded)
      return groups.map(({ key }) => key).sort()[0]
    }
    t.equal((await alice.memory.all('groups')).length, 2, 'two groups were made')
    t.equal(await writes(alice), await writes(bob))
    await alice.messenger.send('bob', 'a2')
    await bob.messenger.send('alice', 'b2')
    for (const [each, other] of [
      [alice, '@bob'],
      [bob, '@alice'],
    ] as const) {
      await place.clock.until(async () => (await each.texts(other)).length === 4, 'four texts')
    }
    await alice.messenger.close()
    await bob.messenger.close()
  },
)

// Both sides create a group at first. Several seeds ensure that it does not matter which group has the lower id.
for (const seed of [37, 100, 101, 104]) {
  t.test(
    `a user who has lost all state starts a new conversation, and gets replies there (seed ${seed})`,
    async (t) => {
      const place = createWorld(seed)
      const alice = await openUser(place, 'alice')
      const bob = await openUser(place, 'bob')
      await alice.messenger.send('bob', 'a1')
      await bob.messenger.send('alice', 'b1')
      await place.clock.until(async () => (await alice.texts('@bob')).length === 2, 'b1')
      await bob.messenger.close()
      bob.memory = createInMemoryMessageStore()
      place.office.loseKeyPackages('bob')
      await bob.open()
      await bob.messenger.send('alice', 'I lost my phone')
      await place.clock.until(
        async () => (await alice.texts('@bob')).includes('I lost my phone'),
        'anew',
      )
      await alice.messenger.send('bob', 'welcome back')
      await place.clock.until(
        async () => (await bob.texts('@alice')).includes('welcome back'),
        'back',
      )
      // The first message was still unconfirmed when the phone was lost.
      t.strictSame(await bob.texts('@alice'), ['I lost my phone', 'a1', 'welcome back'])
      await alice.messenger.close()
      await bob.messenger.close()
    },
  )
}

t.test('a wrong sender clock cannot move a message far in the history', async (t) => {
  const day = 86_400_000
  const nowMs = 1_000 * day
  for (const [sentAtMs, shownAtMs] of [
    [nowMs - 5, nowMs - 5],
    [nowMs + day, nowMs],
    [nowMs - 2 * day, nowMs - 2 * day],
    [0, nowMs - 30 * day],
  ] as const) {
    t.equal(positionFromTimestamps(sentAtMs, nowMs, 7), shownAtMs * 1_000 + 7)
  }
  t.ok(
    positionFromTimestamps(5, 5, 3) < positionFromTimestamps(5, 5, 4),
    'one millisecond in the order of coming',
  )
})

t.test('a failing store stops the messenger with an error', async (t) => {
  const place = createWorld(39)
  const alice = await openUser(place, 'alice')
  await openUser(place, 'bob')
  alice.memory = { ...alice.memory, commit: async () => Promise.reject(new Error('disk full')) }
  await t.rejects(alice.messenger.send('bob', 'x'), { code: 'memory' })
  const error = await alice.messenger.send('bob', 'y').catch((e: unknown) => e)
  t.ok(error instanceof ClientError && error.code === 'memory', 'and stays stopped')
  await alice.messenger.close()
})

t.test('a full store receives all messages once it has space again', async (t) => {
  const place = createWorld(40)
  const [alice, bob] = [await openUser(place, 'alice'), await openUser(place, 'bob')]
  await alice.messenger.send('bob', 'one')
  await place.clock.until(async () => (await bob.texts('@alice')).length === 1, 'one')
  const { commit } = alice.memory
  const full = async () => Promise.reject(new NothingSavedError('The disk is full.'))
  alice.memory = { ...alice.memory, commit: full }
  await bob.messenger.send('alice', 'two')
  await t.rejects(alice.messenger.send('bob', 'lost'), { code: 'memory', message: /disk is full/ })
  await place.clock.until(async () => alice.warnings().length > 0, 'a warning')
  alice.memory = { ...alice.memory, commit }
  await alice.messenger.send('bob', 'three')
  await place.clock.until(async () => (await alice.texts('@bob')).includes('two'), 'two')
  await place.clock.until(async () => (await bob.texts('@alice')).length === 3, 'three')
  t.strictSame(await bob.texts('@alice'), ['one', 'two', 'three'])
  t.strictSame(await alice.texts('@bob'), ['one', 'two', 'three'])
  t.notMatch(alice.warnings().join(), /^memory/, 'the messenger has not stopped')
})

t.test("the sender's other devices see a message and its delivery state", async (t) => {
  const place = createWorld(51)
  const [laptop, phone] = await openDevices(place, 'alice', 2)
  const bob = await openUser(place, 'bob')
  if (laptop === undefined || phone === undefined) throw new Error('No devices.')
  await laptop.messenger.send('bob', 'from the laptop')
  await place.clock.until(async () => (await last(laptop, '@bob')).state === 'delivered', 'laptop')
  await place.clock.until(async () => (await last(phone, '@bob')).state === 'delivered', 'phone')
  const { message } = await last(phone, '@bob')
  matches(t, message, { direction: 'out', sender: 'alice', text: 'from the laptop' })
  await phone.messenger.send('bob', 'from the phone', { replyTo: message?.id ?? '' })
  await place.clock.until(async () => (await bob.texts('@alice')).length === 2, 'both')
  const [first, second] = await bob.messenger.history('@alice')
  t.equal(second?.replyTo, first?.id)
  await place.clock.until(async () => (await laptop.texts('@bob')).length === 2, 'its copy')
  t.strictSame(await laptop.texts('@bob'), ['from the laptop', 'from the phone'])
  for (const each of [laptop, phone, bob]) await each.messenger.close()
})
