/**
 * Holds this member's undecided slots, runs the rules on them, and records the rules' output in the turn. Votes that
 * the rules cast are signed here and fed back to them. See docs/protocol/deciding.md.
 */
import { assert } from '../../proto/basics/assert.js'
import { bytesToHex, hexToBytes } from '../../proto/basics/bytes.js'
import { signProposal } from '../../proto/decisions/proposal.js'
import { compareRounds } from '../../proto/decisions/rounds.js'
import { signBatch, type Vote } from '../../proto/decisions/votes.js'
import { RefusedError } from '../../proto/errors.js'
import { batchVotesMax } from '../../proto/limits.js'
import { manifestAtEpoch } from '../../proto/members/manifest.js'
import { type Claim, slotIdOfClaim } from '../../proto/names/claim.js'
import { markAsVerified } from '../../proto/signatures/signatures.js'
import { reclaimsMax } from '../limits.js'
import type { DriverDeps, NameContest, NodeId } from '../ports.js'
import type { SlotInput } from '../rules/inputs.js'
import { messagesToResend, missingClaimRequests } from '../rules/retransmission.js'
import {
  type Hex,
  type KnownVote,
  type Polka,
  type RoundTimer,
  type Slot,
  type SlotDecision,
  type StepContext,
  type UnsignedVote,
  type ValidClaim,
  valueOfClaim,
} from '../rules/slot.js'
import {
  hasNoViableClaim,
  isBeforeOwnFirstVote,
  isClaimWorthVerifying,
  isManifestApprovedHere,
  openSlot,
} from '../rules/slot-opening.js'
import { applyInputAndRules } from '../rules/step.js'
import type { BatchNumbers } from '../state/batch-numbers.js'
import type { EvidencePool } from '../state/evidence-pool.js'
import type { OwnMembership } from '../state/own-membership.js'
import { toProvenVote, toVoteContent } from '../state/signed-votes.js'
import { SlotDates } from '../state/slot-dates.js'
import type { Turn } from '../state/turn.js'
import type { ClaimTiming } from './claim-timing.js'
import { OrphanVotes } from './orphan-votes.js'
import { toKnownVote } from './signature-checks.js'

/** The maximum number of slots that are resent in one tick. */
const slotsPerTick = 128

export interface OpenSlotsDeps {
  readonly driver: Pick<DriverDeps, 'store' | 'settings'>
  readonly membership: OwnMembership
  readonly claimTiming: ClaimTiming
  readonly evidencePool: EvidencePool
  readonly numbers: BatchNumbers
  /** Returns the recipients of our own votes, or undefined to broadcast them. */
  readonly recipientsOf: (votes: readonly Vote[]) => ReadonlySet<NodeId> | undefined
  /** Returns the coordinator if it is the only recipient of a vote, and otherwise undefined. */
  readonly gathererOf: (key: Hex, vote: UnsignedVote) => NodeId | undefined
  /** Returns the members that get the polka behind one of our own precommits. */
  readonly polkaRecipientsOf: (vote: Vote) => readonly NodeId[]
  /** Called when the rules decide a slot. The slot is still open during the call. */
  readonly onDecided: (slot: Slot, decided: SlotDecision, turn: Turn) => void
}

export class OpenSlots {
  readonly dates = new SlotDates()
  readonly #deps: OpenSlotsDeps
  readonly #slots = new Map<Hex, Slot>()
  readonly #orphans = new OrphanVotes()
  /** For each voter, the slots that were opened beyond the limit because of its vote. */
  readonly #sponsored = new Map<number, Set<Hex>>()
  #sponsoredEpoch = 0
  readonly #reclaims = new Set<Hex>()
  /** The slots that remain to be resent in the current cycle of ticks. */
  #resendQueue: Hex[] = []

  constructor(deps: OpenSlotsDeps) {
    this.#deps = deps
    for (const slot of deps.driver.store.undecidedSlots()) this.#slots.set(slot.key, slot)
  }

  get size(): number {
    return this.#slots.size
  }

  get(key: Hex): Slot | undefined {
    return this.#slots.get(key)
  }

  /** A snapshot of the open slots, so that the caller may change or remove slots while iterating. */
  get all(): readonly Slot[] {
    return [...this.#slots.values()]
  }

  get byKey(): ReadonlyMap<Hex, Slot> {
    return this.#slots
  }

  /** Returns the names that have rival claims or whose first round reached no decision, oldest first. */
  contestedNames(countMax: number): readonly NameContest[] {
    const found: NameContest[] = []
    for (const { claims, round, step, votes } of this.#slots.values()) {
      if (found.length === countMax) break
      const [claim] = claims.values()
      if (claim?.kind !== 'registration' || (claims.size < 2 && round === 0)) continue
      const { name } = claim.registration
      const voters = new Set(votes.flatMap((vote) => (vote.round === round ? vote.member : [])))
      found.push({ name, claims: claims.size, round, step, voters: voters.size })
    }
    return found
  }

  setAndPersist(slot: Slot, turn: Turn): void {
    this.#slots.set(slot.key, slot)
    turn.queueSlotWrite(slot)
  }

  /** Removes a decided slot from memory. On disk, its certificate replaces it. */
  removeDecidedFromMemory(key: Hex, turn: Turn): void {
    this.#dateIfNew(this.#slots.get(key), key, turn)
    this.#slots.delete(key)
    this.#orphans.discardSlot(key)
  }

  /** Returns the name slots in which this member has precommitted a value, or has inherited a lock. */
  lockedNameSlots(): Uint8Array[] {
    const isLockedName = ({ locked, claims }: Slot) =>
      locked !== undefined && claims.get(locked.value)?.kind !== 'manifest'
    return this.all.filter(isLockedName).map(({ slot }) => slot)
  }

  /**
   * Dates a slot at its first lock or at its decision. A slot that had a lock keeps its date, or stays without one, since
   * a certificate may have existed from then on. The slots that a member learns before it votes stay without one too.
   */
  #dateIfNew(before: Slot | undefined, key: Hex, turn: Turn): void {
    if (before?.locked !== undefined) return
    const { membership } = this.#deps
    if (membership.epochInfoAt(membership.current.epoch).votes) this.dates.record(key, turn.nowMs)
  }

  /** Removes an undecided slot from memory and from disk. */
  dropFromMemoryAndDisk(key: Hex, turn: Turn): void {
    this.#slots.delete(key)
    turn.queueSlotDeletion(key)
  }

  // ---------------------------------------------------------------- stepping

  #buildStepContext(epoch: number, turn: Turn): StepContext {
    const { driver, membership, claimTiming } = this.#deps
    return {
      epoch: membership.epochInfoAt(epoch),
      timeouts: driver.settings.timeouts,
      isTimely: (claim) => claimTiming.mayPrevoteNow(claim, turn),
    }
  }

  /** Applies an input to a slot, and records the output in the turn. Does nothing if the slot is no longer open. */
  applyInputToSlot(key: Hex, input: SlotInput, turn: Turn): void {
    const slot = this.#slots.get(key)
    if (slot === undefined) return
    const { epoch } = slot
    const output = applyInputAndRules(slot, input, this.#buildStepContext(epoch, turn))
    if (output.slot.locked !== undefined) this.#dateIfNew(slot, key, turn)
    this.#slots.set(key, output.slot)
    if (output.durable || turn.slots.has(key)) turn.queueSlotWrite(output.slot)
    for (const statement of output.casts) turn.casts.push({ key, epoch, statement })
    for (const statement of output.proposes) turn.proposes.push({ key, epoch, statement })
    for (const statement of output.timers) turn.timers.push({ key, epoch, statement })
    for (const conflict of output.conflicts)
      this.#deps.evidencePool.recordEquivocation(slot, conflict, turn)
    for (const { value, member } of output.wants) {
      const to = this.#deps.membership.nodeIdOfMember(member, epoch)
      if (to !== undefined) this.requestClaimFromPeer(slot.slot, value, to, turn)
    }
    if (output.decided !== undefined) this.#deps.onDecided(output.slot, output.decided, turn)
  }

  /** Requests a claim from the peer that referenced it. */
  requestClaimFromPeer(slot: Uint8Array, value: Hex, peer: NodeId, turn: Turn): void {
    turn.queueSend({ kind: 'want-claim', slot, value: hexToBytes(value) }, peer)
  }

  /**
   * Whether an open slot accepts a rival claim: `isClaimWorthVerifying` allows it, it has a quorum of prevotes, it is
   * the only claim that can win, or it is a manifest that the operator has approved.
   */
  acceptsRivalClaim(slot: Slot, claim: Claim, turn: Turn): boolean {
    const value = valueOfClaim(claim)
    if (isClaimWorthVerifying(slot, value)) return true
    const isTimely = (one: Claim) => this.#deps.claimTiming.mayPrevoteNow(one, turn)
    if (isManifestApprovedHere(claim, isTimely)) {
      // A manifest that was in the slot before the operator approved it is accepted again, so that it gets a prevote.
      const awaitsPrevote = isBeforeOwnFirstVote(slot) && this.#deps.membership.voting === true
      return awaitsPrevote || !slot.claims.has(value)
    }
    if (slot.claims.has(value)) return false
    return this.hasBufferedPolka(claim) || (hasNoViableClaim(slot, isTimely) && isTimely(claim))
  }

  /**
   * Checks what a claim needs besides validity to open a slot: time, policy and free space. No signature is verified.
   * @throws RefusedError `old-epoch`, `unknown-epoch`, `quarantined`, `not-ready`, `not-invited` or `busy`
   */
  expectMayOpen(claim: Claim, turn: Turn): void {
    const { driver, claimTiming } = this.#deps
    const key = bytesToHex(slotIdOfClaim(claim))
    if (!this.hasBufferedPolka(claim)) {
      claimTiming.expectMayPrevoteNow(claim, turn)
      if (claimTiming.isDuringQuarantine(claim, turn)) this.#countAgainstReclaimLimit(key)
    }
    if (this.#slots.size >= driver.settings.slotsMax) this.#expectVoterForOverLimitSlot(key, claim)
  }

  /**
   * Counts a slot against the limit on names that former owners reclaim.
   * @throws RefusedError `busy`
   */
  #countAgainstReclaimLimit(key: Hex): void {
    const { epoch } = this.#deps.membership.current
    if (this.#reclaims.has(key) || this.#orphans.votersOf(key, epoch).length > 0) return
    if (this.#reclaims.size >= reclaimsMax) {
      for (const one of this.#reclaims) if (!this.#slots.has(one)) this.#reclaims.delete(one)
    }
    if (this.#reclaims.size >= reclaimsMax) {
      throw new RefusedError('busy', 'Too many names go back to their former owners now.', 1_000)
    }
    this.#reclaims.add(key)
  }

  /**
   * Opens a slot for a claim, or adds the claim to an open slot that accepts it.
   * @throws RefusedError if the claim may not open a slot.
   */
  openSlotOrAddClaim(claim: ValidClaim, turn: Turn): void {
    const key = bytesToHex(slotIdOfClaim(claim))
    if (this.#slots.has(key)) {
      this.applyInputToSlot(key, { kind: 'claim', claim }, turn)
      const polka = this.#orphans.takePolka(key)
      if (polka !== undefined) this.applyInputToSlot(key, { kind: 'polka', polka }, turn)
      return
    }
    this.expectMayOpen(claim, turn)
    this.setAndPersist(openSlot(claim, this.#deps.membership.current.epoch), turn)
    this.#resumeSlotWithBufferedVotes(key, turn)
  }

  /**
   * Allows a slot beyond the limit only if a member has voted for it, and only a limited number per voter. Without this
   * exception, members whose tables are full of different names would wait for each other for ever. The next manifest
   * is always allowed.
   * @throws RefusedError `busy`
   */
  #expectVoterForOverLimitSlot(key: Hex, claim: Claim): void {
    if (claim.kind === 'manifest' || this.#orphans.hasPolka(key, valueOfClaim(claim))) return
    const { epoch } = this.#deps.membership.current
    if (epoch !== this.#sponsoredEpoch) this.#sponsored.clear()
    this.#sponsoredEpoch = epoch
    for (const voter of this.#orphans.votersOf(key, epoch)) {
      const sponsored = this.#sponsored.get(voter) ?? new Set()
      this.#sponsored.set(voter, sponsored)
      const { slotsMax } = this.#deps.driver.settings
      if (sponsored.size >= slotsMax) {
        for (const one of sponsored) if (!this.#slots.has(one)) sponsored.delete(one)
      }
      if (sponsored.size >= slotsMax) continue
      sponsored.add(key)
      return
    }
    throw new RefusedError(
      'busy',
      'Too many registrations at the same time. Try again in a moment.',
      1_000,
    )
  }

  /** Resumes the slots of the current epoch once this member may vote, and feeds them the votes that were waiting. */
  resumeCurrentEpochSlots(turn: Turn): void {
    if (this.#deps.membership.voting !== true) return
    for (const { key, epoch } of this.all) {
      if (epoch === this.#deps.membership.current.epoch)
        this.#resumeSlotWithBufferedVotes(key, turn)
    }
  }

  #resumeSlotWithBufferedVotes(key: Hex, turn: Turn): void {
    this.applyInputToSlot(key, { kind: 'wake' }, turn)
    const { votes, polka } = this.#orphans.takeVotesAndPolka(
      key,
      this.#deps.membership.current.epoch,
    )
    if (polka !== undefined) this.applyInputToSlot(key, { kind: 'polka', polka }, turn)
    if (votes.length > 0) this.applyInputToSlot(key, { kind: 'votes', votes }, turn)
  }

  /** Buffers votes for a slot that no claim has opened on this node, and requests the claims that they reference. */
  bufferVotesForUnopenedSlot(
    from: NodeId,
    slot: Uint8Array,
    votes: readonly KnownVote[],
    turn: Turn,
  ): void {
    this.#orphans.addVotes(bytesToHex(slot), this.#deps.membership.current.epoch, votes)
    for (const value of new Set(votes.map((vote) => vote.value))) {
      if (value !== undefined) this.requestClaimFromPeer(slot, value, from, turn)
    }
  }

  discardBufferedPolkasBefore(epoch: number): void {
    this.#orphans.discardPolkasBefore(epoch)
  }

  /** Whether votes are buffered for a slot that is not open yet. */
  hasBufferedVotes(key: Hex): boolean {
    return this.#orphans.votersOf(key, this.#deps.membership.current.epoch).length > 0
  }

  /**
   * Whether a quorum of prevotes for this claim is buffered. Such a claim is exempt from the time and policy checks.
   */
  hasBufferedPolka(claim: Claim): boolean {
    return this.#orphans.hasPolka(bytesToHex(slotIdOfClaim(claim)), valueOfClaim(claim))
  }

  /** Runs the rules again for the slots that hold this claim, because it may pass checks that it failed before. */
  reevaluateClaim(value: Hex, turn: Turn): void {
    for (const { key, claims } of this.all) {
      const claim = claims.get(value)
      if (claim !== undefined) this.applyInputToSlot(key, { kind: 'claim', claim }, turn)
    }
  }

  bufferPolka(slot: Uint8Array, polka: Polka): void {
    this.#orphans.addPolka(bytesToHex(slot), polka)
  }

  /** Whether a timer still applies: its slot is open, and in the epoch and round in which the timer was started. */
  isTimerCurrent(key: Hex, { epoch, round }: RoundTimer): boolean {
    const slot = this.#slots.get(key)
    return slot?.epoch === epoch && slot.round === round
  }

  // ---------------------------------------------------------------- signing

  /** Signs the votes and proposals that the rules have made, and feeds them back, until the rules make no more. */
  signPendingVotesAndProposals(turn: Turn): void {
    while (turn.casts.length > 0 || turn.proposes.length > 0) {
      // An input in this turn may have shown that this member must not vote.
      const mayVote = ({ epoch }: { epoch: number }) =>
        this.#deps.membership.epochInfoAt(epoch).votes
      turn.casts = turn.casts.filter(mayVote)
      turn.proposes = turn.proposes.filter(mayVote)
      this.#signProposals(turn)
      this.#signVotes(turn)
    }
  }

  #signVotes(turn: Turn): void {
    const [first] = turn.casts
    if (first === undefined) return
    const { epoch } = first
    // Batch only votes for the same coordinator. A member that receives a vote for an unknown slot requests the claim
    // and votes too.
    const gathererOf = ({ key, statement }: typeof first) => this.#deps.gathererOf(key, statement)
    const gatherer = gathererOf(first)
    const batch = turn.casts
      .filter((one) => one.epoch === epoch && gathererOf(one) === gatherer)
      .slice(0, batchVotesMax)
    const taken = new Set(batch)
    turn.casts = turn.casts.filter((one) => !taken.has(one))
    const { self, signer } = this.#ownIndexAndSigner(epoch)
    const { federationId } = this.#deps.membership
    const votes = batch.map(({ key, statement }) =>
      toVoteContent(statement, hexToBytes(key), epoch, federationId),
    )
    const number = this.#deps.numbers.allocateNextOwnNumber(epoch, self)
    const signed = signBatch(votes, self, number, signer)
    turn.hasVoted = true
    turn.sendToEach({ kind: 'batch', batch: signed.batch }, this.#deps.recipientsOf(votes))
    for (const [i, vote] of votes.entries()) {
      const proof = signed.proofs[i]
      const key = batch[i]?.key
      assert(proof !== undefined && key !== undefined, 'a batch proves all its votes')
      this.#sendPolka(key, this.#deps.polkaRecipientsOf(vote), turn)
      this.applyInputToSlot(key, { kind: 'votes', votes: [toKnownVote({ vote, proof })] }, turn)
    }
  }

  /**
   * Asks further members for their votes by sending them the slot's first claim and the polka behind its valid value.
   */
  requestMoreVotes(key: Hex, members: readonly NodeId[], turn: Turn): void {
    const [claim] = this.#slots.get(key)?.claims.values() ?? []
    if (claim === undefined) return
    turn.sendToEach({ kind: 'claim', claim, isDirect: true }, members)
    this.#sendPolka(key, members, turn)
  }

  #sendPolka(key: Hex, to: readonly NodeId[], turn: Turn): void {
    const slot = this.#slots.get(key)
    if (slot?.valid === undefined) return
    const value = hexToBytes(slot.valid.value)
    turn.sendToEach({ ...slot.valid, kind: 'polka', slot: slot.slot, value, isDirect: true }, to)
  }

  #signProposals(turn: Turn): void {
    const { federationId } = this.#deps.membership
    for (const { key, epoch, statement } of turn.proposes.splice(0)) {
      const { self, signer } = this.#ownIndexAndSigner(epoch)
      const { round, value, claim, polka } = statement
      const validRound = polka && { epoch: polka.epoch, round: polka.round }
      const signed = { federationId, epoch, slot: hexToBytes(key), round, validRound }
      const content = { ...signed, value: hexToBytes(value) }
      const proposal = markAsVerified(signProposal(content, self, signer))
      const prevotes = polka?.prevotes ?? []
      turn.queueSend({ kind: 'proposal', offer: { proposal, prevotes, claim } })
      this.applyInputToSlot(
        key,
        { kind: 'proposal', proposal: { round, value, validRound, proposal } },
        turn,
      )
    }
  }

  #ownIndexAndSigner(epoch: number) {
    const manifest = manifestAtEpoch(this.#deps.membership.chain, epoch)
    const self = this.#deps.membership.ownMemberIndexIn(manifest)
    const signer = this.#deps.membership.ownVotingSignerFor(manifest)
    assert(
      self !== undefined && signer !== undefined,
      'only a member with its voting key casts votes',
    )
    return { self, signer }
  }

  // ---------------------------------------------------------------- resending

  /** Rule 7, Send again: resends all open slots to a peer that has just connected. */
  resendAllTo(turn: Turn, to: NodeId): void {
    for (const slot of this.all) this.#resendSlot(slot, turn, to)
  }

  /**
   * Rule 7, Send again: rebroadcasts slots at the resend tick. Only slots that were open at an earlier tick are sent,
   * since most are decided long before. The number per tick is limited, or many open slots would flood the network.
   */
  resendOnTick(turn: Turn): void {
    for (const key of this.#resendQueue.splice(0, slotsPerTick)) {
      const slot = this.#slots.get(key)
      if (slot !== undefined) this.#resendSlot(slot, turn, undefined)
    }
    if (this.#resendQueue.length === 0) this.#resendQueue = [...this.#slots.keys()]
  }

  /** Rule 7, Send again: broadcasts one slot without waiting for the next tick. */
  rebroadcastSlotNow(key: Hex, turn: Turn): void {
    const slot = this.#slots.get(key)
    if (slot !== undefined) this.#resendSlot(slot, turn, undefined)
  }

  #resendSlot(slot: Slot, turn: Turn, to: NodeId | undefined): void {
    const { federationId } = this.#deps.membership
    for (const { value, member } of missingClaimRequests(slot)) {
      const voter = this.#deps.membership.nodeIdOfMember(member, slot.epoch)
      if (voter !== undefined && member !== this.#deps.membership.epochInfoAt(slot.epoch).self) {
        this.requestClaimFromPeer(slot.slot, value, voter, turn)
      }
    }
    const toResend = messagesToResend(slot, this.#buildStepContext(slot.epoch, turn))
    const votes = toResend.votes.map((vote) =>
      toProvenVote(vote, slot.slot, slot.epoch, federationId),
    )
    if (votes.length > 0) turn.queueSend({ kind: 'votes', votes }, to)
    for (const claim of toResend.claims) turn.queueSend({ kind: 'claim', claim }, to)
    const { polka, proposal } = toResend
    if (polka !== undefined) {
      const value = hexToBytes(polka.value)
      turn.queueSend({ ...polka, kind: 'polka', slot: slot.slot, value }, to)
    }
    if (proposal === undefined) return
    const { validRound } = proposal
    const isProved =
      validRound === undefined || (polka !== undefined && compareRounds(polka, validRound) === 0)
    // The valid value has changed since the proposal, so this node can no longer prove the proposal's valid round.
    if (!isProved) return
    const prevotes = validRound === undefined ? [] : (polka?.prevotes ?? [])
    const claim = slot.claims.get(proposal.value)
    turn.queueSend(
      { kind: 'proposal', offer: { proposal: proposal.proposal, prevotes, claim } },
      to,
    )
  }
}
