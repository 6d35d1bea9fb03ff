/** Tracks the owners that submitted a claim to this node and wait for the decision of its slot. */
import type { RefusedError } from '../../proto/errors.js'
import type { ClaimOutcome } from '../ports.js'
import type { Hex } from '../rules/slot.js'
import type { Turn } from '../state/turn.js'

export interface WaitingOwner {
  /** The id of the claim that the owner submitted. */
  readonly value: Hex
  readonly answer: (answer: ClaimOutcome) => void
}

export class WaitingOwners {
  readonly #bySlot = new Map<Hex, WaitingOwner[]>()

  add(key: Hex, waiter: WaitingOwner): void {
    const others = this.#bySlot.get(key)
    if (others === undefined) this.#bySlot.set(key, [waiter])
    else others.push(waiter)
  }

  /** Answers all owners that wait for a slot, once the turn is durable. */
  answerAllOnceDurable(
    key: Hex,
    turn: Turn,
    answerTo: (waiter: WaitingOwner) => ClaimOutcome,
  ): void {
    const waiters = this.#bySlot.get(key) ?? []
    this.#bySlot.delete(key)
    for (const waiter of waiters) turn.afterDurable.push(() => waiter.answer(answerTo(waiter)))
  }

  refuseAllOnceDurable(key: Hex, refusal: RefusedError, turn: Turn): void {
    this.answerAllOnceDurable(key, turn, () => ({ outcome: 'refused', refusal }))
  }
}
