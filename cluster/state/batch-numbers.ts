/**
 * Tracks the highest number of each member's vote batches. After every start, a member asks its peers for its own, to
 * find out whether they have seen a batch that is not on its disk. See docs/protocol/deciding.md, "After a restart".
 */
import type { ProvenVote } from '../../proto/decisions/votes.js'
import type { BatchNumber, MemberStore } from '../ports.js'

export class BatchNumbers {
  readonly #store: Pick<MemberStore, 'batchNumber'>
  readonly #known = new Map<string, BatchNumber>()
  readonly #unsaved = new Set<BatchNumber>()

  constructor(store: Pick<MemberStore, 'batchNumber'>) {
    this.#store = store
  }

  highestKnownOf(epoch: number, member: number): BatchNumber | undefined {
    const key = `${epoch}/${member}`
    const known = this.#known.get(key) ?? this.#store.batchNumber(epoch, member)
    if (known !== undefined) this.#known.set(key, known)
    return known
  }

  /** Allocates the number of this member's next batch in the epoch. */
  allocateNextOwnNumber(epoch: number, self: number): number {
    const number = (this.highestKnownOf(epoch, self)?.number ?? 0) + 1
    this.#setHighestAndMarkUnsaved({ epoch, member: self, number, vote: undefined })
    return number
  }

  raiseFromVote({ vote, proof }: ProvenVote): void {
    const { epoch } = vote
    const { member, batchNumber: number } = proof
    if (number <= (this.highestKnownOf(epoch, member)?.number ?? 0)) return
    this.#setHighestAndMarkUnsaved({ epoch, member, number, vote: { vote, proof } })
  }

  #setHighestAndMarkUnsaved(entry: BatchNumber): void {
    const key = `${entry.epoch}/${entry.member}`
    const before = this.#known.get(key)
    if (before !== undefined) this.#unsaved.delete(before)
    this.#known.set(key, entry)
    this.#unsaved.add(entry)
  }

  /** Returns the batch numbers that have increased since the last commit, and clears that list. */
  takeUnsaved(): BatchNumber[] {
    const unsaved = [...this.#unsaved]
    this.#unsaved.clear()
    return unsaved
  }
}

/**
 * The members that have answered our restart check for one epoch. A member votes once q have answered, itself included.
 */
export class RestartCheckState {
  readonly #answered = new Set<number>()
  /** The reason why this member must not vote with its key of this epoch, if there is one. */
  refusal: string | undefined

  recordAnswerFrom(member: number): void {
    this.#answered.add(member)
  }

  isPassed(quorum: number): boolean {
    return this.refusal === undefined && this.#answered.size >= quorum
  }
}
