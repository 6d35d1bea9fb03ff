/** Tests that a user who was offline for weeks or months gets back into every conversation without manual help. */
import t from 'tap'
import { matches } from '../../support/matches.js'
import { createWorld, openUser } from './people.js'

const dayMs = 86_400_000

for (const days of [31, 91, 180, 400]) {
  t.test(
    `a user who is offline for ${days} days can get a first message and join a new group`,
    async (t) => {
      const place = createWorld(300 + days)
      const { clock } = place
      const alice = await openUser(place, 'alice')
      const bob = await openUser(place, 'bob')
      // Let bob's last-resort key package age before he goes offline.
      await clock.pass(20 * dayMs)
      await bob.messenger.close()
      await clock.pass(days * dayMs)
      await alice.messenger.send('bob', 'Are you back?')
      const group = await alice.messenger.createGroup('Walks', ['bob'])
      await alice.messenger.sendGroup(group, 'Welcome')
      await clock.pass(3_600_000)
      t.strictSame(alice.warnings(), [])
      await bob.open()
      await clock.pass(3_600_000)
      t.strictSame(await bob.texts('@alice'), ['Are you back?'])
      t.strictSame(await bob.texts(group), ['Welcome'])
      for (const each of [alice, bob]) await each.messenger.close()
    },
  )
}

t.test(
  'sending to a user who has been offline for two years fails with the right reason',
  async (t) => {
    const place = createWorld(301)
    const { clock } = place
    const alice = await openUser(place, 'alice')
    const bob = await openUser(place, 'bob')
    await bob.messenger.close()
    await clock.pass(730 * dayMs)
    await alice.messenger.send('bob', 'Are you back?')
    await clock.pass(60_000)
    const [text] = await alice.messenger.history('@bob')
    matches(t, text?.deliveries?.bob, {
      state: 'waiting',
      reason: /not been online for more than a year/,
    })
    await bob.open()
    await clock.pass(2 * 3_600_000)
    t.strictSame(await bob.texts('@alice'), ['Are you back?'])
    for (const each of [alice, bob]) await each.messenger.close()
  },
)

for (const placesKnown of ['14 days', 'a year'] as const) {
  t.test(
    `a member catches up on group changes when nodes keep commit slots for ${placesKnown}`,
    async (t) => {
      const place = createWorld(310)
      const { clock, office } = place
      if (placesKnown === 'a year') office.placesKnownMs = 365 * dayMs
      const [alice, bob, carol, dave] = [
        await openUser(place, 'alice'),
        await openUser(place, 'bob'),
        await openUser(place, 'carol'),
        await openUser(place, 'dave'),
      ]
      const group = await alice.messenger.createGroup('Walks', ['bob', 'carol'])
      await clock.pass(60_000)
      for (const each of [bob, carol]) await each.messenger.acceptRequest(group)
      await carol.messenger.sendGroup(group, 'I am off')
      await clock.pass(dayMs)
      await carol.messenger.close()
      await clock.pass(2 * dayMs)
      await alice.messenger.invite(group, ['dave'])
      await clock.pass(13 * dayMs)
      await dave.messenger.acceptRequest(group)
      await dave.messenger.sendGroup(group, 'Hello')
      await clock.pass(3 * dayMs)
      await carol.open()
      await carol.messenger.sendGroup(group, 'I am back')
      await clock.pass(dayMs)
      await alice.messenger.sendGroup(group, 'Welcome back')
      await clock.pass(60_000)
      await carol.messenger.sendGroup(group, 'Thanks')
      await clock.pass(dayMs)
      const since = ['Hello', 'I am back', 'Welcome back', 'Thanks']
      for (const each of [alice, bob])
        t.strictSame((await each.texts(group)).slice(-4), since, each.name)
      // Dave was a member when Carol wrote that she was back, although she did not know it yet.
      t.strictSame(await dave.texts(group), ['Hello', 'I am back', 'Welcome back', 'Thanks'])
      const lost = placesKnown === 'a year' ? 0 : 1
      t.strictSame((await carol.texts(group)).slice(lost - 4), since.slice(lost))
      t.strictSame(carol.messenger.conversation(group)?.members, ['alice', 'bob', 'dave'])
      t.strictSame(
        [alice, bob, carol, dave].flatMap((each) => each.warnings()),
        [],
      )
      for (const each of [alice, bob, carol, dave]) await each.messenger.close()
    },
  )
}

t.test(
  'a member who returns to a quiet group commits only once her state is current',
  async (t) => {
    const place = createWorld(320)
    const { clock } = place
    const [alice, bob, carol] = [
      await openUser(place, 'alice'),
      await openUser(place, 'bob'),
      await openUser(place, 'carol'),
    ]
    const [dave, erin] = [await openUser(place, 'dave'), await openUser(place, 'erin')]
    const group = await alice.messenger.createGroup('Walks', ['bob', 'carol'])
    await clock.pass(dayMs)
    for (const each of [bob, carol]) await each.messenger.acceptRequest(group)
    await carol.messenger.close()
    await clock.pass(dayMs)
    await alice.messenger.invite(group, ['dave'])
    await clock.pass(30 * dayMs)
    await carol.open()
    await carol.messenger.invite(group, ['erin'])
    await clock.pass(dayMs)
    const all = [alice, bob, carol, dave, erin]
    for (const each of all) {
      const seen = each.messenger.conversation(group)?.members ?? []
      t.strictSame(
        [each.name, ...seen].sort(),
        ['alice', 'bob', 'carol', 'dave', 'erin'],
        each.name,
      )
      t.strictSame(each.warnings(), [])
      await each.messenger.close()
    }
  },
)

t.test(
  'a sender who leaves a group does not see a message as delivered to a user who never joined',
  async (t) => {
    const place = createWorld(320)
    const { clock } = place
    const [alice, bob, carol] = [
      await openUser(place, 'alice'),
      await openUser(place, 'bob'),
      await openUser(place, 'carol'),
    ]
    await carol.messenger.close()
    const group = await bob.messenger.createGroup('Walks', ['alice', 'carol'])
    await clock.pass(3_600_000)
    await alice.messenger.acceptRequest(group)
    await clock.pass(10 * dayMs)
    await alice.messenger.sendGroup(group, 'Sunday?')
    await clock.pass(3_600_000)
    const stateAtCarol = async () => {
      const texts = await alice.messenger.history(group)
      return texts.find(({ text }) => text === 'Sunday?')?.deliveries?.carol
    }
    matches(t, await stateAtCarol(), { state: 'stored' })
    await bob.messenger.close()
    // Carol's invitation has expired, but the message has not.
    await clock.pass(5 * dayMs)
    await carol.open()
    // By now alice asks the home node only every three to six hours. She leaves before her client invites carol again.
    const isFetched = async () => (await stateAtCarol())?.state !== 'stored'
    await clock.until(isFetched, 'fetched', 6 * 3_600_000)
    matches(t, await stateAtCarol(), { state: 'delivered', reason: /not yet by 'carol'/ })
    await alice.messenger.leave(group)
    await clock.pass(4 * dayMs)
    matches(t, await stateAtCarol(), { state: 'stored', reason: /cannot confirm it/ })
    for (const each of [alice, carol]) await each.messenger.close()
  },
)
