/**
 * Handles the operator's membership requests on a running node: `card`, `propose`, `proposals` and `approve`. See
 * docs/protocol/epochs.md.
 */
import type { ClaimOutcome, Driver, Timers } from '../../cluster/ports.js'
import { equalBytes } from '../../proto/basics/bytes.js'
import {
  decodeManifest,
  manifestAtEpoch,
  signManifestApproval,
} from '../../proto/members/manifest.js'
import { verifyClaimSignatures } from '../../proto/names/claim.js'
import type { SignatureVerifier } from '../../proto/signatures/signatures.js'
import { membershipDecisionTimeoutMs } from '../settings.js'
import { memberCardToJson } from './card.js'
import type { LabelOf } from './describe-change.js'
import { MembershipError } from './members-count.js'
import { buildNextManifest } from './next-manifest.js'
import { assertMembersReachable, type CheckDeps, checkProposal } from './proposal-checks.js'
import type { ProposalExchange } from './proposal-exchange.js'
import {
  epochOfProposal,
  isSameManifest,
  type ManifestProposal,
  parseAndVerifyProposal,
  proposalToJson,
  withApproval,
} from './proposal-file.js'
import { type ProposalSummary, proposalIdOf, summariseProposal } from './proposal-summary.js'
import { parseMembershipChange } from './requested-change.js'

export interface MembershipDeps extends CheckDeps {
  readonly driver: Pick<Driver, 'submit' | 'chain' | 'status'>
  readonly proposals: ProposalExchange
  readonly labelOf: LabelOf
  readonly timers: Pick<Timers, 'after'>
  readonly signatures: SignatureVerifier
  /** Returns the node keys that the operator may abbreviate by a prefix. */
  readonly nodeKeys: () => readonly Uint8Array[]
}

export interface MembershipAnswer {
  /** The id by which other operators can approve the proposal. */
  readonly id: string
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
    this.#assertMember()
    const change = parseMembershipChange(args, this.#deps)
    const presenceOf = (nodeKey: Uint8Array) => {
      const isOwn = equalBytes(nodeKey, federation.nodeKey.publicKey)
      return isOwn ? presence() : this.#deps.presenceOf(nodeKey)
    }
    const { bytes, notes } = buildNextManifest({ chain: driver.chain, presenceOf }, change)
    const manifest = decodeManifest(bytes)
    assertMembersReachable(manifest, this.#deps)
    return await this.#approveAndSubmit({ manifest, approvals: [] }, notes)
  }

  /** Returns the open proposals of the current epoch. */
  listProposals(): ProposalSummary[] {
    const { proposals } = this.#deps
    return proposals
      .list()
      .map((one) =>
        summariseProposal(one, { isApprovedHere: proposals.isApprovedHere(one) }, this.#deps),
      )
  }

  /**
   * Checks and approves a proposal, given by its `id` or as the content of its file (`proposal`). A node that is not a
   * member can only submit one that has enough approvals.
   * @throws MembershipError
   */
  async approve(args: RequestArguments): Promise<MembershipAnswer> {
    const { chain } = this.#deps.driver
    const { current } = this.#deps.federation
    const proposal =
      args.id === undefined ? this.#parseProposalFile(args.proposal) : this.#findProposal(args.id)
    const { epoch } = proposal.manifest
    if (epoch <= current.epoch) {
      if (!isSameManifest(proposal.manifest, chain[epoch]?.manifest)) throw supersededError(epoch)
      const approvals = proposal.approvals.length
      const needed = manifestAtEpoch(chain, epoch - 1).quorum
      const summary = { id: proposalIdOf(proposal.manifest), epoch, approvals, needed, notes: [] }
      return { ...summary, proposal: undefined, outcome: 'decided' }
    }
    const notes = checkProposal(proposal.manifest, this.#deps)
    if (proposal.approvals.length < current.quorum) this.#assertMember()
    return await this.#approveAndSubmit(proposal, notes)
  }

  #parseProposalFile(parsed: unknown): ManifestProposal {
    const { driver, federation, signatures } = this.#deps
    const epoch = epochOfProposal(parsed)
    const before = driver.chain[epoch - 1]?.manifest
    if (before !== undefined) return parseAndVerifyProposal(parsed, before, signatures)
    throw new MembershipError(
      `The proposal is for epoch ${epoch}, but this node is still in epoch ${federation.current.epoch}. Try again when it has caught up.`,
    )
  }

  /** Returns the open or already decided proposal that has this id. */
  #findProposal(id: unknown): ManifestProposal {
    const { proposals, driver } = this.#deps
    const found = [...proposals.list(), ...driver.chain.slice(1)].find(
      ({ manifest }) => proposalIdOf(manifest) === id,
    )
    if (found !== undefined) return found
    throw new MembershipError(
      'No open proposal has this id. It may have expired or not arrived yet, or another change was made first. To list them: rookery-node proposals',
    )
  }

  /** This node's index among the members, or undefined if it is not a member. */
  get #memberIndex(): number | undefined {
    const { current, nodeKey } = this.#deps.federation
    const index = current.members.findIndex((one) => equalBytes(one.nodeKey, nodeKey.publicKey))
    return index === -1 ? undefined : index
  }

  #assertMember(): void {
    if (this.#memberIndex !== undefined) return
    throw new MembershipError('This node is not a member and cannot approve changes.')
  }

  /**
   * Records the operator's approval, adds this member's signature and those that other members have sent, and submits
   * the proposal if it has enough.
   */
  async #approveAndSubmit(
    given: ManifestProposal,
    notes: readonly string[],
  ): Promise<MembershipAnswer> {
    const { proposals } = this.#deps
    const { manifest } = given
    const known = proposals.list().find((one) => isSameManifest(one.manifest, manifest))
    const approvals = given.approvals.reduce(withApproval, known?.approvals ?? [])
    const proposal = this.#withOwnApproval({ manifest, approvals })
    proposals.recordApproval(proposal)
    return await this.#submitIfApproved(proposal, [...notes, ...this.#notesOnOwnVote()])
  }

  #withOwnApproval({ manifest, approvals }: ManifestProposal): ManifestProposal {
    const member = this.#memberIndex
    if (member === undefined) return { manifest, approvals }
    const { id, nodeKey } = this.#deps.federation
    const own = signManifestApproval(id, manifest.bytes, member, nodeKey)
    return { manifest, approvals: withApproval(approvals, own) }
  }

  /** Warns the operator of a member that cannot vote in this epoch, such as a restored one, that others must approve. */
  #notesOnOwnVote(): string[] {
    const { driver, federation } = this.#deps
    const { voting } = driver.status
    if (voting === true || !['unlisted', 'no-key', 'restored'].includes(voting.code)) return []
    return [
      `This node cannot vote in this epoch, so the operators of ${federation.current.quorum} other members must approve the change.`,
    ]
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
    const summary = {
      id: proposalIdOf(proposal.manifest),
      epoch,
      approvals,
      needed: current.quorum,
      notes,
    }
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
