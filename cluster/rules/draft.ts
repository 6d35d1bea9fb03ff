/** The mutable state of a slot during one step of the rules, and the output of that step. */
import { isHopeless, isNamed } from './opening.js'
import type {
  Cast,
  Context,
  Decided,
  Hex,
  KnownProposal,
  KnownVote,
  Polka,
  Propose,
  Slot,
  Step,
  Timer,
  ValidClaim,
  Want,
} from './slot.js'
import { keptVotes } from './tally.js'

/** An equivocation: two statements by one member that no honest member would both make. */
export type Conflict =
  | { readonly kind: 'votes'; readonly first: KnownVote; readonly second: KnownVote }
  | { readonly kind: 'proposals'; readonly first: KnownProposal; readonly second: KnownProposal }

export interface StepOutput {
  readonly slot: Slot
  readonly casts: readonly Cast[]
  readonly proposes: readonly Propose[]
  readonly timers: readonly Timer[]
  /** The claims that a vote or proposal references, but that this member does not have and must request. */
  readonly wants: readonly Want[]
  readonly conflicts: readonly Conflict[]
  readonly decided: Decided | undefined
  /** Whether the step's changes must be on disk before anything is sent. */
  readonly durable: boolean
}

/** A working copy of a slot that lives for one step. inputs.ts and rounds.ts modify it. */
export class Draft {
  readonly before: Slot
  readonly context: Context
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
  readonly casts: Cast[] = []
  readonly proposes: Propose[] = []
  readonly started: Timer[] = []
  readonly wants: Want[] = []
  readonly conflicts: Conflict[] = []
  decided: Decided | undefined
  durable = false

  constructor(slot: Slot, context: Context) {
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

  get now() {
    return { epoch: this.before.epoch, round: this.round }
  }

  /** Requests a claim from the member that referenced it, unless the claim is already known. */
  want(value: Hex | undefined, member: number): void {
    if (value === undefined || this.known.has(value)) return
    if (member === this.context.epoch.self) return
    this.wants.push({ value, member })
  }

  /** Starts the timeout of a step in the current round. */
  start(waiting: Step): void {
    const { firstMs, growthMs } = this.context.timeouts
    const afterMs = firstMs + growthMs * this.round
    this.started.push({ ...this.now, step: waiting, afterMs })
  }

  output(): StepOutput {
    const votes =
      this.votesChanged || this.#hasMoved ? keptVotes(this.votes, this.round) : this.votes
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
      slot: mayForget ? { ...next, claims: this.#namedClaims(next) } : next,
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
   * Drops the claims that nothing references any more. The first claim, for which this member voted, is always kept. If
   * none of the remaining claims can win, one that can is kept too.
   */
  #namedClaims(slot: Slot): ReadonlyMap<Hex, ValidClaim> {
    const { isTimely } = this.context
    // Keep the claims just proposed: the signed proposal that references them comes back only in a later step.
    const proposed = new Set(this.proposes.map(({ value }) => value))
    const kept = [...slot.claims].filter(
      ([value], i) => i === 0 || proposed.has(value) || isNamed(slot, value),
    )
    if (kept.length === slot.claims.size) return slot.claims
    const claims = new Map(kept)
    const hope =
      isHopeless({ ...slot, claims }, isTimely) &&
      [...slot.claims].find(([, claim]) => isTimely(claim))
    return hope ? claims.set(...hope) : claims
  }
}

/**
 * Returns the proposals to keep: that of the current round, and each proposer's newest of a later round
 * (docs/protocol/deciding.md, "Bounds").
 */
export function keptProposals(proposals: readonly KnownProposal[], round: number): KnownProposal[] {
  const newest = new Map<number, number>()
  for (const { proposal, round: its } of proposals) {
    newest.set(proposal.member, Math.max(its, newest.get(proposal.member) ?? 0))
  }
  return proposals.filter(
    (one) =>
      one.round === round || (one.round > round && newest.get(one.proposal.member) === one.round),
  )
}
