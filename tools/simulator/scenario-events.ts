/**
 * Plays a scenario's external events: crashes, partitions, slow disks, restores and lookups, and finally the end of all
 * faults.
 */

import type { WorldNodes } from './create-nodes.js'
import type { DiskImage } from './disk-image.js'
import { startLookUp } from './quorum-lookups.js'
import type { RandomStream } from './random-streams.js'
import type { ScenarioEvent } from './scenario.js'
import type { MemberNode } from './world-context.js'
import { randomStreamOf, type WorldContext } from './world-context.js'

const restartMs = 40

export interface ActsDeps extends WorldNodes {
  readonly stage: WorldContext
  readonly onHealed: () => void
}

export function scheduleEvents(deps: ActsDeps): void {
  const { stage: world } = deps
  const { acts: events, healedAtMs } = world.scenario
  const chance = randomStreamOf(world, 'acts')
  const images = new Map<number, DiskImage>()
  for (const [number, event] of events.entries()) {
    world.time.after(event.atMs, () => startEvent(deps, event, number, chance, images))
  }
  world.time.after(healedAtMs, () => healAllFaults(deps))
}

function startEvent(
  deps: ActsDeps,
  event: ScenarioEvent,
  number: number,
  chance: RandomStream,
  images: Map<number, DiskImage>,
): void {
  const { stage: world } = deps
  if (event.kind === 'look-up') {
    startLookUp(world, event.name, number)
    return
  }
  if (event.kind === 'cut') {
    partition(deps, event)
    return
  }
  if (event.kind === 'drop') {
    const end = deps.network.drop(event)
    world.trace(() => `${event.what.join(', ')} from ${event.from} to ${event.to} is dropped`)
    world.time.after(event.forMs, end)
    return
  }
  const node = world.nodes[event.node]
  if (node === undefined) return
  world.tally.fault(event.kind)
  switch (event.kind) {
    case 'crash':
      crashAndScheduleRestart(deps, node, event.forMs, chance)
      break
    case 'slow-disk':
      node.slowDisk = true
      world.time.after(event.forMs, () => {
        node.slowDisk = false
      })
      break
    case 'back-up':
      images.set(event.node, node.disk.backUp())
      break
    case 'restore':
      restoreDiskFromBackup(deps, node, images.get(event.node), chance)
      break
  }
}

function crashAndScheduleRestart(
  deps: ActsDeps,
  node: MemberNode,
  forMs: number,
  chance: RandomStream,
): void {
  if (node.driver === undefined) return
  const { unsynced } = node.disk
  const kept = chance.below(unsynced + 1)
  if (kept < unsynced) deps.stage.tally.fault('crash that loses a write')
  node.crash(kept)
  deps.stage.time.after(forMs, () => {
    if (node.driver === undefined) deps.start(node)
  })
}

/**
 * Restores a node's disk from a backup. The node then no longer knows all the votes that it has sent, so it counts as
 * faulty.
 */
function restoreDiskFromBackup(
  deps: ActsDeps,
  node: MemberNode,
  image: DiskImage | undefined,
  chance: RandomStream,
): void {
  if (image === undefined || node.liar) return
  const { stage: world } = deps
  if (node.driver !== undefined) node.crash(chance.below(node.disk.unsynced + 1))
  world.trace(() => `node ${node.index} is restored from its backup`)
  node.restored = true
  world.promises.census.markFaulty(node.id, Math.min(...node.keys.held()))
  node.disk.restore(image)
  world.time.after(restartMs, () => {
    if (node.driver === undefined) deps.start(node)
  })
}

function partition(deps: ActsDeps, event: ScenarioEvent & { readonly kind: 'cut' }): void {
  const { stage: world, network } = deps
  const { from, to, oneWay, forMs } = event
  world.tally.fault(oneWay ? 'cut, one way' : 'cut')
  world.trace(() => `cut between ${from} and ${to}${oneWay ? ', one way' : ''}`)
  const reconnects = from.flatMap((a) =>
    to.flatMap((b) => [network.cut(a, b), ...(oneWay ? [] : [network.cut(b, a)])]),
  )
  world.time.after(forMs, () => {
    for (const one of reconnects) one()
    for (const a of from) for (const b of to) introduceByIndex(deps, a, b)
  })
}

function introduceByIndex({ stage: world, introduce }: ActsDeps, a: number, b: number): void {
  const [one, other] = [world.nodes[a], world.nodes[b]]
  if (one !== undefined && other !== undefined) introduce(one, other)
}

function healAllFaults(deps: ActsDeps): void {
  const { stage: world, network } = deps
  world.trace(() => 'everything is healed')
  network.healAll()
  network.quality = { ...network.quality, loss: 0, repetition: 0 }
  for (const node of world.nodes) {
    node.slowDisk = false
    if (node.driver === undefined) deps.start(node)
  }
  deps.onHealed()
  for (const one of world.nodes) {
    for (const other of world.nodes) if (one.index < other.index) deps.introduce(one, other)
  }
}
