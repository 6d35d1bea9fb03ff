/**
 * Checks agreement and validity for every value that could be certified, whether or not the certificate has been
 * assembled: each slot has at most one such value, and it is valid. See docs/protocol/README.md.
 */
import type { Hex } from '../../cluster/rules/slot.js'
import { bytesToHex, equalBytes } from '../../proto/basics/bytes.js'
import type { Manifest } from '../../proto/members/manifest.js'
import { nameSlotId, type Registration } from '../../proto/names/registration.js'
import type { ClaimRegistry } from './claim-registry.js'
import type { VoucherIssuer } from './voucher-issuer.js'

export interface Decision {
  readonly value: Hex
  readonly epoch: number
  readonly round: number
}

export interface DecisionsDeps {
  readonly registry: ClaimRegistry
  readonly quarantineMs: number
  readonly manifestOf: (epoch: number) => Manifest | undefined
  readonly vouching: VoucherIssuer
  /** Returns the world's true time, as opposed to any member's clock. */
  readonly nowMs: () => number
  readonly onBroken: (promise: 'agreement' | 'validity', reason: string) => void
  readonly onDecided: (slot: Hex, round: number, epoch: number) => void
}

/** Whether a claim returns a name to its most recent owner. */
export function isReturningOwner(
  { previous, ownerKey }: Registration,
  registry: Pick<ClaimRegistry, 'claim'>,
): boolean {
  const before = previous && registry.claim(bytesToHex(previous))
  return before?.kind === 'registration' && equalBytes(before.registration.ownerKey, ownerKey)
}

/** The highest rate of a member's clock, relative to the world's true time. */
const clockRateMax = 1.03

export class DecisionChecker {
  readonly #deps: DecisionsDeps
  readonly #bySlot = new Map<Hex, Decision>()
  /** The decided registration for each voucher number and epoch. */
  readonly #vouchedFor = new Map<string, Hex>()

  constructor(deps: DecisionsDeps) {
    this.#deps = deps
  }

  get bySlot(): ReadonlyMap<Hex, Decision> {
    return this.#bySlot
  }

  decidedValueOf(slot: Hex): Hex | undefined {
    return this.#bySlot.get(slot)?.value
  }

  recordAndCheckDecision(slot: Hex, value: Hex, epoch: number, round: number): void {
    const { registry, onBroken, onDecided } = this.#deps
    const known = this.#bySlot.get(slot)
    if (known !== undefined) {
      if (known.value === value) return
      onBroken(
        'agreement',
        `Slot ${slot.slice(0, 6)}: ${value.slice(0, 6)} can be certified in round ${epoch}/${round}, ` +
          `and ${known.value.slice(0, 6)} in ${known.epoch}/${known.round}.`,
      )
      return
    }
    this.#bySlot.set(slot, { value, epoch, round })
    const fault = registry.fault(slot, value, (one) => this.decidedValueOf(one))
    if (fault !== undefined) {
      onBroken(
        'validity',
        `${value.slice(0, 6)} of slot ${slot.slice(0, 6)} is certified: ${fault}.`,
      )
    }
    this.#checkQuarantine(slot, value)
    this.#checkVoucher(value, epoch)
    onDecided(slot, round, epoch)
  }

  /**
   * Checks that a retired name does not go to a different owner before its quarantine is over. No later policy shortens
   * the quarantine.
   */
  #checkQuarantine(slot: Hex, value: Hex): void {
    const { registry, quarantineMs, nowMs, onBroken } = this.#deps
    const claim = registry.claim(value)
    if (claim?.kind !== 'registration' || claim.registration.action !== 'claim') return
    const { federationId, name, sequence, ownerKey } = claim.registration
    if (sequence === 0) return
    const retiredSlot = bytesToHex(nameSlotId(federationId, name, sequence - 1))
    const retirement = this.decidedValueOf(retiredSlot) ?? ''
    const retired = registry.claim(retirement)
    if (retired?.kind !== 'registration') return
    if (equalBytes(retired.registration.ownerKey, ownerKey)) return
    // Measure from when the retirement was created. Members count from the turn that decided it, which on a slow disk
    // may finish much later.
    const passedMs = nowMs() - registry.madeAtMs(retirement)
    // Allow one millisecond for rounding, since members' clocks show whole milliseconds.
    if (passedMs >= (quarantineMs - 1) / clockRateMax) return
    const after = `${Math.round(passedMs)} of ${quarantineMs} ms after it was given up`
    onBroken('validity', `Slot ${slot.slice(0, 6)}: ${name} goes to somebody else ${after}.`)
  }

  /**
   * Checks that an owner's first registration of a name has a member's voucher, if names were by invitation in every
   * epoch that could vote on it. Also checks that no voucher number yields two names within one epoch.
   */
  #checkVoucher(value: Hex, epoch: number): void {
    const { registry, manifestOf, vouching, onBroken } = this.#deps
    const claim = registry.claim(value)
    if (claim?.kind !== 'registration' || claim.registration.action !== 'claim') return
    if (isReturningOwner(claim.registration, registry)) return
    for (let one = claim.registration.epoch; one <= epoch; one++) {
      if (manifestOf(one)?.policy.isByInvitation !== true) return
    }
    const number = vouching.numberOf(value)
    const what = `${value.slice(0, 6)}, the first registration of an owner, is certified`
    if (number === undefined) {
      onBroken('validity', `${what}: it has no valid voucher.`)
      return
    }
    // Skip a registration of an earlier epoch: members may have locked it there without knowing of the other use of the
    // number.
    if (claim.registration.epoch !== epoch) return
    const key = `${number} in epoch ${epoch}`
    const before = this.#vouchedFor.get(key)
    if (before === undefined) this.#vouchedFor.set(key, value)
    else onBroken('validity', `${what} by number ${key}, as ${before.slice(0, 6)} is.`)
  }

  /**
   * Handles an epoch of which q voting keys are compromised. Any claim of that epoch or an earlier one can then be
   * certified.
   */
  onLostEpoch(epoch: number): void {
    const { registry } = this.#deps
    for (const slot of registry.slots()) {
      const decision = this.#bySlot.get(slot)
      if (decision === undefined) continue
      const rival = registry.rivals(slot).find((value) => value !== decision.value)
      const claim = rival === undefined ? undefined : registry.claim(rival)
      if (rival === undefined || claim?.kind !== 'registration') continue
      if (claim.registration.epoch <= epoch) this.recordAndCheckDecision(slot, rival, epoch, 0)
    }
  }
}
