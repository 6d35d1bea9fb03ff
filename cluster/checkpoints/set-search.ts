/** Rebuilds a peer's set from this node's own, by the range reconciliation of cluster/rules. */
import { equalBytes } from '../../proto/basics/bytes.js'
import type { CertifiedSlot } from '../../proto/decisions/epoch-close.js'
import { catchRefusal } from '../../proto/errors.js'
import { askedRangesMax } from '../../proto/limits.js'
import type { RangePrefix } from '../rules/range-set.js'
import {
  buildRangeRequest,
  compareRangeAnswer,
  type RangeMessage,
  readRangeMessage,
} from '../rules/reconciliation.js'
import type { FrozenSet, SetChanges } from './frozen-set.js'
import { differencesMax, requestsInFlightMax } from './settings.js'

/** The peer's set, and how it differs from the one with which the search began. */
export interface FoundSet extends SetChanges {
  readonly set: FrozenSet
}

export interface SetSearchDeps {
  readonly own: FrozenSet
  /** The digest of the wanted set. */
  readonly root: Uint8Array
  /** Sends a range request to the peer. Returns false if the peer's allowance is used up. */
  readonly ask: (ranges: RangeMessage) => boolean
}

/** A search has no timer. Its owner abandons it if the peer does not answer. */
export class SetSearch {
  readonly #deps: SetSearchDeps
  readonly #added: CertifiedSlot[] = []
  readonly #removed: CertifiedSlot[] = []
  readonly #unasked: RangePrefix[] = []
  readonly #inFlight = new Set<RangeMessage>()
  #result: FoundSet | 'failed' | undefined

  constructor(deps: SetSearchDeps) {
    this.#deps = deps
    if (!equalBytes(deps.own.root, deps.root)) this.#unasked.push('')
    this.#advance()
  }

  /** The set once its digest is verified, or undefined while the search is running. */
  get result(): FoundSet | 'failed' | undefined {
    return this.#result
  }

  /** Handles the peer's answer. One that matches no request is ignored. */
  receive(root: Uint8Array, answer: RangeMessage): void {
    if (this.#result !== undefined || !equalBytes(root, this.#deps.root)) return
    // The requests in flight are about disjoint ranges, so the first range identifies one.
    const first = answer.ranges[0]?.prefix ?? ''
    const asked = [...this.#inFlight].find(({ ranges }) =>
      first.startsWith(ranges[0]?.prefix ?? ''),
    )
    if (asked === undefined) return
    catchRefusal(() => {
      const found = compareRangeAnswer(this.#deps.own, asked, readRangeMessage(answer))
      this.#inFlight.delete(asked)
      this.#unasked.push(...found.differing)
      this.#added.push(...found.missingHere)
      this.#removed.push(...found.missingThere)
      const isTooFar =
        found.muchMissingThere || this.#added.length + this.#removed.length > differencesMax
      if (isTooFar || found.contradictions.length > 0) this.#result = 'failed'
      else this.#advance()
    })
  }

  #advance(): void {
    const { own, root, ask } = this.#deps
    while (this.#unasked.length > 0 && this.#inFlight.size < requestsInFlightMax) {
      const request = buildRangeRequest(own, this.#unasked.splice(0, askedRangesMax).sort())
      this.#inFlight.add(request)
      if (ask(request)) continue
      this.#result = 'failed'
      return
    }
    if (this.#inFlight.size > 0) return
    const changes = { added: this.#added, removed: this.#removed }
    const isSame = this.#added.length + this.#removed.length === 0
    const set = isSame ? own : own.withChanges(changes)
    this.#result = equalBytes(set.root, root) ? { ...changes, set } : 'failed'
  }
}
