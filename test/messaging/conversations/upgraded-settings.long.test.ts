/** Tests that a newcomer gets the settings of a group whose members run 0.3.0, or did when they changed them. */
import t from 'tap'
import { hour, minute, whileLosing } from './gaps.js'
import { createWorld, type Device, openUser } from './people.js'
import { loadReleasedMessenger, openReleasedDevices, upgradeClient } from './released-messenger.js'

t.test(
  'a newcomer gets the title and link from before an upgrade, which its inviter has missed',
  async (t) => {
    const world = createWorld(1)
    const { clock } = world
    const alice = await openUser(world, 'alice')
    const [bob] = (await openReleasedDevices(
      world,
      'bob',
      await loadReleasedMessenger('cc07c4f'),
    )) as [Device]
    const key = await alice.messenger.createGroup('Walks', ['bob'])
    await clock.pass(minute)
    await bob.messenger.acceptRequest(key)
    await clock.pass(2 * hour)
    await whileLosing(alice, async () => {
      await bob.messenger.rename(key, 'Runs')
      await bob.messenger.changeLink(key, { entry: 'anybody' })
    })
    const countOldRecords = async () =>
      (await bob.memory.all('returns')).filter((row) => row.key.includes('/sent/')).length
    t.equal(await countOldRecords(), 2)
    await upgradeClient(bob)
    t.equal(await countOldRecords(), 0)

    const dave = await openUser(world, 'dave')
    await alice.messenger.invite(key, ['dave'])
    await clock.pass(minute)
    t.equal(dave.messenger.conversation(key)?.title, 'Runs')
    t.equal((await dave.memory.get('conversations', key))?.door?.link?.entry, 'anybody')
  },
)

for (const { inviter, older, absent } of [
  { inviter: 'bob', older: ['bob'], absent: ['alice', 'carol', 'dave'] },
  { inviter: 'alice', older: ['bob', 'carol', 'dave'], absent: [] },
]) {
  const situation = absent.length > 0 ? 'are away and its inviter runs 0.3.0' : 'run 0.3.0'
  t.test(`a newcomer gets the title if the first three members ${situation}`, async (t) => {
    const world = createWorld(2)
    const { clock } = world
    const released = await loadReleasedMessenger('cc07c4f')
    const names = ['alice', 'bob', 'carol', 'dave', 'erin', 'frank']
    const devices = new Map<string, Device>()
    const device = (name: string) => devices.get(name) as Device
    for (const name of names) {
      const [old] = older.includes(name) ? await openReleasedDevices(world, name, released) : []
      devices.set(name, old ?? (await openUser(world, name)))
    }
    const key = await device('alice').messenger.createGroup('Walks', names.slice(1))
    await clock.pass(minute)
    for (const name of names.slice(1)) await device(name).messenger.acceptRequest(key)
    await clock.pass(2 * hour)
    await whileLosing(device('alice'), async () => {
      await device('frank').messenger.rename(key, 'Runs')
      await clock.pass(minute)
      for (const name of ['frank', ...absent.slice(1)]) await device(name).messenger.close()
    })
    if (absent.length > 0) await device('alice').messenger.close()

    const grace = await openUser(world, 'grace')
    await device(inviter).messenger.invite(key, ['grace'])
    await clock.pass(minute)
    await grace.messenger.acceptRequest(key)
    await clock.pass(hour)
    t.equal(grace.messenger.conversation(key)?.title, 'Runs')
  })
}
