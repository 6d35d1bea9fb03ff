/** Tests envelopes that have waited in a mailbox for months, and whose sending device has been replaced since. */
import t from 'tap'
import { day, hour, openBeforeFetching } from './gaps.js'
import { closeAtEnd, takeOver } from './hostile.js'
import { Device, register } from './people.js'
import { createWalks } from './walks.js'

/** Replaces all devices and the owner key of bob. */
async function recoverBob(old: Device, sequence: number): Promise<Device> {
  const device = new Device(old.world, 'bob')
  register(old.world, 'bob', [device], sequence)
  await device.open()
  return device
}

for (const sequence of [2, 3]) {
  t.test(
    `an admin who has missed ${sequence - 1} registrations does not bring back a member who has left`,
    async (t) => {
      const { clock, alice, bob, phone, laptop, key } = await createWalks(t)
      for (const { messenger } of [alice, phone, laptop]) await messenger.close()
      await clock.pass(day)
      await bob.messenger.leave(key)
      await clock.pass(day)
      await bob.messenger.close()
      const recovered = await recoverBob(bob, sequence)
      closeAtEnd(t, recovered)
      await clock.pass(50 * day)
      const startFetching = await openBeforeFetching(alice)
      await alice.messenger.checkContact('bob')
      startFetching()
      await clock.pass(hour)
      await alice.messenger.accept('bob')
      await clock.pass(3 * day)
      t.strictSame(alice.messenger.conversation(key)?.members, ['carol'])
      t.equal(recovered.messenger.conversation(key), undefined)
    },
  )
}

t.test("a home node cannot date a thief's envelope before the absence", async (t) => {
  const { clock, alice, bob, phone, laptop, key } = await createWalks(t)
  for (const { messenger } of [phone, laptop]) await messenger.close()
  const forge = await takeOver(bob, key)
  const stolenAtMs = clock.nowMs()
  await clock.pass(hour)
  closeAtEnd(t, await recoverBob(bob, 2))
  await clock.pass(2 * day)
  await alice.messenger.close()
  await clock.pass(50 * day)
  await alice.open()
  await clock.pass(hour)
  const id = alice.world.random(16)
  await forge(alice, { kind: 'text', id, text: 'Forged', sentAtMs: stolenAtMs }, stolenAtMs)
  await clock.pass(hour)
  t.strictSame(await alice.texts(key), [])
})
