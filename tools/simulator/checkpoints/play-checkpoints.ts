/** Plays worlds with checkpoints, and checks that checkpoints omit nothing, invent nothing, and resume after faults. */
import '../../../node/keys/sha256.js'
import { bytesToHex, equalBytes } from '../../../proto/basics/bytes.js'
import { checkpointFreshMs } from '../../../proto/limits.js'
import { activateFault } from '../faults/active-fault.js'
import { worldStartMs } from '../node-identity.js'
import { scheduleCheckpointEvents } from './checkpoint-events.js'
import { type CheckpointFault, promiseBrokenBy } from './checkpoint-faults.js'
import { checkHonestAnswer, checkLyingAnswers } from './checkpoint-lookups.js'
import type { CheckpointNode } from './checkpoint-node.js'
import { activeMs, type CheckpointScenario, makeCheckpointScenario } from './checkpoint-scenario.js'
import { CheckpointWorld, type CheckpointWorldOptions } from './checkpoint-world.js'

/** How long checkpoints may take to resume. Stalled slots must be decided first, in rounds that have become long. */
const resumeMsMax = 120_000
const watchMs = 1_000
/** A certificate counts as private if no honest node had it for this long. */
const privateMs = 5_000

export interface CheckpointResult {
  readonly scenario: CheckpointScenario
  readonly broken: CheckpointWorld['broken']
  /** The situations that occurred, for the statistics of a run. */
  readonly situations: readonly string[]
  readonly checkpoints: number
  /** The time from the end of the faults until every upgraded node served a new checkpoint. */
  readonly resumedAfterMs: number
}

export function playCheckpoints(
  scenario: CheckpointScenario,
  options: CheckpointWorldOptions = {},
): CheckpointResult {
  activateFault(options.planted)
  const world = new CheckpointWorld(scenario, options)
  try {
    playUntilResumed(world)
  } catch (bug) {
    world.fail('no fault', bug instanceof Error ? (bug.stack ?? bug.message) : String(bug))
  }
  return {
    scenario,
    broken: world.broken,
    situations: situationsOf(world),
    checkpoints: world.ledger.checkpoints.length,
    resumedAfterMs: world.time.nowMs - activeMs,
  }
}

function playUntilResumed(world: CheckpointWorld): void {
  const { time, nodes, random } = world
  scheduleCheckpointEvents(world)
  time.after(random.below(activeMs), () => checkHonestAnswer(world, random.pick(nodes)))
  time.runUntil(activeMs)
  const findWaiting = () => nodes.find((node) => node.isUpgraded && !hasResumed(world, node))
  while (findWaiting() && time.nowMs < activeMs + resumeMsMax) time.runUntil(time.nowMs + watchMs)
  checkSets(world)
  checkHonestAnswer(world, random.pick(nodes))
  checkLyingAnswers(world, random.pick(nodes))
  const waiting = findWaiting()
  if (waiting) world.fail('resume', `Node ${waiting.index} gets no new checkpoint.`)
}

/** Whether a node serves a fresh checkpoint of the last epoch, from a time after the faults. */
function hasResumed({ scenario, time }: CheckpointWorld, { service }: CheckpointNode): boolean {
  const checkpoint = service?.newest?.checkpoint
  if (checkpoint?.epoch !== (scenario.epochChange ? 1 : 0)) return false
  const atMs = checkpoint.timeMs - worldStartMs
  return atMs >= activeMs && atMs <= time.nowMs + checkpointFreshMs
}

/** Checks every checkpoint that could be assembled. This comes last, since one from the future may omit a later slot. */
function checkSets(world: CheckpointWorld): void {
  const { ledger, leadMs, scenario, orderSets, nodes } = world
  const { slots, oldSlots } = ledger
  const orderedAtMs = Math.max(...nodes.map(({ index }) => scenario.orderAtMs?.[index] ?? Infinity))
  for (const { header } of ledger.checkpoints) {
    const set = ledger.setWithRoot(header.namesRoot)
    const byMs = header.timeMs - leadMs
    const fail = (promise: 'complete' | 'provable', what: string) =>
      world.fail(promise, `The checkpoint of ${header.timeMs - worldStartMs} ms ${what}.`)
    const listed = slots.filter(({ registration }) => set.has(registration.slot))
    const omitted = slots.find((one) => one.certifiedAtMs <= byMs && !listed.includes(one))
    if (omitted) {
      const sinceMs = Math.ceil(omitted.certifiedAtMs - worldStartMs)
      const slot = bytesToHex(omitted.registration.slot).slice(0, 6)
      fail('complete', `omits slot ${slot}, which was certified at ${sinceMs} ms`)
    }
    const hasNoOrder = orderSets.findIndex(({ root }) => equalBytes(root, header.ordersRoot)) < 1
    if (hasNoOrder && worldStartMs + orderedAtMs < byMs) fail('complete', 'omits an order')
    if (set.count !== oldSlots.length + listed.length) fail('provable', 'has an invented slot')
  }
}

function situationsOf({ scenario, ledger, nodes, liars }: CheckpointWorld): string[] {
  const { clocks, crashes, cuts, older, epochChange, rangeAnswers } = scenario
  const headers = ledger.checkpoints.map(({ header }) => header)
  const endMs = worldStartMs + activeMs
  const situations = {
    'a checkpoint': headers.length > 0,
    'a certificate': ledger.slots.some(({ certifiedAtMs }) => Number.isFinite(certifiedAtMs)),
    'a private certificate': ledger.slots.some(
      ({ certifiedAtMs, storedAtMs }) => storedAtMs - certifiedAtMs > privateMs,
    ),
    'lying members': scenario.liars.length > 0,
    'a proposal that omits a slot': liars.hasProposedOmission,
    'a checkpoint that a liar proposed': headers.some((header) => liars.hasProposed(header)),
    'false or no range answers': rangeAnswers !== 'true' && liars.wasAskedForRanges,
    'an epoch change': nodes.some(({ disk }) => disk.settledEpoch() > 0),
    'a replaced member': epochChange?.leaving !== undefined,
    'a crash': crashes.length > 0,
    'a partition': cuts.length > 0,
    'lost messages': scenario.lossRate > 0,
    'clocks seconds apart or more': clocks.some(({ offsetMs }) => Math.abs(offsetMs) > 1_000),
    'a checkpoint far in the future': headers.some(
      ({ timeMs }) => timeMs > endMs + checkpointFreshMs,
    ),
    'an older member': older !== undefined,
    'an order': scenario.orderAtMs !== undefined,
    'a large set': scenario.isLarge,
  }
  return Object.entries(situations).flatMap(([name, occurred]) => (occurred ? name : []))
}

export interface CheckpointRunOptions {
  readonly members?: number | undefined
  readonly planted?: CheckpointFault | undefined
  readonly onProgress?: (soFar: { worlds: number; failures: readonly CheckpointResult[] }) => void
}

export function runCheckpointSeeds(
  from: number,
  seeds: number,
  { members, planted, onProgress }: CheckpointRunOptions = {},
): { readonly failures: readonly CheckpointResult[]; readonly lines: readonly string[] } {
  const failures: CheckpointResult[] = []
  const worldsWith = new Map<string, number>()
  let checkpoints = 0
  let slowestMs = 0
  for (let worlds = 1; worlds <= seeds; worlds++) {
    const result = playCheckpoints(makeCheckpointScenario(from + worlds - 1, members), { planted })
    checkpoints += result.checkpoints
    for (const one of result.situations) worldsWith.set(one, (worldsWith.get(one) ?? 0) + 1)
    if (result.broken !== undefined) failures.push(result)
    else slowestMs = Math.max(slowestMs, result.resumedAfterMs)
    onProgress?.({ worlds, failures })
  }
  const lines = [
    `worlds of checkpoints   ${seeds}, ${checkpoints} checkpoints, resumed within ${slowestMs / 1_000} s`,
    ...[...worldsWith]
      .sort(([, a], [, b]) => b - a)
      .map(([one, count]) => `${String(count).padStart(9)} with ${one}`),
    `failures of checkpoints ${failures.length}`,
  ]
  return { failures, lines }
}

/** Returns the result of the first seed that breaks the fault's promise with the fault, and none without it. */
export function findCheckpointFault(
  planted: CheckpointFault,
  from: number,
  seeds: number,
): CheckpointResult | undefined {
  for (let seed = from; seed < from + seeds; seed++) {
    const scenario = makeCheckpointScenario(seed)
    const result = playCheckpoints(scenario, { planted })
    const isDetected = result.broken?.promise === promiseBrokenBy[planted]
    if (isDetected && playCheckpoints(scenario).broken === undefined) return result
  }
  return undefined
}
