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
import type { MemberLabel, Verified } from '../../library/index.js'

export function presenceToJson(presence: Verified<Presence>) {
  return {
    nodeKey: bytesToHex(presence.nodeKey),
    mixnetAddress: presence.mixnetAddress,
    role: presence.role,
    state: presence.state,
    version: presence.version,
    epoch: presence.epoch,
    // A presence counts certificates, and a name has one for each change. `names` is the released name of this field.
    names: presence.namesCount,
    registrations: presence.namesCount,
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

export function memberLabelToJson({ nodeKey, label, contact }: MemberLabel) {
  return { nodeKey: bytesToHex(nodeKey), label, contact }
}

/** Returns the fields `label` and `contact` of a member. They are absent if it has no label. */
function labelFields(labels: readonly MemberLabel[], key: Uint8Array) {
  const found = labels.find(({ nodeKey }) => equalBytes(nodeKey, key))
  const fields: { label?: string; contact?: string } = found ? memberLabelToJson(found) : {}
  return fields
}

export function listedNodeToJson(
  { presence, member, answer }: ListedNode,
  labels: readonly MemberLabel[] = [],
) {
  const said: { answers?: boolean; ms?: number; reason?: string } = answer ?? {}
  return { ...presenceToJson(presence), member, ...labelFields(labels, presence.nodeKey), ...said }
}

export function missingMemberData(
  { member, nodeKey }: MissingMember,
  labels: readonly MemberLabel[] = [],
) {
  return { member, nodeKey: bytesToHex(nodeKey), ...labelFields(labels, nodeKey) }
}
