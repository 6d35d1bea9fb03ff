/** Tests a renewal that a removal overtakes, or that overtakes a message. */
import t, { type Test } from 'tap'
import { bytesToHex } from '../../../proto/basics/bytes.js'
import { createClub } from './club.js'
import { hour, minute, openBeforeFetching } from './gaps.js'
import { closeAtEnd } from './hostile.js'
import { createWorld } from './people.js'
import { createGroupOfThree, epochOf, queueChange } from './three-members.js'

/** Alice starts to renew Carol's device. The key package comes only when `release` is called. */
async function startSlowRenewal(t: Test) {
  const world = createWorld(7403)
  const { office, clock } = world
  const group = await createGroupOfThree(world)
  const { alice, bob, carol, key } = group
  closeAtEnd(t, alice, bob, carol)
  await clock.pass(2 * hour)
  await alice.messenger.close()
  await queueChange(alice, key, { want: 'renew', name: 'carol', deviceKey: carol.signer.publicKey })
  const { promise, resolve: release } = Promise.withResolvers<void>()
  const mail = office.mail(alice.address, () => true)
  alice.options = {
    mail: {
      ...mail,
      async takeKeyPackages(...parameters) {
        await promise
        return mail.takeKeyPackages(...parameters)
      },
    },
  }
  await alice.open()
  await clock.pass(minute)
  return { ...group, office, clock, release }
}

t.test('a renewal does not bring back a member who has just been removed', async (t) => {
  const { clock, alice, bob, carol, key, release } = await startSlowRenewal(t)
  await bob.messenger.remove(key, 'carol')
  await clock.pass(minute)
  release()
  await clock.pass(hour)
  t.strictSame(alice.messenger.conversation(key)?.members, ['bob'])
  t.strictSame(bob.messenger.conversation(key)?.members, ['alice'])
  t.equal(carol.messenger.conversation(key)?.standing, 'removed')
})

t.test('a member whose removal has just been announced gets no new keys', async (t) => {
  const { office, clock, alice, bob, key, release } = await startSlowRenewal(t)
  const epoch = await epochOf(alice)
  for (const node of office.registered('alice').homeNodes) office.silentNodes.add(bytesToHex(node))
  await bob.messenger.remove(key, 'carol')
  await clock.pass(minute)
  await bob.messenger.close()
  office.silentNodes.clear()
  release()
  await clock.pass(minute)
  t.equal(await epochOf(alice), epoch)
})

for (const isAuthorRemoved of [false, true])
  t.test(
    `a renewed device ${isAuthorRemoved ? 'hides' : 'shows'} a late message of a member who is ${isAuthorRemoved ? 'removed' : 'behind'}`,
    async (t) => {
      const { clock, alice, bob, carol, key, reads } = await createClub(t)
      await bob.messenger.close()
      await alice.messenger.close()
      await queueChange(alice, key, {
        want: 'renew',
        name: 'carol',
        deviceKey: carol.signer.publicKey,
      })
      if (isAuthorRemoved) await queueChange(alice, key, { want: 'remove', name: 'bob' })
      const before = await epochOf(carol)
      await alice.open()
      await clock.pass(minute)
      t.equal(await epochOf(carol), before + 1)
      await openBeforeFetching(bob)
      await bob.messenger.sendGroup(key, 'Late')
      await clock.pass(minute)
      bob.kill()
      t.strictSame(await carol.texts(key), isAuthorRemoved ? [] : ['Late'])
      t.ok(await reads(carol, alice))
      t.ok(await reads(alice, carol))
    },
  )

t.test('a renewed device shows a late message from the leaf that is now its own', async (t) => {
  const { clock, alice, carol, dave, key } = await createClub(t)
  await alice.messenger.remove(key, 'bob')
  await clock.pass(hour)
  for (const { messenger } of [alice, carol]) await messenger.close()
  const leafOf = async ({ memory }) => (await memory.get('groups', key)).ownLeaf
  const formerLeaf = await leafOf(carol)
  for (const { name, signer } of [carol, dave])
    await queueChange(alice, key, { want: 'renew', name, deviceKey: signer.publicKey })
  await alice.open()
  await clock.pass(minute)
  t.equal(await leafOf(dave), formerLeaf)
  await openBeforeFetching(carol)
  await carol.messenger.sendGroup(key, 'Late')
  await clock.pass(minute)
  carol.kill()
  t.strictSame(await dave.texts(key), ['Late'])
})
