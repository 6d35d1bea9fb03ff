/**
 * Tests contact tokens, by which home nodes reserve mailbox space for contacts. Contacts learn the token; strangers and
 * older clients do not.
 */
import t from 'tap'
import { matches } from '../../support/matches.js'
import { createWorld, Device, openDevices, openUser, register, type World } from './people.js'
import { loadReleasedMessenger, openReleasedDevices } from './released-messenger.js'

const hourMs = 3_600_000
const dayMs = 24 * hourMs
const earlier = await loadReleasedMessenger()

/**
 * Runs `work`, and returns for each resulting envelope to `name` whether the home node counts it as coming from a
 * contact.
 */
async function contactsIn(
  { office, clock }: World,
  name: string,
  work: () => Promise<unknown>,
): Promise<boolean[]> {
  const before = office.accepted.length
  await work()
  await clock.pass(10_000)
  const since = office.accepted.slice(before).filter(({ recipient }) => recipient === name)
  return since.map((letter) => office.isByContact(letter))
}

t.test('the recipient of a message learns the token and counts as a contact', async (t) => {
  const place = createWorld(601)
  const { clock } = place
  const [alice, bob, eve] = [
    await openUser(place, 'alice'),
    await openUser(place, 'bob'),
    await openUser(place, 'eve'),
  ]
  const first = await contactsIn(place, 'bob', () => alice.messenger.send('bob', 'Tea?'))
  t.notOk(first.includes(true), 'bob does not know her yet')
  await bob.messenger.acceptRequest('@alice')
  await clock.pass(hourMs)
  const answer = await contactsIn(place, 'alice', () => bob.messenger.send('alice', 'At five'))
  t.strictSame(answer, [true])
  // Alice's receipt is sent during this hour, so it is not counted below.
  await clock.pass(hourMs)
  const next = await contactsIn(place, 'bob', () => alice.messenger.send('bob', 'Fine'))
  t.strictSame(next, [true])
  await alice.messenger.block('bob')
  t.strictSame(
    await contactsIn(place, 'alice', () => bob.messenger.send('alice', 'Or six')),
    [true],
    'nothing shows him that she has blocked him',
  )
  const strange = await contactsIn(place, 'alice', () => eve.messenger.send('alice', 'Hello?'))
  t.notOk(strange.includes(true))
  for (const each of [alice, bob, eve]) t.strictSame(each.warnings(), [])
  for (const each of [alice, bob, eve]) await each.messenger.close()
})

t.test('tokens reach group members and all devices of a name', async (t) => {
  const place = createWorld(602)
  const { clock, office } = place
  const alice = await openUser(place, 'alice')
  const [laptop, phone] = await openDevices(place, 'bob', 2)
  const carol = await openUser(place, 'carol')
  if (laptop === undefined || phone === undefined) throw new Error('No devices.')
  const key = await alice.messenger.createGroup('Tea', ['bob', 'carol'])
  await clock.pass(hourMs)
  for (const each of [laptop, carol]) await each.messenger.acceptRequest(key)
  await laptop.messenger.sendGroup(key, 'Hello')
  await clock.pass(hourMs)
  const toBob = await contactsIn(place, 'bob', () => carol.messenger.sendGroup(key, 'Hi'))
  t.strictSame(toBob, [true])
  t.equal(office.words.get('bob')?.length, 1, 'both devices have the same')
  await alice.messenger.sendGroup(key, 'Welcome')
  await clock.pass(hourMs)
  const dora = await openUser(place, 'dora')
  const change = await contactsIn(place, 'alice', () => carol.messenger.invite(key, ['dora']))
  t.ok(change.length > 0 && !change.includes(false), 'changes of her group get through as well')
  const copy = await contactsIn(place, 'bob', async () => {
    await phone.messenger.sendGroup(key, 'From my phone')
    await clock.pass(2 * hourMs)
  })
  t.ok(copy.length > 0 && !copy.includes(false), 'copies for other devices fit it as well')
  for (const each of [alice, laptop, phone, carol, dora]) await each.messenger.close()
})

t.test('a flood that uses the token causes a new one, which contacts learn', async (t) => {
  const place = createWorld(603)
  const { clock, office } = place
  const [alice, bob] = [await openUser(place, 'alice'), await openUser(place, 'bob')]
  await alice.messenger.send('bob', 'Tea?')
  await clock.pass(hourMs)
  await bob.messenger.acceptRequest('@alice')
  const numbers = () => (office.words.get('alice') ?? []).map(({ number }) => number)
  t.strictSame(numbers(), [1])
  office.flooded.add('alice')
  await clock.pass(3 * dayMs)
  t.strictSame(numbers(), [1], 'friends may not have heard of this one yet')
  await clock.pass(6 * dayMs)
  t.strictSame(numbers(), [2, 1])
  const before = await contactsIn(place, 'alice', () => bob.messenger.send('alice', 'Yes'))
  t.strictSame(before, [true], 'the one before still counts')
  office.flooded.delete('alice')
  await alice.messenger.send('bob', 'At five')
  await clock.pass(hourMs)
  const rows = await bob.memory.all('words')
  matches(
    t,
    rows.find((row) => row.key === 'alice'),
    { words: [{ number: 2 }] },
  )
  await clock.pass(30 * dayMs)
  t.strictSame(numbers(), [2, 1], 'there is no other without a flood')
  for (const each of [alice, bob]) await each.messenger.close()
})

t.test('a restored device learns the token from its home node', async (t) => {
  const place = createWorld(604)
  const { clock, office } = place
  const [alice, bob] = [await openUser(place, 'alice'), await openUser(place, 'bob')]
  await alice.messenger.send('bob', 'Tea?')
  await clock.pass(hourMs)
  const before = office.words.get('alice')
  await alice.messenger.close()
  const restored = new Device(place, 'alice')
  register(place, 'alice', [restored], 2, alice.signer.publicKey)
  await restored.open()
  await clock.pass(hourMs)
  t.strictSame(office.words.get('alice'), before)
  const letters = await contactsIn(place, 'alice', () => bob.messenger.send('alice', 'Yes'))
  t.ok(letters.length > 0 && !letters.includes(false))
  for (const each of [restored, bob]) await each.messenger.close()
})

t.test('an older client still receives messages', async (t) => {
  const place = createWorld(605)
  const alice = await openUser(place, 'alice')
  const [bob] = await openReleasedDevices(place, 'bob', earlier)
  if (bob === undefined) throw new Error('No device.')
  await alice.messenger.send('bob', 'Tea?')
  await place.clock.pass(hourMs)
  await bob.messenger.send('alice', 'Yes')
  await place.clock.pass(hourMs)
  await alice.messenger.send('bob', 'At five')
  await place.clock.pass(hourMs)
  t.strictSame((await bob.texts('@alice')).toSorted(), ['At five', 'Tea?', 'Yes'])
  t.strictSame([...alice.warnings(), ...bob.warnings()], [])
  for (const each of [alice, bob]) await each.messenger.close()
})
