/** The mutable state of a slot during one step of the rules, and the output of that step. */

import { manifestTimeoutRoundsMax } from './round-timeouts.js'
import type {
  ClaimRequest,
  Hex,
  KnownProposal,
  KnownVote,
  Polka,
  RoundTimer,
  Slot,
  SlotDecision,
  Step,
  StepContext,
  UnsignedProposal,
  UnsignedVote,
  ValidClaim,
} from './slot.js'
import {
  hasNoViableClaim,
  isClaimReferencedBySlot,
  isManifestApprovedHere,
} from './slot-opening.js'
import { selectVotesToKeep } from './tally.js'

/** An equivocation: two statements by one member that no honest member would both make. */
export type Equivocation =
  | { readonly kind: 'votes'; readonly first: KnownVote; readonly second: KnownVote }
  | { readonly kind: 'proposals'; readonly first: KnownProposal; readonly second: KnownProposal }

export interface StepOutput {
  readonly slot: Slot
  readonly casts: readonly UnsignedVote[]
  readonly proposes: readonly UnsignedProposal[]
  readonly timers: readonly RoundTimer[]
  /** The claims that a vote or proposal references, but that this member does not have and must request. */
  readonly wants: readonly ClaimRequest[]
  readonly conflicts: readonly Equivocation[]
  readonly decided: SlotDecision | undefined
  /** Whether the step's changes must be on disk before anything is sent. */
  readonly durable: boolean
}

/** A working copy of a slot that lives for one step. inputs.ts and rounds.ts modify it. */
export class MutableSlot {
  readonly before: Slot
  readonly context: StepContext
  round: number
  step: Step
  locked: Polka | undefined
  valid: Polka | undefined
  /**
   * A copy of the claims, made when one is added or their order changes. While it is undefined, those of `before`
   * apply.
   */
  claims: Map<Hex, ValidClaim> | undefined
  votes: readonly KnownVote[]
  votesChanged = false
  proposals: readonly KnownProposal[]
  proposalsDropped = false
  timers: { prevote: boolean; precommit: boolean }
  readonly casts: UnsignedVote[] = []
  readonly proposes: UnsignedProposal[] = []
  readonly started: RoundTimer[] = []
  readonly wants: ClaimRequest[] = []
  readonly conflicts: Equivocation[] = []
  decided: SlotDecision | undefined
  durable = false

  constructor(slot: Slot, context: StepContext) {
    this.before = slot
    this.context = context
    this.round = slot.round
    this.step = slot.step
    this.locked = slot.locked
    this.valid = slot.valid
    this.votes = slot.votes
    this.proposals = slot.proposals
    this.timers = slot.timers
  }

  get known(): ReadonlyMap<Hex, ValidClaim> {
    return this.claims ?? this.before.claims
  }

  get isManifestSlot(): boolean {
    const [claim] = this.known.values()
    return claim?.kind === 'manifest'
  }

  get now() {
    return { epoch: this.before.epoch, round: this.round }
  }

  /** Requests a claim from the member that referenced it, unless the claim is already known. */
  requestClaimIfUnknown(value: Hex | undefined, member: number): void {
    if (value === undefined || this.known.has(value)) return
    if (member === this.context.epoch.self) return
    this.wants.push({ value, member })
  }

  /** Starts the timeout of a step in the current round. */
  startStepTimeout(step: Step): void {
    const { firstMs, growthMs } = this.context.timeouts
    const rounds = this.isManifestSlot ? Math.min(this.round, manifestTimeoutRoundsMax) : this.round
    const afterMs = firstMs + growthMs * rounds
    this.started.push({ ...this.now, step, afterMs })
  }

  toStepOutput(): StepOutput {
    const votes =
      this.votesChanged || this.#hasMoved ? selectVotesToKeep(this.votes, this.round) : this.votes
    // Copy property by property, because spreading an object costs as much as the whole rest of a step.
    const next: Slot = {
      slot: this.before.slot,
      key: this.before.key,
      epoch: this.before.epoch,
      round: this.round,
      step: this.step,
      locked: this.locked,
      valid: this.valid,
      claims: this.known,
      votes,
      proposals: this.proposals,
      timers: this.timers,
    }
    const mayForget = this.#hasMoved || votes !== this.votes || this.proposalsDropped
    return {
      slot: mayForget ? { ...next, claims: this.#withoutUnreferencedClaims(next) } : next,
      casts: this.casts,
      proposes: this.proposes,
      timers: this.started,
      wants: this.wants,
      conflicts: this.conflicts,
      decided: this.decided,
      durable: this.durable,
    }
  }

  get #hasMoved(): boolean {
    return this.round !== this.before.round
  }

  /**
   * Drops the claims that nothing references any more. The first claim, for which this member voted, is always kept, as
   * are the manifests that its operator approved. If none of the remaining claims can win, one that can is kept too.
   */
  #withoutUnreferencedClaims(slot: Slot): ReadonlyMap<Hex, ValidClaim> {
    const { isTimely } = this.context
    // Keep the claims just proposed: the signed proposal that references them comes back only in a later step.
    const proposed = new Set(this.proposes.map(({ value }) => value))
    const kept = [...slot.claims].filter(
      ([value, claim], i) =>
        i === 0 ||
        proposed.has(value) ||
        isClaimReferencedBySlot(slot, value) ||
        isManifestApprovedHere(claim, isTimely),
    )
    if (kept.length === slot.claims.size) return slot.claims
    const claims = new Map(kept)
    const viable =
      hasNoViableClaim({ ...slot, claims }, isTimely) &&
      [...slot.claims].find(([, claim]) => isTimely(claim))
    return viable ? claims.set(...viable) : claims
  }
}

/**
 * Returns the proposals to keep: that of the current round, and each proposer's newest of a later round
 * (docs/protocol/deciding.md, "Bounds").
 */
export function selectProposalsToKeep(
  proposals: readonly KnownProposal[],
  round: number,
): KnownProposal[] {
  const newest = new Map<number, number>()
  for (const { proposal, round: proposalRound } of proposals) {
    newest.set(proposal.member, Math.max(proposalRound, newest.get(proposal.member) ?? 0))
  }
  return proposals.filter(
    (one) =>
      one.round === round || (one.round > round && newest.get(one.proposal.member) === one.round),
  )
}
