/** Tests that members return to a group while its sequencer is away. */
import t, { type Test } from 'tap'
import type { OutgoingEnvelope } from '../../../client/messaging/mail/mail.js'
import { bytesToHex } from '../../../proto/basics/bytes.js'
import { createSettledGroup, day, hour, minute } from './gaps.js'
import { closeAtEnd } from './hostile.js'

/** Bob misses two commits and a message, which expire. The creator has a second home node. */
async function afterAbsence(t: Test) {
  const group = await createSettledGroup(6631)
  const { world, clock, alice, bob, phone, laptop, key } = group
  const { office } = world
  office.keepCommitLog()
  closeAtEnd(t, alice, bob)
  const creator = office.registered('alice')
  office.register({
    ...creator,
    sequence: 2,
    homeNodes: [...creator.homeNodes, new Uint8Array(32).fill(1)],
  })
  for (const { messenger } of [bob, phone, laptop]) await messenger.close()
  await clock.pass(7 * hour)
  for (const right of ['invite', 'rename'] as const) {
    await alice.messenger.changeRoles(key, { restrict: [right] })
    await clock.pass(minute)
  }
  await alice.messenger.sendGroup(key, 'Expired')
  await clock.pass(minute)
  const stopSequencer = () =>
    office.silentNodes.add(bytesToHex(creator.homeNodes[0] ?? new Uint8Array()))
  return { ...group, stopSequencer }
}

t.test(
  'a returning member reads its mailbox with neither the sequencer nor a member',
  async (t) => {
    const { clock, alice, bob, key, stopSequencer } = await afterAbsence(t)
    await clock.pass(16 * day)
    await alice.messenger.sendGroup(key, 'Waiting')
    await clock.pass(minute)
    await alice.messenger.close()
    stopSequencer()
    await bob.open()
    await clock.pass(minute)
    t.strictSame(await bob.texts(key), ['Waiting'])
  },
)

t.test('members who have all been away fill their gaps without the sequencer', async (t) => {
  const { clock, alice, bob, key, stopSequencer } = await afterAbsence(t)
  await alice.messenger.close()
  await clock.pass(16 * day)
  stopSequencer()
  for (const one of [alice, bob]) await one.open()
  await clock.pass(2 * hour)
  t.strictSame(await bob.texts(key), ['Expired'])
})

t.test('each commit costs one read after the creator has left the sequencer', async (t) => {
  const { world, clock, alice, bob, key } = await afterAbsence(t)
  const { office } = world
  const creator = office.registered('alice')
  office.register({ ...creator, sequence: 3, homeNodes: creator.homeNodes.slice(1) })
  for (let i = 0; i < 20; i++) {
    await alice.messenger.changeRoles(
      key,
      i % 2 === 0 ? { restrict: ['timer'] } : { allow: ['timer'] },
    )
    await clock.pass(minute)
  }
  await clock.pass(16 * day)
  await alice.messenger.sendGroup(key, 'Waiting')
  await clock.pass(minute)
  await alice.messenger.close()
  const before = office.slotReads
  await bob.open()
  await clock.pass(minute)
  t.strictSame(await bob.texts(key), ['Waiting'])
  const reads = office.slotReads - before
  t.ok(reads >= 22 && reads <= 28, `${reads} reads for 22 commits`)
})

t.test('a leave note goes to a second home node, like the commit that needs it', async (t) => {
  const { world, clock, alice, bob, key } = await afterAbsence(t)
  await bob.open()
  await clock.pass(3 * hour)
  await alice.messenger.close()
  await bob.messenger.close()
  const posts: OutgoingEnvelope[] = []
  const mail = world.office.mail(bob.address, () => true)
  bob.options = {
    mail: {
      ...mail,
      post(letter, deadline) {
        posts.push(letter)
        return mail.post(letter, deadline)
      },
    },
  }
  await bob.open()
  await bob.messenger.leave(key)
  await clock.pass(hour)
  const toAlice = posts.filter(({ recipient }) => recipient === 'alice')
  t.strictSame(
    toAlice.map(({ alreadyAt }) => alreadyAt !== undefined),
    [false, true],
  )
})
