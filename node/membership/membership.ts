/**
 * Handles the operator's membership requests on a running node: `card`, `propose` and `approve`. See
 * docs/protocol/epochs.md.
 */
import type { ClaimOutcome, Driver, Timers } from '../../cluster/ports.js'
import { equalBytes } from '../../proto/basics/bytes.js'
import { decodeManifest, signManifestApproval } from '../../proto/members/manifest.js'
import { verifyClaimSignatures } from '../../proto/names/claim.js'
import type { SignatureVerifier } from '../../proto/signatures/signatures.js'
import { membershipDecisionTimeoutMs } from '../settings.js'
import { memberCardToJson } from './card.js'
import { MembershipError } from './members-count.js'
import { buildNextManifest } from './next-manifest.js'
import {
  assertMembersReachable,
  assertMembersSupportVouchers,
  assertProposalApplies,
  type CheckDeps,
  checkVotingKeys,
} from './proposal-checks.js'
import {
  epochOfProposal,
  isSameManifest,
  type ManifestProposal,
  parseAndVerifyProposal,
  proposalToJson,
  withApproval,
} from './proposal-file.js'
import { parseMembershipChange } from './requested-change.js'

export interface MembershipDeps extends CheckDeps {
  readonly driver: Pick<Driver, 'submit' | 'chain'>
  readonly timers: Pick<Timers, 'after'>
  readonly signatures: SignatureVerifier
  /** Returns the node keys that the operator may abbreviate by a prefix. */
  readonly nodeKeys: () => readonly Uint8Array[]
}

export interface MembershipAnswer {
  readonly epoch: number
  /** The proposal to pass to the next operator. Undefined once it is decided. */
  readonly proposal: object | undefined
  readonly approvals: number
  readonly needed: number
  /**
   * `incomplete` if more approvals are needed, `undecided` if the proposal was submitted and is still being decided,
   * and `decided` once it is in effect.
   */
  readonly outcome: 'incomplete' | 'decided' | 'undecided'
  readonly notes: readonly string[]
  /** The reason why the members may be unable to decide the proposal, as in the node's status. */
  readonly quorumReason?: string
}

type RequestArguments = Readonly<Record<string, unknown>>

export class MembershipChangeService {
  readonly #deps: MembershipDeps

  constructor(deps: MembershipDeps) {
    this.#deps = deps
  }

  /** Returns this node's member card, with which others can add it to a manifest. */
  card(): object {
    return memberCardToJson(this.#deps.presence())
  }

  /**
   * Builds the next manifest for the requested change, and adds this node's approval.
   * @throws MembershipError
   */
  async propose(args: RequestArguments): Promise<MembershipAnswer> {
    const { federation, driver, presence } = this.#deps
    const member = this.#requireMemberIndex()
    const change = parseMembershipChange(args, this.#deps)
    const presenceOf = (nodeKey: Uint8Array) => {
      const isOwn = equalBytes(nodeKey, federation.nodeKey.publicKey)
      return isOwn ? presence() : this.#deps.presenceOf(nodeKey)
    }
    const { bytes, notes } = buildNextManifest({ chain: driver.chain, presenceOf }, change)
    const manifest = decodeManifest(bytes)
    assertMembersReachable(manifest, this.#deps)
    return await this.#submitIfApproved(
      this.#withOwnApproval({ manifest, approvals: [] }, member),
      notes,
    )
  }

  /**
   * Checks and approves another member's proposal.
   * @throws MembershipError
   */
  async approve(args: RequestArguments): Promise<MembershipAnswer> {
    const { chain } = this.#deps.driver
    const { current } = this.#deps.federation
    const epoch = epochOfProposal(args.proposal)
    const before = chain[epoch - 1]?.manifest
    if (before === undefined) {
      throw new MembershipError(
        `The proposal is for epoch ${epoch}, but this node is still in epoch ${current.epoch}. Try again when it has caught up.`,
      )
    }
    const proposal = parseAndVerifyProposal(args.proposal, before, this.#deps.signatures)
    if (epoch <= current.epoch) {
      if (!isSameManifest(proposal.manifest, chain[epoch]?.manifest)) throw supersededError(epoch)
      const approvals = proposal.approvals.length
      const summary = { epoch, approvals, needed: before.quorum, notes: [] }
      return { ...summary, proposal: undefined, outcome: 'decided' }
    }
    assertProposalApplies(proposal.manifest, this.#deps)
    assertMembersSupportVouchers(proposal.manifest, this.#deps)
    const notes = checkVotingKeys(proposal.manifest, this.#deps)
    const isComplete = proposal.approvals.length >= current.quorum
    const approved = isComplete
      ? proposal
      : this.#withOwnApproval(proposal, this.#requireMemberIndex())
    return await this.#submitIfApproved(approved, notes)
  }

  /**
   * Returns this node's index among the members.
   * @throws MembershipError if it is not a member
   */
  #requireMemberIndex(): number {
    const { current, nodeKey } = this.#deps.federation
    const index = current.members.findIndex((one) => equalBytes(one.nodeKey, nodeKey.publicKey))
    if (index !== -1) return index
    throw new MembershipError('This node is not a member and cannot approve changes.')
  }

  #withOwnApproval({ manifest, approvals }: ManifestProposal, member: number): ManifestProposal {
    const { id, nodeKey } = this.#deps.federation
    const own = signManifestApproval(id, manifest.bytes, member, nodeKey)
    return { manifest, approvals: withApproval(approvals, own) }
  }

  /**
   * Submits the proposal for consensus, like any other claim, if a quorum has approved it. Otherwise returns it for the
   * next operator.
   */
  async #submitIfApproved(
    proposal: ManifestProposal,
    notes: readonly string[],
  ): Promise<MembershipAnswer> {
    const { current } = this.#deps.federation
    const { epoch } = proposal.manifest
    const approvals = proposal.approvals.length
    const summary = { epoch, approvals, needed: current.quorum, notes }
    if (approvals < current.quorum) {
      return { ...summary, proposal: proposalToJson(proposal, current), outcome: 'incomplete' }
    }
    const answer = await this.#submitAndAwaitDecision(proposal)
    if (answer?.outcome === 'decided' && answer.won) {
      return { ...summary, proposal: undefined, outcome: 'decided' }
    }
    if (answer?.outcome === 'decided') throw supersededError(epoch)
    if (answer?.outcome === 'refused') throw new MembershipError(answer.refusal.message)
    if (answer !== undefined) throw new MembershipError('The node has failed. See its log.')
    return { ...summary, proposal: proposalToJson(proposal, current), outcome: 'undecided' }
  }

  /** Submits the proposal and waits for the decision. Resolves with undefined on timeout, while consensus continues. */
  #submitAndAwaitDecision(proposal: ManifestProposal): Promise<ClaimOutcome | undefined> {
    const { driver, signatures, timers } = this.#deps
    const claim = verifyClaimSignatures({ kind: 'manifest', ...proposal }, driver.chain, signatures)
    return new Promise((resolve) => {
      const cancel = timers.after(membershipDecisionTimeoutMs, () => resolve(undefined))
      driver.submit(claim, (answer) => {
        cancel()
        resolve(answer)
      })
    })
  }
}

function supersededError(epoch: number): MembershipError {
  return new MembershipError(`Another change was made first (epoch ${epoch}). Propose yours again.`)
}
