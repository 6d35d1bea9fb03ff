/**
 * Sends this member's approval notices to the other members, and submits a proposal that its operator has approved once
 * enough others have too. It never approves anything. See docs/protocol/epochs.md, "Open proposals".
 */
import type { Driver, NodeId, Overlay, Timers } from '../../cluster/ports.js'
import { bytesToHex } from '../../proto/basics/bytes.js'
import { catchRefusal } from '../../proto/errors.js'
import type { ApprovalNotice } from '../../proto/members/approval-notice.js'
import { verifyClaimSignatures } from '../../proto/names/claim.js'
import type { Verdict } from '../peers/presences.js'
import { type OpenProposal, OpenProposals, type OpenProposalsDeps } from './open-proposals.js'
import type { OperatorApprovals } from './operator-approvals.js'
import type { ManifestProposal } from './proposal-file.js'

/** The interval at which open approvals are sent again, for members that missed them. */
const republishMs = 60_000

export interface ProposalExchangeDeps extends OpenProposalsDeps {
  readonly approvals: OperatorApprovals
  readonly driver: Pick<Driver, 'submit' | 'chain'>
  readonly overlay: Pick<Overlay, 'broadcast' | 'send'>
  readonly timers: Pick<Timers, 'after'>
}

export class ProposalExchange {
  readonly #deps: ProposalExchangeDeps
  readonly #open: OpenProposals
  /** The ids of the submitted manifests for which the driver has not answered yet. */
  readonly #submitted = new Set<string>()
  #cancelRepublish: (() => void) | undefined

  constructor(deps: ProposalExchangeDeps) {
    this.#deps = deps
    this.#open = new OpenProposals(deps)
    this.#publishWhileOpen()
  }

  list(): OpenProposal[] {
    return this.#open.list()
  }

  isApprovedHere({ manifest }: ManifestProposal): boolean {
    return this.#deps.approvals.has(manifest)
  }

  /** Records the operator's approval on disk, and then tells the other members. */
  recordApproval(proposal: ManifestProposal): void {
    const { approvals, clock } = this.#deps
    approvals.add({ proposal, approvedAtMs: clock() })
    this.#publishWhileOpen()
  }

  /** Handles a notice from a peer, and returns the gossip verdict. */
  receive(notice: ApprovalNotice): Verdict {
    const verdict = this.#open.receive(notice)
    if (verdict === 'accept') this.#submitCompleteProposals()
    return verdict
  }

  /** Sends this member's notices to a peer that has just connected, if it is a member. */
  connected(peer: NodeId): void {
    const { federation, overlay } = this.#deps
    if (!federation.current.members.some(({ nodeKey }) => bytesToHex(nodeKey) === peer)) return
    for (const notice of this.#open.ownNotices())
      overlay.send(peer, { kind: 'approval-notice', notice })
  }

  stop(): void {
    this.#cancelRepublish?.()
  }

  #publishWhileOpen(): void {
    const { overlay, timers } = this.#deps
    this.#cancelRepublish?.()
    const notices = this.#open.ownNotices()
    if (notices.length === 0) return
    for (const notice of notices) overlay.broadcast({ kind: 'approval-notice', notice })
    this.#cancelRepublish = timers.after(republishMs, () => this.#publishWhileOpen())
  }

  /**
   * Submits the proposals that this node's operator and a quorum have approved. If the last operators approve at the
   * same time, none of their commands sees enough approvals to do so.
   */
  #submitCompleteProposals(): void {
    const { federation, driver, signatures } = this.#deps
    for (const proposal of this.list()) {
      const { manifest, approvals } = proposal
      const id = bytesToHex(manifest.id)
      if (
        approvals.length < federation.current.quorum ||
        !this.isApprovedHere(proposal) ||
        this.#submitted.has(id)
      )
        continue
      // A manifest that is not a valid claim stays in the set, so that it is verified only once.
      this.#submitted.add(id)
      catchRefusal(() => {
        const claim = verifyClaimSignatures(
          { kind: 'manifest', manifest, approvals },
          driver.chain,
          signatures,
        )
        driver.submit(claim, () => this.#submitted.delete(id))
      })
    }
  }
}
