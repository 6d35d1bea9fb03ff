/**
 * Tests joining groups through links: how requests are admitted, and what happens with links that are no longer valid.
 */
import t from 'tap'
import { deadlineIn } from '../../../client/core/deadlines.js'
import { encodeInner } from '../../../client/messaging/content/inner-message.js'
import {
  encodeJoinRequest,
  hashLinkSecret,
} from '../../../client/messaging/content/join-request.js'
import { sealEnvelope } from '../../../client/messaging/envelope/envelope.js'
import { joinRequestsMax } from '../../../client/messaging/runtime/limits.js'
import { formatSystemMessage } from '../../../client/tui/text/format-messages.js'
import { parseGroupLink } from '../../../proto/invites/group-link.js'
import { matches } from '../../support/matches.js'
import {
  createWorld,
  Device,
  federationId,
  openDevices,
  openUser,
  register,
  type World,
} from './people.js'
import { loadReleasedMessenger, openReleasedDevices } from './released-messenger.js'

const found = await loadReleasedMessenger()

const knocking = (device: Device, group: string) =>
  (device.messenger.conversation(group)?.knocks ?? []).map(({ name }) => name)
const isIn = (device: Device, group: string) =>
  device.messenger.conversation(group)?.standing === 'open'

async function close(...devices: readonly Device[]): Promise<void> {
  for (const device of devices) if (device.isAlive) await device.messenger.close()
}

/** Sends a join request from a newly registered name that runs no messenger. */
async function knockAs(place: World, name: string, to: Device, link: string): Promise<void> {
  const { clock, office, random } = place
  const stranger = new Device(place, name)
  register(place, name, [stranger], 1)
  const message = encodeJoinRequest(federationId, stranger.signer, {
    id: random(16),
    link: hashLinkSecret(parseGroupLink(federationId, link).secret),
    name,
    deviceKey: stranger.signer.publicKey,
    sentAtMs: clock.nowMs(),
  })
  const envelope = await sealEnvelope({
    federationId,
    name: to.name,
    deviceKeys: [to.signer.publicKey],
    inner: encodeInner(message, 'knock'),
    random,
  })
  const letter = { recipient: to.name, messageId: random(16), envelope, receiptHash: random(32) }
  await office.mail(stranger.address, () => true).post(letter, deadlineIn(clock, 60_000))
}

/** Sets up a group of alice and bob with a join link. */
async function walks(place: World, entry: 'by-hand' | 'known' | 'anybody') {
  const alice = await openUser(place, 'alice')
  const bob = await openUser(place, 'bob')
  const group = await alice.messenger.createGroup('Walks', ['bob'])
  await place.clock.until(() => bob.messenger.conversation(group) !== undefined, 'bob is in')
  await bob.messenger.acceptRequest(group)
  await alice.messenger.changeLink(group, { entry })
  const hasLink = () => bob.messenger.conversation(group)?.entry === entry
  await place.clock.until(hasLink, 'bob knows the link')
  const link = (await alice.messenger.link(group)) ?? ''
  return { alice, bob, group, link }
}

t.test(
  'a link holder asks to join, a member approves, and she receives the next message',
  async (t) => {
    const place = createWorld(3701)
    const { clock } = place
    const { alice, bob, group, link } = await walks(place, 'by-hand')
    const eve = await openUser(place, 'eve')
    t.match(link, /^rookery-group:[a-z2-7]+$/)

    const asked = await eve.messenger.join(`Come to ${link.slice(0, 40)}\n${link.slice(40)} soon`)
    matches(t, asked, { title: 'Walks', names: ['alice', 'bob'], state: 'asked' })
    await clock.until(() => knocking(bob, group).includes('eve'), 'bob sees it, too')
    t.strictSame(knocking(alice, group), ['eve'])
    t.notOk(isIn(eve, group))

    await bob.messenger.letIn(group, 'eve')
    await clock.until(() => isIn(eve, group), 'eve is in')
    t.strictSame(eve.messenger.joining(), [])
    await alice.messenger.sendGroup(group, 'To the lake?')
    await clock.until(async () => (await eve.texts(group)).length === 1, 'eve reads')
    t.strictSame([...knocking(alice, group), ...knocking(bob, group)], [])
    t.equal(eve.messenger.conversation(group)?.entry, 'by-hand', 'she knows the link now')
    t.equal(await eve.messenger.join(link), group, 'the link leads to the group')
    t.strictSame([...alice.warnings(), ...bob.warnings(), ...eve.warnings()], [])
    await close(alice, bob, eve)
  },
)

t.test(
  'contacts of a member are admitted automatically, and strangers wait for approval',
  async (t) => {
    const place = createWorld(3702)
    const { clock } = place
    const { alice, bob, group, link } = await walks(place, 'known')
    const friend = await openUser(place, 'friend')
    const stranger = await openUser(place, 'stranger')
    await bob.messenger.send('friend', 'Come along')
    await clock.until(async () => (await friend.texts('@bob')).length === 1, 'they know each other')
    // The requests go to alice, who knows neither user.
    await friend.messenger.join(link)
    await stranger.messenger.join(link)
    await clock.until(() => isIn(friend, group), 'the friend is in')
    await clock.until(() => knocking(bob, group).length === 1, 'the stranger waits')
    t.strictSame(knocking(bob, group), ['stranger'])
    t.notOk(isIn(stranger, group))

    await alice.messenger.turnAway(group, 'stranger')
    t.strictSame(knocking(alice, group), [], 'alice is asked no more')
    await stranger.messenger.join(link)
    await clock.pass(60_000)
    t.strictSame(knocking(alice, group), [], 'also when the stranger asks again')
    t.strictSame(knocking(bob, group), ['stranger'])
    await close(alice, bob, friend, stranger)
  },
)

t.test(
  'members see how each user joined, and a newcomer sees whether she knows any member',
  async (t) => {
    const place = createWorld(3720)
    const { clock } = place
    const { alice, bob, group, link } = await walks(place, 'known')
    const [friend, stranger, late] = [
      await openUser(place, 'friend'),
      await openUser(place, 'stranger'),
      await openUser(place, 'late'),
    ]
    const notes = async (device: Device) =>
      (await device.messenger.history(group))
        .filter(({ note }) => note !== undefined)
        .map(formatSystemMessage)
    const comes = async (device: Device) => {
      await clock.until(() => isIn(device, group), `${device.name} is in`)
      await clock.pass(60_000)
    }
    await friend.messenger.send('bob', 'May I come along?')
    await clock.until(async () => (await bob.texts('@friend')).length === 1, 'bob hears of her')
    await bob.messenger.acceptRequest('@friend')
    await friend.messenger.join(link)
    await comes(friend)
    await stranger.messenger.join(link)
    await clock.until(() => knocking(bob, group).length === 1, 'the stranger waits')
    await bob.messenger.letIn(group, 'stranger')
    await comes(stranger)
    await alice.messenger.changeLink(group, { entry: 'anybody' })
    await late.messenger.join(link)
    await comes(late)
    for (const member of [alice, bob]) {
      t.strictSame((await notes(member)).slice(1), [
        'friend joined with the group link, as a contact of bob.',
        'bob approved the request from stranger.',
        'late joined with the group link, through alice.',
      ])
    }
    t.strictSame((await notes(friend)).slice(0, 2), [
      'bob added friend.',
      'bob approved the request from stranger.',
    ])
    t.strictSame((await notes(stranger)).slice(0, 2), [
      'bob added stranger.',
      'You have no other chat with anyone in this group.',
    ])
    await close(alice, bob, friend, stranger, late)
  },
)

t.test('a request shows as unanswered after a week, and can still be approved', async (t) => {
  const place = createWorld(3721)
  const { clock } = place
  const { alice, bob, group, link } = await walks(place, 'by-hand')
  const eve = await openUser(place, 'eve')
  const state = () => eve.messenger.joining().map((one) => one.state)
  await eve.messenger.join(link)
  await clock.pass(7 * 86_400_000 - 60_000)
  t.strictSame(state(), ['asked'])
  await clock.pass(120_000)
  t.strictSame(state(), ['unanswered'])
  t.equal(eve.events.filter(({ kind }) => kind === 'joining-changed').length, 1)
  await eve.messenger.join(link)
  t.strictSame(state(), ['asked'], 'asking again starts another week')
  await bob.messenger.letIn(group, 'eve')
  await clock.until(() => isIn(eve, group), 'eve is in')
  t.strictSame(state(), [])
  await close(alice, bob, eve)
})

t.test('an open link admits anyone, but a removed user needs approval', async (t) => {
  const place = createWorld(3703)
  const { clock } = place
  const { alice, bob, group, link } = await walks(place, 'anybody')
  const [eve, tablet] = await openDevices(place, 'eve', 2)
  if (eve === undefined || tablet === undefined) throw new Error('No devices.')
  await eve.messenger.join(link)
  await clock.until(() => isIn(eve, group) && isIn(tablet, group), 'on both devices')
  t.strictSame([...knocking(alice, group), ...knocking(bob, group)], [])

  await bob.messenger.remove(group, 'eve')
  const isOut = () => [eve, tablet].every((one) => !isIn(one, group))
  await clock.until(isOut, 'eve is out')
  await eve.messenger.join(link)
  await clock.until(() => knocking(alice, group).includes('eve'), 'eve has to wait')
  t.notOk(isIn(eve, group))
  await close(alice, bob, eve, tablet)
})

t.test('tells the requester that the link was replaced or turned off', async (t) => {
  const place = createWorld(3704)
  const { clock } = place
  const { alice, bob, group, link } = await walks(place, 'anybody')
  const eve = await openUser(place, 'eve')
  await bob.messenger.changeLink(group, { isNew: true })
  t.not(await bob.messenger.link(group), link)
  await clock.until(async () => (await alice.messenger.link(group)) !== link, 'alice knows it')
  await eve.messenger.join(link)
  const stateOf = () => eve.messenger.joining()[0]?.state
  await clock.until(() => stateOf() === 'withdrawn', 'eve hears of it')

  const other = (await alice.messenger.link(group)) ?? ''
  await alice.messenger.changeLink(group, { entry: 'nobody' })
  t.equal(await alice.messenger.link(group), undefined)
  await clock.until(() => bob.messenger.conversation(group)?.entry === undefined, 'bob knows')
  await eve.messenger.join(other)
  await clock.until(() => eve.messenger.joining().every((one) => one.state === 'withdrawn'), 'both')
  t.notOk(isIn(eve, group))
  await eve.messenger.forgetJoining(eve.messenger.joining()[0]?.key ?? '')
  t.equal(eve.messenger.joining().length, 1)
  await close(alice, bob, eve)
})

t.test('asks the next member if the first one named in the link has left', async (t) => {
  const place = createWorld(3705)
  const { clock } = place
  const { alice, bob, group, link } = await walks(place, 'anybody')
  const eve = await openUser(place, 'eve')
  await bob.messenger.remove(group, 'alice')
  await clock.until(() => !isIn(alice, group), 'alice is out')
  await eve.messenger.join(link)
  await clock.until(() => isIn(eve, group), 'bob lets her in', 600_000)
  t.strictSame(eve.messenger.conversation(group)?.members, ['bob'])

  const carol = await openUser(place, 'carol')
  await bob.messenger.leave(group)
  await carol.messenger.join(link)
  const state = () => carol.messenger.joining()[0]?.state
  await clock.until(() => state() === 'not-in-group', 'nobody of them is there', 600_000)
  await close(alice, bob, eve, carol)
})

t.test('two members can approve the same request concurrently', async (t) => {
  const place = createWorld(3706)
  const { clock } = place
  const { alice, bob, group, link } = await walks(place, 'by-hand')
  const eve = await openUser(place, 'eve')
  await eve.messenger.join(link)
  const isSeen = () => [alice, bob].every((each) => knocking(each, group).includes('eve'))
  await clock.until(isSeen, 'both see her')
  // Join requests survive a restart.
  await alice.messenger.close()
  await alice.open()
  await Promise.all([alice, bob].map((each) => each.messenger.letIn(group, 'eve')))
  await clock.until(() => isIn(eve, group), 'eve is in')
  await clock.pass(60_000)
  for (const [i, each] of [alice, bob, eve].entries()) {
    await each.messenger.sendGroup(group, `${i}`)
  }
  const haveAll = async () => {
    const texts = await Promise.all([alice, bob, eve].map((each) => each.texts(group)))
    return texts.every((all) => all.length === 3)
  }
  await clock.until(haveAll, 'all read all')
  t.equal(alice.messenger.conversation(group)?.changesWaiting, 0)
  t.equal(bob.messenger.conversation(group)?.changesWaiting, 0)
  await t.rejects(alice.messenger.letIn(group, 'eve'), { code: 'unknown-name' })
  await close(alice, bob, eve)
})

t.test('a truncated or mistyped link sends no request', async (t) => {
  const place = createWorld(3707)
  const { alice, bob, link } = await walks(place, 'anybody')
  const eve = await openUser(place, 'eve')
  for (const length of [0, 1, 14, 15, 16, 40, link.length - 1]) {
    const cut = eve.messenger.join(link.slice(0, length))
    await t.rejects(cut, { code: 'invalid-input' }, `${length} characters`)
  }
  const slip = link.replace(/.(?=.{20}$)/, (letter) => (letter === 'a' ? 'b' : 'a'))
  await t.rejects(eve.messenger.join(slip), { code: 'invalid-input', message: /has a typo/ })
  t.strictSame(eve.messenger.joining(), [])
  await close(alice, bob, eve)
})

t.test('a flood of requests from strangers does not keep a contact out', async (t) => {
  const place = createWorld(3708)
  const { clock } = place
  const { alice, bob, group, link } = await walks(place, 'known')
  const friend = await openUser(place, 'friend')
  await alice.messenger.send('friend', 'Come along')
  await clock.until(async () => (await friend.texts('@alice')).length === 1, 'they know each other')
  for (let i = 0; i < joinRequestsMax + 3; i++) await knockAs(place, `stranger${i}`, alice, link)
  await clock.until(() => knocking(alice, group).length === joinRequestsMax, 'so many are heard')
  await friend.messenger.join(link)
  await clock.until(() => isIn(friend, group), 'the friend comes in')
  t.equal(knocking(alice, group).length, joinRequestsMax)
  await close(alice, bob, friend)
})

t.test('ignores a request from a device that its name does not list', async (t) => {
  const place = createWorld(3709)
  const { clock } = place
  const { alice, bob, group, link } = await walks(place, 'anybody')
  const eve = await openUser(place, 'eve')
  const thief = new Device(place, 'eve')
  await thief.open()
  await thief.messenger.join(link)
  await clock.pass(600_000)
  t.strictSame([...knocking(alice, group), ...knocking(bob, group)], [])
  t.strictSame(alice.messenger.conversation(group)?.members, ['bob'])
  t.notOk(isIn(eve, group))
  await close(alice, bob, eve, thief)
})

t.test('a member with an older client sees only that a user has joined', async (t) => {
  const place = createWorld(3710)
  const { clock } = place
  const alice = await openUser(place, 'alice')
  const [olga] = await openReleasedDevices(place, 'olga', found)
  const eve = await openUser(place, 'eve')
  if (olga === undefined) throw new Error('No device.')
  const group = await alice.messenger.createGroup('Walks', ['olga'])
  await clock.until(() => olga.messenger.conversation(group) !== undefined, 'olga is in')
  await olga.messenger.acceptRequest(group)
  await alice.messenger.changeLink(group, { entry: 'by-hand' })
  const asked = await eve.messenger.join((await alice.messenger.link(group)) ?? '')
  matches(t, asked, { names: ['alice'] }, 'olga could not answer')
  await clock.until(() => knocking(alice, group).includes('eve'), 'alice is asked')
  await alice.messenger.letIn(group, 'eve')
  await clock.until(() => isIn(eve, group), 'eve is in')
  await clock.until(() => olga.messenger.conversation(group)?.members.length === 2, 'olga sees her')
  await olga.messenger.sendGroup(group, 'Welcome')
  await clock.until(async () => (await eve.texts(group)).length === 1, 'eve reads')
  t.strictSame(olga.warnings(), [])
  await close(alice, olga, eve)
})
