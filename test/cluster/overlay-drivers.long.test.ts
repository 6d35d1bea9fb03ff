/** Tests members that run the production driver over real libp2p on loopback. */
import t from 'tap'
import type { ClaimOutcome } from '../../cluster/ports.js'
import { testMember } from '../support/federation.js'
import { matches } from '../support/matches.js'
import { until } from '../support/until.js'
import {
  claimOf,
  createRigNetwork,
  fastDriverSettings,
  openFederation,
  openMember,
  type RigMember,
  type RigNetwork,
} from './overlay-rig.js'

function named(prefix: string, count: number): string[] {
  return Array.from({ length: count }, (_, i) => `${prefix}${i}`)
}

/** Registers the names at the members in round-robin order. */
function registerAll(meeting: RigNetwork, members: readonly RigMember[], names: readonly string[]) {
  return Promise.all(
    names.map((name, i) => members[i % members.length]?.register(claimOf(meeting, name))),
  )
}

function outcomes(answers: readonly (ClaimOutcome | undefined)[]): string[] {
  return [...new Set(answers.map((answer) => answer?.outcome ?? 'none'))]
}

function knowsAll({ driver }: RigMember, names: readonly string[]): boolean {
  return names.every((name) => driver.lookUpName(name).kind === 'certificate')
}

t.test('four members register names through libp2p, and all decide', async (t) => {
  const { meeting, members } = await openFederation(t, 4, 'four')
  const names = named('name', 40)
  t.strictSame(outcomes(await registerAll(meeting, members, names)), ['certified'])
  await until(() => members.every((member) => knowsAll(member, names)))
  for (const { overlay } of members) {
    const { peers } = overlay.stats()
    t.strictSame(new Set(peers.map(({ faults }) => faults)), new Set([0]), 'nobody is blamed')
    t.strictSame(new Set(peers.map(({ messagesDropped }) => messagesDropped)), new Set([0]))
  }
})

t.test('in a federation of five, votes go to the member that received the claim', async (t) => {
  // The timeouts are so long that no member falls back to broadcasting, even on a slow machine.
  const settings = { ...fastDriverSettings, resendMs: 600_000, firstQuorumMs: 600_000 }
  const { meeting, members } = await openFederation(t, 5, 'five', {}, settings)
  const [first, ...others] = members
  if (first === undefined) throw new Error('five members')
  await until(() => members.every(({ driver }) => driver.status.voting === true))
  const names = named('gathered', 5)
  for (const name of names) {
    t.equal((await first.register(claimOf(meeting, name))).outcome, 'certified')
  }
  await until(() => members.every((member) => knowsAll(member, names)))
  const heard = others.flatMap(({ received }) => received.map(({ message }) => message))
  t.notOk(heard.some(({ kind }) => kind === 'batch' || kind === 'votes'))
  const handedOut = heard.filter((message) => message.kind === 'polka')
  t.equal(handedOut.length, 3 * names.length)
  t.ok(handedOut.every(({ isDirect }) => isDirect === true))
})

t.test('a partitioned member catches up after it reconnects', async (t) => {
  const { meeting, members } = await openFederation(t, 4, 'cut', { faultInjection: true })
  const [alone, ...others] = members
  if (alone === undefined) throw new Error('four members')
  alone.overlay.setBlocked(others.map(({ id }) => id))
  await until(() => alone.overlay.peers().length === 0)
  const names = named('away', 10)
  t.strictSame(outcomes(await registerAll(meeting, others, names)), ['certified'], 'three decide')
  t.not(alone.driver.lookUpName('away0').kind, 'certificate')
  const pending = alone.register(claimOf(meeting, 'lonely'))
  alone.overlay.setBlocked([])
  t.equal((await pending).outcome, 'certified', 'what it could not have decided alone')
  await until(() => knowsAll(alone, names))
  await until(() => members.every((member) => knowsAll(member, ['lonely'])))
})

t.test(
  "two members that cannot connect to each other receive each other's votes through the others",
  async (t) => {
    const { meeting, members } = await openFederation(t, 4, 'apart', { faultInjection: true })
    const [first, second, third] = members
    if (!first || !second || !third) throw new Error('four members')
    first.overlay.setBlocked([second.id])
    await until(() => first.overlay.peers().length === 2 && second.overlay.peers().length === 2)
    const names = named('indirect', 6)
    t.strictSame(outcomes(await registerAll(meeting, [first, second, third], names)), ['certified'])
    // The gossip heartbeat advertises message ids, and the second member requests those that it lacks.
    await until(() =>
      second.received.some(
        ({ from, message }) =>
          from !== first.id && message.kind === 'batch' && message.batch.member === 0,
      ),
    )
  },
)

t.test('a member that restarts at another address resumes voting', async (t) => {
  const { meeting, members } = await openFederation(t, 4, 'moved')
  const [first, second, third, fourth] = members
  if (!first || !second || !third || !fourth) throw new Error('four members')
  t.strictSame(outcomes(await registerAll(meeting, members, named('before', 4))), ['certified'])
  await first.stop()
  await second.stop()
  const [member] = meeting.federation.members
  if (member === undefined) throw new Error('four members')
  // Two of four members are no quorum, so the decision needs the restarted member.
  const waiting = third.register(claimOf(meeting, 'waiting'))
  const again = await openMember(t, meeting, member, { disk: first.disk })
  t.notSame(again.overlay.multiaddrs, meeting.places.get(second.id)?.multiaddrs)
  // In production, the member's presence would announce the new address.
  for (const { overlay } of [third, fourth]) overlay.onKnownNodesChanged()
  t.equal((await waiting).outcome, 'certified')
  await until(() => knowsAll(again, ['waiting', ...named('before', 4)]))
})

t.test('a mirror receives certificates and never votes', async (t) => {
  const { meeting, members } = await openFederation(t, 4, 'mirrored')
  const early = named('early', 5)
  t.strictSame(outcomes(await registerAll(meeting, members, early)), ['certified'])
  const mirror = await openMember(t, meeting, testMember('mirror of mirrored'))
  await until(() => mirror.overlay.peers().length === 4)
  const late = named('late', 5)
  t.strictSame(outcomes(await registerAll(meeting, members, late)), ['certified'])
  await until(() => knowsAll(mirror, [...early, ...late]))
  matches(t, mirror.driver.status.voting, { code: 'mirror' }, 'it does not vote')
  t.strictSame(
    members.flatMap(({ received }) =>
      received.filter(({ from, message }) => from === mirror.id && message.kind === 'batch'),
    ),
    [],
  )
})

t.test('two members without an open port dial the others, and their votes count', async (t) => {
  const meeting = createRigNetwork(4, 'behind NAT')
  const members: RigMember[] = []
  for (const [i, member] of meeting.federation.members.entries()) {
    members.push(await openMember(t, meeting, member, { options: i < 2 ? {} : { listen: [] } }))
  }
  const connections = () => members.map(({ overlay }) => overlay.peers().length)
  await until(() => connections().join() === '3,3,2,2')
  await until(() => members.every(({ driver }) => driver.status.voting === true))
  // Without this member, the quorum needs both members that have no port.
  await members.shift()?.stop()
  t.strictSame(outcomes(await registerAll(meeting, members, named('nat', 3))), ['certified'])
})
