/** Tests a device whose full mailbox has refused a commit, while the sequencer is away. */
import t, { type Test } from 'tap'
import { bytesToHex } from '../../../proto/basics/bytes.js'
import { createSettledGroup, day, hour, minute } from './gaps.js'
import { closeAtEnd } from './hostile.js'
import { createWorld, type Device, openUser } from './people.js'
import { addStandbyNode, standby } from './standby-node.js'
import { closeAll, epochOf, queueChange, updateLeaf } from './three-members.js'

for (const count of [1, 3]) {
  t.test(`a direct message is shown within five minutes after ${count} commits`, async (t) => {
    const world = createWorld(7401)
    const { office, clock } = world
    const [alice, bob] = [await openUser(world, 'alice'), await openUser(world, 'bob')]
    closeAtEnd(t, alice, bob)
    const sequencer = addStandbyNode(world)
    await alice.messenger.send('bob', 'Hello')
    await clock.pass(minute)
    await bob.messenger.send('alice', 'Hello too')
    await clock.pass(2 * hour)
    await alice.messenger.close()
    office.full.add('alice')
    await updateLeaf(bob, count)
    office.full.clear()
    office.silentNodes.add(bytesToHex(sequencer))
    await bob.messenger.send('alice', 'Waiting')
    await clock.pass(hour)
    await bob.messenger.close()
    await alice.open()
    await clock.pass(5 * minute)
    t.strictSame(await alice.texts('@bob'), ['Hello', 'Hello too', 'Waiting'])
    t.strictSame(alice.warnings(), [])
  })
}

/** Alice commits while Bob's mailbox is full, and goes offline. Carol then writes in the new epoch. */
async function afterRefusedCommit(
  t: Test,
  { fillCopy = async (_carol: Device) => {}, hasOwnCommit = false } = {},
) {
  const group = await createSettledGroup(7402)
  const { world, clock, alice, bob, phone, laptop, key } = group
  const { office } = world
  t.teardown(() => closeAll([alice, bob, phone, laptop]))
  const sequencer = addStandbyNode(world)
  await clock.pass(7 * hour)
  await closeAll([bob, laptop])
  office.full.add('bob')
  await fillCopy(laptop)
  await alice.messenger.changeRoles(key, { restrict: ['rename'] })
  await clock.pass(hour)
  await alice.messenger.close()
  office.full.clear()
  office.silentNodes.add(bytesToHex(sequencer))
  if (hasOwnCommit) {
    await queueChange(bob, key, { want: 'refresh', name: 'bob' })
    await bob.open()
    await clock.pass(minute)
  }
  await phone.messenger.sendGroup(key, 'Waiting')
  await clock.pass(hasOwnCommit ? 0 : hour)
  if (!hasOwnCommit) {
    await phone.messenger.close()
    await bob.open()
  }
  await clock.pass(5 * minute)
  return group
}

t.test('a member reads a group message without the committer', async (t) => {
  const { world, clock, alice, bob, key } = await afterRefusedCommit(t)
  t.strictSame(await bob.texts(key), ['Waiting'])
  t.equal((await bob.memory.all('unproven')).length, 1, 'the copy has confirmed nothing')
  world.office.silentNodes.clear()
  await alice.open()
  await clock.pass(day)
  t.strictSame(await bob.memory.all('unproven'), [])
  t.strictSame(await bob.texts(key), ['Waiting'])
})

t.test('a member reads it while a commit of his own waits for the sequencer', async (t) => {
  const { bob, key } = await afterRefusedCommit(t, { hasOwnCommit: true })
  t.strictSame(await bob.texts(key), ['Waiting'])
})

t.test('the sequencer undoes a false copy when it is back', async (t) => {
  const fillCopy = async (laptop: Device) => {
    const { office } = laptop.world
    // The commit of Carol's laptop reaches only the standby node.
    const mail = office.mail(laptop.address, () => true)
    laptop.options = {
      mail: {
        ...mail,
        post: () => Promise.withResolvers<never>().promise,
        postInOrder: (letter, order, _, deadline) =>
          mail.postInOrder(letter, order, standby, deadline),
      },
    }
    office.full.add('alice')
    await updateLeaf(laptop)
    laptop.kill()
    office.full.delete('alice')
  }
  const { world, clock, bob, key } = await afterRefusedCommit(t, { fillCopy })
  const falseEpoch = await epochOf(bob)
  t.strictSame(await bob.texts(key), [])
  t.equal((await bob.memory.all('unproven')).length, 1, 'he has followed the copy')
  world.office.silentNodes.clear()
  await clock.pass(hour)
  t.equal(await epochOf(bob), falseEpoch)
  t.strictSame(await bob.texts(key), ['Waiting'])
})
