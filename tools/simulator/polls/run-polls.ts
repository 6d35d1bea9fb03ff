/** Plays the polls of many seeds on one thread, since each takes only a few milliseconds. */

import { type PollResult, runPollScenario } from './play-poll.js'
import type { PollFault } from './poll-faults.js'
import { makePollScenario, type PollScenario } from './poll-scenario.js'

export interface PollRunOptions {
  readonly members?: number | undefined
  readonly planted?: PollFault | undefined
}

export interface PollSummary {
  readonly failures: readonly PollResult[]
  readonly lines: readonly string[]
}

export function runPolls(from: number, seeds: number, options: PollRunOptions): PollSummary {
  const failures: PollResult[] = []
  let counted = 0
  let others = 0
  for (let seed = from; seed < from + seeds; seed++) {
    const result = runPollScenario(makePollScenario(seed, options.members), options)
    counted += result.counted
    others += result.others
    if (result.broken !== undefined) failures.push(result)
  }
  const lines = [
    `polls              ${seeds}, ${counted} ballots counted, ${others} late or double`,
    `failures of polls  ${failures.length}`,
  ]
  return { failures, lines }
}

/** Returns the result of the first seed that breaks a promise with the planted fault, but not without it. */
export function findPollFault(
  planted: PollFault,
  from: number,
  seeds: number,
): PollResult | undefined {
  for (let seed = from; seed < from + seeds; seed++) {
    const scenario = makePollScenario(seed)
    const result = runPollScenario(scenario, { planted })
    if (result.broken !== undefined && runPollScenario(scenario).broken === undefined) return result
  }
  return undefined
}

/** Shrinks a failing scenario by removing everything that the failure does not depend on. */
export function shrinkFailingPollScenario(
  failing: PollResult,
  planted: PollFault | undefined,
): PollScenario {
  const stillFails = (one: PollScenario) =>
    runPollScenario(one, { planted }).broken?.promise === failing.broken?.promise
  let smallest = failing.scenario
  for (;;) {
    const next = smallerScenarios(smallest).find(stillFails)
    if (next === undefined) return smallest
    smallest = next
  }
}

function smallerScenarios(one: PollScenario): PollScenario[] {
  const { voters, friends, crashes } = one
  return [
    ...voters.map((_, i) => ({ ...one, voters: voters.toSpliced(i, 1) })),
    ...friends.map((_, i) => ({ ...one, friends: friends.toSpliced(i, 1) })),
    ...crashes.map((_, i) => ({ ...one, crashes: crashes.toSpliced(i, 1) })),
  ]
}
