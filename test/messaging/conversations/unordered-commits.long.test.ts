/** Tests that members add devices while the sequencer and the admins are away. */

import t from 'tap'
import { pendingChangeRowKey } from '../../../client/messaging/membership/pending-changes.js'
import { bytesToHex } from '../../../proto/basics/bytes.js'
import { day, hour, minute } from './gaps.js'
import { closeAtEnd } from './hostile.js'
import { openUser } from './people.js'
import { createWalks } from './walks.js'

for (const end of ['returns', 'stays away']) {
  t.test(`members add devices without the admin and the sequencer, which ${end}`, async (t) => {
    const { clock, office, alice, bob, phone, laptop, addDevice, expectAllRead } =
      await createWalks(t)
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
  const { clock, office, alice, bob, phone, laptop, key, addDevice, expectAllRead } =
    await createWalks(t)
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
  const { clock, office, alice, bob, key } = await createWalks(t)
  await bob.messenger.close()
  await alice.messenger.remove(key, 'bob')
  await clock.pass(hour)
  office.silent.add('alice')
  await bob.open()
  await clock.pass(2 * hour)
  t.equal(bob.messenger.conversation(key)?.standing, 'removed')
})

t.test('a member whose commit has crossed a takeover follows the successor', async (t) => {
  const { world, clock, office, alice, bob, phone, laptop, key, expectAllRead } =
    await createWalks(t)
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

for (const hasStandby of [true, false]) {
  t.test(
    `rival additions end in one group ${hasStandby ? 'through a standby node' : "by the admin's move"}`,
    async (t) => {
      const { clock, office, alice, bob, phone, laptop, addDevice, expectAllRead } =
        await createWalks(t)
      await expectAllRead('Hello', phone, bob)
      for (const { messenger } of [alice, laptop]) await messenger.close()
      const creator = office.registered('alice')
      const standby = new Uint8Array(32).fill(1)
      office.register({ ...creator, sequence: 2, homeNodes: [standby, ...creator.homeNodes] })
      for (const node of [...creator.homeNodes, ...(hasStandby ? [] : [standby])])
        office.silentNodes.add(bytesToHex(node))
      for (const name of ['bob', 'carol']) office.relayed.add(name)
      const tablet = await addDevice('bob', bob)
      await clock.pass(16 * hour)
      office.relayed.clear()
      office.relay()
      await clock.pass(hour)
      if (!hasStandby) {
        office.silentNodes.delete(bytesToHex(standby))
        await alice.open()
        for (const one of [bob, phone]) await expectAllRead('Apart', one)
        await clock.pass(day)
      }
      await expectAllRead('Together', phone, bob, tablet)
      await expectAllRead('Again', tablet, bob, phone)
    },
  )
}

t.test(
  'an addition without the sequencer does not undo a removal that it has missed',
  async (t) => {
    const { clock, office, alice, bob, phone, laptop, key, addDevice, expectAllRead } =
      await createWalks(t)
    await expectAllRead('Hello', phone, bob)
    office.swallowed.add('carol')
    await alice.messenger.remove(key, 'bob')
    await clock.pass(minute)
    await alice.messenger.close()
    office.swallowed.clear()
    office.silent.add('alice')
    const tablet = await addDevice('bob', bob)
    await clock.pass(16 * hour)
    t.ok(tablet.messenger.conversation(key))
    office.silent.clear()
    await clock.pass(hour)
    for (const { messenger } of [phone, laptop])
      t.strictSame(messenger.conversation(key)?.members, ['alice'])
  },
)

t.test(
  'each new device waits only for its own turn after the only admin has retired',
  async (t) => {
    const { clock, office, alice, bob, phone, laptop, key, addDevice, expectAllRead } =
      await createWalks(t)
    for (const one of [alice, bob]) await one.messenger.close()
    office.retire('alice')
    const devices = [phone, laptop]
    for (let i = 0; i < 2; i++) {
      const added = await addDevice('carol', ...devices)
      devices.push(added)
      await phone.messenger.syncDevices()
      await clock.pass(3 * hour)
      for (const one of devices.slice(0, -1)) await one.messenger.sendGroup(key, 'Meanwhile')
      await clock.pass(4 * hour)
      t.ok(added.messenger.conversation(key), `device ${devices.length} has joined`)
    }
    await expectAllRead('One', laptop, ...devices)
  },
)

t.test('a device that is often offline still notices that the sequencer is gone', async (t) => {
  const { clock, office, bob, key, addDevice } = await createWalks(t)
  office.silent.add('alice')
  const tablet = await addDevice('bob', bob)
  for (let i = 0; i < 8; i++) {
    office.isDown = true
    await clock.pass(2 * hour)
    office.isDown = false
    await clock.pass(50 * minute)
  }
  t.equal(tablet.messenger.conversation(key)?.standing, 'open')
})

t.test(
  'a device that is renewed without a slot and without asking stays in the group',
  async (t) => {
    const { clock, office, alice, bob, phone, laptop, key, addDevice, expectAllRead } =
      await createWalks(t)
    const desktop = await addDevice('carol', phone, laptop)
    await desktop.messenger.close()
    await phone.messenger.checkContact('carol')
    await clock.pass(hour)
    office.silent.add('alice')
    await desktop.open()
    await expectAllRead('One', bob, desktop)
    for (const { messenger } of [alice, bob, phone, laptop]) await messenger.close()
    const tablet = await addDevice('bob', bob)
    // Bob wrongly believes that the Welcome of the desktop has expired.
    const changes = [
      { want: 'renew', name: 'carol', deviceKey: desktop.signer.publicKey },
      { want: 'add', name: 'bob', deviceKey: tablet.signer.publicKey },
    ] as const
    await bob.memory.commit(
      changes.map((change) => ({
        table: 'wishes',
        put: {
          ...change,
          key: pendingChangeRowKey(key, change),
          group: key,
          attempts: 0,
          dueAtMs: clock.nowMs(),
        },
      })),
    )
    await bob.open()
    await clock.pass(12 * hour)
    await expectAllRead('Two', bob, tablet, desktop)
  },
)

t.test('a returning member whom nobody can answer adds the only device of the admin', async (t) => {
  const { clock, office, alice, bob, phone, laptop, key, addDevice, expectAllRead } =
    await createWalks(t)
  // Bob would be the admin's successor.
  for (const { messenger } of [alice, bob, phone, laptop]) await messenger.close()
  await clock.pass(15 * day)
  const fresh = await addDevice('alice')
  for (const node of office.registered('alice').homeNodes) office.silentNodes.add(bytesToHex(node))
  await phone.open()
  await clock.pass(3 * hour)
  t.equal(fresh.messenger.conversation(key), undefined, 'the members get time to answer')
  await clock.pass(3 * day)
  await expectAllRead('One', phone, fresh)
  office.silentNodes.clear()
  await bob.open()
  await clock.pass(day)
  await expectAllRead('Two', bob, phone, fresh)
})
