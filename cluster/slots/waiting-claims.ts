/**
 * Buffers claims whose predecessor or voucher this node does not have yet. They are not refused, but retried when the
 * missing item arrives. See docs/protocol/names.md, "What members check".
 */
import { equalBytes } from '../../proto/basics/bytes.js'
import type { Registration } from '../../proto/names/registration.js'
import { waitingClaimSendersMax, waitingClaimsPerSenderMax } from '../limits.js'
import type { NodeId } from '../ports.js'
import type { Hex } from '../rules/slot.js'

interface WaitingClaim {
  /** The slot of the missing predecessor, or the id of the registration whose voucher is missing. */
  readonly missing: Hex
  readonly claim: Registration
}

export class WaitingClaims {
  readonly #bySender = new Map<NodeId, WaitingClaim[]>()

  add(from: NodeId, missing: Hex, claim: Registration): void {
    const waiting = this.#bySender.get(from) ?? []
    if (waiting.some((one) => equalBytes(one.claim.id, claim.id))) return
    this.#bySender.set(from, [...waiting, { missing, claim }].slice(-waitingClaimsPerSenderMax))
    if (this.#bySender.size <= waitingClaimSendersMax) return
    const [oldest] = this.#bySender.keys()
    if (oldest !== undefined) this.#bySender.delete(oldest)
  }

  /** Removes and returns the claims that were waiting for this predecessor or voucher. */
  takeClaimsWaitingFor(missing: Hex): Registration[] {
    const taken: Registration[] = []
    for (const [from, waiting] of this.#bySender) {
      const left = waiting.filter((one) => one.missing !== missing)
      if (left.length === waiting.length) continue
      taken.push(...waiting.filter((one) => !left.includes(one)).map(({ claim }) => claim))
      if (left.length === 0) this.#bySender.delete(from)
      else this.#bySender.set(from, left)
    }
    return taken
  }
}
