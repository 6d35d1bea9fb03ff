/** Decides whether deadlines have passed, counts the excuses that were used, and reports findings. */
import type { TrackedMessage } from '../ledger.js'
import type { SimulationFault } from '../rights.js'
import { dayMs } from '../simulated-time.js'
import type { Excuse, Postponement, PromiseNumber } from './rules.js'

/** A result that a device owes. Its deadline counts from `sinceMs`. */
export interface Expectation {
  sinceMs: number
  postponedBy?: Postponement | undefined
}

export function describeMessage({ text, atMs, conversation }: TrackedMessage): string {
  return `'${text}' of day ${Math.floor(atMs / dayMs) + 1} in ${conversation.slice(0, 8)}`
}

export class Verdicts {
  /** The earliest deadline in the future that a check has asked about. The judge resets it before each round. */
  nextDeadlineMs = Infinity
  readonly #excused = new Map<Excuse, Set<string>>()
  readonly #reported = new Set<string>()

  constructor(
    private readonly time: { readonly elapsedMs: number },
    private readonly reportFault: (fault: SimulationFault) => void,
  ) {}

  isOverdue(dueAtMs: number): boolean {
    if (dueAtMs <= this.time.elapsedMs) return true
    this.nextDeadlineMs = Math.min(this.nextDeadlineMs, dueAtMs)
    return false
  }

  /** Counts an excuse, once for each subject. */
  excuse(excuse: Excuse, subject: string): void {
    this.#excused.set(excuse, (this.#excused.get(excuse) ?? new Set<string>()).add(subject))
  }

  countOf(excuse: Excuse): number {
    return this.#excused.get(excuse)?.size ?? 0
  }

  /**
   * Restarts the deadline of an expectation while an excuse applies, and at the first check after it has ended.
   * @returns Whether the excuse applies.
   */
  postpone(expectation: Expectation, excuse: Postponement | undefined, subject: string): boolean {
    if (excuse ?? expectation.postponedBy) expectation.sinceMs = this.time.elapsedMs
    expectation.postponedBy = excuse
    if (excuse !== undefined) this.excuse(excuse, subject)
    return excuse !== undefined
  }

  /** Reports a finding once. Findings of the same kind and `scope` are printed as one, with their number. */
  report(promise: PromiseNumber, kind: string, scope: string, details: string): void {
    const sentence = `${kind}: ${details}`
    if (this.#reported.has(sentence)) return
    this.#reported.add(sentence)
    this.reportFault({ promise, kind, sentence, about: `${kind} ${scope}` })
  }
}
