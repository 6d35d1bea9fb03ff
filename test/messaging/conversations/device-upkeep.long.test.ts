/** Tests that members maintain each other's devices while the admin is away, and what a hostile member gains by that. */
import t, { type Test } from 'tap'
import { whileLosing } from './gaps.js'
import { forgeCommit } from './hostile.js'
import { createWorld, Device, openUser, register } from './people.js'
import { loadReleasedMessenger, openReleasedDevices } from './released-messenger.js'
import { closeAll } from './three-members.js'

const [minuteMs, hourMs, dayMs] = [60_000, 3_600_000, 86_400_000]

/** Returns a group of carol, mallory and bob, in which only the absent admin alice may invite. */
async function withoutAdmin(t: Test, { hasReleasedClient = false } = {}) {
  const world = createWorld(6601)
  const { clock } = world
  const all: Device[] = []
  t.teardown(() => closeAll(all))
  for (const name of ['alice', 'carol', 'mallory', 'bob']) all.push(await openUser(world, name))
  if (hasReleasedClient)
    all.push(...(await openReleasedDevices(world, 'olga', await loadReleasedMessenger('cc07c4f'))))
  const [alice, carol, mallory, bob] = all as [Device, Device, Device, Device]
  const key = await alice.messenger.createGroup(
    'Walks',
    all.map(({ name }) => name),
    { hasAdmins: true },
  )
  await alice.messenger.changeRoles(key, { restrict: ['invite'] })
  await clock.pass(minuteMs)
  for (const member of all.slice(1)) await member.messenger.acceptRequest(key)
  await bob.messenger.sendGroup(key, 'Hello')
  await clock.pass(2 * hourMs)
  await alice.messenger.close()
  const replaceCarol = async ({ hasNewKey = false } = {}) => {
    await carol.messenger.close()
    const fresh = new Device(world, 'carol')
    register(world, 'carol', [fresh], 2, (hasNewKey ? fresh : carol).signer.publicKey)
    await fresh.open()
    all.push(fresh)
    await clock.pass(7 * hourMs)
    return fresh
  }
  const readsBob = async (device: Device) => {
    await bob.messenger.sendGroup(key, 'Are you there?')
    await clock.pass(2 * hourMs)
    return (await device.texts(key)).includes('Are you there?')
  }
  const leavesOf = async (name: string) =>
    (await bob.memory.get('groups', key))?.members
      .filter((leaf) => leaf.name === name)
      .map(({ deviceKey }) => deviceKey)
  return { ...world, world, all, alice, bob, carol, mallory, key, replaceCarol, readsBob, leavesOf }
}

t.test('a member replaces the device of a name that has restored a backup', async (t) => {
  const { mallory, replaceCarol, readsBob, leavesOf } = await withoutAdmin(t)
  const fresh = await replaceCarol()
  t.ok(await readsBob(fresh))
  t.strictSame(await leavesOf('carol'), [fresh.signer.publicKey])
  t.strictSame(mallory.warnings(), [])
})

t.test('a name with a new key is added once a member has accepted the key', async (t) => {
  const { clock, bob, key, replaceCarol, readsBob } = await withoutAdmin(t)
  const fresh = await replaceCarol({ hasNewKey: true })
  t.equal(fresh.messenger.conversation(key), undefined)
  await bob.messenger.accept('carol')
  await clock.pass(hourMs)
  t.ok(await readsBob(fresh))
})

t.test('a name that has left does not return with a new device', async (t) => {
  const { clock, carol, key, replaceCarol } = await withoutAdmin(t)
  await carol.messenger.leave(key)
  await clock.pass(hourMs)
  t.equal((await replaceCarol()).messenger.conversation(key), undefined)
})

t.test('beside a released client, a new device waits for the admin', async (t) => {
  const { clock, all, alice, key, replaceCarol, readsBob } = await withoutAdmin(t, {
    hasReleasedClient: true,
  })
  const fresh = await replaceCarol()
  t.equal(fresh.messenger.conversation(key), undefined)
  await alice.open()
  await clock.pass(7 * hourMs)
  t.ok(await readsBob(fresh))
  t.strictSame(
    all.flatMap((device) => device.warnings()),
    [],
  )
})

t.test('a released client that has retired does not make a new device wait', async (t) => {
  const { clock, office, all, bob, mallory, key, replaceCarol, readsBob, leavesOf } =
    await withoutAdmin(t, {
      hasReleasedClient: true,
    })
  all.pop()?.kill()
  office.retire('olga')
  await clock.pass(7 * hourMs)
  const fresh = await replaceCarol()
  await clock.pass(7 * hourMs)
  t.ok(await readsBob(fresh))
  t.strictSame(await leavesOf('carol'), [fresh.signer.publicKey])
  t.equal(
    (await mallory.memory.get('groups', key))?.epoch,
    (await bob.memory.get('groups', key))?.epoch,
  )
  t.strictSame(mallory.warnings(), [])
})

t.test('a waiting device is added once the released client has retired', async (t) => {
  const { clock, office, all, replaceCarol, readsBob } = await withoutAdmin(t, {
    hasReleasedClient: true,
  })
  const olga = all.pop()
  const fresh = await replaceCarol()
  olga?.kill()
  office.retire('olga')
  await clock.pass(14 * hourMs)
  t.ok(await readsBob(fresh))
})

t.test('a member replaces the lost device of a name that has used a released client', async (t) => {
  const { world, clock, all, readsBob, leavesOf } = await withoutAdmin(t, {
    hasReleasedClient: true,
  })
  const lost = all.pop() as Device
  lost.kill()
  const fresh = new Device(world, 'olga')
  register(world, 'olga', [fresh], 2, lost.signer.publicKey)
  await fresh.open()
  all.push(fresh)
  await clock.pass(7 * hourMs)
  t.ok(await readsBob(fresh))
  t.strictSame(await leavesOf('olga'), [fresh.signer.publicKey])
})

t.test(
  'a rival commit is judged by the leaves from before the removal of a retired client',
  async (t) => {
    const { clock, office, all, alice, bob, carol, mallory, key, leavesOf } = await withoutAdmin(
      t,
      { hasReleasedClient: true },
    )
    await Promise.all([carol.messenger.close(), mallory.messenger.close()])
    all.pop()?.kill()
    office.retire('olga')
    await clock.pass(7 * hourMs)
    await whileLosing(bob, () => forgeCommit(mallory, key, [], { plant: 'carol', isPosted: true }))
    await forgeCommit(alice, key, [bob], { remove: 'olga' })
    await clock.pass(hourMs)
    t.equal((await leavesOf('olga'))?.length, 1, 'the removal has lost its slot')
  },
)

const forgery = { remove: 'carol', plant: 'carol', isPosted: true }

t.test('beside a released client, a forged device is refused', async (t) => {
  const { clock, all, carol, mallory, key, readsBob, leavesOf } = await withoutAdmin(t, {
    hasReleasedClient: true,
  })
  await forgeCommit(mallory, key, [], forgery)
  await clock.pass(dayMs)
  t.strictSame(await leavesOf('carol'), [carol.signer.publicKey])
  t.ok(await readsBob(carol))
  t.ok(await readsBob(all.at(-1) as Device))
})

for (const days of [2, 20])
  t.test(
    `a released client retires, and a member reads that forgery ${days} days late`,
    async (t) => {
      const { clock, office, all, bob, carol, mallory, key, readsBob, leavesOf } =
        await withoutAdmin(t, {
          hasReleasedClient: true,
        })
      office.keepCommitLog()
      await bob.messenger.close()
      await forgeCommit(mallory, key, [], forgery)
      await clock.pass(dayMs)
      all.pop()?.kill()
      office.retire('olga')
      await clock.pass((days - 1) * dayMs)
      await bob.open()
      await clock.pass(3 * hourMs)
      t.strictSame(await leavesOf('carol'), [carol.signer.publicKey])
      t.ok(await readsBob(carol))
    },
  )

t.test("a member repeats the admin's invitation after it has expired", async (t) => {
  const { world, clock, all, alice, key, readsBob } = await withoutAdmin(t)
  const dave = await openUser(world, 'dave')
  all.push(dave)
  await dave.messenger.close()
  await alice.open()
  await alice.messenger.invite(key, ['dave'])
  await clock.pass(hourMs)
  await alice.messenger.close()
  await clock.pass(15 * dayMs)
  await dave.open()
  t.ok(await readsBob(dave))
})

for (const [attack, change] of Object.entries({
  'remove a name': { remove: 'carol' },
  'add a device to an admin': { plant: 'alice' },
  'add a name': { plant: 'dave' },
})) {
  t.test(`a member cannot ${attack}`, async (t) => {
    const { clock, bob, mallory, key } = await withoutAdmin(t)
    const before = await bob.memory.get('groups', key)
    await forgeCommit(mallory, key, [bob], change)
    await clock.pass(minuteMs)
    t.equal((await bob.memory.get('groups', key))?.epoch, before?.epoch)
    t.match(bob.warnings().join(), /'mallory' tried a change/)
  })
}

t.test('members undo the replacement of a listed device by a forged one', async (t) => {
  const { clock, bob, carol, mallory, key, readsBob, leavesOf } = await withoutAdmin(t)
  await forgeCommit(mallory, key, [bob, carol], { remove: 'carol', plant: 'carol' })
  await clock.pass(hourMs)
  t.strictSame(await leavesOf('carol'), [carol.signer.publicKey])
  t.equal(carol.messenger.conversation(key)?.standing, 'open')
  t.ok(await readsBob(carol))
})

t.test('a member cannot take over as admin by displacing a longer-standing one', async (t) => {
  const { clock, alice, bob, carol, mallory, key } = await withoutAdmin(t)
  await alice.open()
  await alice.messenger.leave(key)
  await clock.pass(minuteMs)
  await forgeCommit(mallory, key, [bob, carol], { remove: 'carol', plant: 'carol' })
  await clock.pass(10_000)
  await forgeCommit(mallory, key, [bob], {
    claim: { admins: ['mallory'], rights: ['rename', 'timer'], isFirst: false, requests: [] },
  })
  await clock.pass(2 * hourMs)
  t.strictSame(bob.messenger.conversation(key)?.roles?.admins, ['carol'])
})
