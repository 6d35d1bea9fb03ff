/** Helpers for tests in which operators change the members of a federation that runs in this process. */
import { askOperatorJson } from '../../../node/operator/client.js'
import type { RunningNode } from '../../../node/start-node.js'
import { until } from '../../support/until.js'
import type { TestNodeCluster } from './nodes-in-process.js'

/** Sends a request over the operator socket. */
export async function ask(node: RunningNode, what: string, given: object = {}) {
  const answer = await askOperatorJson(node.paths.operatorSocket, what, given)
  if (answer === undefined) throw new Error('The node is not running.')
  return answer
}

/** Starts all members, and waits until each knows the next voting keys of the others. */
export async function startMembers(cluster: TestNodeCluster): Promise<RunningNode[]> {
  const nodes = await Promise.all(cluster.directories.map((one) => cluster.start(one)))
  const knowsKeys = (node: RunningNode) =>
    node.status().peers.filter((peer) => peer.announcesKey).length === nodes.length - 1
  await until(() => nodes.every(knowsKeys), 'all members know the next voting keys')
  return nodes
}

export function untilVotingInEpoch(nodes: readonly RunningNode[], epoch: number): Promise<void> {
  const isVoting = (node: RunningNode) =>
    node.status().epoch === epoch && node.status().voting === true
  return until(() => nodes.every(isVoting), `all members vote in epoch ${epoch}`)
}
