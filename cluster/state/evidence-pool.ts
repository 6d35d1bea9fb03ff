/**
 * Evidence against members: verified, kept once for each member and epoch, and sent on. docs/protocol/deciding.md,
 * "Evidence".
 */

import { bytesToHex, compareBytes } from '../../proto/basics/bytes.js'
import type { CertifiedList, Closing, Cover } from '../../proto/decisions/closing.js'
import { type Evidence, hiddenLock, verifyEvidence } from '../../proto/decisions/evidence.js'
import { compareRounds } from '../../proto/decisions/rounds.js'
import { refusedBy } from '../../proto/errors.js'
import { type Certificate, certifiedVote } from '../../proto/names/certificate.js'
import type { Signatures } from '../../proto/signatures/signatures.js'
import type { MemberStore, NodeId } from '../ports.js'
import type { Conflict } from '../rules/draft.js'
import type { Hex, Slot } from '../rules/slot.js'
import type { OwnMembership } from './own-membership.js'
import { provenVote } from './signed-votes.js'
import type { Turn } from './turn.js'

export class EvidencePool {
  readonly #membership: OwnMembership
  readonly #signatures: Signatures
  /** By member and epoch, one each. */
  readonly #kept = new Map<string, Evidence>()
  /** Node keys, hex: whoever is exposed stays so in later epochs. */
  readonly #exposed = new Set<Hex>()

  constructor(
    membership: OwnMembership,
    signatures: Signatures,
    store: Pick<MemberStore, 'evidence'>,
  ) {
    this.#membership = membership
    this.#signatures = signatures
    for (const evidence of store.evidence()) this.#isNew(evidence)
  }

  /** Members of the current epoch, by index, whatever the epoch in which they contradicted themselves. */
  get exposed(): number[] {
    if (this.#exposed.size === 0) return []
    const { members } = this.#membership.current
    return members.flatMap(({ nodeKey }, i) => (this.#exposed.has(bytesToHex(nodeKey)) ? [i] : []))
  }

  /** @throws RefusedError when it does not hold */
  #isNew(evidence: Evidence): boolean {
    const one = verifyEvidence(evidence, this.#membership.chain, this.#signatures)
    const key = `${one.epoch}/${one.member}`
    if (this.#kept.has(key)) return false
    this.#kept.set(key, evidence)
    this.#exposed.add(bytesToHex(one.nodeKey))
    return true
  }

  /** To a node that has just come into reach. */
  sendAll(turn: Turn, to: NodeId): void {
    for (const evidence of this.#kept.values()) turn.send({ kind: 'evidence', evidence }, to)
  }

  /** @throws RefusedError when it does not hold */
  take(evidence: Evidence, turn: Turn): void {
    if (!this.#isNew(evidence)) return
    turn.evidence.push(evidence)
    turn.send({ kind: 'evidence', evidence })
  }

  /** Found here. If it does not hold after all, nobody is exposed, and the member goes on. */
  #found(evidence: Evidence, turn: Turn): void {
    refusedBy(() => this.take(evidence, turn))
  }

  onConflict({ slot, epoch }: Slot, conflict: Conflict, turn: Turn): void {
    if (conflict.kind === 'proposals') {
      const { first, second } = conflict
      this.#found({ kind: 'proposals', first: first.proposal, second: second.proposal }, turn)
      return
    }
    const { federationId } = this.#membership
    const first = provenVote(conflict.first, slot, epoch, federationId)
    const second = provenVote(conflict.second, slot, epoch, federationId)
    this.#found({ kind: 'votes', first, second }, turn)
  }

  /**
   * A CLOSE that leaves out what its member precommitted: in a slot that is undecided here, or in one whose
   * certificate here carries its precommit. One is enough: each look at what the CLOSE covers may read from disk, and a
   * proof takes all of it.
   */
  onClosing(
    closing: Closing,
    cover: Cover,
    undecided: Iterable<Slot>,
    certificates: Iterable<Certificate>,
    turn: Turn,
  ): void {
    const covered = coveredBy(cover)
    const isExposed = () => this.#kept.has(`${closing.epoch}/${closing.member}`)
    for (const certificate of certificates) {
      const { registration, epoch, round, precommits } = certificate
      const proof = precommits.find(({ member }) => member === closing.member)
      if (epoch !== closing.epoch || proof === undefined) continue
      if (isExposed()) return
      if (covered(registration.slot, epoch, round)) continue
      const precommit = { vote: certifiedVote(certificate), proof }
      this.#found(hiddenLock(closing, cover, precommit), turn)
    }
    for (const { slot, epoch, votes } of undecided) {
      if (epoch !== closing.epoch) continue
      for (const vote of votes) {
        if (vote.member !== closing.member || vote.phase !== 'precommit') continue
        if (isExposed()) return
        if (vote.value === undefined || covered(slot, epoch, vote.round)) continue
        const precommit = provenVote(vote, slot, epoch, this.#membership.federationId)
        this.#found(hiddenLock(closing, cover, precommit), turn)
      }
    }
  }
}

/** Whether a CLOSE shows a certificate for a slot, or a lock of at least this round. */
function coveredBy(cover: Cover) {
  const locks = new Map(cover.locks.map((lock) => [bytesToHex(lock.registration.slot), lock]))
  return (slot: Uint8Array, epoch: number, round: number): boolean => {
    const lock = locks.get(bytesToHex(slot))
    const isLocked = lock !== undefined && compareRounds(lock, { epoch, round }) >= 0
    return isLocked || isNamed(cover.certified, slot)
  }
}

/** @param certified by rising slot */
function isNamed(certified: CertifiedList, slot: Uint8Array): boolean {
  let [from, to] = [0, certified.length]
  while (from < to) {
    const middle = Math.floor((from + to) / 2)
    const [pair] = certified.slice(middle, middle + 1)
    const order = pair === undefined ? 1 : compareBytes(pair.slot, slot)
    if (order === 0) return true
    if (order < 0) from = middle + 1
    else to = middle
  }
  return false
}
