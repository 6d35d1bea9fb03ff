/** Plays the polls of many seeds on one thread, since each takes only a few milliseconds. */

import { type PollEnding, playPoll } from './play-poll.js'
import type { PollFault } from './poll-faults.js'
import { makePoll, type PollScenario } from './poll-scenario.js'

export interface PollWish {
  readonly members?: number | undefined
  readonly planted?: PollFault | undefined
}

export interface PollSummary {
  readonly failures: readonly PollEnding[]
  readonly lines: readonly string[]
}

export function runPolls(from: number, seeds: number, wish: PollWish): PollSummary {
  const failures: PollEnding[] = []
  let counted = 0
  let others = 0
  for (let seed = from; seed < from + seeds; seed++) {
    const ending = playPoll(makePoll(seed, wish.members), wish)
    counted += ending.counted
    others += ending.others
    if (ending.broken !== undefined) failures.push(ending)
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
): PollEnding | undefined {
  for (let seed = from; seed < from + seeds; seed++) {
    const scenario = makePoll(seed)
    const ending = playPoll(scenario, { planted })
    if (ending.broken !== undefined && playPoll(scenario).broken === undefined) return ending
  }
  return undefined
}

/** Shrinks a failing scenario by removing everything that the failure does not depend on. */
export function shrinkPoll(failing: PollEnding, planted: PollFault | undefined): PollScenario {
  const stillFails = (one: PollScenario) =>
    playPoll(one, { planted }).broken?.promise === failing.broken?.promise
  let smallest = failing.scenario
  for (;;) {
    const next = smaller(smallest).find(stillFails)
    if (next === undefined) return smallest
    smallest = next
  }
}

function smaller(one: PollScenario): PollScenario[] {
  const { voters, friends, crashes } = one
  return [
    ...voters.map((_, i) => ({ ...one, voters: voters.toSpliced(i, 1) })),
    ...friends.map((_, i) => ({ ...one, friends: friends.toSpliced(i, 1) })),
    ...crashes.map((_, i) => ({ ...one, crashes: crashes.toSpliced(i, 1) })),
  ]
}
