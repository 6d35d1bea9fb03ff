/** Plays worlds with orders, and checks that orders converge, need q operators and change no registration. */
import '../../../node/keys/sha256.js'
import { bytesToHex, equalBytes } from '../../../proto/basics/bytes.js'
import { subjectOf } from '../../../proto/orders/entry.js'
import type { Order } from '../../../proto/orders/order.js'
import { activateFault } from '../faults/active-fault.js'
import { type OrderFault, orderFaults } from '../faults/fault-names.js'
import { approve, forge, lie, propose, randomEntries } from './order-actors.js'
import {
  activeMs,
  epochSpreadMs,
  makeOrderScenario,
  type OrderScenario,
  orderedNames,
} from './order-scenario.js'
import { OrderWorld, type OrderWorldOptions, reconcileMs } from './order-world.js'
import { changeSuspendedName } from './suspended-owner.js'

/** The interval at which operators read the proposals. */
const reviewMs = 7_000
/** A lift may have to wait until the slowest clock is within ten minutes of the suspension that it replaces. */
const liftMsMax = 360_000

export interface OrderResult {
  readonly scenario: OrderScenario
  /** The number of orders that took effect. */
  readonly orders: number
  readonly broken: OrderWorld['broken']
}

export function isOrderFault(fault: string | undefined): fault is OrderFault {
  return orderFaults.some((one) => one === fault)
}

export function playOrders(scenario: OrderScenario, options: OrderWorldOptions = {}): OrderResult {
  activateFault(options.planted)
  const world = new OrderWorld(scenario, options)
  const { time, nodes } = world
  scheduleEvents(world)
  const read = new Set<string>()
  while (time.nowMs < activeMs + reviewMs) {
    time.runUntil(time.nowMs + reviewMs)
    reviewProposals(world, (node, { id }) => {
      const key = `${node} ${bytesToHex(id)}`
      return !read.has(key) && read.add(key) && world.random.happens(scenario.approvalRate)
    })
  }
  world.lossRate = 0
  // This is long enough for delayed messages, and for the last approvals to be sent again.
  time.runUntil(time.nowMs + 60_000)
  expectConvergence(world)
  const suspended = orderedNames.find((name) => nodes[0]?.service?.book.isSuspended(name))
  if (scenario.hasUpdates && suspended !== undefined) changeSuspendedName(world, suspended)
  if (suspended !== undefined && world.broken === undefined) expectLiftSucceeds(world, suspended)
  return { scenario, orders: world.stored.size, broken: world.broken }
}

function scheduleEvents(world: OrderWorld): void {
  const { scenario, time, nodes, random } = world
  const nodeAt = (index: number) => nodes.filter((node) => node.index === index)
  for (const { atMs, node: index } of scenario.proposals) {
    for (const node of nodeAt(index))
      time.after(atMs, () => propose(world, node, randomEntries(world)))
  }
  for (const { atMs, lie: kind } of scenario.lies) time.after(atMs, () => lie(world, kind))
  for (const { atMs, asFounder } of scenario.forgeries)
    time.after(atMs, () => forge(world, asFounder))
  for (const { atMs, ms, node: index } of scenario.outages) {
    for (const node of nodeAt(index)) {
      time.after(atMs, () => world.stop(node))
      time.after(atMs + ms, () => world.start(node))
    }
  }
  if (scenario.epochChangeAtMs === undefined) return
  for (const node of nodes) {
    time.after(scenario.epochChangeAtMs + random.below(epochSpreadMs), () => {
      node.chain = world.chain
    })
  }
}

function reviewProposals(world: OrderWorld, agrees: (node: number, order: Order) => boolean): void {
  for (const node of world.nodes) {
    for (const { order, isApprovedHere } of node.service?.proposals.list() ?? []) {
      if (!isApprovedHere && agrees(node.index, order)) approve(world, node, order)
    }
  }
}

/** Waits until no order is new, and then compares each node with the latest entries of all stored orders. */
function expectConvergence(world: OrderWorld): void {
  const { time, stored, nodes } = world
  for (let before = -1; before !== stored.size;) {
    before = stored.size
    time.runUntil(time.nowMs + 2 * reconcileMs)
  }
  const ranked = [...stored].sort(
    ([idA, a], [idB, b]) =>
      a.epoch - b.epoch || a.issuedAtMs - b.issuedAtMs || (idA < idB ? -1 : 1),
  )
  const latest = new Map(
    ranked.flatMap(([, { entries, id }]) =>
      entries.map((entry) => [subjectOf(entry), id] as const),
    ),
  )
  for (const { index, service } of nodes) {
    if (service?.book.orders.length !== stored.size)
      world.fail('orders-converge', `Node ${index} lacks one of ${stored.size} orders.`)
    for (const [subject, id] of latest) {
      const applied = service?.book.appliedTo(subject)?.order.id
      if (applied === undefined || !equalBytes(applied, id))
        world.fail('orders-converge', `Node ${index} applies an outdated entry to '${subject}'.`)
    }
  }
}

/** The honest operators must be able to undo any suspension. */
function expectLiftSucceeds(world: OrderWorld, name: string): void {
  const { time, nodes, scenario } = world
  const proposer = nodes.at(scenario.epochChangeAtMs === undefined ? 0 : -1)
  const isSuspended = () => nodes.some(({ service }) => service?.book.isSuspended(name))
  const deadlineMs = time.nowMs + liftMsMax
  while (proposer !== undefined && isSuspended() && time.nowMs < deadlineMs) {
    propose(world, proposer, [{ kind: 'lift', name }])
    time.runUntil(time.nowMs + 1_000)
    reviewProposals(world, (_, { entries }) => entries.every(({ kind }) => kind === 'lift'))
    time.runUntil(time.nowMs + 1_000)
    if (isSuspended()) time.runUntil(time.nowMs + 2 * reconcileMs)
  }
  if (isSuspended()) world.fail('orders-liftable', `The operators cannot lift '${name}'.`)
}

export function runOrderSeeds(
  from: number,
  seeds: number,
  { members, planted }: OrderWorldOptions & { readonly members?: number | undefined },
): { readonly failures: readonly OrderResult[]; readonly lines: readonly string[] } {
  const failures: OrderResult[] = []
  let orders = 0
  for (let seed = from; seed < from + seeds; seed++) {
    const result = playOrders(makeOrderScenario(seed, members), { planted })
    orders += result.orders
    if (result.broken !== undefined) failures.push(result)
  }
  const lines = [
    `worlds of orders   ${seeds}, ${orders} orders took effect`,
    `failures of orders ${failures.length}`,
  ]
  return { failures, lines }
}

/** Returns the result of the first seed that breaks a promise with the planted fault, but not without it. */
export function findOrderFault(
  planted: OrderFault,
  from: number,
  seeds: number,
): OrderResult | undefined {
  for (let seed = from; seed < from + seeds; seed++) {
    const scenario = makeOrderScenario(seed)
    const result = playOrders(scenario, { planted })
    if (result.broken !== undefined && playOrders(scenario).broken === undefined) return result
  }
  return undefined
}
