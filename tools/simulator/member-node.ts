/** One node of a world: the production driver with a simulated disk, network and clock. It can crash and restart. */
import { createDriver } from '../../cluster/driver.js'
import type { PeerMessage } from '../../cluster/messages.js'
import type { Driver, DriverSettings, NodeId, Overlay, Timers } from '../../cluster/ports.js'
import type { Hex } from '../../cluster/rules/slot.js'
import { bytesToHex } from '../../proto/basics/bytes.js'
import type { CertifiedManifest } from '../../proto/members/manifest.js'
import type { Signer } from '../../proto/signatures/signatures.js'
import { createDisk, type SimulatedDisk } from './disk.js'
import { withoutFault } from './faults/active-fault.js'
import { keyOfNode, nameOfNode, worldStartMs } from './node-identity.js'
import type { RandomStream } from './random-streams.js'
import type { NodePlan } from './scenario.js'
import { simulatedSignatures } from './signatures.js'
import { createVotingKeyRing, type VotingKeyRing } from './voting-keys.js'
import { type MemberNode, randomStreamOf, type WorldContext } from './world-context.js'

/**
 * The mean duration of one driver turn that iterates over names during an epoch change. A world has few names, so the
 * delay is simulated.
 */
const epochTurnMs = 40
/** The mean sync time while a disk is slow. */
const slowSyncMs = 600

export interface MemberNodeDeps {
  readonly stage: WorldContext
  readonly index: number
  readonly plan: NodePlan
  readonly genesis: CertifiedManifest
  readonly settings: DriverSettings
  /** The node's unmodified connection to the others. */
  readonly overlay: Overlay
  /** Wraps the overlay of a liar, so that it can tamper with its driver's messages. */
  readonly wrapOverlay: (overlay: Overlay, node: MemberNode) => Overlay
  /** Called when a CLOSE has become durable. */
  readonly onClosing: (node: MemberNode) => void
}

export function createMemberNode(deps: MemberNodeDeps): MemberNode {
  return new SimulatedNode(deps)
}

class SimulatedNode implements MemberNode {
  readonly #deps: MemberNodeDeps
  /** The random streams for the duration of disk syncs and of the turns during an epoch change. */
  readonly #diskChance: RandomStream
  readonly #turnChance: RandomStream
  readonly index: number
  readonly id: NodeId
  readonly key: Signer
  readonly keys: VotingKeyRing
  readonly disk: SimulatedDisk
  readonly liar: boolean
  readonly approved = new Set<Hex>()
  readonly prevotesAnyManifest: boolean
  restored = false
  slowDisk = false
  #driver: Driver | undefined
  /** Incremented at each start and crash. Callbacks from an earlier incarnation do nothing. */
  #incarnation = 0
  /** The number of deferred calls that the current driver has pending. */
  #deferred = 0

  constructor(deps: MemberNodeDeps) {
    const { index, plan, stage: world } = deps
    this.#deps = deps
    this.#diskChance = randomStreamOf(world, `node ${index}`)
    this.#turnChance = randomStreamOf(world, `pace of node ${index}`)
    this.index = index
    this.key = keyOfNode(index)
    this.id = bytesToHex(this.key.publicKey)
    this.liar = plan.lies !== undefined
    this.prevotesAnyManifest = this.liar || plan.isOfEarlierVersion
    this.keys = createVotingKeyRing(nameOfNode(index), !this.liar)
    this.disk = createDisk({
      nodeKey: this.key.publicKey,
      genesis: deps.genesis,
      after: world.time.after,
      syncMs: () =>
        this.slowDisk
          ? this.#diskChance.exponential(slowSyncMs)
          : plan.syncMs && this.#diskChance.exponential(plan.syncMs),
      onDurable: (writes) => {
        if (this.#isHonest) world.promises.checkDurableWrites(this.id, writes)
        if (writes.closings.length > 0) deps.onClosing(this)
      },
    })
  }

  get life(): number {
    return this.#incarnation
  }

  get driver(): Driver | undefined {
    return this.#driver
  }

  get isBusy(): boolean {
    return this.#deferred > 0
  }

  get #isHonest(): boolean {
    return !this.liar && !this.restored
  }

  start(): void {
    const { stage: world, settings, plan } = this.#deps
    this.#incarnation += 1
    this.#deferred = 0
    const name = nameOfNode(this.index)
    world.trace(() => `${name} starts`)
    this.#driver = createDriver({
      store: this.disk,
      overlay: this.#overlayForIncarnation(this.#incarnation),
      timers: this.#timersForIncarnation(this.#incarnation),
      keys: this.keys,
      signatures: simulatedSignatures,
      nodeKey: this.key.publicKey,
      settings,
      isApprovedByOperator: ({ id }) =>
        this.prevotesAnyManifest || this.approved.has(bytesToHex(id)),
      onFault: (fault) =>
        world.promises.reportBrokenPromise('no fault', `${name} gave up: ${describeFault(fault)}`),
      keepsOutFormerOwners: plan.isOfEarlierVersion,
      gathersNoVotes: plan.isOfEarlierVersion,
    })
  }

  crash(kept: number): void {
    this.#incarnation += 1
    this.#deferred = 0
    this.#driver = undefined
    this.#deps.stage.trace(
      () =>
        `${nameOfNode(this.index)} crashes, keeps ${kept} of ${this.disk.unsynced} unsynced commits`,
    )
    this.disk.crash(kept)
  }

  #timersForIncarnation(incarnation: number): Timers {
    const { plan, settings, stage: world } = this.#deps
    const { time } = world
    const ifStillRunning = (run: () => void) => () => {
      if (incarnation !== this.#incarnation) return
      // A planted fault is a bug of the honest members. It would only hinder a liar.
      if (this.liar) withoutFault(run)
      else run()
    }
    return {
      now: () => Math.floor(worldStartMs + plan.clockOffsetMs + time.nowMs * plan.clockRate),
      after: (ms, run) => time.after(ms / plan.clockRate, ifStillRunning(run)),
      defer: (run) => {
        const isLong = settings.namesOfTurn !== undefined && this.#driver?.epochWork
        this.#deferred += 1
        const go = ifStillRunning(() => {
          this.#deferred -= 1
          run()
        })
        time.after(isLong ? this.#turnChance.exponential(epochTurnMs) : 0, go)
      },
    }
  }

  #overlayForIncarnation(incarnation: number): Overlay {
    const { overlay, wrapOverlay, stage: world } = this.#deps
    const guardedSend = (message: PeerMessage, send: () => void) => {
      if (incarnation !== this.#incarnation) return
      if (this.#isHonest) world.promises.checkSentMessage(this.id, message)
      send()
    }
    const guarded: Overlay = {
      broadcast: (message) => guardedSend(message, () => overlay.broadcast(message)),
      send: (to, message) => guardedSend(message, () => overlay.send(to, message)),
      peers: () => (incarnation === this.#incarnation ? overlay.peers() : []),
    }
    return this.liar ? wrapOverlay(guarded, this) : guarded
  }
}

function describeFault(fault: unknown): string {
  return fault instanceof Error ? (fault.stack ?? fault.message) : String(fault)
}
