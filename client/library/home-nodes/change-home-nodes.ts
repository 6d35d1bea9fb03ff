/**
 * Changes the home nodes of a name without losing messages. Only nodes that respond are added, and the mailbox at a
 * node is fetched before the node is removed.
 */
import { equalBytes } from '../../../proto/basics/bytes.js'
import { homeNodesMax } from '../../../proto/limits.js'
import { contextOf } from '../../core/client-context.js'
import type { Client } from '../../core/connect.js'
import type { Deadline } from '../../core/deadlines.js'
import { ClientError } from '../../core/errors.js'
import { pickHomeNodes } from '../../core/names/pick-home-nodes.js'
import { withNodeByKey } from '../../messaging/mail/home-nodes.js'
import type { HomeState } from '../../messaging/mail/mail.js'
import type { Messenger } from '../../messaging/messenger.js'
import { type Answer, keyPrefixHex, toPingAnswer } from './node-info.js'

type NodeKeys = readonly Uint8Array[]

/** The dependencies for checking which nodes respond and can become home nodes. */
export interface PingContext {
  readonly client: Client
  /** Returns a new deadline for one request, starting now. */
  readonly deadline: () => Deadline
}

export function pingNode({ client, deadline }: PingContext, node: Uint8Array): Promise<Answer> {
  const context = contextOf(client)
  return toPingAnswer(() =>
    withNodeByKey(context, node, deadline(), 1, async ({ address }, share) => {
      const startedMs = performance.now()
      await context.federation.ask(address, { kind: 'ping' }, share)
      return performance.now() - startedMs
    }),
  )
}

/**
 * Checks that the name can have further home nodes.
 * @param wanted The number of nodes to add. 0 means as many as are allowed.
 * @throws ClientError `invalid-input`
 */
export function assertCanAddHomeNodes(before: NodeKeys, wanted: number): void {
  const freeSlots = homeNodesMax - before.length
  if (freeSlots > 0 && wanted <= freeSlots) return
  const errorMessage = `A name can have at most ${homeNodesMax} home nodes. You already have ${before.length}.`
  throw new ClientError('invalid-input', errorMessage)
}

/**
 * Returns the list of home nodes with `nodes` added.
 * @param nodes The keys of members. If it is empty, responding members are picked at random until the list is full.
 * @throws ClientError `timeout` if a node does not respond, because senders could not store messages there
 */
export async function withHomeNodesAdded(
  pingContext: PingContext,
  before: NodeKeys,
  nodes: NodeKeys,
): Promise<NodeKeys> {
  if (nodes.length === 0) return [...before, ...(await pickRandomMembers(pingContext, before))]
  const after = [...before]
  for (const node of nodes) {
    if (!includesNodeKey(after, node)) after.push(await requireNodeAnswersPing(pingContext, node))
  }
  return after
}

/**
 * Returns the list of home nodes without the given one.
 * @throws ClientError `invalid-input` if it is the only one
 */
export function withHomeNodeRemoved(before: NodeKeys, removed: Uint8Array): NodeKeys {
  if (before.length > 1) return before.filter((one) => !equalBytes(one, removed))
  throw new ClientError('invalid-input', 'This is your only home node.')
}

/**
 * Returns the list of home nodes with `from` replaced.
 * @param to The member that replaces `from`. If undefined, a responding member is picked at random.
 * @throws ClientError `timeout`, `invalid-input`
 */
export async function withHomeNodeReplaced(
  pingContext: PingContext,
  before: NodeKeys,
  from: Uint8Array,
  to: Uint8Array | undefined,
): Promise<NodeKeys> {
  if (to !== undefined && includesNodeKey(before, to)) {
    const errorMessage = `${keyPrefixHex(to)} is already one of your home nodes.`
    throw new ClientError('invalid-input', errorMessage)
  }
  const [next] =
    to === undefined
      ? await pickRandomMembers(pingContext, before, 1)
      : [await requireNodeAnswersPing(pingContext, to)]
  return before.map((node) => (next !== undefined && equalBytes(node, from) ? next : node))
}

export function includesNodeKey(nodes: NodeKeys, node: Uint8Array): boolean {
  return nodes.some((one) => equalBytes(one, node))
}

/**
 * Picks up to `count` responding members at random that are not home nodes yet.
 * @throws ClientError `timeout` if no other member responds
 */
async function pickRandomMembers(
  { client, deadline }: PingContext,
  before: NodeKeys,
  count = homeNodesMax - before.length,
): Promise<NodeKeys> {
  const nodes = await pickHomeNodes(contextOf(client), before, deadline(), count)
  if (nodes.length > 0) return nodes
  throw new ClientError('timeout', 'No other member of the federation answers right now.')
}

/**
 * Pings a node, and returns its key.
 * @throws ClientError `timeout` if it does not respond
 */
async function requireNodeAnswersPing(
  pingContext: PingContext,
  node: Uint8Array,
): Promise<Uint8Array> {
  const answer = await pingNode(pingContext, node)
  if (answer.answers) return node
  throw new ClientError('timeout', `${keyPrefixHex(node)} does not answer: ${answer.reason}`)
}

export interface HomeNodeChange {
  readonly before: NodeKeys
  readonly after: NodeKeys
  /**
   * Registers the new list of home nodes.
   * @returns Whether the registration had to be changed.
   */
  readonly update: () => Promise<boolean>
  /** Runs `work` with the messenger of the name. */
  readonly withMessenger: (work: (messenger: Messenger) => Promise<boolean>) => Promise<boolean>
  /** Fetches all messages that wait at the home nodes. */
  readonly fetchAll: (messenger: Messenger) => Promise<unknown>
  /**
   * Decides whether a node that does not respond may be removed.
   * @param loss A description of what would be lost, as a sentence without its full stop.
   * @throws An error if the node must be kept.
   */
  readonly confirmRemoval: (silent: HomeState, loss: string) => Promise<void>
}

/**
 * Applies a change of home nodes. If a node is removed, the mailboxes are fetched before the change, and again
 * afterwards for messages that arrived in between.
 * @returns Whether the registration had to be changed.
 */
export async function changeHomeNodes(change: HomeNodeChange): Promise<boolean> {
  const { before, after, update, withMessenger, fetchAll, confirmRemoval: expectLeavable } = change
  const removedNodes = before.filter((node) => !includesNodeKey(after, node))
  if (removedNodes.length === 0) return update()
  return withMessenger(async (messenger) => {
    await fetchIgnoringUnreachable(() => fetchAll(messenger))
    const silent = messenger.homes.find(
      ({ node, state }) => includesNodeKey(removedNodes, node) && state !== 'live',
    )
    if (silent !== undefined) {
      const loss = `${keyPrefixHex(silent.node)} does not answer. Messages stored there would be lost`
      await expectLeavable(silent, loss)
    }
    const isChanged = await update()
    // Senders look a name up only every few minutes, so messages may still arrive at the old node.
    await fetchIgnoringUnreachable(() => fetchAll(messenger))
    return isChanged
  })
}

/**
 * Fetches the mailboxes, and ignores failures to reach a home node. The caller sees those in the state of each node.
 */
async function fetchIgnoringUnreachable(fetchAll: () => Promise<unknown>): Promise<void> {
  try {
    await fetchAll()
  } catch (error) {
    if (!(error instanceof ClientError) || error.code === 'aborted') throw error
  }
}
