/** Selects the nodes whose presences a client stores. */
import { bytesToHex } from '../../../proto/basics/bytes.js'
import type { Manifest } from '../../../proto/members/manifest.js'
import type { Presence } from '../../../proto/members/presence.js'
import { storedNodesMax } from '../limits.js'

/**
 * Merges presences, keeping the newest one of each node. Members come first, since anyone can run any number of
 * mirrors. If the list is full, the mirrors that were discovered earlier stay.
 */
export function mergePresences(
  known: readonly Presence[],
  received: readonly Presence[],
  { members }: Manifest,
): readonly Presence[] {
  const byKey = new Map<string, Presence>()
  for (const presence of [...known, ...received]) {
    const key = bytesToHex(presence.nodeKey)
    const earlier = byKey.get(key)
    if (earlier === undefined || earlier.issuedAtMs <= presence.issuedAtMs) byKey.set(key, presence)
  }
  const memberKeys = new Set(members.map(({ nodeKey }) => bytesToHex(nodeKey)))
  const isMember = ({ nodeKey }: Presence) => memberKeys.has(bytesToHex(nodeKey))
  const nodes = [...byKey.values()]
  const mirrors = nodes.filter((presence) => !isMember(presence))
  return [...nodes.filter(isMember), ...mirrors].slice(0, storedNodesMax)
}
