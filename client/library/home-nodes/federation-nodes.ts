/** Lists the nodes of a federation through a connected client. */

import type { Presence } from '../../../proto/members/presence.js'
import type { Verified } from '../../../proto/signatures/signatures.js'
import { contextOf } from '../../core/client-context.js'
import type { CallOptions, Client } from '../../core/connect.js'
import { deadlineIn } from '../../core/deadlines.js'
import { nodeShareMsDefault, timeoutMsDefault } from '../../core/default-timeouts.js'
import { fetchMemberLabels, type MemberLabel } from '../../core/nodes/member-labels.js'
import { isUnreachableError } from '../../core/requests/failures.js'
import { type Answer, indexInNewestManifest, toPingAnswer } from './node-info.js'

/** The details of a node that the client knows without sending a request. */
export interface KnownNode {
  readonly nodeKey: Uint8Array
  readonly mixnetAddress?: string | undefined
  /** The node's index among the members of the newest manifest. */
  readonly member?: number | undefined
}

/** Returns the member number and the mixnet address of each node, as far as the client knows them. It sends no request. */
export function describeNodesFromCache(
  client: Client,
  keys: readonly Uint8Array[],
): readonly KnownNode[] {
  const { federation } = contextOf(client)
  return keys.map((nodeKey) => {
    const member = indexInNewestManifest(nodeKey, client.manifests)
    return { nodeKey, member, mixnetAddress: federation.addressOf(nodeKey) }
  })
}

/** A node as `listNodes` reports it. */
export interface ListedNode {
  readonly presence: Verified<Presence>
  /** The node's index among the members of the newest manifest, or undefined if it is not a member. */
  readonly member: number | undefined
  /** The result of a ping, or undefined if the node was not pinged. */
  readonly answer: Answer | undefined
}

/**
 * Asks a node which nodes the federation has. With `ping`, it also measures whether each of them answers, and how soon.
 * @throws ClientError as `client.nodes` does
 */
export async function fetchFederationNodes(
  client: Client,
  { ping = false, ...options }: CallOptions & { readonly ping?: boolean },
): Promise<ListedNode[]> {
  const timeoutMs = Math.min(options.timeoutMs ?? timeoutMsDefault, nodeShareMsDefault)
  const answerOf = (node: string) =>
    toPingAnswer(async () => (await client.ping({ ...options, timeoutMs, node })).roundTripMs)
  const nodes = (await client.nodes(options)).map(async (presence) => ({
    presence,
    member: indexInNewestManifest(presence.nodeKey, client.manifests),
    answer: ping ? await answerOf(presence.mixnetAddress) : undefined,
  }))
  return Promise.all(nodes)
}

/**
 * Asks a node for the labels of the members. Returns none if no node answers, so that the nodes can still be listed.
 * @throws ClientError `misbehaviour`, `aborted`, `closed`
 */
export async function fetchLabelsIfPossible(
  client: Client,
  { timeoutMs = timeoutMsDefault, signal }: CallOptions,
): Promise<readonly MemberLabel[]> {
  const { federation, clock } = contextOf(client)
  const deadline = deadlineIn(clock, Math.min(timeoutMs, nodeShareMsDefault), signal)
  try {
    return await fetchMemberLabels(federation, deadline)
  } catch (error) {
    if (isUnreachableError(error)) return []
    throw error
  }
}
