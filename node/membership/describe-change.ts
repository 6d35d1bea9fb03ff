/** Describes in words how a proposed manifest differs from the current one. */
import { bytesToHex, equalBytes } from '../../proto/basics/bytes.js'
import { countWithNoun } from '../../proto/basics/count-with-noun.js'
import { dayMs } from '../../proto/basics/days.js'
import type { FederationPolicy, Manifest, Member } from '../../proto/members/manifest.js'
import { withLabel } from '../orders/labels.js'

export type LabelOf = (nodeKey: Uint8Array) => string | undefined

/** The type has a key for every field of the policy, so that a new field cannot be left out of the description. */
const policyFields: Record<
  keyof FederationPolicy,
  readonly [label: string, format: (policy: FederationPolicy) => string]
> = {
  isByInvitation: [
    'registration',
    ({ isByInvitation }) => (isByInvitation ? 'by invitation' : 'open'),
  ],
  admissionBits: ['the proof of work', ({ admissionBits }) => countWithNoun(admissionBits, 'bit')],
  quarantineMs: [
    'the quarantine of retired names',
    ({ quarantineMs }) => formatExactly(quarantineMs),
  ],
  retentionMs: ['the retention of messages', ({ retentionMs }) => formatExactly(retentionMs)],
  names: [
    'the form of new names',
    ({ names }) =>
      `${names.lengthMin} to ${names.lengthMax} characters with the separators "${names.separators}"`,
  ],
}

/**
 * Returns one sentence for each difference. New voting keys are mentioned only if nothing else changes. Keys are shown in
 * full, because anybody can make a key that begins with the same eight digits as another.
 */
export function describeChange(current: Manifest, next: Manifest, labelOf?: LabelOf): string[] {
  const nameOf = ({ nodeKey }: Member) => withLabel(bytesToHex(nodeKey), labelOf?.(nodeKey))
  const removed = current.members.filter((member) => findMember(next, member) === undefined)
  const sentences = [
    ...removed.map((member) => `Removes member ${nameOf(member)}.`),
    ...next.members.flatMap((member) =>
      describeMember(findMember(current, member), member, nameOf(member)),
    ),
    ...describeSize(current, next),
    ...describePolicy(current.policy, next.policy),
  ]
  return sentences.length > 0 ? sentences : ['Gives all members new voting keys.']
}

function findMember({ members }: Manifest, { nodeKey }: Member): Member | undefined {
  return members.find((one) => equalBytes(one.nodeKey, nodeKey))
}

function describeMember(
  before: Member | undefined,
  { votingKey, multiaddrs }: Member,
  name: string,
): string[] {
  const sentences: string[] = []
  const addresses =
    multiaddrs.length === 0 ? 'no address' : multiaddrs.map(formatAddress).join(', ')
  if (before === undefined) {
    sentences.push(`Adds member ${name} (${addresses}).`)
  } else if (JSON.stringify(before.multiaddrs) !== JSON.stringify(multiaddrs)) {
    sentences.push(`Changes the addresses of member ${name} to: ${addresses}.`)
  }
  if (votingKey === undefined) sentences.push(`Member ${name} gets no voting key, and cannot vote.`)
  return sentences
}

/** The proposer chooses the addresses, and must not be able to pass sentences of its own off as part of the list. */
function formatAddress(address: string): string {
  return /^\/[\w./:%-]+$/.test(address) ? address : 'an invalid address'
}

function describeSize(current: Manifest, { members, quorum }: Manifest): string[] {
  if (members.length === current.members.length) return []
  return [
    `The federation then has ${countWithNoun(members.length, 'member')}, and a quorum of ${quorum}.`,
  ]
}

function describePolicy(current: FederationPolicy, next: FederationPolicy): string[] {
  return Object.values(policyFields).flatMap(([label, format]) => {
    const [from, to] = [format(current), format(next)]
    return from === to ? [] : [`Changes ${label}: was ${from}, becomes ${to}.`]
  })
}

/** Formats a duration without rounding, so that two different durations never look the same. */
function formatExactly(ms: number): string {
  return ms % dayMs === 0 ? countWithNoun(ms / dayMs, 'day') : `${ms / 1_000} s`
}
