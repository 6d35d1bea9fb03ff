/** An honest member or mirror: the production driver and service for checkpoints, with a simulated disk and clock. */
import {
  CheckpointService,
  isAboutCheckpoints,
} from '../../../cluster/checkpoints/checkpoint-service.js'
import type { CheckpointStore, OwnSetsDeps } from '../../../cluster/checkpoints/own-sets.js'
import type { CheckpointSettings } from '../../../cluster/checkpoints/settings.js'
import { createDriver } from '../../../cluster/driver.js'
import type { PeerMessage } from '../../../cluster/messages.js'
import type { Driver, NodeId, Overlay, Timers, TurnWrites } from '../../../cluster/ports.js'
import type { Hex } from '../../../cluster/rules/slot.js'
import { bytesToHex } from '../../../proto/basics/bytes.js'
import { hashBytes } from '../../../proto/limits.js'
import type { ManifestChain } from '../../../proto/members/manifest.js'
import type { Order } from '../../../proto/orders/order.js'
import { createDisk, type SimulatedDisk, snapshotOf } from '../disk.js'
import { memberIndex } from '../disk-image.js'
import { keyOfNode, nameOfNode, worldStartMs } from '../node-identity.js'
import type { RandomStream } from '../random-streams.js'
import { simulatedSignatures } from '../signatures.js'
import { createVotingKeyRing, type VotingKeyRing } from '../voting-keys.js'
import {
  type CheckpointFault,
  type CheckpointPromise,
  driverWithFault,
  type NodeWithFault,
} from './checkpoint-faults.js'
import type { CheckpointLedger, WorldOfLedger } from './checkpoint-ledger.js'
import { type ClockPlan, ownedNames } from './checkpoint-scenario.js'

/** The intervals are shorter than in production, so that a short world has several checkpoints. */
const settings: CheckpointSettings = { intervalMs: 12_000, lagMs: 4_000, takeoverMs: 3_000 }
const driverSettings = {
  timeouts: { firstMs: 3_000, growthMs: 1_500 },
  resendMs: 7_000,
  reconcileMs: 20_000,
  queueMax: 1_000,
  slotsMax: 1_000,
}
const syncMeanMs = 20
const noOrdersDigest = new Uint8Array(hashBytes)

export interface WorldOfNode extends WorldOfLedger {
  readonly options: { readonly planted?: CheckpointFault | undefined }
  readonly random: RandomStream
  /** The genesis alone. */
  readonly chain: ManifestChain
  readonly ledger: CheckpointLedger
  fail(promise: CheckpointPromise, sentence: string): void
  trace(line: () => string): void
  overlayOf(node: CheckpointNode): Overlay
  connect(node: CheckpointNode): void
}

export class CheckpointNode implements NodeWithFault {
  readonly #world: WorldOfNode
  readonly #clock: ClockPlan
  readonly #nodeKey: Uint8Array
  readonly index: number
  readonly keys: VotingKeyRing
  readonly disk: SimulatedDisk
  readonly lockedAtMs = new Map<Hex, number>()
  settledAtMs: number | undefined
  isUpgraded: boolean
  /** The order that the node applies to the first name. */
  order: Order | undefined
  /** Undefined while the node is down. */
  driver: Driver | undefined
  service: CheckpointService | undefined
  /** Incremented at each crash. The timers of an earlier incarnation do nothing. */
  #incarnation = 0

  constructor(world: WorldOfNode, index: number, clock: ClockPlan) {
    this.#world = world
    this.#clock = clock
    this.#nodeKey = keyOfNode(index).publicKey
    this.index = index
    this.isUpgraded = world.scenario.older?.node !== index
    this.keys = createVotingKeyRing(nameOfNode(index), true)
    if (index < world.scenario.members) this.keys.announce(0)
    this.disk = createDisk({
      nodeKey: this.#nodeKey,
      genesis: world.chain[0],
      after: world.time.after,
      syncMs: () => world.random.exponential(syncMeanMs),
      onDurable: (writes) => this.#onDurable(writes),
    })
  }

  clockMs(): number {
    const { nowMs } = this.#world.time
    const { offsetMs, correctedAtMs } = this.#clock
    return Math.floor(worldStartMs + nowMs + (nowMs < correctedAtMs ? offsetMs : 0))
  }

  memberIndexIn(epoch: number): number | undefined {
    return memberIndex(this.disk.manifests(), epoch, this.#nodeKey)
  }

  start(): void {
    if (this.driver !== undefined) return
    const world = this.#world
    const { planted } = world.options
    const incarnation = this.#incarnation
    const after: Timers['after'] = (ms, run) =>
      world.time.after(ms, () => {
        if (incarnation === this.#incarnation) run()
      })
    const shared = {
      timers: { now: () => this.clockMs(), after, defer: (run: () => void) => after(0, run) },
      overlay: world.overlayOf(this),
      signatures: simulatedSignatures,
    }
    world.trace(() => `node ${this.index} starts`)
    this.driver = createDriver({
      ...shared,
      store: this.disk,
      keys: this.keys,
      nodeKey: this.#nodeKey,
      settings: { ...driverSettings, firstQuorumMs: world.scenario.gathersVotes ? 1_000 : 0 },
      isApprovedByOperator: () => true,
      onCertified: ({ registration }) => world.ledger.stored(registration),
      onFault(fault) {
        throw fault
      },
    })
    if (this.isUpgraded) {
      this.service = new CheckpointService({
        ...shared,
        driver: driverWithFault(this.driver, this, planted),
        store: this.#checkpointStore(),
        orders: this.#orderBook(),
        settings,
      })
    }
    world.connect(this)
  }

  crash(): void {
    this.#world.trace(() => `node ${this.index} crashes`)
    this.#incarnation += 1
    this.driver = undefined
    this.service = undefined
    this.lockedAtMs.clear()
    this.disk.crash(this.#world.random.below(2))
  }

  receive(from: NodeId, message: PeerMessage): void {
    if (!isAboutCheckpoints(message)) this.driver?.receive(from, message)
    else if (this.isUpgraded) this.service?.receive(from, message)
    else this.#world.fail('compatible', `The older node ${this.index} gets a ${message.kind}.`)
  }

  connected(peer: NodeId): void {
    this.driver?.connected(peer)
    this.service?.connected(peer)
  }

  #onDurable({ slots, certificates, settled }: TurnWrites): void {
    const { ledger } = this.#world
    if (settled !== undefined) this.settledAtMs = this.clockMs()
    // A precommit that was cast in the deciding turn is on disk only as a part of the certificate.
    for (const { certificate } of certificates)
      ledger.certified(bytesToHex(certificate.registration.slot))
    for (const { key, epoch, locked } of slots) {
      if (locked?.epoch === epoch && ledger.precommitted(this.index, key, locked))
        this.lockedAtMs.set(key, this.clockMs())
    }
  }

  #checkpointStore(): CheckpointStore {
    const { ledger, options } = this.#world
    return {
      rangeSet: () => ledger.setOf(this.disk.certifiedSlots()),
      certifiedIdOfSlot: (slot) =>
        this.disk.certifiedIdOfSlot(slot) ??
        // An invented pair has its slot as its id.
        (options.planted === 'signs-invented-slots' && !ledger.isClaimed(bytesToHex(slot))
          ? slot
          : undefined),
      snapshot: () => snapshotOf(ledger.setOf(this.disk.certifiedSlots())),
    }
  }

  /** The worlds of orders check how orders spread. Here a node simply gets one at its planned time. */
  #orderBook(): OwnSetsDeps['orders'] {
    const order = () => this.order
    return {
      get digest() {
        return order()?.id ?? noOrdersDigest
      },
      appliedToNames: () => (this.order ? [{ name: ownedNames[0], order: this.order }] : []),
    }
  }
}
