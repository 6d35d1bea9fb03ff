/**
 * Plays worlds with a thief of old keys. No node may store a forgery once it knows that the epoch is closed, and in the end
 * all nodes must have exactly the genuine names and orders.
 */
import '../../../node/keys/sha256.js'
import { emptyWrites } from '../../../cluster/ports.js'
import { bytesToHex } from '../../../proto/basics/bytes.js'
import type { Claim } from '../../../proto/names/claim.js'
import { markAsVerified } from '../../../proto/signatures/signatures.js'
import { activateFault } from '../faults/active-fault.js'
import { oldKeyFaults, oldOrderFaults } from '../faults/fault-names.js'
import { nextManifestOf } from '../genesis.js'
import { registrationOf } from './epoch-keys.js'
import { makeOldKeyScenario, type OldKeyScenario } from './old-key-scenario.js'
import { OldKeyWorld, type OldKeyWorldOptions } from './old-key-world.js'
import type { WholeNode } from './whole-node.js'

export const faultsWithOldKeys = [...oldKeyFaults, ...oldOrderFaults] as const

const watchMs = 100
const resubmitMs = 3_000
/** The time within which each step of a world must finish. */
const stepMsMax = 120_000

export interface OldKeyResult {
  readonly scenario: OldKeyScenario
  readonly broken: OldKeyWorld['broken']
  readonly situations: ReadonlySet<string>
}

export function playOldKeys(
  scenario: OldKeyScenario,
  options: OldKeyWorldOptions = {},
): OldKeyResult {
  activateFault(options.planted)
  const world = new OldKeyWorld(scenario, options)
  try {
    playHistory(world)
  } catch (bug) {
    world.fail('no fault', bug instanceof Error ? (bug.stack ?? bug.message) : String(bug))
  }
  return { scenario, broken: world.broken, situations: world.situations }
}

function playHistory(world: OldKeyWorld): void {
  const { scenario, nodes, thief, chain, random } = world
  const { history, latecomer, areCandidatesOffline } = scenario
  for (const [epoch, members] of history.entries()) {
    const present = nodes.filter(({ index }) => members.includes(index))
    for (const node of present) node.keys.announce(epoch)
    if (epoch > 0) changeEpoch(world, epoch)
    for (const node of areCandidatesOffline ? present : nodes) {
      if (node.running || node.index === latecomer.node) continue
      // A candidate is set up with the genesis file of the epoch that admits it.
      node.disk.commit({ ...emptyWrites, manifests: chain.slice(1, epoch) }, () => {})
      world.start(node)
    }
    if (epoch === 0) continue
    if (epoch === history.length - 1 && !latecomer.awaitsCheckpoint) startLatecomer(world)
    const isUnsealed = ({ running, disk }: WholeNode) => running && disk.seal()?.epoch !== epoch
    runUntilNone(world, () =>
      nodes.some(isUnsealed)
        ? `Node ${nodes.findIndex(isUnsealed)} does not seal in epoch ${epoch}`
        : undefined,
    )
    if (world.broken) return
    thief.sealingEpoch = chain.length - 1
    for (const node of random.some(nodes, 2)) thief.attack(node)
  }
  if (latecomer.awaitsCheckpoint) startLatecomer(world)
  register(world, 'last')
  const firstLag = () => nodes.flatMap((node) => describeLag(world, node) ?? [])[0]
  runUntilNone(world, firstLag)
  const restarting = nodes.find(({ index }) => index === scenario.restarts)
  if (restarting === undefined) return
  restarting.crash()
  world.start(restarting)
  runUntilNone(world, firstLag)
}

/** Runs the world, with an attack now and then, until nothing is left to wait for. */
function runUntilNone(world: OldKeyWorld, describeWait: () => string | undefined): void {
  const { time, random, thief, nodes } = world
  const limitMs = time.nowMs + stepMsMax
  for (let wait = describeWait(); wait !== undefined && !world.broken; wait = describeWait()) {
    if (time.nowMs > limitMs) world.fail('converge', `${wait}.`)
    if (random.happens(0.1)) thief.attack(random.pick(nodes))
    time.runUntil(time.nowMs + watchMs)
  }
}

/** Submits a claim to one running member after another, until it is decided. */
function submit(world: OldKeyWorld, claim: Claim, isDecided: () => boolean): void {
  const { nodes, scenario, chain, time, random } = world
  if (isDecided()) return
  const epoch = chain.length - 1
  const members = nodes.filter(
    (node) => node.running && node.epoch === epoch && scenario.history[epoch]?.includes(node.index),
  )
  if (members.length > 0)
    random.pick(members).running?.driver.submit(markAsVerified(claim), () => {})
  time.after(resubmitMs, () => submit(world, claim, isDecided))
}

function register(world: OldKeyWorld, name: string): void {
  const newest = world.chain.at(-1)?.manifest
  if (newest === undefined) return
  const registration = registrationOf(newest, { name, action: 'claim', owner: name })
  const id = bytesToHex(registration.id)
  world.genuine.set(id, registration)
  submit(world, { kind: 'registration', registration }, () => world.certified.has(id))
}

/** Changes the epoch, often while a name is being decided. */
function changeEpoch(world: OldKeyWorld, epoch: number): void {
  const { chain, scenario, time, random } = world
  const [before = [], after = []] = scenario.history.slice(epoch - 1)
  const closing = chain.at(-1)?.manifest
  if (closing === undefined) return
  if (epoch === scenario.history.length - 1 && random.happens(0.5))
    time.after(random.exponential(3 * scenario.delayMeanMs), () => register(world, 'between'))
  submit(world, nextManifestOf(closing, before, after), () => chain.length > epoch)
  runUntilNone(world, () => (chain.length > epoch ? undefined : `Epoch ${epoch} does not begin`))
}

function startLatecomer(world: OldKeyWorld): void {
  const { nodes, scenario, chain } = world
  for (const node of nodes) {
    if (node.index === scenario.restarts) node.crash()
    else if (node.index !== scenario.latecomer.node) continue
    else if (scenario.latecomer.hasManifests)
      node.disk.commit({ ...emptyWrites, manifests: chain.slice(1) }, () => {})
    world.start(node)
  }
}

/** Describes how a node differs from the final state, or returns undefined if it has reached it. */
function describeLag({ chain, genuine, order }: OldKeyWorld, node: WholeNode): string | undefined {
  const { index, disk, orders, running } = node
  const ids = disk.certifiedSlots().map(({ id }) => bytesToHex(id))
  if (disk.settledEpoch() !== chain.length - 1) return `Node ${index} does not settle`
  if (ids.some((id) => !genuine.has(id))) return `Node ${index} keeps a forged certificate`
  if (ids.length < genuine.size) return `Node ${index} lacks a name`
  if (!orders.has(bytesToHex(order.id))) return `Node ${index} lacks the genuine order`
  if (orders.size > 1) return `Node ${index} keeps a forged order`
  if (disk.undecidedSlots().some(({ valid }) => valid)) return `Node ${index} keeps a forged lock`
  return running?.checkpoints.newest ? undefined : `Node ${index} serves no checkpoint`
}

export interface OldKeyRunOptions extends Pick<OldKeyWorldOptions, 'planted'> {
  readonly onProgress?: (soFar: { worlds: number; failures: readonly OldKeyResult[] }) => void
}

export function runOldKeySeeds(
  from: number,
  seeds: number,
  { planted, onProgress }: OldKeyRunOptions = {},
): { readonly failures: readonly OldKeyResult[]; readonly lines: readonly string[] } {
  const failures: OldKeyResult[] = []
  const worldsWith = new Map<string, number>()
  for (let worlds = 1; worlds <= seeds; worlds++) {
    const result = playOldKeys(makeOldKeyScenario(from + worlds - 1), { planted })
    for (const one of result.situations) worldsWith.set(one, (worldsWith.get(one) ?? 0) + 1)
    if (result.broken !== undefined) failures.push(result)
    onProgress?.({ worlds, failures })
  }
  const situations = [...worldsWith].map(
    ([one, count]) => `${String(count).padStart(9)} with ${one}`,
  )
  return {
    failures,
    lines: [
      `worlds of old keys   ${seeds}`,
      ...situations,
      `failures of old keys ${failures.length}`,
    ],
  }
}

/** Returns the result of the first seed that breaks a promise with the planted fault, but not without it. */
export function findOldKeyFault(
  planted: string,
  from: number,
  seeds: number,
): OldKeyResult | undefined {
  for (let seed = from; seed < from + seeds; seed++) {
    const scenario = makeOldKeyScenario(seed)
    const result = playOldKeys(scenario, { planted })
    const isDetected = result.broken !== undefined && result.broken.promise !== 'no fault'
    if (isDetected && playOldKeys(scenario).broken === undefined) return result
  }
  return undefined
}
