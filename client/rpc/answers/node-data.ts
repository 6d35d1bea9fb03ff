/** The nodes of a federation in the JSON form that programs receive. */
import { bytesToHex, equalBytes } from '../../../proto/basics/bytes.js'
import { type ManifestChain, type Member, newestOf } from '../../../proto/members/manifest.js'
import type { Presence } from '../../../proto/members/presence.js'
import type { Verified } from '../../../proto/signatures/signatures.js'
import { showTime } from '../../core/show-time.js'
import type { Answer } from '../../library/home-nodes/nodes.js'

export function presenceData(presence: Verified<Presence>) {
  return {
    nodeKey: bytesToHex(presence.nodeKey),
    mixnetAddress: presence.mixnetAddress,
    role: presence.role,
    state: presence.state,
    version: presence.version,
    epoch: presence.epoch,
    names: presence.namesCount,
    issuedAt: showTime(presence.issuedAtMs),
  }
}

export interface Place {
  readonly presence: Verified<Presence>
  /** Index in the newest manifest; undefined: no member of that epoch. */
  readonly member: number | undefined
  /** Undefined: it was not asked. */
  readonly answer: Answer | undefined
}

export interface MissingMember {
  readonly member: number
  readonly nodeKey: Uint8Array
}

/** Members of the newest epoch that have said nothing about themselves. */
export function membersWithout(
  found: readonly Presence[],
  chain: ManifestChain,
): readonly MissingMember[] {
  return membersOf(chain)
    .map(({ nodeKey }, member) => ({ nodeKey, member }))
    .filter(({ nodeKey }) => !found.some((one) => equalBytes(one.nodeKey, nodeKey)))
}

function membersOf(chain: ManifestChain): readonly Member[] {
  return newestOf(chain).manifest.members
}

export function placeData({ presence, member, answer }: Place) {
  const said: { answers?: boolean; ms?: number; reason?: string } = answer ?? {}
  return { ...presenceData(presence), member, ...said }
}

export function missingData({ member, nodeKey }: MissingMember) {
  return { member, nodeKey: bytesToHex(nodeKey) }
}
