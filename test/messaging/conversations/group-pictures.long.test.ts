/** Tests that all devices of a group end with the same picture, and that only entitled members change it. */
import t from 'tap'
import { signIfAdminSetting } from '../../../client/messaging/membership/relayed-settings.js'
import { smallJpeg } from '../../support/small-jpeg.js'
import { countGapNotes, day, hour, minute, openBeforeFetching, whileLosing } from './gaps.js'
import { closeAtEnd, takeOver } from './hostile.js'
import { createMixedGroup } from './mixed-group.js'
import { type Device, federationId, openUser } from './people.js'
import { createWalks } from './walks.js'

const [light, dark] = [smallJpeg(0xc0), smallJpeg(0x40)]
const picturesOf = (key: string, ...devices: Device[]) =>
  devices.map(({ messenger }) => messenger.groupPicture(key))

t.test('members agree after two changes at once, and after a removal', async (t) => {
  const { clock, alice, bob, phone, key } = await createWalks(t)
  await Promise.all([
    alice.messenger.setGroupPicture(key, light),
    bob.messenger.setGroupPicture(key, dark),
  ])
  await clock.pass(hour)
  const [winner] = picturesOf(key, phone)
  t.ok(winner)
  t.strictSame(picturesOf(key, alice, bob), [winner, winner])
  const notes = (await phone.messenger.history(key)).filter(({ note }) => note === 'picture')
  t.strictSame(notes.flatMap(({ names }) => names).sort(), ['alice', 'bob'])
  await t.rejects(bob.messenger.setGroupPicture(key, Uint8Array.of(1, 2)), {
    code: 'invalid-input',
  })
  await bob.messenger.setGroupPicture(key, new Uint8Array())
  await clock.pass(hour)
  t.strictSame(picturesOf(key, alice, bob, phone), [undefined, undefined, undefined])
  t.equal(phone.messenger.conversation(key).picture, undefined)
})

t.test('devices get a picture that they have missed, also without its author', async (t) => {
  const { clock, alice, bob, phone, laptop, key } = await createWalks(t)
  await laptop.messenger.close()
  await whileLosing(phone, () => alice.messenger.setGroupPicture(key, light))
  await alice.messenger.close()
  t.strictSame(picturesOf(key, phone), [undefined])
  await bob.messenger.sendGroup(key, 'Nice')
  await clock.pass(21 * day)
  t.strictSame(picturesOf(key, phone), [light])
  await laptop.open()
  await clock.pass(3 * hour)
  t.strictSame(picturesOf(key, laptop), [light])
  await bob.messenger.deleteConversation(key)
  t.strictSame(picturesOf(key, bob), [undefined], 'the picture is deleted with its chat')
})

t.test("a member passes on an admin's picture, but can neither change nor forge it", async (t) => {
  const { world, clock, alice, bob, phone, key, restrict } = await createWalks(t)
  await restrict()
  await alice.messenger.setGroupPicture(key, light)
  await clock.pass(hour)
  await alice.messenger.close()
  await t.rejects(bob.messenger.setGroupPicture(key, dark), { code: 'refused' })
  const dave = await openUser(world, 'dave')
  closeAtEnd(t, dave)
  await bob.messenger.invite(key, ['dave'])
  await clock.pass(hour)
  t.strictSame(picturesOf(key, dave), [undefined], "a stranger's picture is hidden")
  await dave.messenger.acceptRequest(key)
  t.strictSame(picturesOf(key, dave), [light])

  const forge = await takeOver(bob, key)
  const content = { kind: 'group-picture', picture: dark, setAtMs: clock.nowMs(), isReported: true }
  const admin = {
    name: 'alice',
    federationId,
    engine: { signer: alice.signer, deviceKey: alice.signer.publicKey },
  }
  const group = await phone.memory.get('groups', key)
  await forge(phone, { ...content, isReported: false })
  await forge(phone, content)
  await forge(phone, {
    ...signIfAdminSetting(admin, group, { ...content, picture: light }),
    picture: dark,
  })
  await clock.pass(hour)
  t.strictSame(picturesOf(key, phone), [light])
  await forge(phone, signIfAdminSetting(admin, group, content))
  await clock.pass(hour)
  t.strictSame(picturesOf(key, phone), [dark], 'the right signature counts')
})

t.test('a released client is sent no picture, and a successor keeps it', async (t) => {
  const { clock, office, alice, bob, carol, key, current } = await createMixedGroup(t, 6901)
  await bob.messenger.setGroupPicture(key, light)
  await bob.messenger.sendGroup(key, 'Next')
  await clock.pass(hour)
  t.strictSame(picturesOf(key, carol), [light])
  t.equal(await countGapNotes(carol, key), 0)
  office.silent.add('alice')
  await bob.messenger.invite(key, ['dave'])
  await clock.pass(2 * day)
  t.not(current(bob), key)
  t.strictSame(picturesOf(current(bob), bob, carol), [light, light])
  t.strictSame(alice.warnings(), [])
})

t.test(
  'a picture that has crossed the restriction of that right is undone for its author',
  async (t) => {
    const { clock, alice, bob, phone, key, restrict } = await createWalks(t)
    await bob.messenger.close()
    const release = await openBeforeFetching(bob)
    await restrict()
    await bob.messenger.setGroupPicture(key, dark)
    await clock.pass(minute)
    t.strictSame(picturesOf(key, bob), [dark])
    release()
    await clock.pass(hour)
    t.strictSame(picturesOf(key, alice, bob, phone), [undefined, undefined, undefined])
  },
)
