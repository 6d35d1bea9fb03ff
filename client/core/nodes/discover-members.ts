/** Discovers the addresses of the federation's members, so that the client has other nodes to fail over to. */

import type { Deadline } from '../deadlines.js'
import { ClientError } from '../errors.js'
import { discoverySourceNodesMax } from '../limits.js'
import type { Federation } from './federation.js'
import { fetchPresences } from './fetch-presences.js'
import type { IntroducedNode } from './verified-answers.js'

/** Discovers members in the background, so that calls need not wait for it. */
export interface MemberDiscovery {
  start(): void
  /**
   * Resolves when no discovery is running.
   * @throws Any error of the discovery that is not a ClientError.
   */
  ended(): Promise<void>
}

export function createMemberDiscovery(
  federation: Federation,
  until: () => Deadline,
): MemberDiscovery {
  let running: Promise<void> = Promise.resolve()
  return {
    start() {
      running = running
        .then(() => discoverMemberAddresses(federation, until()))
        .catch(ignoreClientError)
      // A failure is reported by `ended`.
      running.catch(() => {})
    },
    ended: () => running,
  }
}

function ignoreClientError(error: unknown): void {
  if (!(error instanceof ClientError)) throw error
}

/**
 * Asks a few nodes for their lists of nodes, until every member of the newest epoch has an address and the addresses
 * are up to date. Addresses that are still missing are left to later calls.
 * @throws ClientError `aborted`, `closed`
 */
export async function discoverMemberAddresses(
  federation: Federation,
  deadline: Deadline,
): Promise<void> {
  for (const address of federation.addresses.slice(0, discoverySourceNodesMax)) {
    if (!federation.needsDiscovery) return
    await learnPresencesFromNode(federation, address, deadline)
  }
}

/**
 * Asks a few other nodes for a node's address, until one returns an address that differs from the known one.
 * @returns Whether a new address was found.
 * @throws ClientError `aborted`, `closed`
 */
export async function findNewAddress(
  federation: Federation,
  nodeKey: Uint8Array,
  deadline: Deadline,
): Promise<boolean> {
  const known = federation.addressOf(nodeKey)
  const isFound = () => federation.addressOf(nodeKey) !== known
  const sources = federation.addresses.filter((address) => address !== known)
  for (const address of sources.slice(0, discoverySourceNodesMax)) {
    await learnPresencesFromNode(federation, address, deadline, isFound)
    if (isFound()) return true
  }
  return false
}

/**
 * Asks a node that has moved, but still responds at its old address, for the new address. If the node does not provide
 * it, the old address stays in use and the node is asked again next time.
 * @throws ClientError `aborted`, `closed`
 */
export function followMovedNode(
  federation: Federation,
  { address, presence }: IntroducedNode,
  deadline: Deadline,
): Promise<void> {
  const isFound = () => federation.addressOf(presence.nodeKey) !== address
  return learnPresencesFromNode(federation, address, deadline, isFound)
}

/**
 * Fetches and stores the presences that one node knows, until `isEnough` returns true. Without `isEnough`,
 * it ends when all members are known, and concurrent calls share their requests. Failures of the node are ignored.
 * @throws ClientError `aborted`, `closed`
 */
export async function learnPresencesFromNode(
  federation: Federation,
  address: string,
  deadline: Deadline,
  isEnough?: () => boolean,
): Promise<void> {
  async function fetchAndStore(nodeDeadline: Deadline): Promise<object> {
    for await (const nodes of fetchPresences(federation, address, nodeDeadline)) {
      await federation.answers.verifyAndStorePresences(address, nodes, nodeDeadline)
      if (isEnough?.() ?? !federation.needsDiscovery) break
    }
    return {}
  }
  try {
    await federation.withNodeAt(
      address,
      federation.deadlineShareForNode(deadline),
      (_node, nodeDeadline) =>
        isEnough === undefined
          ? federation.discoveries.joinOrStart(address, nodeDeadline, fetchAndStore)
          : fetchAndStore(nodeDeadline),
    )
  } catch (error) {
    const isExpected = error instanceof ClientError
    if (!isExpected || error.code === 'aborted' || error.code === 'closed') throw error
  }
}
