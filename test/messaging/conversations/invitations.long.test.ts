/**
 * Tests that invitations which expire unfetched are repeated, so that the invited user is in the group after coming
 * back online.
 */

import t from 'tap'
import { matches } from '../../support/matches.js'
import { createWorld, type Device, openDevices, openUser } from './people.js'
import { closeAll } from './three-members.js'

const hourMs = 3_600_000
const dayMs = 24 * hourMs

/** Returns the sender's view of its own messages in a conversation: each text with its delivery state for `name`. */
async function toldBy(writer: Device, conversation: string, name: string) {
  const all = await writer.messenger.history(conversation, { limit: 200 })
  return all.flatMap(({ direction, kind, text, deliveries }) => {
    const state = deliveries?.[name]?.state
    return direction === 'out' && kind === 'text' && state ? [{ text, state }] : []
  })
}

for (const [what, isInvitedLater] of [
  ['made with', false],
  ['that invites', true],
] as const) {
  t.test(`a group ${what} a user who is offline for 43 days repeats the invitation`, async (t) => {
    const place = createWorld(501)
    const { clock } = place
    const [alice, bob] = [await openUser(place, 'alice'), await openUser(place, 'bob')]
    const dave = await openUser(place, 'dave')
    await clock.pass(dayMs)
    await dave.messenger.close()
    const names = isInvitedLater ? ['bob'] : ['bob', 'dave']
    const group = await alice.messenger.createGroup('Walks', names)
    await clock.pass(hourMs)
    await bob.messenger.acceptRequest(group)
    if (isInvitedLater) await alice.messenger.invite(group, ['dave'])
    for (let day = 1; day <= 43; day += 3) {
      for (const each of [alice, bob])
        await each.messenger.sendGroup(group, `${each.name} on day ${day}`)
      await clock.pass(3 * dayMs)
    }
    await dave.open()
    for (let hour = 1; hour <= 24; hour += 4) {
      await clock.pass(4 * hourMs)
      const shown = await dave.texts(group).catch((): string[] => [])
      for (const writer of [alice, bob]) {
        const told = await toldBy(writer, group, 'dave')
        const untrue = told.filter(
          ({ text, state }) => state === 'delivered' && !shown.includes(text),
        )
        t.strictSame(untrue, [], `${writer.name} is told the truth after ${hour + 3} hours`)
      }
    }
    for (const each of [alice, bob])
      await each.messenger.sendGroup(group, `welcome back, says ${each.name}`)
    await clock.pass(2 * hourMs)
    const shown = await dave.texts(group)
    for (const writer of [alice, bob]) {
      const told = await toldBy(writer, group, 'dave')
      t.ok(shown.includes(`welcome back, says ${writer.name}`))
      t.ok(shown.includes(`${writer.name} on day 34`), 'what is younger than 14 days')
      for (const { text, state } of told)
        t.equal(state, shown.includes(text) ? 'delivered' : 'expired', text)
    }
    t.strictSame(
      [alice, bob, dave].flatMap((each) => each.warnings()),
      [],
    )
    await closeAll([alice, bob, dave])
  })
}

t.test('repeats an invitation whose home node is unresponsive when it expires', async (t) => {
  const place = createWorld(506)
  const { clock, office } = place
  const [alice, bob] = [await openUser(place, 'alice'), await openUser(place, 'bob')]
  await clock.pass(hourMs)
  await bob.messenger.close()
  const group = await alice.messenger.createGroup('Walks', ['bob'])
  await clock.pass(13.9 * dayMs)
  office.silent.add('bob')
  await clock.pass(2 * dayMs)
  office.silent.delete('bob')
  await clock.pass(dayMs)
  await alice.messenger.sendGroup(group, 'Are you back?')
  await bob.open()
  await clock.pass(hourMs)
  t.strictSame(await bob.texts(group), ['Are you back?'])
  await closeAll([alice, bob])
})

t.test('repeats an invitation for both devices of a name', async (t) => {
  const place = createWorld(508)
  const { clock } = place
  const alice = await openUser(place, 'alice')
  const bobs = await openDevices(place, 'bob', 2)
  await clock.pass(hourMs)
  await closeAll(bobs)
  const group = await alice.messenger.createGroup('Walks', ['bob'])
  await clock.pass(16 * dayMs)
  await alice.messenger.sendGroup(group, 'Are you back?')
  for (const each of bobs) await each.open()
  await clock.pass(hourMs)
  for (const each of bobs) {
    t.strictSame(await each.texts(group).catch(() => 'no such group'), ['Are you back?'])
  }
  await closeAll([alice, ...bobs])
})

t.test(
  'a sender who was offline learns from nodes that a re-invited member got her message',
  async (t) => {
    const place = createWorld(509)
    const { clock, office } = place
    const [alice, bob] = [await openUser(place, 'alice'), await openUser(place, 'bob')]
    const carol = await openUser(place, 'carol')
    const group = await bob.messenger.createGroup('Walks', ['alice', 'carol'])
    await clock.pass(hourMs)
    for (const each of [alice, carol]) await each.messenger.acceptRequest(group)
    await alice.messenger.sendGroup(group, 'I am off')
    await clock.pass(10_000)
    await alice.messenger.close()
    await clock.pass(5 * dayMs)
    t.strictSame(await carol.texts(group), ['I am off'])
    await bob.messenger.remove(group, 'carol')
    await clock.pass(hourMs)
    await bob.messenger.invite(group, ['carol'])
    // By then carol's receipt has expired. The node's status answer arrives only after alice has read her mailbox.
    await clock.pass(10 * dayMs)
    const mail = office.mail(alice.address, () => true)
    const stateOf: typeof mail.stateOf = async (...asked) => {
      await clock.sleep(hourMs)
      return mail.stateOf(...asked)
    }
    alice.options = { mail: { ...mail, stateOf } }
    await alice.open()
    await clock.pass(2 * dayMs)
    const told = [{ text: 'I am off', state: 'delivered' }]
    t.strictSame(await toldBy(alice, group, 'carol'), told)
    t.strictSame(await carol.texts(group), ['I am off'], 'once')
    await closeAll([alice, bob, carol])
  },
)

t.test(
  'an invitation succeeds although a node with a wrong clock serves outdated key packages first',
  async (t) => {
    const place = createWorld(505)
    const { clock, office } = place
    const alice = await openUser(place, 'alice')
    office.publishingAheadMs = 60 * dayMs
    const bob = await openUser(place, 'bob')
    await clock.pass(hourMs)
    office.publishingAheadMs = 0
    await bob.messenger.close()
    await clock.pass(45 * dayMs)
    const group = await alice.messenger.createGroup('Walks', ['bob'])
    await clock.pass(hourMs)
    await bob.open()
    await clock.pass(hourMs)
    await bob.messenger.acceptRequest(group)
    await alice.messenger.sendGroup(group, 'There you are')
    await clock.pass(hourMs)
    t.strictSame(await bob.texts(group), ['There you are'])
    await closeAll([alice, bob])
  },
)

t.test(
  'removes an invited user who is offline for more than a year, and allows a new invitation',
  async (t) => {
    const place = createWorld(503)
    const { clock, office } = place
    const alice = await openUser(place, 'alice')
    const dave = await openUser(place, 'dave')
    await dave.messenger.close()
    const group = await alice.messenger.createGroup('Walks', ['dave'])
    // The message must outlast the last Welcome. An earlier one is resent with it, and either may be found expired first.
    await clock.pass(400 * dayMs)
    t.strictSame(alice.messenger.conversation(group)?.members, ['dave'])
    t.strictSame(alice.warnings(), [])
    t.ok(office.accepted.length < 3 * 30, `${office.accepted.length} letters`)
    await alice.messenger.sendGroup(group, 'Are you there?')
    await clock.pass(30 * dayMs)
    t.strictSame(alice.messenger.conversation(group)?.members, [])
    matches(t, alice.warnings(), [/^not-changed: 'dave' could not be added/])
    matches(t, await toldBy(alice, group, 'dave'), [{ state: 'failed' }])
    t.strictSame(await alice.memory.all('outbox'), [])
    await dave.open()
    await clock.pass(dayMs)
    await alice.messenger.invite(group, ['dave'])
    await clock.pass(hourMs)
    await alice.messenger.sendGroup(group, 'Welcome back')
    await clock.pass(hourMs)
    t.strictSame(await dave.texts(group), ['Welcome back'])
    await closeAll([alice, dave])
  },
)

t.test('a node that wrongly reports an invitation as expired locks no member out', async (t) => {
  const place = createWorld(504)
  const { clock, office } = place
  const [alice, bob] = [await openUser(place, 'alice'), await openUser(place, 'bob')]
  const dave = await openUser(place, 'dave')
  await alice.messenger.close()
  let isWrong = true
  const mail = office.mail(alice.address, () => true)
  alice.options = {
    mail: {
      ...mail,
      stateOf: async (...asked) => (isWrong ? 'expired' : mail.stateOf(...asked)),
    },
  }
  await alice.open()
  const group = await alice.messenger.createGroup('Walks', ['bob', 'dave'])
  await clock.pass(60_000)
  for (const each of [bob, dave]) await each.messenger.acceptRequest(group)
  await bob.messenger.sendGroup(group, 'Dave reads this, and alice does not know')
  await clock.pass(hourMs)
  isWrong = false
  await clock.pass(dayMs)
  const epochOf = async (each: Device) => (await each.memory.all('groups')).map((row) => row.epoch)
  t.strictSame(await epochOf(dave), await epochOf(alice), 'dave follows the group')
  await alice.messenger.sendGroup(group, 'Who is there?')
  await clock.pass(hourMs)
  await dave.messenger.sendGroup(group, 'I am')
  await clock.pass(hourMs)
  for (const each of [alice, bob, dave]) {
    t.strictSame((await each.texts(group)).slice(1), ['Who is there?', 'I am'], each.name)
    t.strictSame(each.warnings(), [])
  }
  await closeAll([alice, bob, dave])
})

t.test('a long-unused tablet joins the conversations that began without it', async (t) => {
  const place = createWorld(505)
  const { clock } = place
  const [phone, tablet] = await openDevices(place, 'alice', 2)
  if (phone === undefined || tablet === undefined) throw new Error('Two devices are missing.')
  const [bob, carol] = [await openUser(place, 'bob'), await openUser(place, 'carol')]
  await bob.messenger.send('alice', 'Hello')
  await clock.pass(hourMs)
  await phone.messenger.send('bob', 'Hello yourself')
  await clock.pass(dayMs)
  await tablet.messenger.close()
  await clock.pass(dayMs)
  await carol.messenger.send('alice', 'Hello, it is Carol')
  const group = await bob.messenger.createGroup('Walks', ['alice', 'carol'])
  const own = await phone.messenger.createGroup('Mine', ['bob'])
  await clock.pass(hourMs)
  for (const each of [phone, carol]) await each.messenger.acceptRequest(group)
  await bob.messenger.acceptRequest(own)
  await phone.messenger.send('carol', 'Hello Carol')
  await clock.pass(40 * dayMs)
  await tablet.open()
  await clock.pass(hourMs)
  const said = async (times: string) => {
    await bob.messenger.sendGroup(group, `To the lake ${times}?`)
    await bob.messenger.sendGroup(own, `Yours ${times}?`)
    await carol.messenger.send('alice', `And you ${times}?`)
    await clock.pass(dayMs / 2)
  }
  await said('today')
  await said('tomorrow')
  for (const [key, text] of [
    [group, 'To the lake'],
    [own, 'Yours'],
    ['@carol', 'And you'],
  ] as const) {
    const expected = [`${text} today?`, `${text} tomorrow?`]
    t.strictSame((await phone.texts(key)).slice(-2), expected)
    t.strictSame((await tablet.texts(key).catch((): string[] => [])).slice(-2), expected)
  }
  t.strictSame(
    [phone, tablet, bob, carol].flatMap((each) => each.warnings()),
    [],
  )
  await closeAll([phone, tablet, bob, carol])
})

t.test('another member repeats the invitation after the inviter has left', async (t) => {
  const place = createWorld(506)
  const { clock } = place
  const [alice, bob] = [await openUser(place, 'alice'), await openUser(place, 'bob')]
  const dave = await openUser(place, 'dave')
  await dave.messenger.close()
  const group = await alice.messenger.createGroup('Walks', ['bob', 'dave'])
  await clock.pass(hourMs)
  await bob.messenger.acceptRequest(group)
  await clock.pass(10 * dayMs)
  await alice.messenger.sendGroup(group, 'Bye')
  await clock.pass(hourMs)
  await alice.messenger.leave(group)
  await bob.messenger.sendGroup(group, 'A pity')
  await clock.pass(10 * dayMs)
  await dave.open()
  await clock.pass(3 * dayMs)
  await bob.messenger.sendGroup(group, 'Now it is the two of us')
  await clock.pass(hourMs)
  t.strictSame(await dave.texts(group), ['A pity', 'Now it is the two of us'])
  t.strictSame(await toldBy(alice, group, 'dave'), [{ text: 'Bye', state: 'stored' }])
  t.strictSame(await toldBy(alice, group, 'bob'), [{ text: 'Bye', state: 'delivered' }])
  t.strictSame(await alice.texts(group), ['Bye'], 'whoever has left reads no more')
  for (const each of [alice, bob, dave])
    t.strictSame(await each.memory.all('outbox'), [], each.name)
  await closeAll([alice, bob, dave])
})

t.test(
  'the last message of a member who leaves and is offline for weeks is not marked as failed',
  async (t) => {
    const place = createWorld(507)
    const { clock } = place
    const [alice, bob] = [await openUser(place, 'alice'), await openUser(place, 'bob')]
    const group = await alice.messenger.createGroup('Walks', ['bob'])
    await clock.pass(hourMs)
    await bob.messenger.acceptRequest(group)
    await bob.messenger.close()
    await alice.messenger.sendGroup(group, 'Bye')
    await clock.pass(hourMs)
    await alice.messenger.leave(group)
    await clock.pass(hourMs)
    await alice.messenger.close()
    await bob.open()
    await clock.pass(30 * dayMs)
    await alice.open()
    await clock.pass(3 * dayMs)
    t.strictSame(await bob.texts(group), ['Bye'])
    const [told] = await toldBy(alice, group, 'bob')
    t.ok(['stored', 'delivered'].includes(told?.state ?? ''), `it is ${told?.state}`)
    t.strictSame(await alice.memory.all('outbox'), [])
    await closeAll([alice, bob])
  },
)

t.test('a second invitation names its own inviter', async (t) => {
  const place = createWorld(507)
  const { clock } = place
  const [alice, bob] = [await openUser(place, 'alice'), await openUser(place, 'bob')]
  const dave = await openUser(place, 'dave')
  const group = await alice.messenger.createGroup('Walks', ['bob', 'dave'])
  await clock.pass(hourMs)
  for (const { messenger } of [bob, dave]) await messenger.acceptRequest(group)
  await dave.messenger.leave(group)
  await clock.pass(dayMs)
  await bob.messenger.invite(group, ['dave'])
  await clock.pass(hourMs)
  matches(t, dave.messenger.conversation(group), { standing: 'request', inviter: 'bob' })
  await closeAll([alice, bob, dave])
})
