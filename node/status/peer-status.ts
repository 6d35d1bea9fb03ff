/** The status of each other node, as shown to the operator. */
import type { PeerStatus as Compared, NodeId } from '../../cluster/ports.js'
import { bytesToHex } from '../../proto/basics/bytes.js'
import type { Manifest } from '../../proto/members/manifest.js'
import type { NodeState, Role } from '../../proto/members/presence.js'
import type { ReceivedPresence } from '../peers/presences.js'

export interface PeerStatus {
  readonly nodeKey: NodeId
  /** The peer's index in the newest manifest, or null if it is not a member. */
  readonly member: number | null
  /** Whether this node is connected to the peer now. */
  readonly connected: boolean
  /**
   * The role that the peer announces. This and the following fields come from its presence, and are null or empty if it
   * was not heard from recently.
   */
  readonly role: Role | null
  readonly state: NodeState | null
  readonly version: string | null
  readonly epoch: number | null
  readonly namesRoot: string | null
  readonly names: number | null
  readonly multiaddrs: readonly string[]
  readonly mixnetAddress: string | null
  /** Whether the peer has announced a voting key for the next epoch. */
  readonly announcesKey: boolean
  /** The time since the peer was last heard from. */
  readonly lagMs: number | null
  /** Whether the peer held the same names at the last comparison, or null if there has been none. */
  readonly agrees: boolean | null
}

/**
 * Returns the status of all peers: first the members in manifest order, then other nodes that have a presence or are
 * connected.
 */
export function peerStatuses(parts: {
  readonly manifest: Manifest
  readonly self: NodeId
  readonly received: readonly ReceivedPresence[]
  readonly connected: readonly NodeId[]
  readonly compared: readonly Pick<Compared, 'peer' | 'comparedAtMs' | 'agrees'>[]
  readonly nowMs: number
}): PeerStatus[] {
  const { manifest, self, received, connected, compared, nowMs } = parts
  const members = manifest.members.map(({ nodeKey }) => bytesToHex(nodeKey))
  const presences = new Map(received.map((one) => [bytesToHex(one.presence.nodeKey), one]))
  const keys = new Set([...members, ...presences.keys(), ...connected])
  keys.delete(self)
  return [...keys].map((nodeKey) => {
    const member = members.indexOf(nodeKey)
    const one = presences.get(nodeKey)
    const presence = one?.presence
    const comparison = compared.find(({ peer }) => peer === nodeKey)
    return {
      nodeKey,
      member: member === -1 ? null : member,
      connected: connected.includes(nodeKey),
      role: presence?.role ?? null,
      state: presence?.state ?? null,
      version: presence?.version ?? null,
      epoch: presence?.epoch ?? null,
      namesRoot: presence?.namesRoot ? bytesToHex(presence.namesRoot) : null,
      names: presence?.namesCount ?? null,
      multiaddrs: presence?.multiaddrs ?? [],
      mixnetAddress: presence?.mixnetAddress || null,
      announcesKey: presence?.nextVotingKey !== undefined,
      lagMs: one === undefined ? null : Math.max(0, nowMs - one.heardAtMs),
      agrees: comparison?.comparedAtMs === undefined ? null : comparison.agrees,
    }
  })
}
