/**
 * The state of one undecided slot, and of the epoch in which it is being decided. A slot is one consensus instance: it
 * decides a name's registration with one sequence number, or the next manifest. Values and slots are hex strings here,
 * which are fast to compare and to use as keys. See docs/protocol/deciding.md, "Rounds and steps".
 */

import { bytesToHex } from '../../proto/basics/bytes.js'
import type { Proposal } from '../../proto/decisions/proposal.js'
import type { RoundId } from '../../proto/decisions/rounds.js'
import type { Phase, VoteProof } from '../../proto/decisions/votes.js'
import { type Claim, claimId } from '../../proto/names/claim.js'
import type { Verified } from '../../proto/signatures/signatures.js'
import type { RoundTimeouts } from './round-timeouts.js'

/** 32 bytes as 64 hex digits. */
export type Hex = string

/** A claim that satisfies valid(v), as checked by validity.ts or `verifyApprovedManifest`. */
export type ValidClaim = Verified<Claim>

export type Step = 'propose' | 'prevote' | 'precommit'

/** A verified vote of the slot's epoch. */
export interface KnownVote {
  /** The voter's index in the epoch's manifest. */
  readonly member: number
  readonly round: number
  readonly phase: Phase
  /** The id of the claim voted for, or undefined for a nil vote. */
  readonly value: Hex | undefined
  readonly proof: VoteProof
}

/** A quorum of prevotes for one value in one (epoch, round). It is the proof behind a lock or a valid value. */
export interface Polka extends RoundId {
  readonly value: Hex
  /** Exactly q prevotes, in ascending member order. */
  readonly prevotes: readonly VoteProof[]
}

/** A verified proposal by the proposer of its round. */
export interface KnownProposal {
  readonly round: number
  readonly value: Hex
  readonly validRound: RoundId | undefined
  readonly proposal: Verified<Proposal>
}

export interface Slot {
  readonly slot: Uint8Array
  readonly key: Hex
  /** The epoch in which the slot is being decided. */
  readonly epoch: number
  readonly round: number
  readonly step: Step
  readonly locked: Polka | undefined
  /** Tendermint's valid value: the polka of the highest known round. Its round is never below that of the lock. */
  readonly valid: Polka | undefined
  /**
   * The claims by id: the one that this member voted for, and those that a vote, proposal, lock or valid value
   * references.
   */
  readonly claims: ReadonlyMap<Hex, ValidClaim>
  /**
   * The kept votes of this epoch: the current and the previous round, the prevotes of round 0, and each member's newest
   * later round.
   */
  readonly votes: readonly KnownVote[]
  /** The kept proposals of this epoch: that of the current round, and each proposer's newest of a later round. */
  readonly proposals: readonly KnownProposal[]
  /** Which timers of the current round have been started. None survives a restart. */
  readonly timers: { readonly prevote: boolean; readonly precommit: boolean }
}

/** The parameters of an epoch that the rules need, and this node's role in it. */
export interface EpochInfo {
  readonly number: number
  readonly members: number
  readonly quorum: number
  /** The number f of members that may be Byzantine. */
  readonly faults: number
  /** This node's index among the members, or undefined for a mirror. */
  readonly self: number | undefined
  /**
   * Whether this node votes: it has settled, has not closed the epoch, has its voting key, and knows that its disk has
   * all its votes.
   */
  readonly votes: boolean
}

/** Everything besides the slot on which a step depends. */
export interface StepContext {
  readonly epoch: EpochInfo
  readonly timeouts: RoundTimeouts
  /**
   * Whether the clock and the current policy allow a first prevote for a claim (docs/protocol/names.md, "What members
   * check"). The claim must name the current or the previous epoch, any quarantine must be over or not apply to its
   * owner, and it must have a voucher if one is required. A manifest must be approved by this member's operator.
   */
  readonly isTimely: (claim: ValidClaim) => boolean
}

/** A vote that this member casts. The driver signs it and feeds it back as an input. */
export interface UnsignedVote {
  readonly round: number
  readonly phase: Phase
  readonly value: Hex | undefined
}

/** A proposal that this member makes. The driver signs it and feeds it back as an input. */
export interface UnsignedProposal {
  readonly round: number
  readonly value: Hex
  readonly claim: ValidClaim
  /** The prevotes that prove the proposal's valid round, if it has one. */
  readonly polka: Polka | undefined
}

export interface RoundTimer {
  readonly epoch: number
  readonly round: number
  readonly step: Step
  readonly afterMs: number
}

export interface SlotDecision {
  readonly claim: ValidClaim
  readonly round: number
  /** Exactly q precommits, in ascending member order. */
  readonly precommits: readonly VoteProof[]
}

export interface ClaimRequest {
  readonly value: Hex
  /** The member whose vote or proposal references the claim, and which is asked for it. */
  readonly member: number
}

export function valueOfClaim(claim: Claim): Hex {
  return bytesToHex(claimId(claim))
}
