/** Counts the forgeries that this node has refused or discarded, and warns its operator. */
import type { Forgery } from '../../cluster/ports.js'
import { countWithNoun } from '../../proto/basics/count-with-noun.js'
import { dayMs } from '../../proto/basics/days.js'

const manual = 'See "Forged names and orders" in docs/when-things-go-wrong.md.'
const logIntervalMs = 600_000
const namesShownMax = 5

export interface ForgeryCounts {
  /** The number of times that this node has refused or discarded a forgery since its start. */
  readonly seen: number
  /** The number of stored names in which a registration does not follow from the one before. */
  readonly brokenNames: number
}

export class ForgeryLog {
  readonly #clock: () => number
  readonly #log: (warning: string) => void
  /** The latest forgery of each kind. */
  readonly #latest = new Map<Forgery['kind'], Forgery & { readonly atMs: number }>()
  #loggedAtMs = Number.NEGATIVE_INFINITY
  #count = 0

  constructor(clock: () => number, log: (warning: string) => void) {
    this.#clock = clock
    this.#log = log
  }

  get count(): number {
    return this.#count
  }

  /** The warnings about the forgeries of the last day. */
  get warnings(): string[] {
    return [...this.#latest.values()]
      .filter(({ atMs }) => Math.abs(this.#clock() - atMs) < dayMs)
      .map(describeForgery)
  }

  record(forgery: Forgery): void {
    const atMs = this.#clock()
    this.#count += 1
    this.#latest.set(forgery.kind, { ...forgery, atMs })
    if (Math.abs(atMs - this.#loggedAtMs) < logIntervalMs) return
    this.#loggedAtMs = atMs
    this.#log(describeForgery(forgery))
  }
}

function describeForgery({ kind, epoch, name, from }: Forgery): string {
  const sender = `Node ${from?.slice(0, 8)} passed on`
  if (kind === 'succession')
    return `${sender} a registration of '${name}' that does not follow from the one before. This node refused it. ${manual}`
  if (kind === 'manifest')
    return `${sender} a second valid list of members for epoch ${epoch + 1}, so keys of epoch ${epoch} are stolen. Compare the members with the other operators. ${manual}`
  const what = `${kind === 'order' ? 'an order' : 'a certificate'}${name ? ` for '${name}'` : ''} of the closed epoch ${epoch}`
  const event =
    from === undefined
      ? `This node discarded ${what}, because the members' checkpoint lacks it.`
      : `${sender} ${what} that the members do not vouch for. This node refused it.`
  return `${event} Somebody may have that epoch's voting keys. ${manual}`
}

/** Returns the warning about stored names whose history is broken, if there are any. */
export function brokenNamesWarnings(names: readonly string[]): string[] {
  if (names.length === 0) return []
  const shown = `${names.slice(0, namesShownMax).join(', ')}${names.length > namesShownMax ? ', …' : ''}`
  return [
    `${countWithNoun(names.length, 'stored name has', 'stored names have')} a registration that does not follow from the one before: ${shown}. ` +
      `This node does not serve them, and asks the members for sound copies. If this lasts, they are forged. ${manual}`,
  ]
}
