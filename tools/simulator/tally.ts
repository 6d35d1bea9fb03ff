/** Counters for the events of one world. */

export interface WorldEventCounters {
  readonly faults: ReadonlyMap<string, number>
  /** The round in which each slot was decided, with one entry per slot. */
  readonly rounds: readonly number[]
  /** The number of epochs that were decided after the genesis. */
  readonly epochs: number
  readonly lookUps: number
  /** The number of claims that a node sent directly to a member of the first quorum, before broadcasting them. */
  readonly toldFirst: number
  fault(kind: string): void
  decided(round: number): void
  epoch(): void
  lookUp(): void
  countDirectClaim(): void
}

export function createWorldEventCounters(): WorldEventCounters {
  const faults = new Map<string, number>()
  const rounds: number[] = []
  let epochs = 0
  let lookUps = 0
  let toldFirst = 0
  return {
    faults,
    rounds,
    get epochs() {
      return epochs
    },
    get lookUps() {
      return lookUps
    },
    get toldFirst() {
      return toldFirst
    },
    fault(kind) {
      faults.set(kind, (faults.get(kind) ?? 0) + 1)
    },
    decided(round) {
      rounds.push(round)
    },
    epoch() {
      epochs += 1
    },
    lookUp() {
      lookUps += 1
    },
    countDirectClaim() {
      toldFirst += 1
    },
  }
}
