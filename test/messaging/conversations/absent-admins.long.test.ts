/** Tests that members and their new devices do not depend on an admin who is away. */
import t, { type Test } from 'tap'
import { signIfAdminSetting } from '../../../client/messaging/membership/relayed-settings.js'
import { matches } from '../../support/matches.js'
import { backUp, createSettledGroup, day, hour, minute } from './gaps.js'
import { closeAtEnd, forgeCommit, takeOver } from './hostile.js'
import { Device, federationId, openUser, register } from './people.js'

async function walks(t: Test) {
  const group = await createSettledGroup(6621)
  const { world, clock, alice, bob, phone, laptop, key } = group
  const { office } = world
  office.keepCommitLog()
  office.keepsWelcomes = true
  closeAtEnd(t, alice, bob, phone, laptop)
  /** Registers a new device beside `kept`. */
  const addDevice = async (name: string, ...kept: Device[]) => {
    const device = new Device(world, name)
    const { sequence, ownerKey } = office.registered(name)
    register(world, name, [...kept, device], sequence + 1, ownerKey)
    await device.open()
    closeAtEnd(t, device)
    return device
  }
  const expectAllRead = async (text: string, writer: Device, ...readers: Device[]) => {
    if (writer.messenger.conversation(key)?.standing === 'request')
      await writer.messenger.acceptRequest(key)
    await writer.messenger.sendGroup(key, text)
    await clock.pass(hour)
    for (const reader of readers) t.equal((await reader.texts(key)).at(-1), text, reader.name)
  }
  const restrict = async () => {
    await alice.messenger.changeRoles(key, { restrict: ['rename', 'timer'] })
    await clock.pass(minute)
  }
  const changeSettings = async ({ messenger }: Device) => {
    await messenger.rename(key, settings.title)
    await messenger.setLifetime(key, settings.lifetimeMs)
    await clock.pass(hour)
  }
  return { ...group, office, addDevice, expectAllRead, restrict, changeSettings }
}

const settings = { title: 'Hikes', lifetimeMs: 7 * day }

for (const end of ['returns', 'stays away']) {
  t.test(`members add devices without the admin and the sequencer, which ${end}`, async (t) => {
    const { clock, office, alice, bob, phone, laptop, addDevice, expectAllRead } = await walks(t)
    await alice.messenger.close()
    office.silent.add('alice')
    const tablet = await addDevice('bob', bob)
    await clock.pass(16 * hour)
    await expectAllRead('One', phone, tablet, bob)
    const desktop = await addDevice('carol', phone, laptop)
    await clock.pass(16 * hour)
    await expectAllRead('Two', tablet, desktop, phone, laptop, bob)
    await clock.pass(2 * day)
    if (end === 'returns') office.silent.clear()
    await alice.open()
    await clock.pass(day)
    await expectAllRead('Three', alice, bob, tablet, phone, laptop, desktop)
    await expectAllRead('Four', desktop, alice)
  })
}

t.test('a device that was added without the sequencer rejoins if that commit loses', async (t) => {
  const { clock, office, alice, bob, phone, laptop, key, addDevice, expectAllRead } = await walks(t)
  for (const name of ['bob', 'carol']) office.swallowed.add(name)
  await alice.messenger.changeRoles(key, { restrict: ['invite'] })
  await clock.pass(minute)
  await alice.messenger.close()
  office.swallowed.clear()
  office.silent.add('alice')
  const tablet = await addDevice('bob', bob)
  await clock.pass(16 * hour)
  await expectAllRead('One', phone, tablet)
  office.silent.clear()
  await clock.pass(hour)
  await phone.messenger.sendGroup(key, 'Two')
  await clock.pass(2 * day)
  await alice.open()
  await expectAllRead('Three', tablet, alice, bob, phone, laptop)
  await clock.pass(2 * hour)
  for (const one of [alice, tablet])
    t.strictSame((await one.texts(key)).sort(), ['One', 'Three', 'Two'])
})

t.test('a member learns of its removal although the sequencer is gone', async (t) => {
  const { clock, office, alice, bob, key } = await walks(t)
  await bob.messenger.close()
  await alice.messenger.remove(key, 'bob')
  await clock.pass(hour)
  office.silent.add('alice')
  await bob.open()
  await clock.pass(2 * hour)
  t.equal(bob.messenger.conversation(key)?.standing, 'removed')
})

for (const author of ['the admin', 'a member']) {
  t.test(`a new device learns restricted settings that ${author} has made`, async (t) => {
    const { clock, alice, bob, key, addDevice, restrict, changeSettings } = await walks(t)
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
  const { clock, alice, bob, key, restrict, changeSettings } = await walks(t)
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
  const { clock, alice, key, addDevice, restrict, changeSettings } = await walks(t)
  await restrict()
  await changeSettings(alice)
  await alice.messenger.close()
  const replacement = await addDevice('alice')
  await clock.pass(8 * hour)
  matches(t, replacement.messenger.conversation(key), { ...settings, roles: { admins: ['alice'] } })
})

t.test('a relayed title counts only with a fitting signature of a present admin', async (t) => {
  const { clock, alice, bob, phone, key, addDevice, restrict, changeSettings } = await walks(t)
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

t.test('a returning member reaches members who have all changed their devices', async (t) => {
  const { clock, office, alice, bob, key, addDevice, expectAllRead } = await walks(t)
  await alice.messenger.remove(key, 'carol')
  await clock.pass(hour)
  await bob.messenger.close()
  const loseLog = office.backUpSlots()
  const successor = await addDevice('alice', alice)
  await clock.pass(8 * hour)
  await alice.messenger.close()
  const { sequence, ownerKey } = office.registered('alice')
  register(alice.world, 'alice', [successor], sequence + 1, ownerKey)
  await clock.pass(20 * day)
  loseLog()
  await successor.messenger.sendGroup(key, 'Meanwhile')
  await bob.open()
  await clock.pass(12 * hour)
  await expectAllRead('Back', bob, successor)
})

t.test('a new device is added only to the successor of a recreated group', async (t) => {
  const { clock, alice, bob, key, addDevice } = await walks(t)
  const next = await alice.messenger.recreate(key, 'A new start')
  await clock.pass(hour)
  const tablet = await addDevice('bob', bob)
  await clock.pass(8 * hour)
  matches(t, tablet.messenger.conversations(), [{ key: next }])
})

t.test('a member who has left is not shown as removed if the commit is read first', async (t) => {
  const { clock, office, bob, laptop, key } = await walks(t)
  await laptop.messenger.close()
  await bob.messenger.leave(key)
  await clock.pass(hour)
  office.reverseQueue('carol', laptop.signer.publicKey)
  await laptop.open()
  await clock.pass(minute)
  const notes = (await laptop.messenger.history(key)).filter(({ names }) => names?.includes('bob'))
  matches(t, notes, [{ note: 'left', sender: 'bob' }])
})

t.test(
  'a group continues from its last device, although that one has missed a commit',
  async (t) => {
    const { clock, office, alice, bob, phone, laptop, key, addDevice, expectAllRead } =
      await walks(t)
    await expectAllRead('Hello', bob, phone)
    const loseLog = office.backUpSlots()
    await bob.messenger.close()
    office.swallowed.add('bob')
    await alice.messenger.changeRoles(key, { restrict: ['invite'] })
    await clock.pass(minute)
    office.swallowed.clear()
    await alice.messenger.sendGroup(key, 'Goodbye')
    await clock.pass(hour)
    for (const { messenger } of [alice, phone, laptop]) await messenger.close()
    loseLog()
    office.retire('alice')
    const replacement = await addDevice('carol')
    await bob.open()
    await clock.pass(3 * day)
    await expectAllRead('Still here', bob, replacement)
  },
)

t.test(
  'own devices fill their gaps in a direct chat whose other name has replaced its device',
  async (t) => {
    const { clock, bob, phone, laptop } = await walks(t)
    await phone.messenger.send('bob', 'One')
    await clock.pass(hour)
    await laptop.messenger.close()
    await bob.messenger.send('carol', 'Two')
    await clock.pass(hour)
    await bob.messenger.close()
    await phone.messenger.close()
    const { sequence } = bob.world.office.registered('bob')
    register(bob.world, 'bob', [new Device(bob.world, 'bob')], sequence + 1)
    await phone.open()
    await clock.pass(20 * day)
    await laptop.open()
    await clock.pass(2 * hour)
    t.strictSame(await laptop.texts('@bob'), ['One', 'Two'])
  },
)

for (const isRemoved of [false, true]) {
  t.test(
    `a member can ${isRemoved ? 'not add a removed' : 'add a recovered'} name whose old device the admin has removed`,
    async (t) => {
      const { world, clock, alice, bob, phone, laptop, key, expectAllRead } = await walks(t)
      await alice.messenger.changeRoles(key, { restrict: ['invite'] })
      await expectAllRead('Hello', bob, phone, laptop)
      await bob.messenger.close()
      const recovered = new Device(world, 'bob')
      register(world, 'bob', [recovered], 2)
      await recovered.open()
      closeAtEnd(t, recovered)
      await clock.pass(7 * hour)
      t.strictSame(laptop.messenger.conversation(key)?.members, ['alice'])
      if (isRemoved) await alice.messenger.remove(key, 'bob')
      await clock.pass(minute)
      await alice.messenger.close()
      if (isRemoved) await forgeCommit(phone, key, [laptop], { plant: 'bob' })
      else await phone.messenger.accept('bob')
      await clock.pass(hour)
      if (isRemoved) t.match(laptop.warnings().join(), /'carol' tried a change/)
      else await expectAllRead('Back', recovered, phone, laptop)
    },
  )
}

t.test('a member whose commit has crossed a takeover follows the successor', async (t) => {
  const { world, clock, office, alice, bob, phone, laptop, key, expectAllRead } = await walks(t)
  const dave = await openUser(world, 'dave')
  closeAtEnd(t, dave)
  for (const { messenger } of [alice, bob]) await messenger.close()
  office.retire('alice')
  office.swallowed.add('bob')
  await phone.messenger.invite(key, ['dave'])
  await clock.pass(day)
  t.strictSame(laptop.messenger.conversation(key)?.members, ['alice', 'bob', 'dave'])
  office.swallowed.clear()
  await bob.open()
  await clock.pass(day)
  await expectAllRead('Together', bob, phone, laptop, dave)
})
