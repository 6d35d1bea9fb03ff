/**
 * Records every claim that the owners and operators of a world have made, and checks whether one may follow another. It
 * is written independently of the production rules, which it checks. See docs/protocol/names.md, "What members check".
 */
import type { Hex } from '../../cluster/rules/slot.js'
import { bytesToHex, equalBytes } from '../../proto/basics/bytes.js'
import { type Claim, claimId, slotIdOfClaim } from '../../proto/names/claim.js'
import { nameSlotId, type Registration } from '../../proto/names/registration.js'

export interface ClaimRegistry {
  add(claim: Claim): void
  claim(value: Hex): Claim | undefined
  /** Returns the world's time at which the claim was first made. */
  madeAtMs(value: Hex): number
  /** Returns the values of all claims for a slot. */
  rivals(slot: Hex): readonly Hex[]
  slots(): Iterable<Hex>
  /**
   * Returns the reason why this value must not be certified, or undefined if it is valid.
   * @param decided Returns the value that is certified for a slot.
   */
  fault(slot: Hex, value: Hex, decided: (slot: Hex) => Hex | undefined): string | undefined
}

export function createClaimRegistry(nowMs: () => number): ClaimRegistry {
  const claims = new Map<Hex, Claim>()
  const times = new Map<Hex, number>()
  const bySlot = new Map<Hex, Hex[]>()

  function whySuccessionIsInvalid(
    registration: Registration,
    before: Registration,
  ): string | undefined {
    if (before.action === 'retire') {
      return registration.action === 'claim' ? undefined : 'only a claim follows a retirement'
    }
    if (registration.action === 'claim') return 'the name is in use'
    if (registration.action === 'rotate') return undefined
    return equalBytes(registration.ownerKey, before.ownerKey) ? undefined : 'it is of another owner'
  }

  return {
    add(claim) {
      const value = bytesToHex(claimId(claim))
      if (claims.has(value)) return
      const slot = bytesToHex(slotIdOfClaim(claim))
      claims.set(value, claim)
      times.set(value, nowMs())
      bySlot.set(slot, [...(bySlot.get(slot) ?? []), value])
    },
    claim: (value) => claims.get(value),
    madeAtMs: (value) => times.get(value) ?? 0,
    rivals: (slot) => bySlot.get(slot) ?? [],
    slots: () => bySlot.keys(),
    fault(slot, value, decided) {
      const claim = claims.get(value)
      if (claim === undefined) return 'nobody has claimed it'
      if (bytesToHex(slotIdOfClaim(claim)) !== slot) return 'it was claimed for another slot'
      if (claim.kind === 'manifest' || claim.registration.sequence === 0) return undefined
      const { federationId, name, sequence, previous } = claim.registration
      const before = decided(bytesToHex(nameSlotId(federationId, name, sequence - 1)))
      if (before === undefined || previous === undefined || bytesToHex(previous) !== before) {
        return 'it supersedes nothing that was certified'
      }
      const superseded = claims.get(before)
      if (superseded?.kind !== 'registration') return 'what it supersedes was claimed by nobody'
      return whySuccessionIsInvalid(claim.registration, superseded.registration)
    },
  }
}
