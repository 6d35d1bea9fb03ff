/** Tests a takeover that was forbidden when it took its slot, and that later events would justify. */
import t from 'tap'
import { bytesToHex } from '../../../proto/basics/bytes.js'
import { createClub } from './club.js'
import { day, hour, minute } from './gaps.js'
import { forgeCommit, pretendAdmin, takeOver } from './hostile.js'
import { Device, openedWith, register } from './people.js'
import { addStandbyNode, standby } from './standby-node.js'
import { closeAll, queueChange } from './three-members.js'

const adminsOn = (one: Device, key: string) => one.messenger.conversation(key)?.roles?.admins

for (const { source, isSequencerOff = false, awayMs = 7 * hour } of [
  { source: 'its copy', isSequencerOff: true },
  { source: 'its copy, after a long absence', isSequencerOff: true, awayMs: 20 * day },
  { source: 'the slot that his own commit loses' },
  { source: 'the log, after a long absence', awayMs: 20 * day },
]) {
  t.test(`a member does not follow a premature takeover from ${source}`, async (t) => {
    const { world, clock, office, alice, bob, carol, dave, key, replaceDevice, reads } =
      await createClub(t)
    const sequencer = addStandbyNode(world)
    await clock.pass(7 * hour)
    await pretendAdmin(bob, key)
    await bob.messenger.changeRoles(key, { demote: ['alice'] })
    await clock.pass(10 * minute)
    await closeAll([bob, dave])
    office.full.add('dave')
    await alice.messenger.changeRoles(key, { promote: ['carol'] })
    await clock.pass(hour)
    // The loss of Alice's device would now justify the takeover.
    const replacement = await replaceDevice(alice)
    office.setHomeNodes('alice', [sequencer, standby])
    await clock.pass(awayMs)
    office.full.clear()
    if (isSequencerOff) {
      office.silentNodes.add(bytesToHex(sequencer))
      await carol.messenger.sendGroup(key, 'Waiting')
      await clock.pass(minute)
    } else await queueChange(dave, key, { want: 'refresh', name: 'dave' })
    // No member's answer may overtake what Dave reads at the nodes.
    await closeAll([carol, replacement])
    await dave.open()
    await clock.pass(hour)
    t.strictSame(adminsOn(dave, key), ['alice'])
    office.silentNodes.clear()
    await clock.pass(hour)
    t.strictSame(adminsOn(dave, key), ['alice'])
    for (const one of [carol, replacement]) await one.open()
    await clock.pass(3 * hour)
    t.strictSame(adminsOn(dave, key), ['alice', 'carol'])
    t.ok(await reads(dave, carol))
  })
}

t.test('a member who has missed a true takeover rejoins while the sequencer is off', async (t) => {
  const { world, clock, office, alice, bob, carol, dave, key, reads } = await createClub(t)
  const sequencer = addStandbyNode(world)
  await clock.pass(7 * hour)
  await dave.messenger.close()
  await alice.messenger.leave(key)
  await clock.pass(20 * day)
  t.strictSame(adminsOn(carol, key), ['bob'])
  office.silentNodes.add(bytesToHex(sequencer))
  await bob.messenger.close()
  await dave.open()
  await clock.pass(7 * hour)
  t.strictSame(adminsOn(dave, key), ['bob'])
  t.ok(await reads(dave, carol))
})

for (const { what, awayMs = 7 * hour, isNew = false, leaves = false } of [
  { what: 'sent hours later' },
  { what: 'sent weeks later', awayMs: 20 * day },
  { what: 'made again', isNew: true },
  { what: "made again, and followed by its author's leave note", isNew: true, leaves: true },
]) {
  t.test(`a member does not follow a premature takeover that is ${what}`, async (t) => {
    const { clock, office, alice, bob, carol, dave, key, replaceDevice, reads } =
      await createClub(t)
    const stateBefore = await bob.memory.get('states', key)
    const withheld = []
    await openedWith(bob, (mail) => ({
      post(envelope, ...rest) {
        if (envelope.recipient !== 'dave') return mail.post(envelope, ...rest)
        withheld.push(() => office.mail('forger', () => true).post(envelope, ...rest))
        return Promise.withResolvers<never>().promise
      },
    }))
    await pretendAdmin(bob, key)
    await bob.messenger.changeRoles(key, { demote: ['alice'] })
    await clock.pass(10 * minute)
    bob.kill()
    await dave.messenger.close()
    office.full.add('dave')
    await alice.messenger.changeRoles(key, { promote: ['carol'] })
    await clock.pass(hour)
    const replacement = await replaceDevice(alice)
    await clock.pass(awayMs)
    // No member's answer may overtake what Dave reads at the nodes.
    await closeAll([carol, replacement])
    office.full.clear()
    if (!isNew) for (const post of withheld) await post()
    await dave.open()
    if (isNew) {
      await dave.messenger.checkContact('alice')
      await bob.memory.commit([{ table: 'states', put: stateBefore }])
      const { rights } = (await dave.memory.get('groups', key)).roles
      if (leaves) office.silent.add('alice')
      await forgeCommit(bob, key, [dave], {
        claim: { admins: ['bob'], rights, isFirst: false, requests: [] },
      })
    }
    if (leaves) {
      await clock.pass(minute)
      await (await takeOver(bob, key))(dave, { kind: 'group-note', note: 'left', text: '' })
      office.silent.clear()
    }
    await clock.pass(hour)
    t.strictSame(adminsOn(dave, key), ['alice', 'carol'])
    t.ok(
      dave.events.some(({ code }) => code === 'change-undone'),
      'he had applied the takeover',
    )
    for (const one of [carol, replacement]) await one.open()
    await clock.pass(3 * hour)
    t.ok(await reads(dave, carol))
  })
}

for (const end of ['has left', 'has left while his mailbox was full', 'has lost her device']) {
  t.test(
    `a member follows a true takeover although the next slot is taken, if the admin ${end}`,
    async (t) => {
      const { world, clock, office, alice, bob, carol, dave, key, reads } = await createClub(t)
      await closeAll([carol, dave])
      if (end.endsWith('full')) office.full.add('dave')
      if (end.startsWith('has left')) await alice.messenger.leave(key)
      else {
        await closeAll([alice])
        const { sequence } = office.registered('alice')
        register(world, 'alice', [new Device(world, 'alice')], sequence + 1)
        await bob.messenger.checkContact('alice')
      }
      await clock.pass(2 * hour)
      t.strictSame(adminsOn(bob, key), ['bob'])
      office.full.clear()
      await clock.pass(7 * hour)
      await forgeCommit(carol, key, [], { isPosted: true, isInNextSlot: true })
      await dave.open()
      await clock.pass(hour)
      t.strictSame(adminsOn(dave, key), ['bob'])
      t.notOk(dave.events.some(({ code }) => code === 'change-undone'))
      t.ok(await reads(dave, bob))
    },
  )
}
