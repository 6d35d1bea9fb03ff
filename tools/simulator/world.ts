/** Plays one scenario with the production rules and driver, and reports the outcome. */
import type { PlantedFault } from '../../cluster/rules/planted-faults.js'
import { playActs } from './acts.js'
import { genesisOf } from './genesis.js'
import { startOperators } from './operators.js'
import { startOwner } from './owners.js'
import { populate } from './population.js'
import { type BrokenPromise, createPromises } from './promises.js'
import { createRoundWatch } from './round-watch.js'
import type { Scenario } from './scenario.js'
import { restlessness } from './settled-world.js'
import type { Actor, MemberNode, Stage } from './stage.js'
import { createTally, type Tally } from './tally.js'
import { createVirtualTime } from './virtual-time.js'
import { createVouching } from './vouching.js'
import { createWitness } from './witness.js'

/** How long a decision may take once all faults have healed, in ms. */
const patienceMs = 30_000
/** Stops a world that loops. The busiest of a million worlds needs little more than 100,000 events. */
const eventsMax = 500_000
const watchMs = 200

export interface Ending {
  readonly scenario: Scenario
  readonly broken: BrokenPromise | undefined
  /** The reason why the fault assumption did not hold, if it did not. Promises may then be broken. */
  readonly outside: string | undefined
  readonly tally: Tally
  /** The number of decided slots that had more than one claim. */
  readonly contested: number
  /** The most rounds that a decision took after all faults had healed. */
  readonly roundsAfterHealing: number
  readonly events: number
}

export interface PlayOptions {
  readonly planted?: PlantedFault | undefined
  /** Receives a line for everything that happens, in order. */
  readonly trace?: ((line: string) => void) | undefined
}

export function play(scenario: Scenario, { planted, trace }: PlayOptions = {}): Ending {
  const time = createVirtualTime(eventsMax)
  const tally = createTally()
  const genesis = genesisOf(scenario)
  const rounds = createRoundWatch()
  const nodes: MemberNode[] = []
  const vouching = createVouching(scenario, (slots) => rounds.numberUsedTwice(nodes, slots))
  const tell = (what: () => string) => trace?.(`${time.nowMs.toFixed(1).padStart(9)}  ${what()}`)
  let broken: BrokenPromise | undefined
  const promises = createPromises({
    genesis,
    vouching,
    nowMs: () => time.nowMs,
    onBroken(first) {
      if (broken !== undefined) return
      broken = first
      tell(() => `BROKEN ${first.promise}: ${first.sentence}`)
      time.halt()
    },
    onDecided(slot, round, epoch) {
      tell(() => `slot ${slot.slice(0, 6)} is decided in round ${epoch}/${round}`)
      tally.decided(round)
      rounds.decided(slot, { epoch, round })
    },
    onEpoch(manifest) {
      tally.epoch()
      tell(() => `epoch ${manifest.manifest.epoch} begins`)
    },
  })
  const { federationId } = genesis.manifest
  const known = { scenario, federationId, vouching, promises }
  const stage: Stage = { ...known, time, nodes, tally, trace: tell }
  try {
    run(stage, nodes)
  } catch (bug) {
    promises.broken('no fault', bug instanceof Error ? (bug.stack ?? bug.message) : String(bug))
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

  function run(stage: Stage, nodes: MemberNode[]): void {
    const witness = createWitness(stage)
    const population = populate({ stage, nodes, genesis, witness, planted })
    for (const node of nodes) time.after(node.index, () => population.start(node))
    playActs({ stage, ...population, onHealed: () => rounds.healed(nodes) })
    const owners = scenario.owners.map((plan) => startOwner(stage, plan))
    const actors = [...owners, startOperators(stage)]
    time.runUntil(scenario.healedAtMs + watchMs)
    comeToRest(stage, actors, () => broken !== undefined)
    const unexposed = witness.unexposed()
    if (unexposed !== undefined) promises.broken('accountability', unexposed)
  }
}

/** Advances time until all requests are answered, or until nothing has been decided for too long. */
function comeToRest(stage: Stage, actors: readonly Actor[], isBroken: () => boolean): void {
  const { time, promises } = stage
  let decidedAtMs = time.nowMs
  let decided = promises.decisions.size
  while (!isBroken()) {
    const why = restlessness(stage, actors)
    if (why === undefined) return
    if (promises.decisions.size !== decided) decidedAtMs = time.nowMs
    decided = promises.decisions.size
    if (time.nowMs - decidedAtMs > patienceMs) promises.broken('termination', `${why}.`)
    time.runUntil(time.nowMs + watchMs)
  }
}
