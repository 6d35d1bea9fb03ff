/** Tests direct conversations: each message arrives once, and its delivery state is accurate. */
import t from 'tap'
import { matches } from '../../support/matches.js'
import { createWorld, openDevices, openUser } from './people.js'

t.test('a message arrives, and its receipt comes back', async (t) => {
  const place = createWorld(1)
  const alice = await openUser(place, 'alice')
  const bob = await openUser(place, 'bob')
  const sent = await alice.messenger.send('bob', 'Good morning!')
  t.equal(sent.state, 'waiting')
  await place.clock.until(async () => {
    const [last] = (await alice.messenger.history('@bob')).slice(-1)
    return last?.state === 'delivered'
  }, 'delivered')
  t.strictSame(await bob.texts('@alice'), ['Good morning!'])
  t.strictSame(alice.warnings(), [])
  t.strictSame(bob.warnings(), [])
  const states = alice.events.flatMap((event) =>
    event.kind === 'state-change' ? [event.message.state] : [],
  )
  t.strictSame(states, ['sent', 'stored', 'delivered'])
  await bob.messenger.send('alice', 'And to you.')
  await place.clock.until(async () => (await alice.texts('@bob')).length === 2, 'the answer')
  t.equal(alice.messenger.safetyNumber('bob'), bob.messenger.safetyNumber('alice'))
  await alice.messenger.close()
  await bob.messenger.close()
})

t.test('a message that is sent again with the same id appears once', async (t) => {
  const place = createWorld(3)
  const alice = await openUser(place, 'alice')
  const bob = await openUser(place, 'bob')
  const [id, other] = ['a1'.repeat(16), 'b2'.repeat(16)]
  const first = await alice.messenger.send('bob', 'nine', { id })
  matches(t, first, { id, text: 'nine' })
  // After a crash, the caller does not know whether the message was saved.
  alice.kill()
  await alice.open()
  matches(t, await alice.messenger.send('bob', 'nine', { id: other }), { id: other })
  matches(t, await alice.messenger.send('Bob', 'nine', { id }), { id, place: first.place })
  await place.clock.until(async () => (await bob.texts('@alice')).length > 1, 'both')
  const group = await alice.messenger.createGroup('Walks', ['bob'])
  for (const _ of 'ab') await alice.messenger.sendGroup(group, 'to the lake', { id })
  await place.clock.until(async () => (await bob.texts(group)).length > 0, 'that of the group')
  t.strictSame(await bob.texts('@alice'), ['nine', 'nine'])
  t.strictSame(await alice.texts('@bob'), ['nine', 'nine'])
  t.strictSame(await alice.texts(group), ['to the lake'])
  await t.rejects(alice.messenger.send('bob', 'x', { id: 'a1' }), { code: 'invalid-input' })
  await alice.messenger.close()
  const { commits } = alice
  await t.rejects(alice.messenger.send('bob', 'too late'), { code: 'closed' })
  t.equal(alice.commits, commits, 'another messenger may have the memory')
  await bob.messenger.close()
})

t.test(
  'two devices of a name recreate a conversation concurrently, and both keep receiving',
  async (t) => {
    for (const seed of [180, 183]) {
      const place = createWorld(seed)
      const [phone, tablet] = await openDevices(place, 'alice', 2)
      if (phone === undefined || tablet === undefined) throw new Error('Two devices are missing.')
      const erin = await openUser(place, 'erin')
      await phone.messenger.send('erin', 'Hello')
      await place.clock.pass(60_000)
      await erin.messenger.send('alice', 'Hello yourself')
      await place.clock.pass(60_000)
      await Promise.all([phone, tablet].map((each) => each.messenger.recreate('@erin', '')))
      await place.clock.pass(60_000)
      await erin.messenger.send('alice', 'Do you both read this?')
      await place.clock.pass(60_000)
      for (const each of [phone, tablet])
        t.strictSame(
          (await each.texts('@erin')).slice(-1),
          ['Do you both read this?'],
          `seed ${seed}`,
        )
      for (const each of [phone, tablet, erin]) await each.messenger.close()
    }
  },
)
