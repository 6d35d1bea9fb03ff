/**
 * Determines where a message can be sent next: to a home node of its recipient, or to a member that proxies it to one.
 */
import type { MemberStore, NodeId } from '../../cluster/ports.js'
import { bytesToHex } from '../../proto/basics/bytes.js'

/**
 * A way to deliver a message:
 * - `here`: this node is a home node of the recipient.
 * - `home`: directly to the connected home node `home`.
 * - `carried`: through a proxy, a member that is not a home node itself. It forwards the message at once to `home` or
 *   another of the recipient's home nodes, and stores nothing.
 */
export type NextHop =
  { readonly kind: 'here' } | { readonly kind: 'home' | 'carried'; readonly home: NodeId }

export interface NextHopDeps {
  readonly names: Pick<MemberStore, 'newest'>
  /** This node's id. */
  readonly self: NodeId
  /** Returns the nodes that are currently connected. */
  readonly peers: () => readonly NodeId[]
  /** Returns the members of the newest manifest. */
  readonly members: () => readonly NodeId[]
  /**
   * Returns whether a node's presence arrived recently, directly or through others. Proxying to an absent node is
   * pointless.
   */
  readonly isPresent: (node: NodeId) => boolean
  /** Returns all nodes whose presence arrived recently. */
  readonly present: () => readonly NodeId[]
  /** Returns a random number in [0, 1). */
  readonly random: () => number
}

/**
 * Returns the home nodes of a name's newest registration, in the owner's order. Undefined if the name is unknown or
 * retired.
 */
export function homeNodesOf(
  { names }: Pick<NextHopDeps, 'names'>,
  name: string,
): NodeId[] | undefined {
  const registration = names.newest(name)?.certificate.registration
  if (registration === undefined || registration.action === 'retire') return undefined
  return registration.homeNodes.map(bytesToHex)
}

/**
 * Returns whether a name is retired, so that its messages can never be delivered. An unknown name may still appear
 * later.
 */
export function isRetired({ names }: Pick<NextHopDeps, 'names'>, name: string): boolean {
  return names.newest(name)?.certificate.registration.action === 'retire'
}

/**
 * Returns the hops that can be tried at the moment, best first.
 * @throws StoreFault
 */
export function nextHopsTo(deps: NextHopDeps, homes: readonly NodeId[]): NextHop[] {
  const direct: NextHop[] = filterConnected(deps, homes).map((home) => ({ kind: 'home', home }))
  if (homes.includes(deps.self)) return [{ kind: 'here' }, ...direct]
  const peers = new Set(deps.peers())
  const home = homes.find((one) => !peers.has(one) && deps.isPresent(one))
  if (home === undefined || connectedProxyMembers(deps, homes).length === 0) return direct
  return [...direct, { kind: 'carried', home }]
}

/** Returns a string that identifies a hop, for use as a map key. */
export function mapKeyOfHop(hop: NextHop): string {
  return hop.kind === 'here' ? hop.kind : `${hop.kind} ${hop.home}`
}

/** Returns the connected members that can proxy a message to one of `homes`. */
export function connectedProxyMembers(
  deps: Pick<NextHopDeps, 'peers' | 'members'>,
  homes: readonly NodeId[],
): readonly NodeId[] {
  return filterConnected(deps, deps.members()).filter((node) => !homes.includes(node))
}

/** Returns those of `nodes` that are currently connected. */
export function filterConnected(
  { peers }: Pick<NextHopDeps, 'peers'>,
  nodes: readonly NodeId[],
): readonly NodeId[] {
  const reached = new Set(peers())
  return nodes.filter((node) => reached.has(node))
}
