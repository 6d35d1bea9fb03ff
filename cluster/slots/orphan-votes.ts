/**
 * Buffers votes and polkas for slots that no claim has opened on this node. A vote cannot open a slot, so it waits in a
 * bounded table per voter while the claim is requested. See docs/protocol/deciding.md, "Bounds".
 */
import { compareRounds } from '../../proto/decisions/rounds.js'
import { orphanPolkasMax, orphanSlotsPerVoterMax, orphanVotesPerSlotMax } from '../limits.js'
import type { Hex, KnownVote, Polka } from '../rules/slot.js'

export class OrphanVotes {
  /** The epoch of all buffered votes, which do not record one themselves. */
  #epoch = 0
  readonly #votes = new Map<number, Map<Hex, KnownVote[]>>()
  readonly #polkas = new Map<Hex, Polka>()

  addVotes(key: Hex, epoch: number, votes: readonly KnownVote[]): void {
    this.#clearVotesIfEpochChanged(epoch)
    for (const vote of votes) {
      const slots = this.#votes.get(vote.member) ?? new Map<Hex, KnownVote[]>()
      this.#votes.set(vote.member, slots)
      const known = slots.get(key) ?? []
      if (known.some((one) => isSameRoundPhaseAndValue(one, vote))) continue
      // Keep the newest rounds, so that resent votes of old rounds cannot evict them.
      const kept = [...known, vote]
        .sort((a, b) => b.round - a.round)
        .slice(0, orphanVotesPerSlotMax)
      setAndEvictOldest(slots, key, kept, orphanSlotsPerVoterMax)
    }
  }

  /** Buffers a polka. Only that of the highest round is kept for each slot. */
  addPolka(key: Hex, polka: Polka): void {
    const known = this.#polkas.get(key)
    if (known !== undefined && compareRounds(known, polka) >= 0) return
    setAndEvictOldest(this.#polkas, key, polka, orphanPolkasMax)
  }

  #clearVotesIfEpochChanged(epoch: number): void {
    if (epoch !== this.#epoch) this.#votes.clear()
    this.#epoch = epoch
  }

  discardPolkasBefore(epoch: number): void {
    for (const [key, polka] of this.#polkas) if (polka.epoch < epoch) this.#polkas.delete(key)
  }

  /** Whether a quorum of prevotes for this value is buffered. */
  hasPolka(key: Hex, value: Hex): boolean {
    return this.#polkas.get(key)?.value === value
  }

  /** Returns the members that have buffered votes for a slot. */
  votersOf(key: Hex, epoch: number): number[] {
    this.#clearVotesIfEpochChanged(epoch)
    return [...this.#votes].flatMap(([member, slots]) => (slots.has(key) ? [member] : []))
  }

  takePolka(key: Hex): Polka | undefined {
    const polka = this.#polkas.get(key)
    this.#polkas.delete(key)
    return polka
  }

  /** Removes and returns everything that was buffered for a slot that has just opened. */
  takeVotesAndPolka(
    key: Hex,
    epoch: number,
  ): { votes: readonly KnownVote[]; polka: Polka | undefined } {
    this.#clearVotesIfEpochChanged(epoch)
    const votes = [...this.#votes.values()].flatMap((slots) => slots.get(key) ?? [])
    const polka = this.#polkas.get(key)
    this.discardSlot(key)
    return { votes, polka }
  }

  discardSlot(key: Hex): void {
    for (const slots of this.#votes.values()) slots.delete(key)
    this.#polkas.delete(key)
  }
}

function isSameRoundPhaseAndValue(one: KnownVote, other: KnownVote): boolean {
  return one.round === other.round && one.phase === other.phase && one.value === other.value
}

function setAndEvictOldest<Value>(
  map: Map<Hex, Value>,
  key: Hex,
  value: Value,
  sizeMax: number,
): void {
  map.delete(key)
  map.set(key, value)
  if (map.size <= sizeMax) return
  const [oldest] = map.keys()
  if (oldest !== undefined) map.delete(oldest)
}
