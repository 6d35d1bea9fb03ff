/** Tests a renewal that a removal overtakes while its key package is fetched. */
import t, { type Test } from 'tap'
import { bytesToHex } from '../../../proto/basics/bytes.js'
import { hour, minute } from './gaps.js'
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
