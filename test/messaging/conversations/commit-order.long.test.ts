/** Tests commits that never got a slot at the sequencer. A member that applied one must not be left alone on a fork. */
import t from 'tap'
import { ClientError } from '../../../client/core/errors.js'
import type { Mail } from '../../../client/messaging/mail/mail.js'
import { unprovenCommitsMax } from '../../../client/messaging/runtime/limits.js'
import { matches } from '../../support/matches.js'
import { noFaults } from './office-settings.js'
import { createWorld, type Device, openedWith, openUser, type World } from './people.js'
import { closeAll, notesOf } from './three-members.js'

const hourMs = 3_600_000

const seen = (device: Device, key: string) => device.messenger.conversation(key)?.members.join()

/** Waits until each device lists all the others as members. */
async function untilOfOneMind(place: World, devices: readonly Device[], key: string) {
  const names = devices.map(({ name }) => name).sort()
  for (const device of devices) {
    const others = names.filter((name) => name !== device.name).join()
    await place.clock.until(() => seen(device, key) === others, `${device.name} sees ${others}`)
  }
}

/** Sets up a group of four, created by alice. */
async function four(place: World) {
  const devices: Device[] = []
  for (const name of ['alice', 'bob', 'carol', 'mallory']) devices.push(await openUser(place, name))
  const [alice, bob, carol, mallory] = devices as [Device, Device, Device, Device]
  const key = await alice.messenger.createGroup('Walks', ['bob', 'carol', 'mallory'])
  await untilOfOneMind(place, devices, key)
  for (const each of [bob, carol, mallory]) await each.messenger.acceptRequest(key)
  return { alice, bob, carol, mallory, key }
}

/** Returns a `Mail` override that bypasses the sequencer and delivers envelopes only to `names`. */
function lyingTo(names: readonly string[]) {
  return (mail: Mail): Partial<Mail> => ({
    postInOrder: async () => ({ outcome: 'stored' }),
    async post(letter, deadline) {
      if (names.includes(letter.recipient)) return mail.post(letter, deadline)
      return { outcome: 'stored', node: new Uint8Array(32), untilMs: 0 }
    },
  })
}

const unreachable = new ClientError('unreachable', 'The sequencer is away.')

t.test(
  'the only member who received a commit submits it to the sequencer and forwards it',
  async (t) => {
    const place = createWorld(61)
    const { alice, bob, carol, mallory, key } = await four(place)
    await openedWith(mallory, lyingTo(['bob']))
    await mallory.messenger.remove(key, 'carol')
    const isOut = () => carol.messenger.conversation(key)?.standing === 'removed'
    await place.clock.until(isOut, 'carol was told')
    await untilOfOneMind(place, [alice, bob, mallory], key)
    await bob.messenger.sendGroup(key, 'Hello')
    await place.clock.until(async () => (await alice.texts(key)).length === 1, 'read')
    t.strictSame(
      [alice, bob, carol].flatMap((each) => each.warnings()),
      [],
    )
    for (const each of [alice, bob, carol, mallory]) await each.messenger.close()
  },
)

t.test(
  'a member who applied a commit that lost its slot rolls back and loses no message',
  async (t) => {
    const place = createWorld(62)
    const { alice, bob, carol, mallory, key } = await four(place)
    const dave = await openUser(place, 'dave')
    const bringBack = await cutFromSequencer(bob)
    await openedWith(mallory, lyingTo(['bob']))
    await mallory.messenger.remove(key, 'carol')
    await place.clock.until(() => seen(bob, key) === 'alice,mallory', 'bob took it')
    // Her client would end the fork by a move to her branch, as any member of a group without admins may.
    await mallory.messenger.close()
    await alice.messenger.invite(key, ['dave'])
    await place.clock.until(() => seen(carol, key) === 'alice,bob,dave,mallory', 'the others go on')
    await alice.messenger.sendGroup(key, 'To the lake?')
    await bob.messenger.sendGroup(key, 'Is anybody there?')
    await place.clock.pass(60_000)
    t.strictSame(await bob.texts(key), ['Is anybody there?'], 'bob is alone')
    t.strictSame(await carol.texts(key), ['To the lake?'])
    bringBack()
    const isHealed = () => seen(bob, key) === 'alice,carol,dave,mallory'
    await place.clock.until(isHealed, 'bob is back')
    matches(t, bob.warnings(), [/^change-undone/])
    t.strictSame((await notesOf(bob, key)).slice(-2), ['mallory removed carol', 'alice added dave'])
    const both = ['Is anybody there?', 'To the lake?']
    const isBoth = async (each: Device) => (await each.texts(key)).sort().join() === both.join()
    for (const each of [alice, bob]) await place.clock.until(() => isBoth(each), each.name)
    const said = async () => (await bob.messenger.history(key)).find(({ text }) => text === both[0])
    const isKnown = async () => (await said())?.deliveries?.alice?.state === 'delivered'
    await place.clock.until(isKnown, 'bob knows')
    t.strictSame(await carol.texts(key), ['To the lake?'], 'it was not for whom bob saw gone')
    for (const each of [alice, bob, carol, dave, mallory]) await each.messenger.close()
  },
)

/** Reopens a device so that it cannot reach the sequencer. Returns a function that restores the connection. */
async function cutFromSequencer(device: Device): Promise<() => void> {
  let isAway = true
  await openedWith(device, (mail) => ({
    async postInOrder(...parameters) {
      if (isAway) throw unreachable
      return mail.postInOrder(...parameters)
    },
  }))
  return () => {
    isAway = false
  }
}

for (const changes of [2, unprovenCommitsMax, unprovenCommitsMax + 1]) {
  t.test(
    `a member who missed ${changes} changes keeps reading while the sequencer is down`,
    async (t) => {
      const place = createWorld(66)
      const { alice, bob, carol, mallory, key } = await four(place)
      const dave = await openUser(place, 'dave')
      await carol.messenger.close()
      const epochOf = async ({ memory }: typeof bob) =>
        (await memory.get('groups', key))?.epoch ?? 0
      // The members' leaf updates count too.
      for (let i = 0; (await epochOf(bob)) - (await epochOf(carol)) < changes; i++) {
        if (i % 2 === 0) await bob.messenger.invite(key, ['dave'])
        else await bob.messenger.remove(key, 'dave')
        await place.clock.pass(60_000)
      }
      await bob.messenger.sendGroup(key, 'Hello all')
      await place.clock.pass(60_000)
      t.equal((await epochOf(bob)) - (await epochOf(carol)), changes)
      const bringBack = await cutFromSequencer(carol)
      await place.clock.pass(hourMs)
      t.strictSame(await carol.texts(key), changes <= unprovenCommitsMax ? ['Hello all'] : [])
      await carol.messenger.close()
      await carol.open()
      bringBack()
      await place.clock.pass(hourMs)
      t.strictSame(await carol.texts(key), ['Hello all'])
      // Carol's first leaf update comes at a random time in that hour, and is itself checked ten minutes later.
      await place.clock.pass(hourMs)
      t.strictSame(await carol.memory.all('unproven'), [], 'each of them was asked about')
      for (const each of [alice, bob, carol, dave, mallory]) await each.messenger.close()
    },
  )
}

t.test(
  'rolls back a commit without a slot, also when it followed another unconfirmed one',
  async (t) => {
    const place = createWorld(67)
    const { alice, bob, carol, mallory, key } = await four(place)
    const dave = await openUser(place, 'dave')
    const erin = await openUser(place, 'erin')
    const bringBack = await cutFromSequencer(bob)
    await alice.messenger.invite(key, ['dave'])
    await untilOfOneMind(place, [alice, bob, carol, dave, mallory], key)
    await openedWith(mallory, lyingTo(['bob']))
    await mallory.messenger.remove(key, 'carol')
    await place.clock.until(() => seen(bob, key) === 'alice,dave,mallory', 'bob took both')
    // Her client would go on to remove carol for all, as any member of a group without admins may.
    await mallory.messenger.close()
    await alice.messenger.invite(key, ['erin'])
    await place.clock.until(() => seen(carol, key) === 'alice,bob,dave,erin,mallory', 'placed')
    await alice.messenger.sendGroup(key, 'To the lake?')
    await place.clock.pass(60_000)
    bringBack()
    await place.clock.pass(hourMs)
    t.equal(seen(bob, key), 'alice,carol,dave,erin,mallory')
    t.strictSame(await bob.texts(key), ['To the lake?'])
    for (const each of [alice, bob, carol, dave, erin, mallory]) await each.messenger.close()
  },
)

t.test('a commit without a slot removes no member', async (t) => {
  const place = createWorld(63)
  const { alice, bob, carol, mallory, key } = await four(place)
  const dave = await openUser(place, 'dave')
  // Another commit takes the slot before bob and mallory learn of it.
  for (const name of ['bob', 'mallory']) place.office.swallowed.add(name)
  await alice.messenger.invite(key, ['dave'])
  await place.clock.until(() => seen(carol, key) === 'alice,bob,dave,mallory', 'placed')
  place.office.swallowed.clear()
  await openedWith(mallory, lyingTo(['bob']))
  await mallory.messenger.remove(key, 'bob')
  await place.clock.until(() => seen(bob, key) === 'alice,carol,dave,mallory', 'bob follows')
  t.equal(bob.messenger.conversation(key)?.standing, 'open')
  await bob.messenger.sendGroup(key, 'Still here')
  await place.clock.until(async () => (await alice.texts(key)).length === 1, 'heard')
  t.strictSame(bob.warnings(), [])
  for (const each of [alice, bob, carol, dave, mallory]) await each.messenger.close()
})

t.test('if the sequencer gives one slot to two members, one rolls back and retries', async (t) => {
  const place = createWorld(64)
  const { alice, bob, carol, mallory, key } = await four(place)
  const dave = await openUser(place, 'dave')
  const erin = await openUser(place, 'erin')
  let lies = 1
  await openedWith(carol, (mail) => ({
    async postInOrder(...parameters) {
      if (lies === 0) return mail.postInOrder(...parameters)
      lies -= 1
      return { outcome: 'stored' }
    },
  }))
  await Promise.all([bob.messenger.invite(key, ['dave']), carol.messenger.invite(key, ['erin'])])
  const all = [alice, bob, carol, dave, erin, mallory]
  await untilOfOneMind(place, all, key)
  for (const each of [dave, erin]) await each.messenger.acceptRequest(key)
  for (const each of all) await each.messenger.sendGroup(key, `I am ${each.name}.`)
  for (const each of all) {
    const isThere = async () => (await each.texts(key)).length === all.length
    await place.clock.until(isThere, `all texts at ${each.name}`)
  }
  // Which members applied the losing commit depends on whose envelopes arrived first.
  const warnings = all.flatMap((each) => each.warnings())
  t.ok(warnings.length > 0, 'somebody went back')
  t.strictSame(
    warnings.filter((warning) => !warning.startsWith('change-undone')),
    [],
  )
  for (const each of all) await each.messenger.close()
})

t.test('a message reaches a member whose invitation is undone and repeated', async (t) => {
  const place = createWorld(66)
  const { alice, bob, carol, mallory, key } = await four(place)
  const [dave, erin] = [await openUser(place, 'dave'), await openUser(place, 'erin')]
  const all = [alice, bob, carol, dave, erin, mallory]
  t.teardown(() => closeAll(all))
  const bringBack = await cutFromSequencer(bob)
  await openedWith(mallory, lyingTo(['bob']))
  await mallory.messenger.invite(key, ['dave'])
  await place.clock.until(() => seen(bob, key) === 'alice,carol,dave,mallory', 'bob took it')
  await mallory.messenger.close()
  await alice.messenger.invite(key, ['erin'])
  await bob.messenger.sendGroup(key, 'Welcome')
  await place.clock.pass(60_000)
  bringBack()
  await place.clock.until(() => seen(bob, key) === 'alice,carol,erin,mallory', 'bob is back')
  await alice.messenger.invite(key, ['dave'])
  await place.clock.pass(hourMs)
  await dave.messenger.acceptRequest(key)
  await place.clock.pass(3 * hourMs)
  t.strictSame(await dave.texts(key), ['Welcome'])
})

t.test(
  'an unsent envelope of the losing branch fails for a member whom the winner removes',
  async (t) => {
    const place = createWorld(67)
    const { alice, bob, carol, mallory, key } = await four(place)
    t.teardown(() => closeAll([alice, bob, carol, mallory]))
    const bringBack = await cutFromSequencer(bob)
    await openedWith(mallory, lyingTo(['bob']))
    await mallory.messenger.remove(key, 'carol')
    await place.clock.until(() => seen(bob, key) === 'alice,mallory', 'bob took it')
    await mallory.messenger.close()
    await alice.messenger.remove(key, 'mallory')
    await place.clock.until(() => seen(carol, key) === 'alice,bob', 'the others go on')
    place.office.full.add('mallory')
    const sent = await bob.messenger.sendGroup(key, 'Secret')
    bringBack()
    await place.clock.until(() => seen(bob, key) === 'alice,carol', 'bob is back')
    t.equal((await bob.messenger.message(sent.key))?.deliveries?.mallory?.state, 'failed')
    const waiting = (await bob.memory.all('outbox')).filter(({ text }) => text === sent.key)
    t.notOk(waiting.some(({ recipient }) => recipient === 'mallory'))
  },
)

t.test('fetching after an absence applies every missed change in order', async (t) => {
  const place = createWorld(65)
  const { alice, bob, carol, mallory, key } = await four(place)
  const dave = await openUser(place, 'dave')
  const erin = await openUser(place, 'erin')
  await carol.messenger.close()
  await bob.messenger.invite(key, ['dave'])
  await place.clock.until(() => seen(alice, key) === 'bob,carol,dave,mallory', 'dave in')
  await bob.messenger.invite(key, ['erin'])
  await place.clock.until(() => seen(alice, key) === 'bob,carol,dave,erin,mallory', 'erin in')
  await bob.messenger.sendGroup(key, 'Hello all')
  await place.clock.until(async () => (await alice.texts(key)).length === 1, 'said')
  place.office.faults = { ...noFaults, delayMsMax: 2_000 }
  await carol.open()
  const hasCome = async () => (await carol.memory.all('waiting')).some(({ epoch }) => epoch === 3)
  await place.clock.until(hasCome, 'all of it has come')
  let isOver = false
  void carol.messenger.fetch().then(() => {
    isOver = true
  })
  await place.clock.until(() => isOver, 'fetched')
  t.equal(seen(carol, key), 'alice,bob,dave,erin,mallory')
  t.strictSame(await carol.texts(key), ['Hello all'])
  // Let envelopes in flight arrive first, because closing waits for them.
  place.office.faults = noFaults
  await place.clock.pass(10_000)
  for (const each of [alice, bob, carol, dave, erin, mallory]) await each.messenger.close()
})

t.test('a member whom only the winning branch has removed learns of that', async (t) => {
  const place = createWorld(67)
  const { alice, bob, carol, mallory, key } = await four(place)
  const dave = await openUser(place, 'dave')
  await openedWith(mallory, lyingTo(['bob']))
  const bringBack = await cutFromSequencer(bob)
  await mallory.messenger.remove(key, 'carol')
  await place.clock.until(() => seen(bob, key) === 'alice,mallory', 'bob took it')
  await alice.messenger.invite(key, ['dave'])
  await place.clock.until(() => seen(carol, key) === 'alice,bob,dave,mallory', 'placed')
  await alice.messenger.sendGroup(key, 'To the lake?')
  await place.clock.pass(60_000)
  bringBack()
  await place.clock.pass(3 * hourMs)
  t.equal(seen(alice, key), 'bob,dave,mallory')
  t.equal(carol.messenger.conversation(key)?.standing, 'removed')
  for (const each of [alice, bob, carol, dave, mallory]) await each.messenger.close()
})

t.test(
  'a commit that lost its slot is retried soon if a lookup for the winner fails',
  async (t) => {
    const place = createWorld(6601)
    const { alice, bob, carol, mallory, key } = await four(place)
    const guests = [await openUser(place, 'dave'), await openUser(place, 'erin')]
    t.teardown(() => closeAll([alice, bob, carol, mallory, ...guests]))
    let failures = 0
    await openedWith(bob, (mail) => ({
      addressee(name, ...others) {
        if (name !== 'dave' || failures > 0) return mail.addressee(name, ...others)
        failures++
        return Promise.reject(new ClientError('timeout', 'No answer came.'))
      },
    }))
    await place.clock.pass(hourMs)
    // Bob learns of this commit only from the sequencer.
    place.office.swallowed.add('bob')
    await alice.messenger.invite(key, ['dave'])
    await place.clock.pass(60_000)
    await bob.messenger.invite(key, ['erin'])
    await place.clock.pass(2 * 60_000)
    t.equal(failures, 1)
    t.strictSame(bob.warnings(), [])
    t.equal(seen(bob, key), 'alice,carol,dave,erin,mallory')
  },
)
