/** Aggregates the verdicts of many worlds into statistics. */
import { failsWithinFaultAssumption, type WorldVerdict } from './verdict.js'

export interface VerdictStatistics {
  add(verdicts: readonly WorldVerdict[]): void
  readonly failures: readonly WorldVerdict[]
  readonly worlds: number
  /**
   * Formats the statistics.
   * @param seconds The real time that the worlds took.
   */
  lines(seconds: number): string[]
}

export function createSummary(): VerdictStatistics {
  const rounds = new Map<number, number>()
  const faults = new Map<string, number>()
  const failures: WorldVerdict[] = []
  let worlds = 0
  let decisions = 0
  let contested = 0
  let epochs = 0
  let lookUps = 0
  let toldFirst = 0
  let outside = 0
  let outsideBroken = 0
  let afterHealing = 0

  function add(verdicts: readonly WorldVerdict[]): void {
    for (const verdict of verdicts) {
      worlds += 1
      decisions += verdict.rounds.length
      contested += verdict.contested
      epochs += verdict.epochs
      lookUps += verdict.lookUps
      toldFirst += verdict.toldFirst
      for (const [kind, count] of verdict.faults) faults.set(kind, (faults.get(kind) ?? 0) + count)
      if (failsWithinFaultAssumption(verdict)) failures.push(verdict)
      if (verdict.outside !== undefined) {
        outside += 1
        if (verdict.broken !== undefined) outsideBroken += 1
        continue
      }
      for (const round of verdict.rounds) rounds.set(round, (rounds.get(round) ?? 0) + 1)
      afterHealing = Math.max(afterHealing, verdict.roundsAfterHealing)
    }
  }

  function formatStatistics(seconds: number): string[] {
    const rate = (worlds / seconds).toFixed(1)
    const injected = [...faults].sort(([a], [b]) => (a < b ? -1 : 1))
    return [
      `worlds             ${worlds} (${rate} per second)`,
      `decisions          ${decisions}, contested ${contested}`,
      `epochs crossed     ${epochs}`,
      `quorum look-ups    ${lookUps}`,
      `told the first q   ${toldFirst} claims`,
      `rounds             p50 ${decidingRoundPercentile(rounds, 0.5)}, p99 ${decidingRoundPercentile(rounds, 0.99)}, ` +
        `max ${decidingRoundPercentile(rounds, 1)}, after healing max ${afterHealing}`,
      `outside assumption ${outside}, of which ${outsideBroken} broke a promise`,
      'faults injected',
      ...injected.map(([kind, count]) => `  ${kind.padEnd(28)} ${count}`),
      `failures           ${failures.length}`,
    ]
  }

  return {
    add,
    failures,
    get worlds() {
      return worlds
    },
    lines: formatStatistics,
  }
}

/** Returns a percentile of the deciding rounds. Rounds count from 0, and an uncontested slot is decided in round 0. */
function decidingRoundPercentile(counts: ReadonlyMap<number, number>, share: number): number {
  const sorted = [...counts].sort(([a], [b]) => a - b)
  const total = sorted.reduce((sum, [, count]) => sum + count, 0)
  let below = 0
  for (const [value, count] of sorted) {
    below += count
    if (below >= share * total) return value
  }
  return 0
}
