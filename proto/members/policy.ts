/**
 * The policy of an epoch: the rules that a manifest sets besides its members. See docs/protocol/epochs.md, "Manifests".
 */
import { expectPresent, expectSafeInteger } from '../codec.js'
import { RefusedError } from '../errors.js'
import { admissionBitsMax, durationMsMax, nameLengthLimit } from '../limits.js'
import type { NameGrammar } from '../names/names.js'
import type * as wire from '../wire.js'

export interface FederationPolicy {
  readonly names: NameGrammar
  /** The number of leading zero bits that a registration's proof of work must have. */
  readonly admissionBits: number
  /** How long after a RETIRE the name stays reserved, before another owner can CLAIM it. */
  readonly quarantineMs: number
  /** How long mailboxes keep a message. */
  readonly retentionMs: number
  /** Set if the first claim of a name needs a voucher from a member. */
  readonly isByInvitation?: true | undefined
}

/**
 * A quarantine that ends in this number of milliseconds signals on the wire that names are by invitation. A new field
 * is not possible, because released versions refuse unknown fields. They accept any duration, and no operator would
 * choose such a one.
 */
const invitationMark = 111
const secondMs = 1_000

export function policyToWire(policy: FederationPolicy): wire.Policy.$Properties {
  const { names, admissionBits, quarantineMs, retentionMs, isByInvitation } = policy
  const seconds = Math.ceil(quarantineMs / secondMs)
  return {
    names: { ...names },
    admissionBits,
    quarantineMs: isByInvitation ? seconds * secondMs + invitationMark : quarantineMs,
    retentionMs,
  }
}

/**
 * Converts a policy from its wire form and validates it.
 * @throws RefusedError `malformed`
 */
export function readPolicy(one: wire.Policy.$Properties | null | undefined): FederationPolicy {
  const policy = expectPresent(one, 'Policy')
  const names = expectPresent(policy.names, 'Name grammar')
  const quarantineMs = expectSafeInteger(policy.quarantineMs, 'Quarantine')
  const isByInvitation = quarantineMs % secondMs === invitationMark
  const read: FederationPolicy = {
    names: {
      lengthMin: names.lengthMin ?? 0,
      lengthMax: names.lengthMax ?? 0,
      separators: names.separators ?? '',
    },
    admissionBits: policy.admissionBits ?? 0,
    quarantineMs: isByInvitation ? quarantineMs - invitationMark : quarantineMs,
    retentionMs: expectSafeInteger(policy.retentionMs, 'Retention'),
    ...(isByInvitation && { isByInvitation }),
  }
  const fault = describePolicyProblem(read)
  if (fault !== undefined) throw new RefusedError('malformed', `Policy: ${fault}`)
  return read
}

/** Returns the reason why a policy is invalid, or undefined if it is valid. */
export function describePolicyProblem({
  names,
  admissionBits,
  quarantineMs,
  retentionMs,
  isByInvitation,
}: FederationPolicy): string | undefined {
  if (names.lengthMin < 1 || names.lengthMin > names.lengthMax) return 'no name has such a length.'
  if (names.lengthMax > nameLengthLimit) return `names have at most ${nameLengthLimit} characters.`
  if (!/^-?\.?_?$/.test(names.separators)) {
    return `separators are of '-', '.', '_', each once and in this order.`
  }
  if (admissionBits > admissionBitsMax) return `at most ${admissionBitsMax} bits of work.`
  if (!isByInvitation && quarantineMs % secondMs === invitationMark) {
    return `a quarantine that ends in ${invitationMark} ms says that names are by invitation.`
  }
  if (quarantineMs > durationMsMax || retentionMs > durationMsMax) return 'at most ten years.'
  return undefined
}
