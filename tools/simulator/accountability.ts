/**
 * Checks that no honest member can be exposed as faulty: by two conflicting proposals or CLOSEs, by a CLOSE that hides
 * a precommit, or by evidence against it. See docs/protocol/deciding.md, "Evidence".
 */
import type { Hex } from '../../cluster/rules/slot.js'
import { bytesToHex } from '../../proto/basics/bytes.js'
import type { CloseContent, EpochClose } from '../../proto/decisions/epoch-close.js'
import { type Evidence, verifyEvidence } from '../../proto/decisions/evidence.js'
import type { Proposal } from '../../proto/decisions/proposal.js'
import { manifestSlotId } from '../../proto/members/manifest.js'
import type { MembershipAndFaultTracker } from './member-census.js'
import { simulatedSignatures } from './signatures.js'
import type { CastVote, VoteLedger } from './vote-ledger.js'

export interface ConductDeps {
  readonly census: MembershipAndFaultTracker
  readonly ledger: Pick<VoteLedger, 'precommits'>
  /** Called with the reason when accountability is violated. */
  readonly onBroken: (reason: string) => void
}

/** Receives the statements that honest members send and store, and checks them. */
export interface AccountabilityChecker {
  precommitted(vote: CastVote): void
  proposed(proposal: Proposal): void
  /**
   * Checks a member's own CLOSE.
   * @param cover The content of the CLOSE, or undefined if the CLOSE was sent without it.
   */
  checkEpochClose(closing: EpochClose, cover: CloseContent | undefined): void
  exposes(evidence: Evidence): void
}

export function createAccountabilityChecker({
  census,
  ledger,
  onBroken,
}: ConductDeps): AccountabilityChecker {
  const closings = new Map<string, { readonly closing: EpochClose; readonly cover: CloseContent }>()
  const proposals = new Map<string, Hex>()

  /**
   * Checks that an epoch is closed only once, and that the CLOSE has a certificate or lock for each slot that the
   * member precommitted.
   */
  function checkEpochClose(closing: EpochClose, cover: CloseContent | undefined): void {
    const { epoch, member } = closing
    const key = `${epoch} ${member}`
    const earlier = closings.get(key)?.closing
    if (earlier !== undefined) {
      if (bytesToHex(earlier.bytes) !== bytesToHex(closing.bytes)) {
        onBroken(`Honest member ${member} can be exposed: it closes ${epoch} twice.`)
      }
      return
    }
    if (cover === undefined) return
    closings.set(key, { closing, cover })
    for (const [slot, round] of ledger.precommits(epoch, member)) {
      checkPrecommitIsInClose(slot, round, closing, cover)
    }
  }

  function checkPrecommitIsInClose(
    slot: Hex,
    round: number,
    closing: EpochClose,
    cover: CloseContent,
  ): void {
    const { epoch, member, federationId } = closing
    if (slot === bytesToHex(manifestSlotId(federationId, epoch + 1))) return
    if ([...cover.certified].some((one) => bytesToHex(one.slot) === slot)) return
    const lock = cover.locks.find((one) => bytesToHex(one.registration.slot) === slot)
    if (lock !== undefined && lock.epoch === epoch && lock.round >= round) return
    onBroken(
      `Honest member ${member} can be exposed: its CLOSE(${epoch}) hides its precommit of round ` +
        `${round} in slot ${slot.slice(0, 6)}.`,
    )
  }

  return {
    precommitted({ slot, epoch, round, value, member }) {
      const closing = closings.get(`${epoch} ${member}`)
      if (closing === undefined || value === undefined) return
      checkPrecommitIsInClose(slot, round, closing.closing, closing.cover)
    },
    proposed({ slot, epoch, round, member, bytes }) {
      const key = `${bytesToHex(slot)} ${epoch} ${round} ${member}`
      const earlier = proposals.get(key)
      proposals.set(key, bytesToHex(bytes))
      if (earlier === undefined || earlier === bytesToHex(bytes)) return
      onBroken(`Honest member ${member} can be exposed: two proposals for ${epoch}/${round}.`)
    },
    checkEpochClose,
    exposes(evidence) {
      const { nodeKey, epoch, kind } = verifyEvidence(evidence, census.chain, simulatedSignatures)
      if (census.isFaulty(bytesToHex(nodeKey))) return
      onBroken(`Evidence (${kind}, epoch ${epoch}) exposes an honest member.`)
    },
  }
}
