/**
 * Tests that changes to a group's join link also bind members who joined later or learn of them late, so that no
 * unwanted user gets in.
 */
import t from 'tap'
import { ClientError } from '../../../client/core/errors.js'
import { matches } from '../../support/matches.js'
import { createWorld, type Device, openUser, type World } from './people.js'

const hourMs = 3_600_000
const dayMs = 24 * hourMs

const knocking = (device: Device, group: string) =>
  (device.messenger.conversation(group)?.knocks ?? []).map(({ name }) => name)
const isIn = (device: Device, group: string) =>
  device.messenger.conversation(group)?.standing === 'open'
const entryAt = (device: Device, group: string) => device.messenger.conversation(group)?.entry

async function close(...devices: readonly Device[]): Promise<void> {
  for (const device of devices) await device.messenger.close()
}

/** Sets up a group of alice and bob with a join link, which by default admits anyone. */
async function walks(place: World, entry: 'by-hand' | 'anybody' = 'anybody') {
  const alice = await openUser(place, 'alice')
  const bob = await openUser(place, 'bob')
  const group = await alice.messenger.createGroup('Walks', ['bob'])
  await place.clock.until(() => bob.messenger.conversation(group) !== undefined, 'bob is in')
  await bob.messenger.acceptRequest(group)
  await alice.messenger.changeLink(group, { entry })
  await place.clock.until(() => entryAt(bob, group) === entry, 'bob knows the link')
  const link = (await alice.messenger.link(group)) ?? ''
  return { alice, bob, group, link }
}

t.test('a member who joined later does not admit a user who was removed earlier', async (t) => {
  const place = createWorld(3721)
  const { clock } = place
  const { alice, bob, group, link } = await walks(place)
  const eve = await openUser(place, 'eve')
  await eve.messenger.join(link)
  await clock.until(() => isIn(eve, group), 'eve is in')
  await alice.messenger.remove(group, 'eve')
  await clock.until(() => !isIn(eve, group), 'eve is out')
  const frank = await openUser(place, 'frank')
  await frank.messenger.join(link)
  await clock.until(() => entryAt(frank, group) === 'anybody', 'frank is in')

  const ofFrank = (await frank.messenger.link(group)) ?? ''
  matches(t, await eve.messenger.join(ofFrank), { names: ['frank', 'alice', 'bob'] })
  await clock.until(() => knocking(frank, group).includes('eve'), 'eve has to wait')
  await clock.pass(hourMs)
  t.notOk(isIn(eve, group))
  await close(alice, bob, eve, frank)
})

t.test('a recreated group does not admit a user who was removed from the old one', async (t) => {
  const place = createWorld(3725)
  const { clock } = place
  const { alice, bob, group, link } = await walks(place)
  const eve = await openUser(place, 'eve')
  await eve.messenger.join(link)
  await clock.until(() => isIn(eve, group), 'eve is in')
  await alice.messenger.remove(group, 'eve')
  await clock.until(() => !isIn(eve, group), 'eve is out')
  const next = await alice.messenger.recreate(group, 'It was broken.')
  await clock.until(() => isIn(bob, next), 'bob is in the new one')
  await clock.pass(hourMs)
  await bob.messenger.changeLink(next, { entry: 'anybody' })
  await eve.messenger.join((await bob.messenger.link(next)) ?? '')
  await clock.until(() => knocking(bob, next).includes('eve'), 'eve has to wait')
  await clock.pass(hourMs)
  t.notOk(isIn(eve, next))
  await close(alice, bob, eve)
})

t.test('a member who was offline for weeks learns that the link is turned off', async (t) => {
  const place = createWorld(3722)
  const { clock } = place
  const { alice, bob, group } = await walks(place)
  await bob.messenger.close()
  await alice.messenger.changeLink(group, { entry: 'nobody' })
  await clock.pass(20 * dayMs)
  await bob.open()
  await clock.pass(dayMs)
  t.equal(entryAt(bob, group), undefined)
  await close(alice, bob)
})

t.test('a link set with a timestamp far in the future can still be turned off', async (t) => {
  const place = createWorld(3723)
  const { clock } = place
  const { alice, bob, group } = await walks(place)
  let aheadMs = 0
  await bob.messenger.close()
  bob.options = { timeMs: () => clock.elapsedMs() + aheadMs }
  await bob.open()
  // Use one minute less than the latest possible Date, because the clock keeps running.
  aheadMs = 8_640_000_000_000_000 - 60_000 - clock.elapsedMs()
  await bob.messenger.changeLink(group, { entry: 'by-hand' })
  aheadMs = 0
  await clock.until(() => entryAt(alice, group) === 'by-hand', 'alice knows it')
  await alice.messenger.changeLink(group, { entry: 'nobody' })
  await clock.pass(hourMs)
  t.equal(entryAt(bob, group), undefined)
  await close(alice, bob)
})

t.test(
  'a request made with the old link is not admitted under the rule of the new one',
  async (t) => {
    const place = createWorld(3724)
    const { clock } = place
    const { alice, bob, group, link } = await walks(place, 'by-hand')
    const eve = await openUser(place, 'eve')
    await alice.messenger.close()
    const mail = place.office.mail(alice.address, () => true)
    let isSilent = true
    const addressee: typeof mail.addressee = async (name, ...others) => {
      if (isSilent && name === 'eve') throw new ClientError('timeout', 'No answer came.')
      return mail.addressee(name, ...others)
    }
    alice.options = { mail: { ...mail, addressee } }
    await alice.open()
    await eve.messenger.join(link)
    await clock.pass(60_000)
    await alice.messenger.changeLink(group, { isNew: true, entry: 'anybody' })
    isSilent = false
    await clock.until(() => eve.messenger.joining()[0]?.state === 'withdrawn', 'bob says so')
    await clock.pass(hourMs)
    t.notOk(isIn(eve, group))
    await close(alice, bob, eve)
  },
)

t.test(
  'the link keeps working when a member names a successor group that the others are not in',
  async (t) => {
    const place = createWorld(3726)
    const { clock } = place
    const { alice, bob, group, link } = await walks(place)
    const eve = await openUser(place, 'eve')
    await bob.messenger.close()
    const mail = place.office.mail(bob.address, () => true)
    const withheld = new Set(['alice'])
    const post: typeof mail.post = async (letter, deadline) => {
      // Drop the first envelope to alice, which is her Welcome.
      const posted = { outcome: 'stored', node: bob.signer.publicKey, untilMs: 0 } as const
      return withheld.delete(letter.recipient) ? posted : mail.post(letter, deadline)
    }
    bob.options = { pace: { spreadMs: 0 }, mail: { ...mail, post } }
    await bob.open()
    await bob.messenger.recreate(group, 'because')
    const isTold = () => alice.messenger.conversation(group)?.successor !== undefined
    await clock.until(isTold, 'alice is told')
    await eve.messenger.join(link)
    await clock.until(() => isIn(eve, group), 'alice lets her in')
    t.notOk(alice.messenger.conversations().length > 1)
    await close(alice, bob, eve)
  },
)

t.test('a deleted group reappears when the user is invited again', async (t) => {
  const place = createWorld(3727)
  const { clock } = place
  const { alice, bob, group } = await walks(place)
  await alice.messenger.remove(group, 'bob')
  await clock.until(() => !isIn(bob, group), 'bob is out')
  await bob.messenger.close()
  // This is the state of a backup that was made before the others removed bob.
  const row = await bob.memory.get('conversations', group)
  if (row === undefined) throw new Error('No group.')
  await bob.memory.commit([{ table: 'conversations', put: { ...row, isDeleted: true } }])
  await bob.open()
  t.equal(bob.messenger.conversation(group), undefined)
  await alice.messenger.invite(group, ['bob'])
  await clock.until(() => bob.messenger.conversation(group) !== undefined, 'bob sees it')
  t.ok((await bob.messenger.history(group)).some(({ note }) => note === 'joined'))
  await close(alice, bob)
})

t.test('a member who was away reads a stricter rule before it decides a request', async (t) => {
  const place = createWorld(3729)
  const { clock, office } = place
  const { alice, bob, group, link } = await walks(place)
  const eve = await openUser(place, 'eve')
  await alice.messenger.close()
  await bob.messenger.invite(group, [(await openUser(place, 'carol')).name])
  await clock.pass(hourMs)
  await bob.messenger.changeLink(group, { entry: 'by-hand' })
  await clock.pass(hourMs)
  await eve.messenger.join(link)
  await clock.pass(hourMs)
  office.reverseQueue('alice', alice.signer.publicKey)
  await alice.open()
  await clock.pass(hourMs)
  t.strictSame([isIn(eve, group), knocking(alice, group)], [false, ['eve']])
  await close(alice, bob, eve)
})
