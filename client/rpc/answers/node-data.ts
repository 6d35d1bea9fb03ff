/** The nodes of a federation in the JSON form that programs receive. */
import { bytesToHex, equalBytes } from '../../../proto/basics/bytes.js'
import { showTime } from '../../../proto/basics/show-time.js'
import {
  type ManifestChain,
  type Member,
  newestManifestOf,
  type Presence,
} from '../../library/helpers.js'
import type { ListedNode } from '../../library/home.js'
import type { Verified } from '../../library/index.js'

export function presenceToJson(presence: Verified<Presence>) {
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

export interface MissingMember {
  readonly member: number
  readonly nodeKey: Uint8Array
}

/** Returns the members of the newest epoch for which no presence was found. */
export function membersWithoutPresence(
  found: readonly Presence[],
  chain: ManifestChain,
): readonly MissingMember[] {
  return newestEpochMembersOf(chain)
    .map(({ nodeKey }, member) => ({ nodeKey, member }))
    .filter(({ nodeKey }) => !found.some((one) => equalBytes(one.nodeKey, nodeKey)))
}

function newestEpochMembersOf(chain: ManifestChain): readonly Member[] {
  return newestManifestOf(chain).manifest.members
}

export function listedNodeToJson({ presence, member, answer }: ListedNode) {
  const said: { answers?: boolean; ms?: number; reason?: string } = answer ?? {}
  return { ...presenceToJson(presence), member, ...said }
}

export function missingMemberData({ member, nodeKey }: MissingMember) {
  return { member, nodeKey: bytesToHex(nodeKey) }
}
