/** The status of each other node, as shown to the operator. */
import type { PeerStatus as Compared, NodeId } from '../../cluster/ports.js'
import { bytesToHex, equalBytes } from '../../proto/basics/bytes.js'
import type { Manifest } from '../../proto/members/manifest.js'
import type { NodeState, Presence, Role } from '../../proto/members/presence.js'
import type { StatusReport } from '../peers/peer-reports.js'
import type { ReceivedPresence } from '../peers/presences.js'
import { type MemberVoting, votingOfMember } from './quorum.js'

export interface PeerStatus {
  readonly nodeKey: NodeId
  /** The peer's index in the newest manifest, or null if it is not a member. */
  readonly member: number | null
  /** Whether this node is connected to the peer now. */
  readonly connected: boolean
  /** Whether the peer can vote in this node's epoch, or why it cannot. Null if it is not a member. */
  readonly voting: MemberVoting | null
  /** The number of names that the peer has. Null if that is unknown, as with an older version that is not in sync. */
  readonly names: number | null
  /**
   * The role that the peer announces. This and the following fields come from its presence, and are null or empty if it
   * was not heard from recently.
   */
  readonly role: Role | null
  readonly state: NodeState | null
  readonly version: string | null
  readonly epoch: number | null
  readonly namesRoot: string | null
  /** The number of certificates that the peer has. A name has one for each change. */
  readonly certificates: number | null
  readonly multiaddrs: readonly string[]
  readonly mixnetAddress: string | null
  /** Whether the peer has announced a voting key for the next epoch. */
  readonly announcesKey: boolean
  /** The time since the peer was last heard from. */
  readonly lagMs: number | null
  /** Whether the peer held the same names at the last comparison, or null if there has been none. */
  readonly agrees: boolean | null
}

/** The counts and the root of this node's names. */
export interface OwnNames {
  readonly names: number
  readonly certificates: number
  readonly root: Uint8Array | undefined
}

/**
 * Returns the status of all peers: first the members in manifest order, then other nodes that have a presence or are
 * connected.
 */
export function peerStatuses(parts: {
  readonly manifest: Manifest
  readonly self: NodeId
  readonly received: readonly ReceivedPresence[]
  readonly reportOf: (node: NodeId) => StatusReport | undefined
  readonly own: OwnNames
  readonly connected: readonly NodeId[]
  readonly compared: readonly Pick<Compared, 'peer' | 'comparedAtMs' | 'agrees'>[]
  readonly nowMs: number
}): PeerStatus[] {
  const { manifest, self, received, reportOf, own, connected, compared, nowMs } = parts
  const members = manifest.members.map(({ nodeKey }) => bytesToHex(nodeKey))
  const presences = new Map(received.map((one) => [bytesToHex(one.presence.nodeKey), one]))
  const keys = new Set([...members, ...presences.keys(), ...connected])
  keys.delete(self)
  return [...keys].map((nodeKey) => {
    const member = members.indexOf(nodeKey)
    const one = presences.get(nodeKey)
    const presence = one?.presence
    const comparison = compared.find(({ peer }) => peer === nodeKey)
    const report = reportOf(nodeKey)
    const isConnected = connected.includes(nodeKey)
    const entry = manifest.members[member]
    const observation = { isConnected, report, received: one, nowMs }
    return {
      nodeKey,
      member: member === -1 ? null : member,
      connected: isConnected,
      voting: entry === undefined ? null : votingOfMember(entry, manifest.epoch, observation),
      role: presence?.role ?? null,
      state: presence?.state ?? null,
      version: presence?.version ?? null,
      epoch: presence?.epoch ?? null,
      namesRoot: presence?.namesRoot ? bytesToHex(presence.namesRoot) : null,
      names: report?.names ?? namesIfSameAsOwn(presence, own),
      certificates: presence?.namesCount ?? null,
      multiaddrs: presence?.multiaddrs ?? [],
      mixnetAddress: presence?.mixnetAddress || null,
      announcesKey: presence?.nextVotingKey !== undefined,
      lagMs: one === undefined ? null : Math.max(0, nowMs - one.heardAtMs),
      agrees: comparison?.comparedAtMs === undefined ? null : comparison.agrees,
    }
  })
}

/**
 * Derives the number of names of a peer that has sent no report. Its presence counts only certificates, but a peer with
 * the same certificates as this node has the same names.
 */
function namesIfSameAsOwn(presence: Presence | undefined, own: OwnNames): number | null {
  if (presence?.namesRoot === undefined || own.root === undefined) return null
  const isSame =
    presence.namesCount === own.certificates && equalBytes(presence.namesRoot, own.root)
  return isSame ? own.names : null
}
