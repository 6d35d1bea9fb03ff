/** Helpers that act as the operators of a federation that runs in this process. */
import { join } from 'node:path'
import { createBackupFile } from '../../../node/backup/make-backup.js'
import { restoreBackup } from '../../../node/backup/restore-backup.js'
import { askOperatorJson } from '../../../node/operator/client.js'
import type { OrderAnswer } from '../../../node/orders/order-commands.js'
import type { NodeSettings } from '../../../node/settings.js'
import type { RunningNode } from '../../../node/start-node.js'
import { bytesToHex } from '../../../proto/basics/bytes.js'
import { until } from '../../support/until.js'
import type { CleanUp } from './directory.js'
import { Caller, expectKind, newOwner } from './node.js'
import { foundTestNodeCluster, type TestNodeCluster } from './nodes-in-process.js'
import { runInProcess } from './program.js'

export const keyOf = (node: RunningNode): string => bytesToHex(node.nodeKey)

/** Runs a command of `rookery-node` for a node's data directory. */
export function runAt(node: RunningNode, ...args: readonly string[]) {
  return runInProcess([...args, '--data', node.paths.directory])
}

/** Starts four members, and waits until the first knows that all can vote. The first serves its dashboard. */
export async function startFourMembers(t: CleanUp, settings: Partial<NodeSettings> = {}) {
  const cluster = foundTestNodeCluster(t, 4)
  const http = { host: '127.0.0.1', port: 0, lookups: false }
  const nodes = await Promise.all(
    cluster.directories.map((directory, i) =>
      cluster.start(directory, i === 0 ? { http, settings } : { settings }),
    ),
  )
  const [a, b, c, d] = nodes
  if (!a || !b || !c || !d) throw new RangeError('There are four members.')
  await until(() => nodes.every((node) => node.status().membersVoting === 4))
  return { cluster, a, b, c, d }
}

/** Backs up a node, and restores the backup into a new directory, whose path it returns. */
export async function restoreElsewhere(
  { paths }: RunningNode,
  { onlyMember = false } = {},
): Promise<string> {
  const file = `${paths.directory}.backup`
  const directory = `${paths.directory}-restored`
  const common = {
    file,
    passphrase: undefined,
    onProgress() {},
    signal: new AbortController().signal,
  }
  await createBackupFile({ ...common, paths, replace: false, nowMs: Date.now(), costLog2: 4 })
  await restoreBackup({ ...common, directory, onlyMember })
  return directory
}

/** Creates and starts a node that wants to become a member, as its operator would. */
export async function startCandidate(cluster: TestNodeCluster, member: RunningNode) {
  const genesis = join(cluster.root, 'chain.json')
  const directory = join(cluster.root, 'candidate')
  await runAt(member, 'manifest', '--out', genesis)
  await runInProcess(['init', '--member', '--genesis', genesis, '--data', directory])
  const node = await cluster.start(directory)
  return { node, card: await askOperatorJson(node.paths.operatorSocket, 'card') }
}

/** Proposes a change at the first approver, has the others approve it, and waits until all `members` can vote. */
export async function changeMembers(
  approvers: readonly RunningNode[],
  change: object,
  members: readonly RunningNode[],
): Promise<void> {
  const hasHeardFrom = (node: RunningNode, other: RunningNode) => {
    const { epoch, peers } = node.status()
    const peer = peers.find(({ nodeKey }) => nodeKey === keyOf(other))
    return node === other || (peer?.mixnetAddress === other.address && peer.epoch === epoch)
  }
  await until(() => approvers.every((node) => members.every((one) => hasHeardFrom(node, one))))
  let answer: Readonly<Record<string, unknown>> | undefined
  for (const { paths } of approvers) {
    answer = await (answer === undefined
      ? askOperatorJson(paths.operatorSocket, 'propose', change)
      : askOperatorJson(paths.operatorSocket, 'approve', { proposal: answer.proposal }))
  }
  await until(() =>
    members.every((node) => {
      const { epoch, membersVoting } = node.status()
      return epoch === answer?.epoch && membersVoting === members.length
    }),
  )
}

/** Registers a name at a node, and returns the outcome. */
export async function register(node: RunningNode, name: string): Promise<string> {
  const { epoch } = node.status()
  const answer = await new Caller(node, Date.now).claim(name, newOwner(), { epoch })
  return expectKind(answer, 'register').outcome
}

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

/**
 * Issues an order, such as `['suspend', 'mallory', '--reason', 'spam']` or `['lift', 'mallory']`. The first node
 * proposes it, and the others approve it until a quorum has. Resolves when all of the nodes have the order.
 */
export async function issueOrder(
  nodes: readonly RunningNode[],
  change: readonly string[],
): Promise<void> {
  const runJson = async (node: RunningNode, ...args: readonly string[]): Promise<OrderAnswer> => {
    const { code, stdout, stderr } = await runAt(node, ...args, '--json')
    if (code !== 0) throw new Error(stderr)
    return JSON.parse(stdout)
  }
  const [first, ...others] = nodes
  if (first === undefined) throw new RangeError('An order needs a proposer.')
  const ordersAt = (node: RunningNode) => node.status().orders?.count ?? 0
  const before = ordersAt(first)
  const { id, needed } = await runJson(first, 'propose', ...change)
  for (const node of others.slice(0, needed - 1)) {
    const isListed = async () => JSON.stringify(await ask(node, 'proposals')).includes(id)
    await until(isListed, 'the proposal has arrived')
    await runJson(node, 'approve', id)
  }
  await until(() => nodes.every((node) => ordersAt(node) > before), 'all nodes have the order')
}
