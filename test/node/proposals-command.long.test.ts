/** Tests `rookery-node proposals` and `approve ID` on members that run in this process. */
import { rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import process from 'node:process'
import t from 'tap'
import type { ProposalSummary } from '../../node/membership/proposal-summary.js'
import type { RunningNode } from '../../node/start-node.js'
import { bytesToHex } from '../../proto/basics/bytes.js'
import { currentVersion } from '../released/earlier-version.js'
import { runNodeCommand } from '../released/node-command.js'
import { matches } from '../support/matches.js'
import { until } from '../support/until.js'
import { foundTestNodeCluster } from './support/nodes-in-process.js'
import { ask, startMembers, untilVotingInEpoch } from './support/operators.js'

const run = ({ paths }: RunningNode, ...args: string[]) =>
  runNodeCommand(currentVersion, [...args, '--data', paths.directory])

async function proposalsAt(node: RunningNode): Promise<readonly ProposalSummary[]> {
  return (await ask(node, 'proposals')).proposals as readonly ProposalSummary[]
}

const untilApprovals = (node: RunningNode, count: number) =>
  until(
    async () => (await proposalsAt(node))[0]?.approvedBy.length === count,
    `${count} approvals have arrived`,
  )

t.test('operators read a proposal and approve it by its id', async (t) => {
  const cluster = foundTestNodeCluster(t, 4)
  const nodes = await startMembers(cluster)
  const [first, second, third, fourth] = nodes
  if (!first || !second || !third || !fourth) throw new RangeError('four nodes')
  matches(t, await run(second, 'proposals'), {
    exitCode: 0,
    stdout: '',
    stderr: 'There are no open proposals.',
  })
  matches(t, await run(second, 'approve', '0'.repeat(32)), {
    exitCode: 1,
    stderr: /No open proposal has this id/,
  })

  const proposed = await run(
    first,
    'propose',
    'policy',
    '--quarantine-days',
    '7',
    '--out',
    join(cluster.root, 'first.json'),
  )
  const id = /without the file: rookery-node approve (\w{32})$/.exec(proposed.stderr)?.[1] ?? ''
  await untilApprovals(second, 1)
  const { stdout } = await run(second, 'proposals')
  t.strictSame(stdout.replace(/\d{4}-\d\d-\d\d/, 'DATE').split('\n'), [
    id,
    '  Changes the quarantine of retired names: was 0 days, becomes 7 days.',
    `  1 of 3 approvals: ${bytesToHex(first.nodeKey).slice(0, 8)}. You have not approved it.`,
    '  It is listed until DATE. Approvals stay valid until another change takes effect.',
  ])

  writeFileSync(join(cluster.root, id), JSON.stringify({ rookery: 'proposal' }))
  const workingDirectory = process.cwd()
  process.chdir(cluster.root)
  const ambiguous = await run(second, 'approve', id).finally(() => process.chdir(workingDirectory))
  matches(t, ambiguous, { exitCode: 2, stderr: /is both a file and the id of a proposal/ })

  const file = join(cluster.root, 'second.json')
  matches(t, await run(second, 'approve', id, '--out', file), {
    exitCode: 0,
    stdout: file,
    stderr: /^2 of 3 approvals/m,
  })
  await untilApprovals(fourth, 2)
  matches(t, await run(third, 'approve', file), {
    exitCode: 0,
    stdout: 'The change is in effect (epoch 1).',
  })
  await untilVotingInEpoch(nodes, 1)
  t.strictSame(await proposalsAt(fourth), [])
  matches(t, await run(fourth, 'approve', id), {
    exitCode: 0,
    stdout: 'The change is in effect (epoch 1).',
  })
})

t.test(
  'a change takes effect if its operators approved it without hearing of each other',
  async (t) => {
    const cluster = foundTestNodeCluster(t, 4)
    const nodes = await startMembers(cluster)
    const [first, second, third] = nodes
    if (!first || !second || !third) throw new RangeError('four nodes')
    const { id } = await ask(first, 'propose', { change: 'renew' })
    for (const node of [second, third]) await untilApprovals(node, 1)
    cluster.wire.partition(...nodes.map(({ nodeKey }) => [bytesToHex(nodeKey)]))
    for (const node of [second, third]) {
      matches(t, await run(node, 'approve', String(id)), {
        stdout: id,
        // A warning about the quorum comes first once the node has noticed the partition.
        stderr: new RegExp(`^2 of 3 approvals. Next operator: rookery-node approve ${id}$`, 'm'),
      })
    }
    cluster.wire.partition()
    await untilVotingInEpoch(nodes, 1)
  },
)

t.test(
  "a restarted member gets the open proposals, and warns of its key's unrecorded signature",
  async (t) => {
    const cluster = foundTestNodeCluster(t, 4)
    const [first, second] = await startMembers(cluster)
    if (!first || !second) throw new RangeError('four nodes')
    const { proposal } = await ask(first, 'propose', { change: 'renew' })
    await ask(second, 'approve', { proposal })
    await first.close()
    rmSync(first.paths.approvals)
    const restarted = await cluster.start(first.paths.directory)
    await untilApprovals(restarted, 2)
    const [summary] = await proposalsAt(restarted)
    t.equal(summary?.isApprovedHere, false)
    t.match(summary?.notes.at(-1), /has no record of your approval/)
  },
)

t.test('the HTTP API lists the same proposals as the command', async (t) => {
  const cluster = foundTestNodeCluster(t, 3)
  const [first, second] = await startMembers(cluster)
  if (!first || !second) throw new RangeError('three nodes')
  await ask(first, 'propose', { change: 'renew' })
  await second.close()
  const node = await cluster.start(second.paths.directory, {
    http: { host: '127.0.0.1', port: 0, lookups: false },
  })
  await until(async () => (await proposalsAt(node))[0]?.notes.length === 0, 'all keys are checked')
  const served = await (await fetch(`${node.http}api/proposals`)).json()
  t.strictSame(served, JSON.parse((await run(node, 'proposals', '--json')).stdout))
})
