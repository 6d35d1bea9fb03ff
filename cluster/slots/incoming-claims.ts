/** Handles incoming claims: those that owners submit to this node and wait on, and those that peers send. */
import { bytesToHex } from '../../proto/basics/bytes.js'
import { catchRefusal } from '../../proto/errors.js'
import type { Voucher } from '../../proto/members/voucher.js'
import { slotIdOfClaim } from '../../proto/names/claim.js'
import type { MessageOf } from '../messages.js'
import type { ClaimOutcome, NodeId } from '../ports.js'
import { type Hex, type ValidClaim, valueOfClaim } from '../rules/slot.js'
import type { CertifiedNames } from '../state/certified-names.js'
import type { OwnMembership } from '../state/own-membership.js'
import type { Turn } from '../state/turn.js'
import type { Vouchers } from '../state/vouchers.js'
import type { OpenSlots } from './open-slots.js'
import type { SlotMessages } from './slot-messages.js'
import type { VoteRecipients } from './vote-recipients.js'
import type { WaitingOwners } from './waiting-owners.js'

export interface IncomingClaimsDeps {
  readonly membership: OwnMembership
  readonly certified: CertifiedNames
  readonly vouchers: Vouchers
  readonly openSlots: OpenSlots
  readonly slotMessages: SlotMessages
  readonly voteRecipients: VoteRecipients
  readonly waitingOwners: WaitingOwners
}

export class IncomingClaims {
  readonly #deps: IncomingClaimsDeps

  constructor(deps: IncomingClaimsDeps) {
    this.#deps = deps
  }

  /** Handles a claim that an owner submitted to this node, and calls `answer` once its outcome is known. */
  submitOwnerClaim(
    claim: ValidClaim,
    answer: (answer: ClaimOutcome) => void,
    voucher: Voucher | undefined,
    turn: Turn,
  ): void {
    const { membership, openSlots, voteRecipients, waitingOwners, vouchers } = this.#deps
    const slot = slotIdOfClaim(claim)
    const key = bytesToHex(slot)
    const value = valueOfClaim(claim)
    const decided = this.#outcomeIfDecided(slot, value, turn)
    if (decided !== undefined) {
      turn.afterDurable.push(() => answer(decided))
      return
    }
    const voucherRefusal =
      voucher &&
      catchRefusal(() => {
        vouchers.verifyAndStoreIfNew(voucher, turn)
        vouchers.expectNumberUsedOnce(voucher)
      })
    if (voucherRefusal !== undefined) {
      turn.afterDurable.push(() => answer({ outcome: 'refused', refusal: voucherRefusal }))
      return
    }
    const refusal = catchRefusal(() => {
      const open = openSlots.get(key)
      // Register the owner before adding the claim, because the slot may be decided within this turn.
      waitingOwners.add(key, { value, answer })
      if (open !== undefined && !openSlots.acceptsRivalClaim(open, claim, turn)) {
        this.#broadcastIfCoordinatorDiffers(key, membership.nodeId, turn)
        return
      }
      openSlots.openSlotOrAddClaim(claim, turn)
      const isFirst = open === undefined && claim.kind === 'registration'
      const recipients = isFirst ? voteRecipients.coordinateAndPickRecipients(slot) : undefined
      turn.sendToEach({ kind: 'claim', claim, isDirect: recipients !== undefined }, recipients)
    })
    if (refusal !== undefined) waitingOwners.refuseAllOnceDurable(key, refusal, turn)
  }

  /**
   * Broadcasts a slot if an owner has also asked a member other than its coordinator, since the coordinator may be
   * unresponsive.
   */
  #broadcastIfCoordinatorDiffers(key: Hex, asked: NodeId, turn: Turn): void {
    const { openSlots, voteRecipients } = this.#deps
    if (voteRecipients.forgetIfCoordinatorDiffers(key, asked))
      openSlots.rebroadcastSlotNow(key, turn)
  }

  #outcomeIfDecided(slot: Uint8Array, value: Hex, turn: Turn): ClaimOutcome | undefined {
    const { certified } = this.#deps
    const certificate = certified.certificateOfSlot(slot, turn)?.certificate
    if (certificate !== undefined) {
      const won = bytesToHex(certificate.registration.id) === value
      return { outcome: won ? 'certified' : 'taken', certificate }
    }
    const manifest = certified.manifestAt(slot)
    if (manifest === undefined) return undefined
    return { outcome: 'decided', manifest, won: bytesToHex(manifest.manifest.id) === value }
  }

  /**
   * Handles a claim from a peer.
   * @throws RefusedError
   */
  onPeerClaim({ claim, isDirect = false }: MessageOf<'claim'>, from: NodeId, turn: Turn): void {
    const { openSlots, slotMessages, voteRecipients } = this.#deps
    const slot = slotIdOfClaim(claim)
    const key = bytesToHex(slot)
    const open = openSlots.get(key)
    const [first] = open?.claims.keys() ?? []
    if (first !== undefined && first !== valueOfClaim(claim) && voteRecipients.untrackSlot(key)) {
      openSlots.rebroadcastSlotNow(key, turn)
    }
    if (isDirect) this.#broadcastIfCoordinatorDiffers(key, from, turn)
    // If a vote has already referenced the claim, it may have been sent to any node, not only to the first quorum.
    const isFirst = open === undefined && !openSlots.hasBufferedVotes(key)
    slotMessages.onClaim(claim, from, turn)
    const isNew = isFirst && openSlots.get(key) !== undefined
    if (isNew && isDirect && claim.kind === 'registration')
      voteRecipients.trackPeerCoordinatedSlot(slot, from)
  }
}
