/** Tests that members pass on the settings that only admins may change. */
import t from 'tap'
import { signIfAdminSetting } from '../../../client/messaging/membership/relayed-settings.js'
import { matches } from '../../support/matches.js'
import { backUp, day, hour, minute, whileLosing } from './gaps.js'
import { closeAtEnd, takeOver } from './hostile.js'
import { type Device, federationId, openUser } from './people.js'
import { createWalks, settings } from './walks.js'

for (const author of ['the admin', 'a member']) {
  t.test(`a new device learns restricted settings that ${author} has made`, async (t) => {
    const { clock, alice, bob, key, addDevice, restrict, changeSettings } = await createWalks(t)
    if (author === 'a member') await changeSettings(bob)
    await restrict()
    if (author === 'the admin') await changeSettings(alice)
    await alice.messenger.close()
    const tablet = await addDevice('bob', bob)
    await clock.pass(8 * hour)
    matches(t, tablet.messenger.conversation(key), settings)
  })
}

t.test('the only admin gets her settings back after a restore', async (t) => {
  const { clock, alice, bob, key, restrict, changeSettings } = await createWalks(t)
  await restrict()
  const restore = await backUp(alice)
  await changeSettings(alice)
  await bob.messenger.sendGroup(key, 'One')
  await clock.pass(hour)
  await restore()
  await bob.messenger.sendGroup(key, 'Two')
  await clock.pass(8 * hour)
  matches(t, alice.messenger.conversation(key), settings)
})

t.test('the only admin gets her settings back after replacing her device', async (t) => {
  const { clock, alice, key, addDevice, restrict, changeSettings } = await createWalks(t)
  await restrict()
  await changeSettings(alice)
  await alice.messenger.close()
  const replacement = await addDevice('alice')
  await clock.pass(8 * hour)
  matches(t, replacement.messenger.conversation(key), { ...settings, roles: { admins: ['alice'] } })
})

t.test('a relayed title counts only with a fitting signature of a present admin', async (t) => {
  const { clock, alice, bob, phone, key, addDevice, restrict, changeSettings } =
    await createWalks(t)
  await restrict()
  const earlyMs = clock.nowMs() - 1
  await changeSettings(alice)
  const forge = await takeOver(bob, key)
  const signed = ({ name, signer }: Device, text: string, setAtMs = clock.nowMs(), group = key) =>
    signIfAdminSetting(
      { name, federationId, engine: { signer, deviceKey: signer.publicKey } } as never,
      { key: group, roles: { admins: [name] } } as never,
      { kind: 'group-note', note: 'renamed', text, titleVersion: { setAtMs, isReported: true } },
    )
  const titleAfter = async (content: Parameters<typeof forge>[1]) => {
    await forge(phone, content)
    await clock.pass(minute)
    return phone.messenger.conversation(key)?.title
  }
  const forgeries = {
    'by a member': signed(bob, 'Forged'),
    'of another title': { ...signed(alice, 'Hikes'), text: 'Forged' },
    'for another group': signed(alice, 'Forged', clock.nowMs(), '00'.repeat(32)),
    outdated: signed(alice, 'Forged', earlyMs),
    'from the future': signed(alice, 'Forged', clock.nowMs() + hour),
  }
  for (const [kind, content] of Object.entries(forgeries))
    t.equal(await titleAfter(content), 'Hikes', kind)
  t.equal(await titleAfter(signed(alice, 'Genuine')), 'Genuine')
  await alice.messenger.close()
  await addDevice('alice')
  await clock.pass(10 * minute)
  t.equal(await titleAfter(signed(alice, 'Stolen')), 'Genuine', 'by a removed device')
})

t.test('settings that a recovered admin has only from a member do not spread', async (t) => {
  const { clock, alice, bob, phone, laptop, key, addDevice, restrict, expectAllRead } =
    await createWalks(t)
  await restrict()
  for (const { messenger } of [alice, bob, phone, laptop]) await messenger.close()
  const row = await bob.memory.get('conversations', key)
  const lifetime = { seconds: 7 * 86_400, setAtMs: clock.nowMs() }
  if (row)
    await bob.memory.commit([
      {
        table: 'conversations',
        put: { ...row, lifetime, title: 'False', titleSetAtMs: lifetime.setAtMs },
      },
    ])
  await bob.open()
  const replacement = await addDevice('alice')
  await clock.pass(8 * hour)
  t.equal(replacement.messenger.conversation(key)?.lifetimeMs, 7 * day)
  t.equal(replacement.messenger.conversation(key)?.title, 'False')
  await clock.pass(13 * day)
  await phone.open()
  await expectAllRead('Hello', replacement, phone)
  await clock.pass(2 * hour)
  t.equal(phone.messenger.conversation(key)?.lifetimeMs, 0)
  t.equal(phone.messenger.conversation(key)?.title, 'Walks')
})

t.test('a newcomer gets a title whose author went offline before learning of her', async (t) => {
  const { world, clock, alice, bob, phone, key } = await createWalks(t)
  const dave = await openUser(world, 'dave')
  closeAtEnd(t, dave)
  const asBob = await takeOver(bob, key)
  await alice.messenger.invite(key, ['dave'])
  await clock.pass(hour)
  await asBob(phone, { kind: 'group-note', note: 'renamed', text: 'Hikes' })
  await clock.pass(hour)
  t.equal(dave.messenger.conversation(key)?.title, 'Hikes')
})

t.test('an inviter passes on the settings that it learns only after the invitation', async (t) => {
  const { world, clock, alice, bob, phone, laptop, key, changeSettings } = await createWalks(t)
  const dave = await openUser(world, 'dave')
  closeAtEnd(t, dave)
  for (const { messenger } of [bob, phone, laptop]) await messenger.close()
  await changeSettings(alice)
  await clock.pass(15 * day)
  await alice.messenger.close()
  await bob.open()
  await clock.pass(3 * day)
  await bob.messenger.invite(key, ['dave'])
  await clock.pass(day)
  await dave.messenger.acceptRequest(key)
  // Alice's answer to dave gets lost.
  await whileLosing(dave, async () => {
    await bob.messenger.close()
    await alice.open()
    await clock.pass(hour)
    await alice.messenger.close()
  })
  t.equal(dave.messenger.conversation(key)?.title, 'Walks')
  await bob.open()
  await clock.pass(hour)
  matches(t, dave.messenger.conversation(key), settings)
})

t.test('a newcomer gets the settings from an admin who has them only from a member', async (t) => {
  const { world, clock, alice, bob, key, addDevice, restrict, changeSettings, expectAllRead } =
    await createWalks(t)
  await restrict()
  await changeSettings(alice)
  await alice.messenger.close()
  const admin = await addDevice('alice')
  await clock.pass(day)
  await expectAllRead('Back', admin, bob)
  const dave = await openUser(world, 'dave')
  t.teardown(() => dave.messenger.close())
  await bob.messenger.invite(key, ['dave'])
  await clock.pass(day)
  const { title, lifetimeMs } = dave.messenger.conversation(key) ?? {}
  t.strictSame({ title, lifetimeMs }, settings)
})

/** Alice and bob are the admins. Carol adds a new device for bob while alice is away. Then she or bob adds one for alice. */
async function replaceDevicesOfBothAdmins(
  walks,
  { hasSettings = false, keepsOldDevice = false, isBobAway = true } = {},
) {
  const { clock, alice, bob, phone, laptop, key, addDevice, expectAllRead } = walks
  await alice.messenger.changeRoles(key, { promote: ['bob'] })
  await walks.restrict()
  await expectAllRead('Hello', bob, phone)
  await alice.messenger.close()
  if (hasSettings) await walks.changeSettings(bob)
  for (const { messenger } of [bob, laptop]) await messenger.close()
  const replaceDeviceOf = async (name: string, adder = phone) => {
    const device = await addDevice(name, ...(keepsOldDevice && name === 'alice' ? [alice] : []))
    await adder.messenger.checkContact(name)
    await clock.pass(day)
    await expectAllRead(`${name} is back`, device, phone)
    return device
  }
  const newBob = await replaceDeviceOf('bob')
  if (isBobAway) await newBob.messenger.close()
  const newAlice = await replaceDeviceOf('alice', isBobAway ? phone : newBob)
  if (isBobAway) await newBob.open()
  await clock.pass(day)
  return [newAlice, newBob]
}

for (const inviter of ['carol', 'bob'])
  t.test(
    `two admins without their old devices get the settings back, if ${inviter} adds the second`,
    async (t) => {
      const walks = await createWalks(t)
      const { world, clock, alice, phone, key, restrict, changeSettings } = walks
      await changeSettings(alice)
      await restrict()
      const admins = await replaceDevicesOfBothAdmins(walks, {
        hasSettings: true,
        isBobAway: inviter !== 'bob',
      })
      t.equal(admins[0].messenger.conversation(key).inviter, inviter)
      const dave = await openUser(world, 'dave')
      closeAtEnd(t, dave)
      await phone.messenger.invite(key, ['dave'])
      await clock.pass(day)
      for (const { messenger } of [...admins, dave])
        matches(t, messenger.conversation(key), settings)
    },
  )

for (const [condition, keepsOldDevice, waitMs] of [
  ['while a closed device of an admin knows the settings', true, 0],
  ['two weeks after both admins have replaced their devices', false, 14 * day],
] as const)
  t.test(`a member cannot invent a timer ${condition}`, async (t) => {
    const walks = await createWalks(t)
    const { clock, phone, key } = walks
    const admins = await replaceDevicesOfBothAdmins(walks, { keepsOldDevice })
    await clock.pass(waitMs)
    const forge = await takeOver(phone, key)
    const lifetime = { seconds: 60, setAtMs: clock.nowMs() }
    for (const admin of admins) {
      await forge(admin, { kind: 'lifetime', id: new Uint8Array(16), lifetime, isKnown: true })
      t.equal(admin.messenger.conversation(key)?.lifetimeMs, 0)
    }
  })

t.test('an admin keeps refusing members after her inviter has replaced its device', async (t) => {
  const { clock, alice, bob, phone, laptop, key, addDevice, restrict, expectAllRead } =
    await createWalks(t)
  await alice.messenger.changeRoles(key, { promote: ['bob'] })
  await restrict()
  await expectAllRead('Hello', bob, phone)
  for (const { messenger } of [alice, bob, laptop]) await messenger.close()
  const newAlice = await addDevice('alice')
  await phone.messenger.checkContact('alice')
  await clock.pass(day)
  await expectAllRead('Back', newAlice, phone)
  const asAlice = await takeOver(newAlice, key)
  await bob.open()
  await clock.pass(hour)
  // Her answer was written before his own could reach her.
  const empty = { parts: [], snapshot: [], hasMore: false, report: { streams: [] } }
  await asAlice(bob, { kind: 'gap-answer', ...empty, isUnvouched: true })
  const forge = await takeOver(phone, key)
  const lifetime = { seconds: 60, setAtMs: clock.nowMs() }
  await forge(bob, { kind: 'lifetime', id: new Uint8Array(16), lifetime, isKnown: true })
  t.equal(bob.messenger.conversation(key)?.lifetimeMs, 0)
})

t.test('members can pass on the settings of an admin who has left', async (t) => {
  const { world, clock, alice, bob, phone, key, restrict, changeSettings } = await createWalks(t)
  await restrict()
  await changeSettings(alice)
  await alice.messenger.leave(key)
  await clock.pass(3 * hour)
  t.strictSame(phone.messenger.conversation(key).roles.admins, ['bob'])
  await bob.messenger.close()
  const dave = await openUser(world, 'dave')
  closeAtEnd(t, dave)
  await phone.messenger.invite(key, ['dave'])
  await clock.pass(8 * hour)
  matches(t, dave.messenger.conversation(key), settings)
})
