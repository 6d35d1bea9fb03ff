/** Holds verified certificates until their predecessors have arrived. Certificates arrive in any order. */
import { bytesToHex, equalBytes } from '../../proto/basics/bytes.js'
import type { Certificate } from '../../proto/names/certificate.js'
import { nameSlotId, type Registration } from '../../proto/names/registration.js'
import { predecessorsAskedMax, waitingSuccessorsMax } from '../limits.js'
import type { NodeId } from '../ports.js'
import type { Hex } from '../rules/slot.js'

export interface ReceivedCertificate {
  readonly certificate: Certificate
  readonly from: NodeId
  /** The time at which the sender first stored the certificate, by its own clock. */
  readonly storedAtMs?: number | undefined
  readonly encoded?: Uint8Array | undefined
}

export class WaitingSuccessors {
  /** The waiting certificates by the slot of their predecessor, oldest first. */
  readonly #waiting = new Map<Hex, ReceivedCertificate>()

  /**
   * Adds a certificate, and evicts the oldest if necessary. A history is fetched backwards, so one that exceeds the limit
   * loses its end, which the next comparison fetches again.
   */
  add(received: ReceivedCertificate): void {
    this.#waiting.set(bytesToHex(slotBefore(received.certificate.registration)), received)
    const [oldest] = this.#waiting.keys()
    if (oldest !== undefined && this.#waiting.size > waitingSuccessorsMax)
      this.#waiting.delete(oldest)
  }

  /** Whether a waiting certificate names this registration as its predecessor, and thereby vouches for it. */
  isPredecessor({ slot, id }: Registration): boolean {
    const previous = this.#waiting.get(bytesToHex(slot))?.certificate.registration.previous
    return previous !== undefined && equalBytes(previous, id)
  }

  takeSuccessorOf({ slot }: Registration): ReceivedCertificate | undefined {
    if (this.#waiting.size === 0) return undefined
    const key = bytesToHex(slot)
    const successor = this.#waiting.get(key)
    this.#waiting.delete(key)
    return successor
  }

  clear(): void {
    this.#waiting.clear()
  }
}

/** Returns the slot of an earlier registration of the same name. */
export function slotBefore({ federationId, name, sequence }: Registration, steps = 1): Uint8Array {
  return nameSlotId(federationId, name, sequence - steps)
}

/**
 * Returns the slots of the next few missing predecessors, the nearest first.
 * @param storedSequence The sequence number of the name's newest stored certificate, or -1.
 */
export function missingSlotsBefore(
  registration: Registration,
  storedSequence: number,
): Uint8Array[] {
  const missing = Math.max(1, registration.sequence - storedSequence - 1)
  const length = Math.min(missing, predecessorsAskedMax)
  return Array.from({ length }, (_, i) => slotBefore(registration, i + 1))
}
