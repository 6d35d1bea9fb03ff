/** Tests trust in contacts: pinned keys, direct mode, and envelopes from senders that cannot be verified. */
import t from 'tap'
import { matches } from '../../support/matches.js'
import { createWorld, type Device, openUser, register } from './people.js'

async function told(place: ReturnType<typeof createWorld>, from: Device, to: Device, text: string) {
  await from.messenger.send(to.name, text)
  const isThere = async () => (await to.texts(`@${from.name}`)).includes(text)
  await place.clock.until(isThere, text)
}

for (const isAnswered of [true, false]) {
  const which = isAnswered ? 'who has answered' : 'who has said nothing yet'
  t.test(
    `a delivered message is not marked as failed after a key change of a contact ${which}`,
    async (t) => {
      const place = createWorld(62)
      const { clock } = place
      const [alice, bob] = [await openUser(place, 'alice'), await openUser(place, 'bob')]
      if (isAnswered) {
        await told(place, alice, bob, 'before')
        await told(place, bob, alice, 'also before')
      }
      await told(place, alice, bob, 'I am off')
      await alice.messenger.close()
      await clock.pass(20 * 86_400_000)
      await bob.messenger.close()
      register(place, 'bob', [bob], 2, place.random(33).fill(2, 0, 1))
      await alice.open()
      await clock.pass(3_600_000)
      const delivery = async () => {
        const all = await alice.messenger.history('@bob')
        return all.find(({ text }) => text === 'I am off')?.deliveries?.bob
      }
      const reason = "The key of 'bob' has changed. Compare the safety number, then accept it."
      matches(t, await delivery(), { state: /^(stored|delivered|waiting)$/, reason })
      await bob.open()
      await alice.messenger.accept('bob')
      await clock.pass(2 * 3_600_000)
      t.strictSame(await delivery(), { state: 'delivered', isConfirmed: true })
      t.equal((await bob.texts('@alice')).filter((text) => text === 'I am off').length, 1)
      await alice.messenger.close()
      await bob.messenger.close()
    },
  )
}

t.test('warns about a changed key, and sends nothing until it is accepted', async (t) => {
  const place = createWorld(61)
  const alice = await openUser(place, 'alice')
  const bob = await openUser(place, 'bob')
  await told(place, alice, bob, 'before')
  await told(place, bob, alice, 'also before')
  const number = alice.messenger.safetyNumber('bob')
  t.equal(number, bob.messenger.safetyNumber('alice'))

  const otherOwner = place.random(33)
  otherOwner[0] = 2
  register(place, 'bob', [bob], 2, otherOwner)
  matches(t, await alice.messenger.checkContact('bob'), { state: 'changed' })
  t.ok(alice.events.some(({ kind }) => kind === 'contact-changed'))
  t.not(alice.messenger.safetyNumber('bob'), number)
  await t.rejects(alice.messenger.send('bob', 'now?'), { code: 'key-changed' })
  await t.rejects(alice.messenger.createGroup('Us', ['bob']), { code: 'key-changed' })
  await told(place, bob, alice, 'is it me?')
  const doubtful = (await alice.messenger.history('@bob')).filter((one) => one.isDoubtful)
  t.strictSame(
    doubtful.map(({ text }) => text),
    ['is it me?'],
  )

  await alice.messenger.accept('bob')
  matches(t, alice.messenger.contacts(), [{ name: 'bob', state: 'known' }])
  await told(place, alice, bob, 'now.')
  await told(place, bob, alice, 'good')
  t.equal((await alice.messenger.history('@bob')).at(-1)?.isDoubtful, false)
  await alice.messenger.close()
  await bob.messenger.close()
})

t.test('a key change stops a message that is still being sent', async (t) => {
  const place = createWorld(62)
  const alice = await openUser(place, 'alice')
  const bob = await openUser(place, 'bob')
  await told(place, alice, bob, 'before')
  place.office.isDown = true
  await alice.messenger.send('bob', 'for the one I know')
  await place.clock.pass(60_000)
  const otherOwner = place.random(33)
  otherOwner[0] = 2
  register(place, 'bob', [bob], 2, otherOwner)
  place.office.isDown = false
  const state = async () =>
    (await alice.messenger.history('@bob')).filter((one) => one.state).at(-1)
  await place.clock.until(async () => (await state())?.state === 'failed', 'stopped')
  t.match((await state())?.deliveries?.bob?.reason, /key of 'bob' has changed/)
  t.strictSame(await bob.texts('@alice'), ['before'])
  await alice.messenger.accept('bob')
  await alice.messenger.retry((await state())?.key ?? '')
  await place.clock.until(async () => (await bob.texts('@alice')).length === 2, 'after accepting')
  await alice.messenger.close()
  await bob.messenger.close()
})

t.test('refuses a Welcome from a device that no registration lists', async (t) => {
  const place = createWorld(63)
  const alice = await openUser(place, 'alice')
  const bob = await openUser(place, 'bob')
  const mallory = await openUser(place, 'mallory')
  await mallory.messenger.send('bob', 'hi')
  // Before bob looks mallory up, her name drops the device that sent the message.
  register(place, 'mallory', [alice], 2)
  await place.clock.until(() => bob.warnings().length > 0, 'bob refuses')
  matches(t, bob.warnings(), [/^not-joined/])
  t.strictSame(bob.messenger.conversations(), [])
  for (const each of [alice, bob]) await each.messenger.close()
})

t.test('direct mode sends straight to the contact, and falls back to the home node', async (t) => {
  const place = createWorld(65)
  const alice = await openUser(place, 'alice')
  const bob = await openUser(place, 'bob')
  for (const each of [alice, bob]) {
    await each.messenger.close()
    each.options = { isDirect: true }
    await each.open()
  }
  await told(place, alice, bob, 'a1')
  await told(place, bob, alice, 'b1')
  // Wait until addresses are exchanged and the receipts for earlier messages are sent.
  await place.clock.pass(3_600_000)
  const posted = () => place.office.accepted.filter(({ recipient }) => recipient === 'bob').length
  const before = posted()
  await told(place, alice, bob, 'straight')
  await place.clock.until(
    async () => (await alice.messenger.history('@bob')).at(-1)?.state === 'delivered',
    'receipted',
  )
  t.equal(posted(), before, 'no node had it')

  const take = place.office.direct.get(bob.address)
  place.office.direct.delete(bob.address)
  await alice.messenger.send('bob', 'by post')
  await place.clock.until(async () => (await bob.texts('@alice')).includes('by post'), 'by post')
  t.equal(posted(), before + 1)
  // The delayed direct copy now arrives as a duplicate.
  const letter = place.office.accepted.filter(({ recipient }) => recipient === 'bob').at(-1)
  if (letter === undefined || take === undefined) throw new Error('No letter.')
  await take({ ...letter, storedAtMs: undefined })
  const commits = bob.commits
  await take({ ...letter, storedAtMs: undefined })
  t.equal(bob.commits, commits, 'known by its id')
  t.equal((await bob.texts('@alice')).filter((text) => text === 'by post').length, 1)

  place.office.direct.set(bob.address, take)
  await alice.messenger.close()
  alice.options = {}
  await alice.open()
  await told(place, alice, bob, 'not direct any more')
  t.equal(posted(), before + 2, 'who is not in direct mode posts, though it knows the address')
  await alice.messenger.close()
  await bob.messenger.close()
})

t.test('corrupted and replayed envelopes change nothing and block nothing', async (t) => {
  const place = createWorld(66)
  const alice = await openUser(place, 'alice')
  const bob = await openUser(place, 'bob')
  await told(place, alice, bob, 'one')
  const take = place.office.direct.get(bob.address)
  const genuine = place.office.accepted.filter(({ recipient }) => recipient === 'bob')
  for (const { envelope } of genuine) {
    for (const at of [0, 1, 70, 500, 1_399]) {
      const damaged = Uint8Array.from(envelope)
      damaged[at] = (damaged[at] ?? 0) ^ 1
      await take?.({ messageId: place.random(16), envelope: damaged, storedAtMs: undefined })
    }
    // The same bytes under another id are a replay, which MLS detects.
    await take?.({ messageId: place.random(16), envelope, storedAtMs: undefined })
  }
  t.strictSame(await bob.texts('@alice'), ['one'])
  await told(place, alice, bob, 'two')
  t.strictSame(bob.warnings(), [])
  await alice.messenger.close()
  await bob.messenger.close()
})

t.test('announces a second key change before the first is accepted', async (t) => {
  const place = createWorld(61)
  const [alice, bob] = [await openUser(place, 'alice'), await openUser(place, 'bob')]
  await told(place, alice, bob, 'before')
  for (const sequence of [2, 3]) {
    const ownerKey = place.random(33).fill(2, 0, 1)
    register(place, 'bob', [bob], sequence, ownerKey)
    await alice.messenger.checkContact('bob')
    t.strictSame(
      alice.events.findLast((event) => event.kind === 'contact-changed')?.contact.ownerKey,
      ownerKey,
    )
  }
  for (const { messenger } of [alice, bob]) await messenger.close()
})
