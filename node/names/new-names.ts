/** Tells new names from established ones, and notices floods of registrations. See docs/abuse.md. */
import type { Certificate } from '../../proto/names/certificate.js'
import type { Seniority } from '../mailboxes/fair-share.js'
import type { NameStore, NewName } from '../store/store.js'

const hourMs = 3_600_000
const establishedAfterMs = 7 * 24 * hourMs
/** The number of `early` names. Their small shares add up to half of the space that is closed to other new names. */
const earlyNamesMax = 256
/** Finding the early names reads all certificates, so the result is cached. */
const earlyNamesCacheMs = 600_000
const listedNamesMax = 10_000
/** This many claims within an hour are a flood. */
const floodClaimsMin = 500
const floodWarningMs = 24 * hourMs

export interface NewNamesDeps {
  readonly names: Pick<NameStore, 'certificateAt' | 'namesFirstStoredAfter'>
  readonly clock: () => number
  /** The greatest age at which a registration is accepted. Older ones arrive only while the node catches up. */
  readonly issuedAtAgeMs: number
}

export class NewNames {
  readonly #deps: NewNamesDeps
  #early = { names: new Set<string>(), atMs: Number.NEGATIVE_INFINITY }
  readonly #latestClaimsMs: number[] = []
  #floodAtMs = Number.NEGATIVE_INFINITY

  constructor(deps: NewNamesDeps) {
    this.#deps = deps
  }

  /** Returns the names that are not established yet, oldest first. */
  list(namesMax = listedNamesMax): readonly NewName[] {
    const { names, clock } = this.#deps
    return names.namesFirstStoredAfter(clock() - establishedAfterMs, namesMax)
  }

  seniorityOf(name: string): Seniority {
    const nowMs = this.#deps.clock()
    const sinceMs = this.#deps.names.certificateAt(name, 0)?.storedAtMs ?? nowMs
    if (nowMs - sinceMs >= establishedAfterMs) return 'established'
    if (Math.abs(nowMs - this.#early.atMs) >= earlyNamesCacheMs)
      this.#early = { names: new Set(this.list(earlyNamesMax).map((one) => one.name)), atMs: nowMs }
    return this.#early.names.has(name) ? 'early' : 'new'
  }

  onCertified({ registration: { action, issuedAtMs } }: Certificate): void {
    const nowMs = this.#deps.clock()
    if (action !== 'claim' || nowMs - issuedAtMs > this.#deps.issuedAtAgeMs + hourMs) return
    if (this.#latestClaimsMs.push(nowMs) < floodClaimsMin) return
    if (nowMs - (this.#latestClaimsMs.shift() ?? 0) < hourMs) this.#floodAtMs = nowMs
  }

  get warnings(): string[] {
    if (this.#deps.clock() - this.#floodAtMs >= floodWarningMs) return []
    return [
      `At least ${floodClaimsMin} names were registered within an hour. List them with rookery-node new-names. ` +
        'If you did not expect them, stop the flood with rookery-node propose policy --names invited, and suspend them.',
    ]
  }
}
