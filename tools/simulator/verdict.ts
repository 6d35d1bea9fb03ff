/** The outcome of one seed's world, as plain data that a worker thread can send. */
import { makeScenario, type ScenarioOptions } from './make-scenario.js'
import type { BrokenPromise } from './promise-checker.js'
import { playScenario, type WorldFault } from './world.js'

export interface SeedRangeTask {
  readonly from: number
  readonly count: number
  readonly wish: ScenarioOptions
  readonly planted: WorldFault | undefined
}

export interface WorldVerdict {
  readonly seed: number
  readonly family: string
  readonly members: number
  /** The promise that was broken, or undefined if all were kept. */
  readonly broken: BrokenPromise | undefined
  /** The reason why the world was outside the fault assumption, if it was. A broken promise is then not a failure. */
  readonly outside: string | undefined
  readonly rounds: readonly number[]
  readonly contested: number
  readonly epochs: number
  readonly lookUps: number
  readonly toldFirst: number
  readonly faults: readonly (readonly [string, number])[]
  readonly roundsAfterHealing: number
  readonly events: number
}

export function simulateSeed(
  seed: number,
  wish: ScenarioOptions,
  planted?: WorldFault,
): WorldVerdict {
  const { scenario, broken, outside, tally, contested, roundsAfterHealing, events } = playScenario(
    makeScenario(seed, wish),
    { planted },
  )
  return {
    seed,
    family: scenario.family,
    members: scenario.members,
    broken,
    outside,
    rounds: tally.rounds,
    contested,
    epochs: tally.epochs,
    lookUps: tally.lookUps,
    toldFirst: tally.toldFirst,
    faults: [...tally.faults],
    roundsAfterHealing,
    events,
  }
}

export function simulateSeedRange({ from, count, wish, planted }: SeedRangeTask): WorldVerdict[] {
  return Array.from({ length: count }, (_, i) => simulateSeed(from + i, wish, planted))
}

export function failsWithinFaultAssumption({ broken, outside }: WorldVerdict): boolean {
  return broken !== undefined && outside === undefined
}

/**
 * Whether a world broke a promise of the protocol. A driver that merely throws on a planted fault does not count,
 * because that does not show the fault's consequences.
 */
export function breaksProtocolPromise(verdict: WorldVerdict): boolean {
  return failsWithinFaultAssumption(verdict) && verdict.broken?.promise !== 'no fault'
}
