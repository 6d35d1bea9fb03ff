/**
 * Verifies evidence that a member has contradicted itself, keeps one piece per member and epoch, and forwards it. See
 * docs/protocol/deciding.md, "Evidence".
 */

import { bytesToHex } from '../../proto/basics/bytes.js'
import type { CloseContent, EpochClose } from '../../proto/decisions/epoch-close.js'
import {
  buildHiddenLockEvidence,
  type Evidence,
  verifyEvidence,
} from '../../proto/decisions/evidence.js'
import { compareRounds } from '../../proto/decisions/rounds.js'
import { catchRefusal } from '../../proto/errors.js'
import { type Certificate, precommitVoteOf } from '../../proto/names/certificate.js'
import type { SignatureVerifier } from '../../proto/signatures/signatures.js'
import { CertifiedListIndex } from '../epochs/certified-list-index.js'
import type { MemberStore, NodeId } from '../ports.js'
import type { Equivocation } from '../rules/mutable-slot.js'
import type { Hex, Slot } from '../rules/slot.js'
import type { OwnMembership } from './own-membership.js'
import { toProvenVote } from './signed-votes.js'
import type { Turn } from './turn.js'

export class EvidencePool {
  readonly #membership: OwnMembership
  readonly #signatures: SignatureVerifier
  /** The kept evidence by `epoch/member`. */
  readonly #kept = new Map<string, Evidence>()
  /** The hex node keys of the members against which there is evidence. They stay exposed in later epochs. */
  readonly #exposed = new Set<Hex>()

  constructor(
    membership: OwnMembership,
    signatures: SignatureVerifier,
    store: Pick<MemberStore, 'evidence'>,
  ) {
    this.#membership = membership
    this.#signatures = signatures
    for (const evidence of store.evidence()) this.#addIfNew(evidence)
  }

  /** The indexes of the current members that have contradicted themselves, in whichever epoch. */
  get exposed(): number[] {
    if (this.#exposed.size === 0) return []
    const { members } = this.#membership.current
    return members.flatMap(({ nodeKey }, i) => (this.#exposed.has(bytesToHex(nodeKey)) ? [i] : []))
  }

  /**
   * Verifies evidence, and keeps it if it is the first for its member and epoch.
   * @returns Whether it was kept.
   * @throws RefusedError if the evidence is invalid.
   */
  #addIfNew(evidence: Evidence): boolean {
    const one = verifyEvidence(evidence, this.#membership.chain, this.#signatures)
    const key = `${one.epoch}/${one.member}`
    if (this.#kept.has(key)) return false
    this.#kept.set(key, evidence)
    this.#exposed.add(bytesToHex(one.nodeKey))
    return true
  }

  /** Sends all evidence to a peer that has just connected. */
  sendAll(turn: Turn, to: NodeId): void {
    for (const evidence of this.#kept.values()) turn.queueSend({ kind: 'evidence', evidence }, to)
  }

  /**
   * Verifies evidence, and stores and broadcasts it if it is new.
   * @throws RefusedError if the evidence is invalid.
   */
  verifyStoreAndBroadcast(evidence: Evidence, turn: Turn): void {
    if (!this.#addIfNew(evidence)) return
    turn.evidence.push(evidence)
    turn.queueSend({ kind: 'evidence', evidence })
  }

  /**
   * Adds evidence that this node found itself. If it turns out to be invalid, no member is exposed and the node
   * continues.
   */
  #addOwnFinding(evidence: Evidence, turn: Turn): void {
    catchRefusal(() => this.verifyStoreAndBroadcast(evidence, turn))
  }

  recordEquivocation({ slot, epoch }: Slot, conflict: Equivocation, turn: Turn): void {
    if (conflict.kind === 'proposals') {
      const { first, second } = conflict
      this.#addOwnFinding(
        { kind: 'proposals', first: first.proposal, second: second.proposal },
        turn,
      )
      return
    }
    const { federationId } = this.#membership
    const first = toProvenVote(conflict.first, slot, epoch, federationId)
    const second = toProvenVote(conflict.second, slot, epoch, federationId)
    this.#addOwnFinding({ kind: 'votes', first, second }, turn)
  }

  /**
   * Searches for a precommit that an epoch close hides: one by its signer, in a slot that is undecided on this node or
   * in one of the given certificates. The search stops at the first, because each lookup in the content may read from
   * disk, and building a proof reads all of it.
   */
  findHiddenLock(
    closing: EpochClose,
    cover: CloseContent,
    undecided: Iterable<Slot>,
    certificates: Iterable<Certificate>,
    turn: Turn,
  ): void {
    const covered = createCertifiedOrLockedTest(cover)
    const isExposed = () => this.#kept.has(`${closing.epoch}/${closing.member}`)
    for (const certificate of certificates) {
      const { registration, epoch, round, precommits } = certificate
      const proof = precommits.find(({ member }) => member === closing.member)
      if (epoch !== closing.epoch || proof === undefined) continue
      if (isExposed()) return
      if (covered(registration.slot, epoch, round)) continue
      const precommit = { vote: precommitVoteOf(certificate), proof }
      this.#addOwnFinding(buildHiddenLockEvidence(closing, cover, precommit), turn)
    }
    for (const { slot, epoch, votes } of undecided) {
      if (epoch !== closing.epoch) continue
      for (const vote of votes) {
        if (vote.member !== closing.member || vote.phase !== 'precommit') continue
        if (isExposed()) return
        if (vote.value === undefined || covered(slot, epoch, vote.round)) continue
        const precommit = toProvenVote(vote, slot, epoch, this.#membership.federationId)
        this.#addOwnFinding(buildHiddenLockEvidence(closing, cover, precommit), turn)
      }
    }
  }
}

/** Returns a test for whether an epoch close lists a certificate for a slot, or a lock of at least the given round. */
function createCertifiedOrLockedTest(cover: CloseContent) {
  const locks = new Map(cover.locks.map((lock) => [bytesToHex(lock.registration.slot), lock]))
  const certified = new CertifiedListIndex(cover.certified)
  return (slot: Uint8Array, epoch: number, round: number): boolean => {
    const lock = locks.get(bytesToHex(slot))
    const isLocked = lock !== undefined && compareRounds(lock, { epoch, round }) >= 0
    return isLocked || certified.idOf(slot) !== undefined
  }
}
