/** Plays one scenario with the production rules and driver, and reports the outcome. */

import { bytesToHex } from '../../proto/basics/bytes.js'
import { manifestSlotId } from '../../proto/members/manifest.js'
import { createVirtualTime } from '../clock/virtual-time.js'
import { checkManifestApproval, scheduleBackupThefts } from './backup-thief.js'
import { createNodes } from './create-nodes.js'
import { playDisaster } from './disaster.js'
import { createDoubleVoteChecker } from './double-vote-checker.js'
import { activateFault } from './faults/active-fault.js'
import type { PlantedFault } from './faults/fault-names.js'
import { isRecoveryFault, type RecoveryFault } from './faults/fault-names.js'
import { findUnfinishedWork } from './final-state.js'
import { genesisOf } from './genesis.js'
import { startOperators } from './operators.js'
import { startOwner } from './owners.js'
import { type BrokenPromise, createPromiseChecker } from './promise-checker.js'
import { createRoundCounter } from './round-counter.js'
import type { Scenario } from './scenario.js'
import { scheduleEvents } from './scenario-events.js'
import { createWorldEventCounters, type WorldEventCounters } from './tally.js'
import { createVoucherIssuer } from './voucher-issuer.js'
import type { AwaitedActor, MemberNode, WorldContext } from './world-context.js'

/** How long a decision may take once all faults have healed, in ms. */
const decisionTimeoutMs = 30_000
/** Stops a world that loops. The busiest of a million worlds needs little more than 100,000 events. */
const eventsMax = 500_000
const watchMs = 200

export interface WorldResult {
  readonly scenario: Scenario
  readonly broken: BrokenPromise | undefined
  /** The reason why the fault assumption did not hold, if it did not. Promises may then be broken. */
  readonly outside: string | undefined
  readonly tally: WorldEventCounters
  /** The number of decided slots that had more than one claim. */
  readonly contested: number
  /** The most rounds that a decision took after all faults had healed. */
  readonly roundsAfterHealing: number
  readonly events: number
}

/** A fault that can be planted in a world of names. */
export type WorldFault = PlantedFault | RecoveryFault

export interface PlayOptions {
  readonly planted?: WorldFault | undefined
  /** Receives a line for everything that happens, in order. */
  readonly trace?: ((line: string) => void) | undefined
}

export function playScenario(
  scenario: Scenario,
  { planted, trace }: PlayOptions = {},
): WorldResult {
  activateFault(planted)
  const time = createVirtualTime(eventsMax)
  const tally = createWorldEventCounters()
  const genesis = genesisOf(scenario)
  const rounds = createRoundCounter()
  const nodes: MemberNode[] = []
  const vouching = createVoucherIssuer(scenario, (slots) => rounds.numberUsedTwice(nodes, slots))
  const traceLine = (what: () => string) =>
    trace?.(`${time.nowMs.toFixed(1).padStart(9)}  ${what()}`)
  let broken: BrokenPromise | undefined
  const promises = createPromiseChecker({
    genesis,
    vouching,
    nowMs: () => time.nowMs,
    onBroken(first) {
      if (broken !== undefined) return
      broken = first
      traceLine(() => `BROKEN ${first.promise}: ${first.sentence}`)
      time.halt()
    },
    onDecided(slot, round, epoch) {
      traceLine(() => `slot ${slot.slice(0, 6)} is decided in round ${epoch}/${round}`)
      tally.decided(round)
      const isManifest = slot === bytesToHex(manifestSlotId(federationId, epoch + 1))
      if (isManifest) checkManifestApproval(world, slot, epoch)
      // A manifest that waits for operators has no limit on its rounds. It must still be decided in time.
      if (!isManifest || scenario.approvals === undefined) rounds.decided(slot, { epoch, round })
    },
    onEpoch(manifest) {
      tally.epoch()
      traceLine(() => `epoch ${manifest.manifest.epoch} begins`)
    },
  })
  const { federationId } = genesis.manifest
  const known = { scenario, federationId, vouching, promises }
  const world: WorldContext = { ...known, time, nodes, tally, trace: traceLine }
  try {
    startNodesAndRunWorld(world, nodes)
  } catch (bug) {
    promises.reportBrokenPromise(
      'no fault',
      bug instanceof Error ? (bug.stack ?? bug.message) : String(bug),
    )
  }
  const { registry, decisions, census } = promises
  return {
    scenario,
    broken,
    tally,
    outside: census.outside,
    events: time.events,
    contested: [...decisions.keys()].filter((slot) => registry.rivals(slot).length > 1).length,
    roundsAfterHealing: rounds.most,
  }

  function startNodesAndRunWorld(world: WorldContext, nodes: MemberNode[]): void {
    const witness = createDoubleVoteChecker(world)
    const inRules = isRecoveryFault(planted) ? undefined : planted
    const population = createNodes({ stage: world, nodes, genesis, witness, planted: inRules })
    for (const node of nodes) time.after(node.index, () => population.start(node))
    scheduleEvents({ stage: world, ...population, onHealed: () => rounds.healed(nodes) })
    scheduleBackupThefts(world)
    const owners = scenario.owners.map((plan) => startOwner(world, plan))
    const actors = [...owners, startOperators(world)]
    if (scenario.disaster !== undefined) {
      playDisaster(world, scenario.disaster, isRecoveryFault(planted) ? planted : undefined)
      return
    }
    time.runUntil(scenario.healedAtMs + watchMs)
    runUntilFinished(world, actors, () => broken !== undefined)
    const unexposed = witness.unexposed()
    if (unexposed !== undefined) promises.reportBrokenPromise('accountability', unexposed)
  }
}

/** Advances time until all requests are answered, or until nothing has been decided for too long. */
function runUntilFinished(
  world: WorldContext,
  actors: readonly AwaitedActor[],
  isBroken: () => boolean,
): void {
  const { time, promises } = world
  let decidedAtMs = time.nowMs
  let decided = promises.decisions.size
  while (!isBroken()) {
    const why = findUnfinishedWork(world, actors)
    if (why === undefined) return
    if (promises.decisions.size !== decided) decidedAtMs = time.nowMs
    decided = promises.decisions.size
    if (time.nowMs - decidedAtMs > decisionTimeoutMs)
      promises.reportBrokenPromise('termination', `${why}.`)
    time.runUntil(time.nowMs + watchMs)
  }
}
