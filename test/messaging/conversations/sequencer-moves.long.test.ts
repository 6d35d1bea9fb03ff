/** Tests that a group stays one chat when its sequencer is gone. */
import t, { type Test } from 'tap'
import { hexToBytes } from '../../../proto/basics/bytes.js'
import { matches } from '../../support/matches.js'
import { backUp } from './gaps.js'
import { forgeCommit, forgeGroup } from './hostile.js'
import { createWorld, type Device, openUser } from './people.js'
import { loadReleasedMessenger, openReleasedDevices } from './released-messenger.js'
import { closeAll, createGroupOfThree } from './three-members.js'

const [hourMs, dayMs] = [3_600_000, 86_400_000]

/** Returns a group that alice created with bob and carol. Dave and erin are not in it. */
async function walks(t: Test, admins?: string[]) {
  const world = createWorld(6611)
  const { clock, office } = world
  const { alice, bob, carol, key } = await createGroupOfThree(world)
  const [dave, erin] = [await openUser(world, 'dave'), await openUser(world, 'erin')]
  t.teardown(() => closeAll([alice, bob, carol, dave, erin]))
  if (admins) await alice.messenger.changeRoles(key, { promote: admins })
  for (const each of [alice, bob, carol]) await each.messenger.sendGroup(key, 'Hello')
  await clock.pass(hourMs)
  const retireAlice = async () => {
    await alice.messenger.close()
    office.forget('alice')
  }
  /** Checks that exactly these devices are members, have one chat, and read each other. */
  const expectOneChat = async (...devices: Device[]) => {
    const names = devices.map(({ name }) => name)
    for (const { messenger, name } of devices) {
      if (messenger.conversation(key)?.standing === 'request') await messenger.acceptRequest(key)
      await messenger.sendGroup(key, name)
    }
    await clock.pass(hourMs)
    for (const device of devices) {
      const members = names.filter((name) => name !== device.name)
      matches(t, device.messenger.conversations(), [{ key, members, changesWaiting: 0 }])
      t.strictSame((await device.texts(key)).slice(-names.length).sort(), names, device.name)
    }
  }
  return { ...world, world, alice, bob, carol, dave, erin, key, retireAlice, expectOneChat }
}

t.test('a group keeps its history, settings and link through an outage', async (t) => {
  const { clock, office, alice, bob, carol, dave, erin, key, expectOneChat } = await walks(t, [
    'bob',
  ])
  await bob.messenger.changeLink(key, { entry: 'anybody' })
  await bob.messenger.rename(key, 'Hikes')
  await bob.messenger.setLifetime(key, 7 * dayMs)
  await carol.messenger.mark(key, { isMuted: true })
  const link = (await bob.messenger.link(key)) ?? ''
  await clock.pass(hourMs)
  office.silent.add('alice')
  await bob.messenger.invite(key, ['dave'])
  await bob.messenger.changeRoles(key, { restrict: ['rename'] })
  await clock.pass(23 * hourMs)
  t.equal(dave.messenger.conversation(key), undefined, 'a shorter outage changes nothing')
  await clock.pass(2 * hourMs)
  await erin.messenger.join(link)
  await clock.pass(hourMs)
  matches(t, erin.messenger.conversation(key), { standing: 'open', creator: 'alice' })
  office.silent.clear()
  await expectOneChat(alice, bob, carol, dave, erin)
  matches(t, carol.messenger.conversation(key), {
    title: 'Hikes',
    isMuted: true,
    lifetimeMs: 7 * dayMs,
    roles: { admins: ['alice', 'bob'], rights: ['invite', 'timer'] },
  })
  t.equal((await carol.texts(key))[0], 'Hello')
})

t.test(
  'the successor of a retired admin moves the group, and a released client can join it',
  async (t) => {
    const { world, clock, bob, carol, key, retireAlice, expectOneChat } = await walks(t, [])
    const released = await openReleasedDevices(
      world,
      'olga',
      await loadReleasedMessenger('cc07c4f'),
    )
    t.teardown(() => closeAll(released))
    await retireAlice()
    await bob.messenger.invite(key, ['olga'])
    await clock.pass(300_000)
    t.strictSame(carol.messenger.conversation(key)?.roles?.admins, ['bob'])
    await expectOneChat(bob, carol, ...released)
  },
)

for (const admins of [undefined, ['bob', 'carol']]) {
  t.test(
    `rival moves end in one group ${admins ? 'with' : 'without'} admins, with the changes of both`,
    async (t) => {
      const { clock, office, bob, carol, dave, erin, key, retireAlice, expectOneChat } =
        await walks(t, admins)
      await retireAlice()
      for (const { name } of [bob, carol]) office.relayed.add(name)
      await bob.messenger.invite(key, ['dave'])
      await carol.messenger.invite(key, ['erin'])
      await clock.pass(180_000)
      t.strictSame(bob.messenger.conversation(key)?.members, ['carol', 'dave'])
      t.strictSame(carol.messenger.conversation(key)?.members, ['bob', 'erin'])
      office.relayed.clear()
      office.relay()
      await clock.pass(hourMs)
      await expectOneChat(bob, carol, dave, erin)
    },
  )
}

t.test('two admins who find a move due at the same moment make only one', async (t) => {
  const { clock, bob, carol, key, retireAlice } = await walks(t, ['bob', 'carol'])
  await retireAlice()
  await Promise.all([bob.messenger.invite(key, ['dave']), carol.messenger.invite(key, ['erin'])])
  await clock.pass(50_000)
  t.strictSame(bob.messenger.conversation(key)?.members, ['carol', 'dave', 'erin'])
  t.strictSame(carol.messenger.conversation(key)?.members, ['bob', 'dave', 'erin'])
})

for (const [when, lostMoves, msPastHour] of [
  ['within one hour', 0, hourMs / 2],
  ['after three unused turns', 3, hourMs / 2],
  ['when a new hour begins between their claims', 0, hourMs - 15_000],
] as const)
  t.test(
    `two admins make only one move although it takes 90 seconds to arrive, ${when}`,
    async (t) => {
      const { clock, office, bob, carol, key, retireAlice } = await walks(t, ['bob', 'carol'])
      await retireAlice()
      for (let count = 0; count < lostMoves; count++) {
        const restore = await backUp(bob)
        for (const name of ['bob', 'carol', 'dave']) office.swallowed.add(name)
        await bob.messenger.invite(key, ['dave'])
        await clock.pass(10 * 60_000)
        await restore()
        office.swallowed.clear()
      }
      await clock.pass(hourMs - (clock.nowMs() % hourMs) + msPastHour)
      for (const { name } of [bob, carol]) office.relayed.add(name)
      await Promise.all([
        bob.messenger.invite(key, ['dave']),
        carol.messenger.invite(key, ['erin']),
      ])
      await clock.pass(90_000)
      office.relayed.clear()
      office.relay()
      await clock.pass(30_000)
      t.strictSame(bob.messenger.conversation(key)?.members, ['carol', 'dave', 'erin'])
      t.strictSame(carol.messenger.conversation(key)?.members, ['bob', 'dave', 'erin'])
      t.strictSame([...bob.warnings(), ...carol.warnings()], [])
    },
  )

t.test(
  'an admin adds a device of a lost branch although a member has tried that first',
  async (t) => {
    const { clock, office, bob, carol, dave, key, retireAlice } = await walks(t, ['bob', 'carol'])
    await bob.messenger.invite(key, ['dave'])
    await clock.pass(hourMs)
    await dave.messenger.acceptRequest(key)
    await retireAlice()
    for (const { name } of [bob, carol]) office.relayed.add(name)
    await carol.messenger.invite(key, ['erin'])
    await clock.pass(60_000)
    await bob.messenger.changeRoles(key, { restrict: ['rename'] })
    await clock.pass(180_000)
    await carol.messenger.close()
    office.relayed.clear()
    office.relay()
    await clock.pass(2 * hourMs)
    await bob.messenger.close()
    await clock.pass(hourMs)
    await carol.open()
    await clock.pass(hourMs)
    await carol.messenger.close()
    await bob.open()
    await clock.pass(60_000)
    t.strictSame(bob.messenger.conversation(key)?.members, ['carol', 'dave', 'erin'])
  },
)

for (const node of ['back', 'gone']) {
  t.test(
    `a member returns after the move has expired, and the old sequencer is ${node}`,
    async (t) => {
      const { clock, office, alice, bob, carol, dave, key, expectOneChat } = await walks(t, ['bob'])
      office.placesKnownMs = 400 * dayMs
      await carol.messenger.close()
      office.silent.add('alice')
      await bob.messenger.invite(key, ['dave'])
      await clock.pass(2 * dayMs)
      if (node === 'back') office.silent.clear()
      await clock.pass(15 * dayMs)
      await bob.messenger.sendGroup(key, 'Meanwhile')
      await clock.pass(60_000)
      // The logs of both sequencers are enough.
      const away = node === 'back' ? [alice, bob, dave] : []
      await closeAll(away)
      await carol.open()
      await clock.pass(hourMs)
      t.equal((await carol.texts(key)).at(-1), 'Meanwhile')
      for (const each of away) await each.open()
      await expectOneChat(alice, bob, carol, dave)
    },
  )
}

t.test('the move of a member who has missed a removal does not undo it', async (t) => {
  const { clock, office, alice, bob, carol, dave, key, expectOneChat } = await walks(t)
  office.swallowed.add('bob')
  await alice.messenger.remove(key, 'carol')
  await clock.pass(hourMs)
  office.silent.add('alice')
  await bob.messenger.invite(key, ['dave'])
  await clock.pass(24 * hourMs)
  office.swallowed.clear()
  await clock.pass(2 * hourMs)
  await expectOneChat(alice, bob, dave)
  t.equal(carol.messenger.conversation(key)?.standing, 'removed')
})

t.test('a member who is no admin cannot move the group', async (t) => {
  const { clock, bob, carol, key } = await walks(t, [])
  await forgeCommit(carol, key, [bob], { sequencer: new Uint8Array(32).fill(99) })
  await clock.pass(60_000)
  t.equal((await bob.memory.get('groups', key))?.creator, 'alice')
  t.match(bob.warnings().join(), /'carol' tried a change/)
})

t.test('a removed member cannot move a group whose sequencer answers', async (t) => {
  const { clock, office, alice, bob, carol, key, expectOneChat } = await walks(t)
  await carol.messenger.close()
  office.swallowed.add('bob')
  await alice.messenger.remove(key, 'carol')
  await clock.pass(60_000)
  office.swallowed.clear()
  await forgeCommit(carol, key, [bob], { sequencer: new Uint8Array(32).fill(99) })
  await clock.pass(60_000)
  matches(t, await bob.memory.get('groups', key), { creator: 'alice' })
  await expectOneChat(alice, bob)
})

t.test('only the creator turns admins on after a move', async (t) => {
  const { clock, office, alice, bob, carol, dave, key } = await walks(t)
  office.silent.add('alice')
  await bob.messenger.invite(key, ['dave'])
  await clock.pass(26 * hourMs)
  await t.rejects(bob.messenger.changeRoles(key, {}), /Only 'alice'/)
  await forgeCommit(bob, key, [alice, carol, dave], {
    claim: { admins: ['bob'], rights: [], isFirst: true, requests: [] },
  })
  await clock.pass(60_000)
  await alice.messenger.changeRoles(key, {})
  await clock.pass(hourMs)
  for (const each of [carol, dave])
    t.strictSame(each.messenger.conversation(key)?.roles?.admins, ['alice'])
})

for (const who of ['a member who is no admin', 'a removed admin']) {
  t.test(`${who} cannot pass another group off as a move`, async (t) => {
    const isRemoved = who === 'a removed admin'
    const { clock, alice, bob, carol, key } = await walks(t, isRemoved ? ['carol'] : [])
    if (isRemoved) await alice.messenger.remove(key, 'carol')
    await clock.pass(60_000)
    const claim = { admins: ['carol'], rights: [], isFirst: true, requests: [] }
    const facts = { groupId: hexToBytes(key), kind: 'group', creatorName: 'carol', claim } as const
    await forgeGroup(carol, bob, facts, { sequencer: new Uint8Array(32) })
    await clock.pass(hourMs)
    matches(t, await bob.memory.get('groups', key), {
      creator: 'alice',
      roles: { admins: ['alice'] },
    })
  })
}

for (const name of ['alice', 'carol']) {
  t.test(`a retired name leaves the group without a user's change: ${name}`, async (t) => {
    const { clock, office, alice, bob, carol, expectOneChat } = await walks(t)
    await closeAll([alice, carol].filter((one) => one.name === name))
    office.retire(name)
    await clock.pass(7 * hourMs)
    await expectOneChat(...[alice, bob, carol].filter((one) => one.name !== name))
  })
}

t.test('a member follows the move although she has just seen the admin registered', async (t) => {
  const { clock, office, alice, bob, carol, key } = await walks(t, ['alice'])
  await clock.pass(3 * hourMs)
  await carol.messenger.checkContact('alice')
  await clock.pass(5_000)
  alice.kill()
  office.retire('alice')
  await bob.messenger.invite(key, ['erin'])
  await clock.pass(50_000)
  for (const { memory } of [bob, carol])
    matches(t, await memory.get('groups', key), { creator: 'bob', roles: { admins: ['bob'] } })
  t.strictSame(carol.warnings(), [])
})
