/**
 * Records what a chaos run must not lose: the registrations that any node has certified, and the messages that were
 * sent.
 */

/** A decided registration. */
export interface Decided {
  readonly name: string
  readonly sequence: number
  /** The registration's id, in hex. */
  readonly id: string
}

export interface Said {
  readonly from: string
  readonly to: string
  /** The text, which is unique within a run. */
  readonly text: string
}

export interface Judgement {
  readonly passed: number
  /** One readable sentence for each failed check. */
  readonly faults: readonly string[]
}

export class Ledger {
  /** The ids of decided registrations, by name and sequence number. */
  readonly #decided = new Map<string, string>()
  readonly #contradictions = new Set<string>()
  readonly #said: Said[] = []
  readonly #heard = new Map<string, number>()

  get decided(): number {
    return this.#decided.size
  }

  get said(): number {
    return this.#said.length
  }

  /** The number of sent messages that have not arrived yet. */
  get underway(): number {
    return this.#said.filter((one) => !this.#heard.has(keyOf(one))).length
  }

  noteDecided({ name, sequence, id }: Decided): void {
    const place = `${name}, change ${sequence}`
    const known = this.#decided.get(place)
    if (known === undefined) this.#decided.set(place, id)
    else if (known !== id) this.#contradictions.add(place)
  }

  noteSaid(said: Said): void {
    this.#said.push(said)
  }

  noteHeard(said: Said): void {
    this.#heard.set(keyOf(said), (this.#heard.get(keyOf(said)) ?? 0) + 1)
  }

  /**
   * Checks that no name has two owners, that every node has every name, and that every message arrived exactly once.
   * @param stores the registrations that each node has at the end, by node name
   */
  judge(stores: ReadonlyMap<string, readonly Decided[]>): Judgement {
    const faults: string[] = [...this.#contradictions].map((place) => `Two owners: ${place}.`)
    for (const [node, all] of stores) {
      const there = new Map(all.map((one) => [`${one.name}, change ${one.sequence}`, one.id]))
      for (const [place, id] of this.#decided) {
        if (there.get(place) !== id) faults.push(`${node} has lost a name: ${place}.`)
      }
    }
    for (const said of this.#said) {
      const times = this.#heard.get(keyOf(said)) ?? 0
      const { from, to, text } = said
      if (times !== 1) faults.push(`${to} got '${text}' of ${from} ${times} times.`)
    }
    const checks = stores.size * this.#decided.size + this.#said.length
    return { passed: Math.max(0, checks - faults.length), faults }
  }
}

const keyOf = ({ from, to, text }: Said): string => JSON.stringify([from, to, text])
