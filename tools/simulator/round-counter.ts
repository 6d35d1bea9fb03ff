/** Measures how many rounds decisions take after all faults have healed. */
import type { Hex } from '../../cluster/rules/slot.js'
import type { RoundId } from '../../proto/decisions/rounds.js'
import { compareRounds } from '../../proto/decisions/rounds.js'
import type { MemberNode } from './world-context.js'

export interface RoundCounter {
  /** The most rounds that any decision took after healing. */
  readonly most: number
  healed(nodes: readonly MemberNode[]): void
  /**
   * Restarts the count for these slots, because a liar has vouched for several registrations under one number. None of
   * those can pass any more, so the rounds spent on them are lost, and no rule limits how often a liar does that.
   */
  numberUsedTwice(nodes: readonly MemberNode[], slots: readonly Hex[]): void
  decided(slot: Hex, at: RoundId): void
}

export function createRoundCounter(): RoundCounter {
  /**
   * The round from which each slot is counted: the highest that an honest member had reached at healing, or when a
   * voucher number was reused.
   */
  const startRounds = new Map<Hex, RoundId>()
  let isHealed = false
  let most = 0

  function countFromHere(nodes: readonly MemberNode[], concerns: (key: Hex) => boolean): void {
    for (const slot of nodes.flatMap(({ disk, liar }) => (liar ? [] : disk.undecidedSlots()))) {
      if (!concerns(slot.key)) continue
      const known = startRounds.get(slot.key)
      if (known === undefined || compareRounds(slot, known) > 0) startRounds.set(slot.key, slot)
    }
  }

  return {
    get most() {
      return most
    },
    healed(nodes) {
      isHealed = true
      countFromHere(nodes, () => true)
    },
    numberUsedTwice(nodes, slots) {
      if (isHealed) countFromHere(nodes, (key) => slots.includes(key))
    },
    decided(slot, { epoch, round }) {
      if (!isHealed) return
      const from = startRounds.get(slot)
      most = Math.max(most, from?.epoch === epoch ? round - from.round : round)
    },
  }
}
