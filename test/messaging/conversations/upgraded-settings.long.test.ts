/** Tests that a device still passes on the settings that it has changed with 0.3.0. */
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
