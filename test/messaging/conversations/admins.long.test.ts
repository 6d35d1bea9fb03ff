/**
 * Tests groups with admins: the actions that honest clients allow, and how they react when another client ignores the
 * roles.
 */
import t from 'tap'
import { hexToBytes } from '../../../proto/basics/bytes.js'
import { matches } from '../../support/matches.js'
import { closeAtEnd, forgeGroup, pretendAdmin, takeOver, visibleState } from './hostile.js'
import { createWorld, Device, openUser, register, type World } from './people.js'
import { loadReleasedMessenger, openReleasedDevices, upgradeClient } from './released-messenger.js'
import { createGroupOfThree } from './three-members.js'

const hourMs = 3_600_000
const dayMs = 24 * hourMs
const allRights = ['invite', 'rename', 'timer'] as const
const refused = { code: 'refused' }

/** Returns a group whose only admin is its creator. */
async function groupOf({ clock }: World, creator: Device, ...members: Device[]): Promise<string> {
  const names = members.map(({ name }) => name)
  const key = await creator.messenger.createGroup('Walks', names, { hasAdmins: true })
  await clock.pass(hourMs)
  for (const member of members) await member.messenger.acceptRequest(key)
  return key
}

async function people(t: Parameters<typeof closeAtEnd>[0], place: World, ...names: string[]) {
  const devices: Device[] = []
  for (const name of names) devices.push(await openUser(place, name))
  closeAtEnd(t, ...devices)
  return devices as [Device, Device, Device, Device]
}

const adminsAt = (device: Device, key: string) => device.messenger.conversation(key)?.roles?.admins

/** Returns, for each device, the senders whose new message it has not received. */
async function unheard(
  { clock }: World,
  key: string,
  devices: readonly Device[],
): Promise<string[]> {
  const textOf = ({ name }: Device) => `${name} at ${startMs}`
  const startMs = clock.nowMs()
  for (const device of devices) await device.messenger.sendGroup(key, textOf(device))
  await clock.pass(hourMs)
  const missing: string[] = []
  for (const reader of devices) {
    const texts = await reader.texts(key)
    const lost = devices.filter((writer) => !texts.includes(textOf(writer)))
    missing.push(...lost.map((writer) => `${reader.name} lacks ${writer.name}`))
  }
  return missing
}

t.test('admins appoint admins and choose the rights of other members', async (t) => {
  const place = createWorld(5101)
  const { clock } = place
  const [alice, bob, carol, dave] = await people(t, place, 'alice', 'bob', 'carol', 'dave')
  const key = await groupOf(place, alice, bob, carol)
  const roles = { admins: ['alice'], rights: allRights, olderClients: [] }
  t.strictSame(bob.messenger.conversation(key)?.roles, roles)
  await t.rejects(bob.messenger.remove(key, 'alice'), refused)
  await t.rejects(bob.messenger.changeRoles(key, { promote: ['bob'] }), refused)
  await t.rejects(bob.messenger.changeLink(key, {}), refused)
  await t.rejects(bob.messenger.recreate(key, ''), refused)
  await t.rejects(alice.messenger.changeRoles(key, { demote: ['alice'] }), refused)
  await t.rejects(alice.messenger.changeRoles(key, { promote: ['dave'] }), { code: 'unknown-name' })
  await t.rejects(alice.messenger.changeRoles(key, { allow: ['timer'], restrict: ['timer'] }), {
    code: 'invalid-input',
  })

  await bob.messenger.invite(key, ['dave'])
  await clock.pass(hourMs)
  t.strictSame(dave.messenger.conversation(key)?.roles, roles, 'a Welcome carries the roles')

  await alice.messenger.changeRoles(key, {
    promote: ['bob'],
    restrict: ['invite', 'rename', 'timer'],
  })
  await clock.pass(hourMs)
  await t.rejects(carol.messenger.invite(key, ['erin']), refused)
  await t.rejects(carol.messenger.rename(key, 'Mine'), refused)
  await t.rejects(carol.messenger.setLifetime(key, dayMs), refused)
  await bob.messenger.changeRoles(key, { demote: ['alice'], allow: ['rename'] })
  await bob.messenger.remove(key, 'dave')
  await clock.pass(hourMs)
  await carol.messenger.rename(key, 'Hikes')
  await clock.pass(hourMs)
  for (const device of [alice, bob, carol]) {
    matches(t, device.messenger.conversation(key), {
      title: 'Hikes',
      roles: { admins: ['bob'], rights: ['rename'] },
      changesWaiting: 0,
    })
    t.strictSame(device.warnings(), [])
  }
  t.equal(dave.messenger.conversation(key)?.standing, 'removed')
  const notes = (await carol.messenger.history(key)).filter(({ note }) =>
    /moted|rights/.test(`${note}`),
  )
  matches(t, notes, [
    { note: 'promoted', sender: 'alice', names: ['bob'] },
    { note: 'rights', sender: 'alice', text: '' },
    { note: 'demoted', sender: 'bob', names: ['alice'] },
    { note: 'rights', sender: 'bob', text: 'rename' },
  ])

  const next = await bob.messenger.recreate(key, '')
  await clock.pass(hourMs)
  matches(t, carol.messenger.conversation(next)?.roles, { admins: ['bob'], rights: ['rename'] })
})

t.test('only the creator turns admins on', async (t) => {
  const place = createWorld(5102)
  const { alice, bob, carol, key } = await createGroupOfThree(place)
  closeAtEnd(t, alice, bob, carol)
  t.equal(bob.messenger.conversation(key)?.roles, undefined)
  await t.rejects(bob.messenger.changeRoles(key, {}), refused)

  await bob.messenger.close()
  const row = await bob.memory.get('groups', key)
  const put = {
    key: `${key}/promote/bob/`,
    shelf: key,
    group: key,
    want: 'promote',
    name: 'bob',
    attempts: 0,
    dueAtMs: 0,
  } as const
  await bob.memory.commit([{ table: 'wishes', put }])
  await bob.open()
  await place.clock.until(() => bob.messenger.conversation(key)?.changesWaiting === 0, 'it ends')
  await place.clock.pass(hourMs)
  t.ok(((await carol.memory.get('groups', key))?.epoch ?? 0) >= (row?.epoch ?? 0))
  t.equal(adminsAt(carol, key), undefined, 'the claim of another member is ignored')

  await alice.messenger.changeRoles(key, {})
  await place.clock.pass(hourMs)
  for (const device of [alice, bob, carol]) t.strictSame(adminsAt(device, key), ['alice'])
})

t.test('a member who ignores the roles changes nothing, and can be removed', async (t) => {
  const attacks: Record<string, (mallory: Device, key: string) => Promise<unknown>> = {
    'removes everybody': async ({ messenger }, key) => {
      for (const name of ['alice', 'bob']) await messenger.remove(key, name)
    },
    'replaces the admin': ({ messenger }, key) => messenger.changeRoles(key, { demote: ['alice'] }),
    invites: ({ messenger }, key) => messenger.invite(key, ['dave']),
  }
  for (const [title, attack] of Object.entries(attacks)) {
    await t.test(title, async (t) => {
      const place = createWorld(5103)
      const { clock } = place
      const [alice, bob, mallory] = await people(t, place, 'alice', 'bob', 'mallory', 'dave')
      const key = await groupOf(place, alice, bob, mallory)
      await alice.messenger.changeRoles(key, { restrict: ['invite'] })
      await clock.pass(hourMs)
      const before = [await visibleState(alice, key), await visibleState(bob, key)]
      await pretendAdmin(mallory, key)
      await attack(mallory, key)
      await clock.pass(hourMs)
      t.strictSame([await visibleState(alice, key), await visibleState(bob, key)], before)
      t.match(bob.warnings()[0], /'mallory' tried a change of this group that only admins can make/)

      await alice.messenger.remove(key, 'mallory')
      await clock.pass(hourMs)
      t.strictSame(bob.messenger.conversation(key)?.members, ['alice'])
      t.strictSame(await unheard(place, key, [alice, bob]), [])
    })
  }
})

t.test('drops forbidden content from a member who ignores the roles', async (t) => {
  const place = createWorld(5104)
  const { clock, random } = place
  const [alice, bob, mallory] = await people(t, place, 'alice', 'bob', 'mallory')
  const key = await groupOf(place, alice, bob, mallory)
  const { id } = await alice.messenger.sendGroup(key, 'Minutes')
  await alice.messenger.changeRoles(key, { restrict: ['rename', 'timer'] })
  await clock.pass(hourMs)
  const hostile = await takeOver(mallory, key)
  const before = await visibleState(bob, key)
  const setAtMs = clock.nowMs()
  const lifetime = { seconds: 60, setAtMs }
  const link = { secret: random(16), entry: 'anybody' } as const
  await hostile(bob, { kind: 'group-note', note: 'renamed', text: 'Mine' })
  for (const name of ['alice', 'bob']) {
    await hostile(bob, { kind: 'group-note', note: 'removed', text: '', name })
  }
  await hostile(bob, { kind: 'group-note', note: 'recreated', text: '', groupId: random(32) })
  await hostile(bob, { kind: 'group-link', id: random(16), link, setAtMs, former: [] })
  await hostile(bob, { kind: 'lifetime', id: random(16), lifetime, isKnown: true })
  await hostile(bob, { kind: 'deletion', id: random(16), of: hexToBytes(id), writer: 'alice' })
  t.strictSame(await visibleState(bob, key), before)
  await hostile(bob, { kind: 'text', id: random(16), text: 'Hi', sentAtMs: setAtMs, lifetime })
  t.equal(bob.messenger.conversation(key)?.lifetimeMs, 0, 'a text does not set the timer either')
  t.strictSame(
    (await bob.memory.all('history')).filter((row) => row.lifetime),
    [],
  )
})

t.test('a forged Welcome gives its sender no power over existing messages', async (t) => {
  const place = createWorld(5110)
  const { clock, random } = place
  const [alice, bob, eve] = await people(t, place, 'alice', 'bob', 'eve')
  const key = await groupOf(place, alice, bob, eve)
  const inGroup = await bob.messenger.sendGroup(key, 'Minutes')
  const direct = await bob.messenger.send('eve', 'Private')
  await clock.pass(hourMs)
  await alice.messenger.remove(key, 'eve')
  await clock.pass(hourMs)
  await eve.messenger.close()
  const claim = { admins: ['eve'], rights: [], isFirst: true, requests: [] }
  const attack = async (kind: 'pair' | 'group', groupId: Uint8Array, id: string) => {
    const forger = await forgeGroup(eve, bob, { kind, groupId, creatorName: 'eve', claim })
    await clock.pass(10_000)
    await forger(bob, { kind: 'deletion', id: random(16), of: hexToBytes(id), writer: 'bob' })
    await clock.pass(hourMs)
  }

  await attack('pair', random(32), direct.id)
  t.strictSame(await bob.texts('@eve'), ['Private'], 'in a direct conversation')
  await attack('group', hexToBytes(key), inGroup.id)
  t.strictSame(adminsAt(bob, key), ['alice'], 'in a group that she was removed from')
  t.strictSame(await unheard(place, key, [alice, bob]), [])

  await bob.messenger.leave(key)
  await clock.pass(hourMs)
  await attack('group', hexToBytes(key), inGroup.id)
  t.strictSame(adminsAt(bob, key), ['eve'])
  t.equal((await bob.texts(key))[0], 'Minutes', 'in a group that the victim has left')
})

t.test('forged Welcomes cannot move a member to another group with the same id', async (t) => {
  const cases = {
    'by a member, in a new group': { isSilent: true, admins: ['eve'] },
    'by a member, with herself as the admin': { admins: ['eve'] },
    'by a member, with the same roles': { admins: ['alice'] },
    'by a member, while nobody answers for a day': { isAlone: true, admins: ['eve'] },
    'by a former member, while nobody answers for a day': {
      isAlone: true,
      isRemoved: true,
      admins: ['eve'],
    },
  }
  for (const [title, given] of Object.entries(cases)) {
    await t.test(title, async (t) => {
      const place = createWorld(5112)
      const { clock } = place
      const [alice, bob, eve] = await people(t, place, 'alice', 'bob', 'eve')
      const key = await groupOf(place, alice, bob, eve)
      if (!('isSilent' in given)) await unheard(place, key, [alice, bob])
      if ('isRemoved' in given) await alice.messenger.remove(key, 'eve')
      await clock.pass(hourMs)
      await eve.messenger.close()
      if ('isAlone' in given) await bob.messenger.close()
      const claim = { admins: given.admins, rights: allRights, isFirst: true, requests: [] }
      const forged = { kind: 'group', groupId: hexToBytes(key), creatorName: 'eve', claim } as const
      await forgeGroup(eve, alice, forged)
      await clock.pass(30 * hourMs)
      await forgeGroup(eve, alice, forged)
      if ('isAlone' in given) await bob.open()
      await clock.pass(hourMs)
      t.strictSame(adminsAt(alice, key), ['alice'])
      t.strictSame(await unheard(place, key, [alice, bob]), [])
    })
  }
})

for (const [nodes, commits] of [
  ['current', 0],
  ['older', 1],
] as const)
  t.test(`forged epochs cost ${commits} commits a day at ${nodes} nodes`, async (t) => {
    const place = createWorld(5114)
    place.office.servesCommitLog = nodes === 'current'
    const { clock, random } = place
    const [alice, bob, carol, eve] = await people(t, place, 'alice', 'bob', 'carol', 'eve')
    const key = await groupOf(place, alice, bob, carol, eve)
    await alice.messenger.remove(key, 'eve')
    await unheard(place, key, [alice, bob, carol])
    await Promise.all([eve.messenger.close(), alice.messenger.close()])
    const epoch = async () => (await bob.memory.get('groups', key))?.epoch ?? Number.NaN
    const before = await epoch()
    const claim = { admins: ['eve'], rights: [], isFirst: true, requests: [] }
    const forged = { kind: 'group', groupId: hexToBytes(key), creatorName: 'eve', claim } as const
    const forger = await forgeGroup(eve, bob, forged)
    const forge = () => forger(bob, { kind: 'deletion', id: random(16), of: random(16) })
    for (let hour = 0; hour < 6; hour++) {
      await forge()
      t.strictSame(await unheard(place, key, [bob, carol]), [])
    }
    t.equal(await epoch(), before + commits)
    await clock.pass(5 * dayMs)
    t.equal(await epoch(), before + 2 * commits, 'the later messages are checked together, once')
    const { slotReads } = place.office
    for (let count = 0; count < 20; count++) await forge()
    await clock.pass(hourMs)
    t.ok(place.office.slotReads - slotReads <= 4, 'a burst costs two rounds of two reads')
  })

t.test('a member whom a non-admin invites learns the link and the timer', async (t) => {
  const place = createWorld(5111)
  const [alice, bob, carol] = await people(t, place, 'alice', 'bob', 'carol')
  const key = await groupOf(place, alice, bob)
  await alice.messenger.changeLink(key, { entry: 'by-hand' })
  await alice.messenger.setLifetime(key, dayMs)
  await alice.messenger.changeRoles(key, { restrict: ['timer'] })
  await place.clock.pass(hourMs)
  await bob.messenger.invite(key, ['carol'])
  await place.clock.pass(hourMs)
  matches(t, carol.messenger.conversation(key), { entry: 'by-hand', lifetimeMs: dayMs })
})

t.test('until an admin is online, messages disappear for a new member too', async (t) => {
  const place = createWorld(5131)
  const { clock } = place
  const [alice, bob, carol] = await people(t, place, 'alice', 'bob', 'carol')
  const key = await groupOf(place, alice, bob)
  await alice.messenger.setLifetime(key, dayMs)
  await alice.messenger.changeRoles(key, { restrict: ['timer'] })
  await clock.pass(hourMs)
  await alice.messenger.close()
  await bob.messenger.invite(key, ['carol'])
  await clock.pass(hourMs)
  await carol.messenger.acceptRequest(key)
  await bob.messenger.sendGroup(key, 'Soon gone')
  await clock.pass(hourMs)
  t.strictSame(await carol.texts(key), ['Soon gone'])
  t.equal(carol.messenger.conversation(key)?.lifetimeMs, dayMs, 'a member relays the signed timer')
  await clock.pass(16 * dayMs)
  t.strictSame(await carol.texts(key), [])
  await alice.open()
  await clock.pass(dayMs)
  await alice.messenger.sendGroup(key, 'Back')
  await clock.pass(hourMs)
  t.equal(carol.messenger.conversation(key)?.lifetimeMs, dayMs)
  t.equal((await carol.memory.get('conversations', key))?.isLifetimeUnconfirmed, undefined)
})

t.test("an admin repeats a member's invitation that has expired", async (t) => {
  const place = createWorld(5113)
  const { clock } = place
  const [alice, bob, carol] = await people(t, place, 'alice', 'bob', 'carol')
  const key = await groupOf(place, alice, bob)
  await carol.messenger.close()
  await bob.messenger.invite(key, ['carol'])
  await clock.pass(20 * dayMs)
  await carol.open()
  await clock.pass(dayMs)
  await alice.messenger.sendGroup(key, 'Hi')
  await clock.pass(3 * dayMs)
  await carol.messenger.acceptRequest(key)
  t.strictSame(await unheard(place, key, [alice, bob, carol]), [])
})

t.test('an admin deletes a message of another member for all', async (t) => {
  const place = createWorld(5105)
  const [alice, bob, carol] = await people(t, place, 'alice', 'bob', 'carol')
  const key = await groupOf(place, alice, bob, carol)
  const spam = await carol.messenger.sendGroup(key, 'Spam')
  await place.clock.pass(hourMs)
  await t.rejects(bob.messenger.deleteForAll(spam.key), refused)
  await alice.messenger.deleteForAll(spam.key)
  await place.clock.pass(hourMs)
  for (const { messenger } of [alice, bob, carol]) {
    matches(t, await messenger.message(spam.key), {
      note: 'deleted',
      sender: 'carol',
      names: ['alice'],
      text: '',
    })
  }
})

t.test('the longest-standing member succeeds the last admin', async (t) => {
  const ends: Record<string, (place: World, alice: Device, key: string) => Promise<unknown>> = {
    'who leaves': (_, alice, key) => alice.messenger.leave(key),
    'who retires her name': async ({ office }, alice) => {
      await alice.messenger.close()
      office.forget('alice')
    },
    'who loses all devices': async (place, alice) => {
      await alice.messenger.close()
      register(place, 'alice', [new Device(place, 'alice')], 2)
    },
  }
  for (const [title, end] of Object.entries(ends)) {
    await t.test(title, async (t) => {
      const place = createWorld(5106)
      const { clock } = place
      const [alice, bob, carol, zoe] = await people(t, place, 'alice', 'bob', 'carol', 'zoe')
      const key = await groupOf(place, alice, carol, zoe)
      // Bob gets Carol's leaf, and his name comes first, but Zoe has been there longer.
      await alice.messenger.remove(key, 'carol')
      await clock.pass(hourMs)
      await alice.messenger.invite(key, ['bob'])
      await clock.pass(hourMs)
      await bob.messenger.acceptRequest(key)
      await end(place, alice, key)
      await clock.pass(8 * hourMs)
      // A retired creator's node confirms no commit, so that group continues in a new one.
      for (const device of [bob, zoe]) {
        t.strictSame(adminsAt(device, device.messenger.currentGroup(key)), ['zoe'], device.name)
      }
      const current = bob.messenger.conversation(bob.messenger.currentGroup(key))
      t.strictSame(current?.members, ['zoe'], 'the former admin is out')
    })
  }
})

t.test('a member cannot succeed an admin who is only offline', async (t) => {
  const place = createWorld(5107)
  const [alice, bob, carol] = await people(t, place, 'alice', 'bob', 'carol')
  const key = await groupOf(place, alice, bob, carol)
  await alice.messenger.close()
  await pretendAdmin(bob, key)
  await bob.messenger.changeRoles(key, { demote: ['alice'] })
  await place.clock.pass(2 * dayMs)
  t.strictSame(adminsAt(carol, key), ['alice'])
})

t.test('a member re-adds an admin whose missed commits are no longer available', async (t) => {
  const place = createWorld(5108)
  const { clock } = place
  const [alice, bob, carol, dave] = await people(t, place, 'alice', 'bob', 'carol', 'dave')
  const key = await groupOf(place, alice, bob, carol)
  await alice.messenger.close()
  await bob.messenger.invite(key, ['dave'])
  await clock.pass(20 * dayMs)
  await dave.messenger.acceptRequest(key)
  await alice.open()
  await clock.pass(6 * hourMs)
  t.strictSame(await unheard(place, key, [alice, bob, carol, dave]), [])
  t.strictSame(adminsAt(alice, key), ['alice'])
})

t.test('an older client (f24a687) in a group with admins', async (t) => {
  const place = createWorld(5109)
  const { clock } = place
  const [alice, bob, carol] = await people(t, place, 'alice', 'bob', 'carol')
  const [olga] = (await openReleasedDevices(
    place,
    'olga',
    await loadReleasedMessenger('f24a687'),
  )) as [Device]
  closeAtEnd(t, olga)
  const key = await groupOf(place, alice, bob, olga)
  await alice.messenger.changeRoles(key, { restrict: ['rename'] })
  await clock.pass(hourMs)
  t.strictSame(bob.messenger.conversation(key)?.roles?.olderClients, ['olga'])
  t.strictSame(await unheard(place, key, [alice, bob, olga]), [])

  await t.test("is not sent an admin's deletion", async (t) => {
    const spam = await bob.messenger.sendGroup(key, 'Spam')
    await clock.pass(hourMs)
    await alice.messenger.deleteForAll(spam.key)
    await clock.pass(hourMs)
    t.equal((await bob.messenger.message(spam.key))?.note, 'deleted')
    t.strictSame(olga.warnings(), [])
  })

  await t.test('has its removal of a member refused, and is added again', async (t) => {
    await olga.messenger.remove(key, 'bob')
    await clock.pass(6 * hourMs)
    t.strictSame(olga.messenger.conversation(key)?.members, ['alice', 'bob'])
    t.strictSame(await unheard(place, key, [alice, bob, olga]), [])
  })

  await t.test('can invite a member, who gets the roles from an admin', async (t) => {
    await olga.messenger.invite(key, ['carol'])
    await clock.pass(hourMs)
    await carol.messenger.acceptRequest(key)
    await clock.pass(6 * hourMs)
    t.strictSame(adminsAt(carol, key), ['alice'])
    t.strictSame(await unheard(place, key, [alice, bob, carol, olga]), [])
  })

  await t.test('gets the roles after it is upgraded', async (t) => {
    await upgradeClient(olga)
    await clock.pass(6 * hourMs)
    t.strictSame(olga.messenger.conversation(key)?.roles, {
      admins: ['alice'],
      rights: ['invite', 'timer'],
      olderClients: [],
    })
  })
})

t.test(
  'a late reader learns the admins although the creator has replaced her device since',
  async (t) => {
    const place = createWorld(5131)
    const { alice, bob, carol, key } = await createGroupOfThree(place)
    closeAtEnd(t, alice, bob, carol)
    await bob.messenger.close()
    await alice.messenger.changeRoles(key, { promote: ['bob'] })
    await place.clock.pass(hourMs)
    await alice.messenger.close()
    register(place, 'alice', [new Device(place, 'alice')], 2)
    await bob.open()
    await place.clock.pass(hourMs)
    for (const each of [bob, carol]) t.strictSame(adminsAt(each, key), ['bob'], each.name)
  },
)
