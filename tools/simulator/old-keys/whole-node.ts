/** A node with the production driver and the production services for orders and checkpoints, on a simulated disk. */
import {
  CheckpointService,
  isAboutCheckpoints,
} from '../../../cluster/checkpoints/checkpoint-service.js'
import { createDriver } from '../../../cluster/driver.js'
import type { PeerMessage } from '../../../cluster/messages.js'
import type { OrderStore } from '../../../cluster/orders/order-book.js'
import {
  createOrderService,
  isAboutOrders,
  type OrderService,
} from '../../../cluster/orders/order-service.js'
import type { Driver, NodeId, Overlay, Timers, TurnWrites } from '../../../cluster/ports.js'
import { bytesToHex } from '../../../proto/basics/bytes.js'
import type { CertifiedManifest } from '../../../proto/members/manifest.js'
import { decodeOrder, type Order } from '../../../proto/orders/order.js'
import type { VirtualTime } from '../../clock/virtual-time.js'
import { createDisk, type SimulatedDisk, snapshotOf } from '../disk.js'
import { keyOfNode, nameOfNode, worldStartMs } from '../node-identity.js'
import { simulatedSignatures } from '../signatures.js'
import { createVotingKeyRing, type VotingKeyRing } from '../voting-keys.js'

/** The intervals are shorter than in production, so that a world is short. */
export const reconcileMs = 4_000
const checkpointSettings = { intervalMs: 6_000, lagMs: 1_000, takeoverMs: 1_000 }
const driverSettings = {
  timeouts: { firstMs: 800, growthMs: 400 },
  resendMs: 2_000,
  reconcileMs,
  firstQuorumMs: 400,
  queueMax: 1_000,
  slotsMax: 1_000,
}

export interface WholeNodeDeps {
  readonly index: number
  readonly genesis: CertifiedManifest
  readonly time: VirtualTime
  readonly overlay: Overlay
  /** Called before the driver's writes are stored. */
  readonly onWrites: (node: WholeNode, writes: TurnWrites) => void
  readonly onOrder: (node: WholeNode, order: Order) => void
}

export class WholeNode {
  readonly #deps: WholeNodeDeps
  readonly index: number
  readonly id: NodeId
  readonly keys: VotingKeyRing
  readonly disk: SimulatedDisk
  readonly orders = new Map<string, Uint8Array>()
  /** Undefined while the node is down. */
  running:
    | {
        readonly driver: Driver
        readonly orders: OrderService
        readonly checkpoints: CheckpointService
      }
    | undefined

  constructor(deps: WholeNodeDeps) {
    const { index, genesis, time } = deps
    const nodeKey = keyOfNode(index).publicKey
    this.#deps = deps
    this.index = index
    this.id = bytesToHex(nodeKey)
    this.keys = createVotingKeyRing(nameOfNode(index), true)
    this.disk = createDisk({
      nodeKey,
      genesis,
      after: time.after,
      syncMs: () => undefined,
      onDurable() {},
    })
  }

  /** The newest epoch that the node has stored. */
  get epoch(): number {
    return this.disk.manifests().length - 1
  }

  start(): void {
    const { time, overlay, onWrites } = this.#deps
    const { disk, keys } = this
    const nodeKey = keyOfNode(this.index)
    const after: Timers['after'] = (ms, run) =>
      time.after(ms, () => {
        if (this.running?.driver === driver) run()
      })
    const timers: Timers = {
      now: () => Math.floor(worldStartMs + time.nowMs),
      after,
      defer: (run) => after(0, run),
    }
    const shared = { timers, overlay, keys, signatures: simulatedSignatures }
    const commit: SimulatedDisk['commit'] = (writes, onDurable) => {
      onWrites(this, writes)
      disk.commit(writes, onDurable)
    }
    const driver = createDriver({
      ...shared,
      store: { ...disk, commit },
      nodeKey: nodeKey.publicKey,
      settings: driverSettings,
      isApprovedByOperator: () => true,
      onFault(fault) {
        throw fault
      },
    })
    const orders = createOrderService({
      ...shared,
      driver,
      nodeKey,
      reconcileMs,
      store: this.#orderStore(),
      chain: () => driver.chain,
      onSuspended() {},
    })
    const checkpoints = new CheckpointService({
      ...shared,
      driver,
      store: { ...disk, snapshot: () => snapshotOf(disk.rangeSet()) },
      orders: orders.book,
      isInheritingOrders: () => orders.sync.isInheriting(),
      settings: checkpointSettings,
    })
    this.running = { driver, orders, checkpoints }
  }

  crash(): void {
    this.running = undefined
    this.disk.crash(0)
  }

  receive(from: NodeId, message: PeerMessage): void {
    if (isAboutCheckpoints(message)) this.running?.checkpoints.receive(from, message)
    else if (isAboutOrders(message)) this.running?.orders.receive(from, message)
    else this.running?.driver.receive(from, message)
  }

  connected(peer: NodeId): void {
    for (const service of Object.values(this.running ?? {})) service.connected(peer)
  }

  #orderStore(): OrderStore {
    return {
      orders: () => [...this.orders.values()],
      saveOrder: (id, encoded) => {
        this.#deps.onOrder(this, decodeOrder(encoded))
        this.orders.set(bytesToHex(id), encoded)
      },
      deleteOrder: (id) => this.orders.delete(bytesToHex(id)),
      notices: () => [],
      replaceNotices() {},
    }
  }
}
