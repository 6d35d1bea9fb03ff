/** Formats the nodes of a federation: their presence, and whether they answer. */
import { bytesToHex, equalBytes, hexToBytes } from '../../proto/basics/bytes.js'
import { counted } from '../../proto/basics/count-with-noun.js'
import { type ManifestChain, type Member, newestOf } from '../../proto/members/manifest.js'
import type { Presence } from '../../proto/members/presence.js'
import type { Verified } from '../../proto/signatures/signatures.js'
import { type Answer, shortKey } from '../library/home-nodes/nodes.js'
import { presenceData, table } from './show.js'

export interface Place {
  readonly presence: Verified<Presence>
  /** The node's index among the members of the newest manifest, or undefined if it is not a member. */
  readonly member: number | undefined
  /** The result of a ping, or undefined if the node was not pinged. */
  readonly answer: Answer | undefined
}

export interface MissingMember {
  readonly member: number
  readonly nodeKey: Uint8Array
}

/** Returns the members of the newest epoch for which no presence was found. */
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

export function placeLines(place: ReturnType<typeof placeData>): string[] {
  const { nodeKey, member, role, state, epoch, names, mixnetAddress, version } = place
  const seat = member === undefined ? role : `member ${member}`
  return table([
    ['node', shortKey(hexToBytes(nodeKey))],
    ['role', `${seat}, ${state}`],
    ['address', mixnetAddress],
    ['epoch', `${epoch}, ${counted(names, 'name')}`],
    ['version', version],
    ...answerRows(place),
  ])
}

function answerRows({ answers, ms, reason }: ReturnType<typeof placeData>) {
  if (answers === undefined) return []
  return [['answers', answers ? `yes, in ${ms} ms` : `no: ${reason}`] as const]
}

export function missingData({ member, nodeKey }: MissingMember) {
  return { member, nodeKey: bytesToHex(nodeKey) }
}

export function missingLines({ member, nodeKey }: ReturnType<typeof missingData>): string[] {
  return table([
    ['node', shortKey(hexToBytes(nodeKey))],
    ['role', `member ${member}, state unknown`],
  ])
}
