/** Summarises an open proposal for the operator who decides whether to approve it. */
import { bytesToHex } from '../../proto/basics/bytes.js'
import type { Manifest } from '../../proto/members/manifest.js'
import { describeChange, type LabelOf } from './describe-change.js'
import { MembershipError } from './members-count.js'
import type { OpenProposal } from './open-proposals.js'
import { type CheckDeps, checkProposal } from './proposal-checks.js'

export interface ProposalSummary {
  readonly kind: 'manifest' | 'order'
  readonly id: string
  /** The epoch that a manifest would begin, or whose members approve an order. */
  readonly epoch: number
  readonly changes: readonly string[]
  /** The node keys that have signed the proposal, in hex. */
  readonly approvedBy: readonly string[]
  readonly needed: number
  /** Whether this node's operator has approved the proposal. */
  readonly isApprovedHere: boolean
  readonly expiresAtMs: number
  readonly notes: readonly string[]
}

/**
 * Returns the id by which operators refer to a proposal: the first 32 hex digits of its manifest's or order's id. With a shorter
 * one, a dishonest member could make two proposals with the same id, show one, and have the other approved.
 */
export function proposalIdOf({ id }: { readonly id: Uint8Array }): string {
  return bytesToHex(id.subarray(0, 16))
}

export function summariseProposal(
  { manifest, approvals, expiresAtMs }: OpenProposal,
  { isApprovedHere }: { readonly isApprovedHere: boolean },
  deps: CheckDeps & { readonly labelOf: LabelOf },
): ProposalSummary {
  const { current, nodeKey } = deps.federation
  const approvedBy = current.members.flatMap((one, index) =>
    approvals.some(({ member }) => member === index) ? [bytesToHex(one.nodeKey)] : [],
  )
  const notes = notesOnChecks(manifest, deps)
  if (!isApprovedHere && approvedBy.includes(bytesToHex(nodeKey.publicKey))) {
    notes.push(
      "This node's key has signed the proposal, but the node has no record of your approval. If you approved it before " +
        'an upgrade or a restore, approve it again. Otherwise somebody else has the key: replace this member.',
    )
  }
  return {
    kind: 'manifest',
    id: proposalIdOf(manifest),
    epoch: manifest.epoch,
    changes: describeChange(current, manifest, deps.labelOf),
    approvedBy,
    needed: current.quorum,
    isApprovedHere,
    expiresAtMs,
    notes,
  }
}

function notesOnChecks(manifest: Manifest, deps: CheckDeps): string[] {
  try {
    return checkProposal(manifest, deps)
  } catch (error) {
    if (error instanceof MembershipError)
      return [`This node refuses the proposal. ${error.message}`]
    throw error
  }
}
