/** Checks the status of a current member while two of the four members run an older version. */
import type { Test } from 'tap'
import type { NodeStatus } from '../../node/status/status.js'
import { fetchNodeStatus } from '../../tools/cluster/node-status.js'
import { matches } from '../support/matches.js'
import { until } from '../support/until.js'
import type { MixedFederation } from './mixed-federation.js'

/** The first two nodes of the federation must run the current version. */
export async function checkStatusBesideOlderMembers(
  t: Test,
  { nodes: [first] }: MixedFederation,
): Promise<void> {
  let status: Partial<NodeStatus> | undefined
  await until(async () => {
    status = await fetchNodeStatus(first.directory)
    return status?.membersVoting === 2 && status.peers?.every((peer) => peer.connected) === true
  })
  matches(t, status, {
    quorumCanVote: 'unknown',
    peers: [{ voting: 'yes' }, { voting: 'unknown' }, { voting: 'unknown' }],
    warnings: [],
  })
}
