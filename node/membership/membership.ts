/**
 * Handles the operator's membership requests on a running node: `card`, `propose` and `approve`. See
 * docs/protocol/epochs.md.
 */
import type { Answer, Driver, Timers } from '../../cluster/ports.js'
import { equalBytes } from '../../proto/basics/bytes.js'
import { approve, decodeManifest } from '../../proto/members/manifest.js'
import { verifyClaim } from '../../proto/names/claim.js'
import type { Signatures } from '../../proto/signatures/signatures.js'
import { formatCard } from './card.js'
import { MembershipError } from './members-count.js'
import { nextManifest } from './next-manifest.js'
import {
  type CheckParts,
  checkKeys,
  expectFitting,
  expectReachable,
  expectVouchers,
} from './proposal-checks.js'
import {
  epochOfProposal,
  formatProposal,
  isSameManifest,
  openProposal,
  type Proposal,
  withApproval,
} from './proposal-file.js'
import { changeOf } from './requested-change.js'

/** How long the operator's command waits for the members to decide. */
const decidedMs = 15_000

export interface MembershipParts extends CheckParts {
  readonly driver: Pick<Driver, 'submit' | 'chain'>
  readonly timers: Pick<Timers, 'after'>
  readonly signatures: Signatures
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
}

type Given = Readonly<Record<string, unknown>>

export class Membership {
  readonly #parts: MembershipParts

  constructor(parts: MembershipParts) {
    this.#parts = parts
  }

  /** Returns this node's member card, with which others can add it to a manifest. */
  card(): object {
    return formatCard(this.#parts.presence())
  }

  /**
   * Builds the next manifest for the requested change, and adds this node's approval.
   * @throws MembershipError
   */
  async propose(given: Given): Promise<MembershipAnswer> {
    const { federation, driver, presence } = this.#parts
    const member = this.#expectMember()
    const change = changeOf(given, this.#parts)
    const presenceOf = (nodeKey: Uint8Array) => {
      const isOwn = equalBytes(nodeKey, federation.nodeKey.publicKey)
      return isOwn ? presence() : this.#parts.presenceOf(nodeKey)
    }
    const { bytes, notes } = nextManifest({ chain: driver.chain, presenceOf }, change)
    const manifest = decodeManifest(bytes)
    expectReachable(manifest, this.#parts)
    return await this.#goOn(this.#withOwnApproval({ manifest, approvals: [] }, member), notes)
  }

  /**
   * Checks and approves another member's proposal.
   * @throws MembershipError
   */
  async approve(given: Given): Promise<MembershipAnswer> {
    const { chain } = this.#parts.driver
    const { current } = this.#parts.federation
    const epoch = epochOfProposal(given.proposal)
    const before = chain[epoch - 1]?.manifest
    if (before === undefined) {
      throw new MembershipError(
        `The proposal is for epoch ${epoch}, but this node is still in epoch ${current.epoch}. Try again when it has caught up.`,
      )
    }
    const proposal = openProposal(given.proposal, before, this.#parts.signatures)
    if (epoch <= current.epoch) {
      if (!isSameManifest(proposal.manifest, chain[epoch]?.manifest)) throw otherwise(epoch)
      const approvals = proposal.approvals.length
      const told = { epoch, approvals, needed: before.quorum, notes: [] }
      return { ...told, proposal: undefined, outcome: 'decided' }
    }
    expectFitting(proposal.manifest, this.#parts)
    expectVouchers(proposal.manifest, this.#parts)
    const notes = checkKeys(proposal.manifest, this.#parts)
    const isComplete = proposal.approvals.length >= current.quorum
    const approved = isComplete ? proposal : this.#withOwnApproval(proposal, this.#expectMember())
    return await this.#goOn(approved, notes)
  }

  /**
   * Returns this node's index among the members.
   * @throws MembershipError if it is not a member
   */
  #expectMember(): number {
    const { current, nodeKey } = this.#parts.federation
    const place = current.members.findIndex((one) => equalBytes(one.nodeKey, nodeKey.publicKey))
    if (place !== -1) return place
    throw new MembershipError('This node is not a member and cannot approve changes.')
  }

  #withOwnApproval({ manifest, approvals }: Proposal, member: number): Proposal {
    const { id, nodeKey } = this.#parts.federation
    const own = approve(id, manifest.bytes, member, nodeKey)
    return { manifest, approvals: withApproval(approvals, own) }
  }

  /**
   * Submits the proposal for consensus, like any other claim, if a quorum has approved it. Otherwise returns it for the
   * next operator.
   */
  async #goOn(proposal: Proposal, notes: readonly string[]): Promise<MembershipAnswer> {
    const { current } = this.#parts.federation
    const { epoch } = proposal.manifest
    const approvals = proposal.approvals.length
    const told = { epoch, approvals, needed: current.quorum, notes }
    if (approvals < current.quorum) {
      return { ...told, proposal: formatProposal(proposal, current), outcome: 'incomplete' }
    }
    const answer = await this.#submit(proposal)
    if (answer?.outcome === 'decided' && answer.won) {
      return { ...told, proposal: undefined, outcome: 'decided' }
    }
    if (answer?.outcome === 'decided') throw otherwise(epoch)
    if (answer?.outcome === 'refused') throw new MembershipError(answer.refusal.message)
    if (answer !== undefined) throw new MembershipError('The node has failed. See its log.')
    return { ...told, proposal: formatProposal(proposal, current), outcome: 'undecided' }
  }

  /** Submits the proposal and waits for the decision. Resolves with undefined on timeout, while consensus continues. */
  #submit(proposal: Proposal): Promise<Answer | undefined> {
    const { driver, signatures, timers } = this.#parts
    const claim = verifyClaim({ kind: 'manifest', ...proposal }, driver.chain, signatures)
    return new Promise((resolve) => {
      const cancel = timers.after(decidedMs, () => resolve(undefined))
      driver.submit(claim, (answer) => {
        cancel()
        resolve(answer)
      })
    })
  }
}

function otherwise(epoch: number): MembershipError {
  return new MembershipError(`Another change was made first (epoch ${epoch}). Propose yours again.`)
}
