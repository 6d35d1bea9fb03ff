/**
 * Records what a chaos run must not lose: the registrations that any node has certified, and the messages that were
 * sent.
 */

/** A decided registration. */
export interface DecidedRegistration {
  readonly name: string
  readonly sequence: number
  /** The registration's id, in hex. */
  readonly id: string
}

export interface LedgerMessage {
  readonly from: string
  readonly to: string
  /** The text, which is unique within a run. */
  readonly text: string
}

export interface LedgerCheckResult {
  readonly passed: number
  /** One readable sentence for each failed check. */
  readonly faults: readonly string[]
}

export class ChaosLedger {
  /** The ids of decided registrations, by name and sequence number. */
  readonly #decided = new Map<string, string>()
  readonly #contradictions = new Set<string>()
  readonly #sent: LedgerMessage[] = []
  readonly #receivedCounts = new Map<string, number>()

  get decided(): number {
    return this.#decided.size
  }

  get said(): number {
    return this.#sent.length
  }

  /** The number of sent messages that have not arrived yet. */
  get underway(): number {
    return this.#sent.filter((one) => !this.#receivedCounts.has(keyOf(one))).length
  }

  recordDecided({ name, sequence, id }: DecidedRegistration): void {
    const slot = `${name}, change ${sequence}`
    const known = this.#decided.get(slot)
    if (known === undefined) this.#decided.set(slot, id)
    else if (known !== id) this.#contradictions.add(slot)
  }

  recordSent(message: LedgerMessage): void {
    this.#sent.push(message)
  }

  recordReceived(message: LedgerMessage): void {
    this.#receivedCounts.set(keyOf(message), (this.#receivedCounts.get(keyOf(message)) ?? 0) + 1)
  }

  /**
   * Checks that no name has two owners, that every node has every name, and that every message arrived exactly once.
   * @param stores the registrations that each node has at the end, by node name
   */
  checkNamesAndDeliveries(
    stores: ReadonlyMap<string, readonly DecidedRegistration[]>,
  ): LedgerCheckResult {
    const faults: string[] = [...this.#contradictions].map((slot) => `Two owners: ${slot}.`)
    for (const [node, all] of stores) {
      const stored = new Map(all.map((one) => [`${one.name}, change ${one.sequence}`, one.id]))
      for (const [slot, id] of this.#decided) {
        if (stored.get(slot) !== id) faults.push(`${node} has lost a name: ${slot}.`)
      }
    }
    for (const message of this.#sent) {
      const times = this.#receivedCounts.get(keyOf(message)) ?? 0
      const { from, to, text } = message
      if (times !== 1) faults.push(`${to} got '${text}' of ${from} ${times} times.`)
    }
    const checks = stores.size * this.#decided.size + this.#sent.length
    return { passed: Math.max(0, checks - faults.length), faults }
  }
}

const keyOf = ({ from, to, text }: LedgerMessage): string => JSON.stringify([from, to, text])
