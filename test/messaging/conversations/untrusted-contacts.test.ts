/** Tests that changes from a contact are ignored while it is blocked, or while its new key is not accepted. */
import t, { type Test } from 'tap'
import { matches } from '../../support/matches.js'
import { createWorld, openUser, register } from './people.js'
import { closeAll } from './three-members.js'

const hourMs = 3_600_000
const dayMs = 24 * hourMs

/** Sets up a conversation in which alice and bob have each written once. */
async function contacts(t: Test, seed: number) {
  const place = createWorld(seed)
  const { clock } = place
  const [alice, bob] = [await openUser(place, 'alice'), await openUser(place, 'bob')]
  t.teardown(() => closeAll([alice, bob]))
  await alice.messenger.send('bob', 'Will you pay?')
  await clock.pass(hourMs)
  const answer = await bob.messenger.send('alice', 'I will')
  await clock.pass(hourMs)
  return { place, clock, alice, bob, answer }
}

t.test('a new key deletes no message until it is accepted', async (t) => {
  const { place, clock, alice, bob, answer } = await contacts(t, 901)
  register(place, 'bob', [bob], 2, place.random(33).fill(2, 0, 1))
  matches(t, await alice.messenger.checkContact('bob'), { state: 'changed' })
  await bob.messenger.deleteForAll(answer.key)
  await clock.pass(hourMs)
  const shown = async () => (await alice.texts('@bob')).includes('I will')
  t.equal(await shown(), true)

  await alice.messenger.accept('bob')
  await clock.pass(30 * dayMs)
  t.equal(await shown(), false, 'the deletion is repeated, and counts now')
})

t.test('the profile of a blocked contact is not stored', async (t) => {
  const { clock, alice, bob } = await contacts(t, 903)
  await alice.messenger.block('bob')
  await bob.messenger.setProfile({ displayName: 'Unwanted words' })
  await bob.messenger.send('alice', 'Look at my name')
  await clock.pass(hourMs)
  const stored = async () =>
    (await alice.memory.all('profiles')).flatMap(({ said }) => said?.displayName ?? [])
  t.strictSame(await stored(), [])

  await alice.messenger.unblock('bob')
  await clock.pass(30 * dayMs)
  await bob.messenger.send('alice', 'Thank you')
  await clock.pass(hourMs)
  t.strictSame(await stored(), ['Unwanted words'], 'it comes again with a later message')
})

t.test('a lifetime in a snapshot counts once the new key of its sender is accepted', async (t) => {
  const { place, clock, alice, bob } = await contacts(t, 904)
  await alice.messenger.close()
  await bob.messenger.setLifetime('@alice', 7 * dayMs)
  await clock.pass(20 * dayMs)
  await bob.messenger.close()
  await alice.open()
  await clock.pass(hourMs)
  register(place, 'bob', [bob], 2, place.random(33).fill(2, 0, 1))
  await alice.messenger.checkContact('bob')
  await bob.open()
  await clock.pass(2 * hourMs)
  t.equal(alice.messenger.conversation('@bob')?.lifetimeMs, 0)

  await alice.messenger.accept('bob')
  await clock.pass(2 * hourMs)
  t.equal(alice.messenger.conversation('@bob')?.lifetimeMs, 7 * dayMs)
})
