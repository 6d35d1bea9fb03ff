/** Changes the manifest of a federation in which one member runs an older version. */
import { join } from 'node:path'
import type { Test } from 'tap'
import { dataPaths } from '../../node/keys/data-directory.js'
import type { ProposalSummary } from '../../node/membership/proposal-summary.js'
import { askOperatorJson } from '../../node/operator/client.js'
import type { NodeStatus } from '../../node/status/status.js'
import { matches } from '../support/matches.js'
import { until } from '../support/until.js'
import { currentVersion, type Version } from './earlier-version.js'
import type { FederationNode, MixedFederation } from './mixed-federation.js'
import { runNodeCommand } from './node-command.js'

async function statusOf({ directory }: FederationNode): Promise<NodeStatus> {
  return (await askOperatorJson(
    dataPaths(directory).operatorSocket,
    'status',
  )) as unknown as NodeStatus
}

/** @param federation A federation in epoch 0 whose nodes all run the current version. */
export async function changePolicyAcrossVersions(
  t: Test,
  federation: MixedFederation,
  earlier: Version,
): Promise<void> {
  const [old, second, third] = federation.nodes
  if (second === undefined || third === undefined)
    throw new RangeError('The federation has four nodes.')
  await old.stop()
  await old.start(earlier)
  await until(
    async () => (await statusOf(old)).peers.filter((peer) => peer.announcesKey).length === 3,
  )

  const file = join(t.testdir(), 'proposal.json')
  const run = (version: Version, { directory }: FederationNode, ...args: string[]) =>
    runNodeCommand(version, [...args, '--data', directory])
  const proposed = await run(
    earlier,
    old,
    'propose',
    'policy',
    '--quarantine-days',
    '7',
    '--out',
    file,
  )
  matches(t, proposed, { exitCode: 0, stderr: /1 of 3 approvals/ })
  matches(t, await run(currentVersion, second, 'approve', file), {
    exitCode: 0,
    stderr: /2 of 3 approvals/,
  })
  // The notice of the second member carries the approval of the older one, which may have sent none.
  let open: readonly ProposalSummary[] = []
  await until(async () => {
    open = JSON.parse((await run(currentVersion, third, 'proposals', '--json')).stdout).proposals
    return open.some(({ approvedBy }) => approvedBy.length > 1)
  })
  t.equal(open[0]?.approvedBy.length, 2)
  matches(t, await run(currentVersion, third, 'approve', open[0]?.id ?? ''), { exitCode: 0 })
  await until(async () => {
    const statuses = await Promise.all(federation.nodes.map(statusOf))
    return statuses.every(({ epoch, voting }) => epoch === 1 && voting === true)
  })
}
