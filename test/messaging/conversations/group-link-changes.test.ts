/** What members know of a group's link, however late they came or heard of it: nobody comes in who should not. */
import t from 'tap'
import { ClientError } from '../../../client/core/errors.js'
import { matches } from '../../support/matches.js'
import { type Device, one, type World, world } from './people.js'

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

/** alice and bob in a group whose link lets anybody in. */
async function walks(place: World, entry: 'by-hand' | 'anybody' = 'anybody') {
  const alice = await one(place, 'alice')
  const bob = await one(place, 'bob')
  const group = await alice.messenger.createGroup('Walks', ['bob'])
  await place.clock.until(() => bob.messenger.conversation(group) !== undefined, 'bob is in')
  await bob.messenger.acceptRequest(group)
  await alice.messenger.changeLink(group, { entry })
  await place.clock.until(() => entryAt(bob, group) === entry, 'bob knows the link')
  const link = (await alice.messenger.link(group)) ?? ''
  return { alice, bob, group, link }
}

t.test('whoever came later does not let in who was taken out before', async (t) => {
  const place = world(3721)
  const { clock } = place
  const { alice, bob, group, link } = await walks(place)
  const eve = await one(place, 'eve')
  await eve.messenger.join(link)
  await clock.until(() => isIn(eve, group), 'eve is in')
  await alice.messenger.remove(group, 'eve')
  await clock.until(() => !isIn(eve, group), 'eve is out')
  const frank = await one(place, 'frank')
  await frank.messenger.join(link)
  await clock.until(() => entryAt(frank, group) === 'anybody', 'frank is in')

  const ofFrank = (await frank.messenger.link(group)) ?? ''
  matches(t, await eve.messenger.join(ofFrank), { names: ['frank', 'alice', 'bob'] })
  await clock.until(() => knocking(frank, group).includes('eve'), 'eve has to wait')
  await clock.pass(hourMs)
  t.notOk(isIn(eve, group))
  await close(alice, bob, eve, frank)
})

t.test('nor does a group that is made anew', async (t) => {
  const place = world(3725)
  const { clock } = place
  const { alice, bob, group, link } = await walks(place)
  const eve = await one(place, 'eve')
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

t.test('a member who was away for weeks hears that the link has ended', async (t) => {
  const place = world(3722)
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

t.test('a link that was set by a clock of the future can be ended', async (t) => {
  const place = world(3723)
  const { clock } = place
  const { alice, bob, group } = await walks(place)
  let aheadMs = 0
  await bob.messenger.close()
  bob.options = { timeMs: () => clock.elapsedMs() + aheadMs }
  await bob.open()
  // A minute before the last moment of a Date, since this clock goes on.
  aheadMs = 8_640_000_000_000_000 - 60_000 - clock.elapsedMs()
  await bob.messenger.changeLink(group, { entry: 'by-hand' })
  aheadMs = 0
  await clock.until(() => entryAt(alice, group) === 'by-hand', 'alice knows it')
  await alice.messenger.changeLink(group, { entry: 'nobody' })
  await clock.pass(hourMs)
  t.equal(entryAt(bob, group), undefined)
  await close(alice, bob)
})

t.test('who came with the link of before does not come in by the new one', async (t) => {
  const place = world(3724)
  const { clock } = place
  const { alice, bob, group, link } = await walks(place, 'by-hand')
  const eve = await one(place, 'eve')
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
})

t.test('a member says that the group goes on in one that nobody is in', async (t) => {
  const place = world(3726)
  const { clock } = place
  const { alice, bob, group, link } = await walks(place)
  const eve = await one(place, 'eve')
  await bob.messenger.close()
  const mail = place.office.mail(bob.address, () => true)
  const withheld = new Set(['alice'])
  const post: typeof mail.post = async (letter, deadline) => {
    // The first letter to alice is her Welcome.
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
})

t.test('who has deleted a group, and is invited again, sees it', async (t) => {
  const place = world(3727)
  const { clock } = place
  const { alice, bob, group } = await walks(place)
  await alice.messenger.remove(group, 'bob')
  await clock.until(() => !isIn(bob, group), 'bob is out')
  await bob.messenger.close()
  // As a backup has it that was made before the others had taken him out.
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
