/** Tests what a node tells its operator about the other members: whether they can vote, and how many names they have. */
import { join } from 'node:path'
import t from 'tap'
import { PeerReports, type StatusReport } from '../../node/peers/peer-reports.js'
import { peerStatuses } from '../../node/status/peer-status.js'
import {
  assessQuorum,
  type MemberObservation,
  type MemberVoting,
  votingOfMember,
} from '../../node/status/quorum.js'
import { bytesToHex } from '../../proto/basics/bytes.js'
import type { Presence } from '../../proto/members/presence.js'
import { presence } from '../proto/samples.js'
import { labelBytes, testFederation } from '../support/federation.js'
import { matches } from '../support/matches.js'
import { until } from '../support/until.js'
import { Caller, expectKind, newOwner, testClock } from './support/node.js'
import { keyOf, register, restoreElsewhere, runAt, startFourMembers } from './support/operators.js'

const [{ manifest }] = testFederation(4).chain
const [, member] = manifest.members
if (member === undefined) throw new RangeError('There are four members.')

const report = (changes: Partial<StatusReport> = {}): StatusReport => {
  return { kind: 'status-report', epoch: 1, voting: 'yes', names: 0, ...changes }
}
const heard = (changes: Partial<Presence> = {}, heardAtMs = 0) => ({
  presence: {
    ...presence,
    nodeKey: member.nodeKey,
    epoch: 1,
    state: 'serving' as const,
    ...changes,
  },
  heardAtMs,
})

t.test('a member counts as voting only if it has reported that for this epoch', async (t) => {
  const usual = { isConnected: true, report: undefined, received: heard(), nowMs: 0 }
  const table: readonly [string, Partial<MemberObservation>, MemberVoting][] = [
    ['it reports that it votes', { report: report() }, 'yes'],
    ['it was restored', { report: report({ voting: 'no-key' }) }, 'no-key'],
    ['it has not settled', { report: report({ voting: 'waiting' }) }, 'waiting'],
    ['it is in an earlier epoch', { report: report({ epoch: 0 }) }, 'waiting'],
    ['it has closed this epoch', { report: report({ epoch: 2 }) }, 'unknown'],
    ['an older version', {}, 'unknown'],
    ['an older version in an earlier epoch', { received: heard({ epoch: 0 }) }, 'waiting'],
    ['it has just connected', { received: undefined }, 'unknown'],
    ['it is heard through others', { isConnected: false, nowMs: 19_999 }, 'unknown'],
    ['it is silent', { isConnected: false, nowMs: 20_000 }, 'unreachable'],
    ['it stopped', { isConnected: false, received: heard({ state: 'stopping' }) }, 'unreachable'],
    ['it was never heard', { isConnected: false, received: undefined }, 'unreachable'],
  ]
  for (const [what, changes, expected] of table) {
    t.equal(votingOfMember(member, 1, { ...usual, ...changes }), expected, what)
  }
  const unlisted = { ...member, votingKey: undefined }
  t.equal(votingOfMember(unlisted, 1, { ...usual, report: report() }), 'no-key', 'a false report')
})

t.test('the quorum is unknown only if the members without a report would decide it', async (t) => {
  const table: readonly [readonly MemberVoting[], string, string | undefined][] = [
    [['yes', 'yes', 'yes', 'no-key'], 'yes', undefined],
    [['yes', 'yes', 'yes', 'unknown'], 'yes', undefined],
    [['yes', 'yes', 'unknown', 'no-key'], 'unknown', undefined],
    [['yes', 'unknown', 'waiting', 'no-key'], 'no', 'waiting'],
    [['yes', 'unknown', 'unreachable', 'unreachable'], 'no', 'unreachable'],
    [['yes', 'yes', 'no-key', 'unreachable'], 'no', 'unreachable'],
    [['yes', 'unknown', 'no-key', 'old-copy'], 'no', 'lost'],
  ]
  for (const [states, canVote, cause] of table) {
    const members = states.map((voting, i) => ({ nodeKey: `${i}`, voting }))
    const assessment = assessQuorum(members, manifest)
    t.strictSame([assessment.canVote, assessment.cause], [canVote, cause], states.join())
    t.equal(assessment.reason === undefined, canVote === 'yes')
  }
})

t.test('a report expires, and is dropped after its sender has disconnected', async (t) => {
  const clock = testClock()
  let connected = ['a']
  const reports = new PeerReports({ connected: () => connected, clock })
  reports.record('a', report())
  clock.advance(19_999)
  t.strictSame(reports.of('a'), report())
  clock.advance(1)
  t.equal(reports.of('a'), undefined)
  reports.record('a', report())
  connected = []
  t.equal(reports.of('a'), undefined)
  reports.record('b', report())
  connected = ['a', 'b']
  t.strictSame([reports.of('a'), reports.of('b')], [undefined, report()])
})

t.test('the certificates of a peer that sends no report are not shown as names', async (t) => {
  const own = { names: 4, certificates: 7, root: labelBytes('root') }
  const peerWith = (changes: Partial<Presence>) =>
    peerStatuses({
      manifest,
      own,
      self: '',
      received: [heard(changes)],
      reportOf: () => undefined,
      connected: [],
      compared: [],
      nowMs: 0,
    }).find(({ nodeKey }) => nodeKey === bytesToHex(member.nodeKey))
  matches(t, peerWith({ namesCount: 7, namesRoot: own.root }), { names: 4, certificates: 7 })
  matches(t, peerWith({ namesCount: 8, namesRoot: own.root }), { names: null, certificates: 8 })
  matches(t, peerWith({ namesCount: 7, namesRoot: labelBytes('other') }), { names: null })
})

t.test('every view shows that the quorum is lost after two of four are restored', async (t) => {
  const { cluster, a, b, c, d } = await startFourMembers(t)
  const get = async (path: string) => (await fetch(`${a.http}${path}`)).text()
  const restore = async (node: typeof a) => {
    const directory = await restoreElsewhere(node)
    await node.close()
    return cluster.start(directory)
  }
  const caller = new Caller(a, Date.now)
  const owner = newOwner()
  const claimed = expectKind(await caller.claim('ada', owner), 'register')
  if (claimed.outcome !== 'certified') throw new Error(claimed.outcome)
  const previous = claimed.certificate.registration.id
  await caller.claim('ada', owner, { action: 'update', sequence: 1, previous })
  matches(t, await runAt(a, 'health', '--require-quorum'), { code: 0, stdout: 'healthy\n' })
  t.match(await get('metrics'), /^rookery_quorum_can_vote 1$/m)

  const restoredC = await restore(c)
  await until(() => a.status().peers[1]?.voting === 'no-key')
  matches(t, a.status(), {
    quorumCanVote: 'yes',
    membersVoting: 3,
    warnings: [/is online but has lost its voting key.*propose renew/],
  })
  await until(() => a.status().peers[1]?.certificates === 2)
  matches(t, a.status(), { names: 1, certificates: 2, peers: [Object, { names: 1 }, Object] })

  const restoredD = await restore(d)
  const keys = [c, d].map((node) => keyOf(node).slice(0, 8))
  const lost = new RegExp(`The quorum is lost.* 2 of 4, .* No voting key: ${keys.join(', ')}\\.`)
  for (const node of [a, b, restoredC, restoredD]) {
    await until(() => lost.test(node.status().quorumReason ?? ''))
    matches(t, node.status(), { quorumCanVote: 'no', summary: /^The quorum is lost/ })
    matches(t, node.status().warnings, [lost], 'no warning recommends a proposal')
  }
  matches(t, await runAt(a, 'health'), { code: 0, stdout: 'healthy\n' })
  matches(t, await runAt(a, 'health', '--require-quorum'), { code: 1, stdout: lost })
  matches(t, await runAt(a, 'status'), { stdout: /\nquorumCanVote: no\n.* s ago +no-key\n/s })
  matches(t, JSON.parse(await get('api/status')), {
    healthy: true,
    quorumCanVote: 'no',
    quorumReason: lost,
  })
  const metrics = await get('metrics')
  t.match(metrics, /^rookery_quorum_can_vote 0$/m)
  t.match(metrics, new RegExp(`^rookery_member_can_vote{member="${keys[0]}"} 0$`, 'm'))
  const proposed = await runAt(a, 'propose', 'renew', '--out', join(cluster.root, 'renew.json'))
  matches(t, proposed, { code: 0, stderr: lost })
  const lookup = await caller.ask({ kind: 'lookup', name: 'ada' })
  matches(t, lookup, { outcome: 'found' })

  // The original data directory still has its voting key.
  await restoredD.close()
  await cluster.start(d.paths.directory)
  await until(() => a.status().quorumCanVote === 'yes')
  t.equal(await register(a, 'bob'), 'certified')
})
