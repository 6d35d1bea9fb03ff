/**
 * Checks the promises of docs/protocol/README.md, and that of names.md about lookups, whenever a message is sent, a
 * write becomes durable, or a client gets an answer. The final state is checked in `final-state.ts`.
 */
import type { PeerMessage } from '../../cluster/messages.js'
import type { TurnWrites } from '../../cluster/ports.js'
import type { Hex, Slot } from '../../cluster/rules/slot.js'
import { bytesToHex } from '../../proto/basics/bytes.js'
import type { CloseContent, EpochClose } from '../../proto/decisions/epoch-close.js'
import type { Vote } from '../../proto/decisions/votes.js'
import { type CertifiedManifest, manifestSlotId } from '../../proto/members/manifest.js'
import type { Certificate } from '../../proto/names/certificate.js'
import { type AccountabilityChecker, createAccountabilityChecker } from './accountability.js'
import { type ClaimRegistry, createClaimRegistry } from './claim-registry.js'
import { type Decision, DecisionChecker } from './decisions.js'
import {
  createMembershipTracker,
  type MembershipAndFaultTracker,
  memberCountOf,
} from './member-census.js'
import { type CastVote, createVoteLedger, type VoteLedger } from './vote-ledger.js'
import type { VoucherIssuer } from './voucher-issuer.js'

export type PromiseName =
  | 'agreement'
  | 'validity'
  | 'termination'
  | 'durability'
  | 'accountability'
  | 'lookup'
  | 'membership'
  | 'recovery'
  /** The driver threw an error or gave up. That breaks no promise of the protocol, but is still a failure. */
  | 'no fault'

export interface BrokenPromise {
  readonly promise: PromiseName
  readonly sentence: string
}

export interface PromiseDeps {
  readonly genesis: CertifiedManifest
  readonly vouching: VoucherIssuer
  /** Returns the world's true time, as opposed to any member's clock. */
  readonly nowMs: () => number
  readonly onBroken: (broken: BrokenPromise) => void
  readonly onDecided: (slot: Hex, round: number, epoch: number) => void
  readonly onEpoch: (manifest: CertifiedManifest) => void
}

export interface PromiseChecker {
  readonly census: MembershipAndFaultTracker
  readonly registry: ClaimRegistry
  /** Returns the value that can be certified for a slot, whether or not a node has assembled the certificate. */
  decidedValueOf(slot: Hex): Hex | undefined
  /** All decisions by slot, each with its round. */
  readonly decisions: ReadonlyMap<Hex, Decision>
  /** Returns the highest sequence number of a name for which a client has seen a certificate. */
  highestSequenceSeenByClients(name: string): number | undefined
  /** The values of the certificates that clients have seen, by slot. */
  readonly seen: ReadonlyMap<Hex, Hex>
  reportBrokenPromise(promise: PromiseName, sentence: string): void
  /** Checks a message that an honest member sends. */
  checkSentMessage(member: Hex, message: PeerMessage): void
  /** Checks writes that have become durable on an honest member's disk. */
  checkDurableWrites(member: Hex, writes: TurnWrites): void
  checkCertificateSeenByClient(certificate: Certificate): void
}

export function createPromiseChecker(deps: PromiseDeps): PromiseChecker {
  return new WorldPromiseChecker(deps)
}

class WorldPromiseChecker implements PromiseChecker {
  readonly #deps: PromiseDeps
  readonly registry: ClaimRegistry
  readonly census: MembershipAndFaultTracker
  readonly seen = new Map<Hex, Hex>()
  readonly #sequences = new Map<string, number>()
  readonly #decisions: DecisionChecker
  readonly #ledger: VoteLedger
  readonly #accountability: AccountabilityChecker
  /** The nodes that have each slot's certificate on disk. */
  readonly #holders = new Map<Hex, Set<Hex>>()
  readonly #inspected = new Set<object>()

  constructor(deps: PromiseDeps) {
    this.#deps = deps
    const { genesis, vouching, nowMs, onDecided } = deps
    const registry = createClaimRegistry(nowMs)
    const decisions = new DecisionChecker({
      registry,
      manifestOf: (epoch) => this.census.manifest(epoch),
      vouching,
      quarantineMs: genesis.manifest.policy.quarantineMs,
      nowMs,
      onBroken: (promise, sentence) => this.reportBrokenPromise(promise, sentence),
      onDecided,
    })
    const census = createMembershipTracker(genesis, (epoch) => this.#ledger.recount(epoch))
    this.#ledger = createVoteLedger({
      census,
      onCertifiable: (...certifiable) => decisions.recordAndCheckDecision(...certifiable),
      onTwoVotes: (vote, earlier) =>
        this.reportBrokenPromise('accountability', describeDoubleVote(vote, earlier)),
      onLostEpoch: (epoch) => decisions.onLostEpoch(epoch),
    })
    this.#accountability = createAccountabilityChecker({
      census,
      ledger: this.#ledger,
      onBroken: (sentence) => this.reportBrokenPromise('accountability', sentence),
    })
    this.registry = registry
    this.census = census
    this.#decisions = decisions
  }

  reportBrokenPromise(promise: PromiseName, sentence: string): void {
    this.#deps.onBroken({ promise, sentence })
  }

  get decisions(): ReadonlyMap<Hex, Decision> {
    return this.#decisions.bySlot
  }

  decidedValueOf(slot: Hex): Hex | undefined {
    return this.#decisions.decidedValueOf(slot)
  }

  highestSequenceSeenByClients(name: string): number | undefined {
    return this.#sequences.get(name)
  }

  // ---------------------------------------------------------------- messages of honest members

  checkSentMessage(node: Hex, message: PeerMessage): void {
    if (this.#inspected.has(message)) return
    this.#inspected.add(message)
    switch (message.kind) {
      case 'batch':
        for (const vote of message.batch.votes) this.#recordVote(node, vote, message.batch.member)
        break
      case 'votes':
        for (const { vote, proof } of message.votes) this.#recordVote(node, vote, proof.member)
        break
      case 'proposal': {
        const { proposal } = message.offer
        const isOwn = this.census.memberOf(proposal.epoch, node) === proposal.member
        if (isOwn) this.#accountability.proposed(proposal)
        break
      }
      case 'closing':
        this.#checkEpochClose(node, message)
        break
      case 'evidence':
        this.#accountability.exposes(message.evidence)
        break
    }
  }

  #recordVote(node: Hex, vote: Vote, member: number): void {
    const cast = this.#asOwnVote(node, vote, member)
    if (cast === undefined) return
    this.#ledger.cast(cast)
    if (cast.phase === 'precommit') this.#accountability.precommitted(cast)
  }

  #asOwnVote(node: Hex, vote: Vote, member: number): CastVote | undefined {
    if (this.census.memberOf(vote.epoch, node) !== member) return undefined
    return {
      slot: bytesToHex(vote.slot),
      epoch: vote.epoch,
      round: vote.round,
      phase: vote.phase,
      value: vote.value && bytesToHex(vote.value),
      member,
    }
  }

  #checkEpochClose(
    node: Hex,
    { closing, cover }: { readonly closing: EpochClose; readonly cover?: CloseContent },
  ): void {
    const isOwn = this.census.memberOf(closing.epoch, node) === closing.member
    if (isOwn) this.#accountability.checkEpochClose(closing, cover)
  }

  // ---------------------------------------------------------------- durable writes

  checkDurableWrites(node: Hex, writes: TurnWrites): void {
    for (const manifest of writes.manifests) this.#recordStoredManifest(node, manifest)
    for (const slot of writes.slots) this.#recordStoredSlot(node, slot)
    for (const { certificate } of writes.certificates) {
      this.#recordStoredCertificate(node, certificate)
      this.#checkIsDecided(certificate)
    }
    for (const covered of writes.closings) this.#checkEpochClose(node, covered)
    for (const evidence of writes.evidence) this.#accountability.exposes(evidence)
  }

  #recordStoredManifest(node: Hex, manifest: CertifiedManifest): void {
    const { epoch, federationId, id } = manifest.manifest
    const slot = bytesToHex(manifestSlotId(federationId, epoch))
    const member = this.census.memberOf(epoch - 1, node)
    if (member !== undefined && manifest.precommits.some((one) => one.member === member)) {
      const round = { epoch: epoch - 1, round: manifest.round }
      this.#ledger.durable({ slot, value: bytesToHex(id), ...round, phase: 'precommit', member })
    }
    const isNew = this.census.manifest(epoch) === undefined
    if (!this.census.decided(manifest))
      this.reportBrokenPromise('agreement', `Epoch ${epoch} has two manifests.`)
    const known = this.decidedValueOf(slot)
    if (known === undefined || known !== bytesToHex(id)) {
      this.reportBrokenPromise(
        'agreement',
        `Manifest ${epoch} is stored, but its votes do not exist.`,
      )
    }
    if (isNew) this.#deps.onEpoch(manifest)
  }

  /**
   * Records a stored certificate. It may be the only record of the member's own precommit, if that was cast in the turn
   * that decided the slot.
   */
  #recordStoredCertificate(node: Hex, certificate: Certificate): void {
    const { epoch, round, registration, precommits } = certificate
    const key = bytesToHex(registration.slot)
    this.#holders.set(key, (this.#holders.get(key) ?? new Set()).add(node))
    const member = this.census.memberOf(epoch, node)
    if (member === undefined || !precommits.some((one) => one.member === member)) return
    const [slot, value] = [key, bytesToHex(registration.id)]
    this.#ledger.durable({ slot, value, epoch, round, phase: 'precommit', member })
  }

  #recordStoredSlot(node: Hex, { slot, key, epoch, votes, locked }: Slot): void {
    const self = this.census.memberOf(epoch, node)
    if (self === undefined || slot.length === 0) return
    for (const { member, round, phase, value } of votes) {
      if (member === self) this.#ledger.durable({ slot: key, epoch, round, phase, value, member })
    }
    // A member that precommits and then skips two rounds in one turn writes only the lock, so the lock counts as the
    // precommit.
    if (locked?.epoch === epoch) {
      const { round, value } = locked
      this.#ledger.durable({ slot: key, epoch, round, phase: 'precommit', value, member: self })
    }
  }

  // ---------------------------------------------------------------- answers to clients

  checkCertificateSeenByClient(certificate: Certificate): void {
    this.#checkIsDecided(certificate)
    const { registration, epoch, round } = certificate
    const [slot, value] = [bytesToHex(registration.slot), bytesToHex(registration.id)]
    const quorum = this.census.manifest(epoch)?.quorum ?? 0
    let left = this.#ledger.survivors(slot, epoch, round, value) | this.census.suspects(epoch)
    for (const node of this.#holders.get(slot) ?? []) {
      const member = this.census.memberOf(epoch, node)
      if (member !== undefined) left |= 1 << member
    }
    if (memberCountOf(left) < quorum) {
      this.reportBrokenPromise(
        'durability',
        `A client saw ${value.slice(0, 6)}; its votes would not survive a crash.`,
      )
    }
    this.seen.set(slot, value)
    const { name, sequence } = registration
    this.#sequences.set(name, Math.max(sequence, this.#sequences.get(name) ?? 0))
  }

  #checkIsDecided({ registration, epoch, round }: Certificate): void {
    const slot = bytesToHex(registration.slot)
    if (this.decidedValueOf(slot) === bytesToHex(registration.id)) return
    this.reportBrokenPromise(
      'agreement',
      `A certificate of slot ${slot.slice(0, 6)} in round ${epoch}/${round} has not the votes.`,
    )
  }
}

function describeDoubleVote(
  { slot, epoch, round, phase, value, member }: CastVote,
  earlier: Hex | undefined,
): string {
  return (
    `Honest member ${member} can be exposed: slot ${slot.slice(0, 6)}, ${phase} of round ` +
    `${epoch}/${round} for ${earlier?.slice(0, 6) ?? 'nil'} and for ${value?.slice(0, 6) ?? 'nil'}.`
  )
}
