/**
 * Collects the open proposals of the current epoch from the members' approval notices and from the approvals of this
 * node's operator. See docs/protocol/epochs.md, "Open proposals".
 */
import { bytesToHex, equalBytes } from '../../proto/basics/bytes.js'
import { dayMs } from '../../proto/basics/days.js'
import { RefusedError } from '../../proto/errors.js'
import {
  type ApprovalNotice,
  decodeProposedManifest,
  encodeProposedManifest,
  manifestProposalKind,
  signApprovalNotice,
  verifyApprovalNotice,
} from '../../proto/members/approval-notice.js'
import { expectEnoughValidApprovals, type Manifest } from '../../proto/members/manifest.js'
import type { SignatureVerifier } from '../../proto/signatures/signatures.js'
import { createKeyedTokenBuckets } from '../limits/token-buckets.js'
import type { Verdict } from '../peers/presences.js'
import type { Federation } from './federation.js'
import type { DatedApproval, OperatorApprovals } from './operator-approvals.js'
import { isSameManifest, type ManifestProposal, withApproval } from './proposal-file.js'

/** The number of approvals kept for each member, so that a dishonest one cannot crowd out the proposals of others. */
const approvalsPerMemberMax = 8
const approvalLifetimeMs = 7 * dayMs
/** How far a member's clock may be ahead. Without a limit, a notice could stay open for longer than its lifetime. */
const aheadMsMax = 600_000
/** The rate of new notices from one member. Each costs up to 64 signature checks. */
const noticeRate = { perSecond: 1, burst: 4 * approvalsPerMemberMax }
/** Fits the rates of all members of several epochs. */
const ratesMax = 1_024

export interface OpenProposalsDeps {
  readonly federation: Pick<Federation, 'id' | 'current' | 'nodeKey'>
  readonly approvals: Pick<OperatorApprovals, 'all'>
  readonly signatures: SignatureVerifier
  readonly clock: () => number
}

/** A proposal with all its known approvals. */
export interface OpenProposal extends ManifestProposal {
  /** The time at which the proposal expires unless another operator approves it, in milliseconds since 1970. */
  readonly expiresAtMs: number
}

interface ReceivedApproval extends DatedApproval {
  readonly notice: ApprovalNotice
}

export class OpenProposals {
  readonly #deps: OpenProposalsDeps
  /** The approvals of the other members by node key, the newest first. */
  readonly #received = new Map<string, readonly ReceivedApproval[]>()
  readonly #rates = createKeyedTokenBuckets<string>(noticeRate, ratesMax)

  constructor(deps: OpenProposalsDeps) {
    this.#deps = deps
  }

  /** Returns the open proposals, ordered by their time of expiry. */
  list(): OpenProposal[] {
    this.#dropClosed()
    const all = [...this.#ownOpenApprovals(), ...[...this.#received.values()].flat()]
    const byId = new Map<string, OpenProposal>()
    for (const { proposal, approvedAtMs } of all.sort((a, b) => a.approvedAtMs - b.approvedAtMs)) {
      const { manifest } = proposal
      const id = bytesToHex(manifest.id)
      const approvals = proposal.approvals.reduce(withApproval, byId.get(id)?.approvals ?? [])
      byId.set(id, { manifest, approvals, expiresAtMs: approvedAtMs + approvalLifetimeMs })
    }
    return [...byId.values()].sort((a, b) => a.expiresAtMs - b.expiresAtMs)
  }

  /** Returns the notices for the open approvals of this node's operator. A node that is not a member has none. */
  ownNotices(): ApprovalNotice[] {
    const { id: federationId, current, nodeKey } = this.#deps.federation
    if (memberIndexOf(current, nodeKey.publicKey) === -1) return []
    return this.#ownOpenApprovals().map(({ proposal, approvedAtMs }) =>
      signApprovalNotice(
        {
          federationId,
          epoch: current.epoch,
          nodeKey: nodeKey.publicKey,
          approvedAtMs,
          kind: manifestProposalKind,
          content: encodeProposedManifest(proposal),
        },
        nodeKey,
      ),
    )
  }

  /**
   * Verifies and stores a notice of another member.
   * @returns The gossip verdict. Only a notice that no honest node sends is rejected.
   */
  receive(notice: ApprovalNotice): Verdict {
    if (!equalBytes(notice.federationId, this.#deps.federation.id)) return 'reject'
    if (!this.#isRelevant(notice)) return 'ignore'
    try {
      return this.#verifyAndStore(notice)
    } catch (error) {
      if (error instanceof RefusedError) return 'reject'
      throw error
    }
  }

  /** @throws RefusedError if the notice or its content is invalid */
  #verifyAndStore(notice: ApprovalNotice): Verdict {
    const { federation, signatures, clock } = this.#deps
    const { approvedAtMs } = notice
    const signer = bytesToHex(notice.nodeKey)
    this.#dropClosed()
    const kept = this.#received.get(signer) ?? []
    // A repeated notice is forwarded, because it may be new to a node that is not connected to its signer.
    if (kept.some((one) => isSameNotice(one.notice, notice))) return 'accept'
    if (approvedAtMs <= (kept[approvalsPerMemberMax - 1]?.approvedAtMs ?? 0)) return 'ignore'
    verifyApprovalNotice(notice, signatures)
    const proposal = decodeProposalOf(notice, federation.current)
    const before = kept.find((one) => isSameManifest(one.proposal.manifest, proposal.manifest))
    if (before !== undefined && before.approvedAtMs >= approvedAtMs) return 'ignore'
    // Only new notices count against the rate, so that a stranger cannot use it up by replaying old ones.
    if (this.#rates.take(signer, clock()) > 0) return 'ignore'
    expectEnoughValidApprovals(proposal, federation.current, 1, signatures)
    const all = [{ proposal, approvedAtMs, notice }, ...kept.filter((one) => one !== before)]
    all.sort((a, b) => b.approvedAtMs - a.approvedAtMs)
    this.#received.set(signer, all.slice(0, approvalsPerMemberMax))
    return 'accept'
  }

  /** Whether a notice is of a known kind, has not expired, and names another member of the current epoch. */
  #isRelevant({ kind, epoch, nodeKey, approvedAtMs }: ApprovalNotice): boolean {
    const { federation, clock } = this.#deps
    const ageMs = clock() - approvedAtMs
    return (
      kind === manifestProposalKind &&
      epoch === federation.current.epoch &&
      ageMs >= -aheadMsMax &&
      ageMs < approvalLifetimeMs &&
      memberIndexOf(federation.current, nodeKey) !== -1 &&
      !equalBytes(nodeKey, federation.nodeKey.publicKey)
    )
  }

  #ownOpenApprovals(): DatedApproval[] {
    return this.#deps.approvals.all
      .filter((one) => this.#isOpen(one))
      .slice(0, approvalsPerMemberMax)
  }

  #dropClosed(): void {
    for (const [signer, approvals] of this.#received) {
      const open = approvals.filter((one) => this.#isOpen(one))
      if (open.length === 0) this.#received.delete(signer)
      else this.#received.set(signer, open)
    }
  }

  #isOpen({ proposal, approvedAtMs }: DatedApproval): boolean {
    const { federation, clock } = this.#deps
    return (
      follows(proposal.manifest, federation.current) && clock() - approvedAtMs < approvalLifetimeMs
    )
  }
}

/**
 * Returns the proposal in a notice, without verifying its approvals.
 * @throws RefusedError unless it follows the current manifest and has an approval by the notice's signer
 */
function decodeProposalOf(
  { content, nodeKey }: ApprovalNotice,
  current: Manifest,
): ManifestProposal {
  const proposal = decodeProposedManifest(content)
  const signer = memberIndexOf(current, nodeKey)
  if (
    follows(proposal.manifest, current) &&
    proposal.approvals.some(({ member }) => member === signer)
  )
    return proposal
  throw new RefusedError('malformed', 'The notice does not approve a next manifest.')
}

function memberIndexOf({ members }: Manifest, nodeKey: Uint8Array): number {
  return members.findIndex((member) => equalBytes(member.nodeKey, nodeKey))
}

function follows({ federationId, epoch, previous }: Manifest, current: Manifest): boolean {
  return (
    epoch === current.epoch + 1 &&
    equalBytes(federationId, current.federationId) &&
    previous !== undefined &&
    equalBytes(previous, current.id)
  )
}

function isSameNotice(one: ApprovalNotice, other: ApprovalNotice): boolean {
  return equalBytes(one.signature, other.signature) && equalBytes(one.bytes, other.bytes)
}
