/** One node of a world: the production driver with a simulated disk, network and clock. It can crash and restart. */
import { createDriver } from '../../cluster/driver.js'
import type { PeerMessage } from '../../cluster/messages.js'
import type { Driver, DriverSettings, NodeId, Overlay, Timers } from '../../cluster/ports.js'
import type { PlantedFault } from '../../cluster/rules/planted-faults.js'
import { bytesToHex } from '../../proto/basics/bytes.js'
import type { CertifiedManifest } from '../../proto/members/manifest.js'
import type { Signer } from '../../proto/signatures/signatures.js'
import type { Chance } from './chance.js'
import { createDisk, type Disk } from './disk.js'
import { beginningMs, keyOfNode, nameOfNode } from './node-identity.js'
import type { NodePlan } from './scenario.js'
import { simulatedSignatures } from './signatures.js'
import { type MemberNode, type Stage, streamOf } from './stage.js'
import { createVotingKeyRing, type VotingKeyRing } from './voting-keys.js'

/**
 * The mean duration of one driver turn that iterates over names during an epoch change. A world has few names, so the
 * delay is simulated.
 */
const namesMs = 40
/** The mean sync time while a disk is slow. */
const slowSyncMs = 600

export interface MemberNodeParts {
  readonly stage: Stage
  readonly index: number
  readonly plan: NodePlan
  readonly genesis: CertifiedManifest
  readonly settings: DriverSettings
  readonly planted: PlantedFault | undefined
  /** The node's unmodified connection to the others. */
  readonly overlay: Overlay
  /** Wraps the overlay of a liar, so that it can tamper with its driver's messages. */
  readonly disguise: (overlay: Overlay, node: MemberNode) => Overlay
  /** Called when a CLOSE has become durable. */
  readonly onClosing: (node: MemberNode) => void
}

export function createMemberNode(parts: MemberNodeParts): MemberNode {
  return new SimulatedNode(parts)
}

class SimulatedNode implements MemberNode {
  readonly #parts: MemberNodeParts
  /** The random streams for the duration of disk syncs and of the turns during an epoch change. */
  readonly #chance: Chance
  readonly #pace: Chance
  readonly index: number
  readonly id: NodeId
  readonly key: Signer
  readonly keys: VotingKeyRing
  readonly disk: Disk
  readonly liar: boolean
  restored = false
  slowDisk = false
  #driver: Driver | undefined
  /** Incremented at each start and crash. Callbacks from an earlier incarnation do nothing. */
  #life = 0
  /** The number of deferred calls that the current driver has pending. */
  #deferred = 0

  constructor(parts: MemberNodeParts) {
    const { index, plan, stage } = parts
    this.#parts = parts
    this.#chance = streamOf(stage, `node ${index}`)
    this.#pace = streamOf(stage, `pace of node ${index}`)
    this.index = index
    this.key = keyOfNode(index)
    this.id = bytesToHex(this.key.publicKey)
    this.liar = plan.lies !== undefined
    this.keys = createVotingKeyRing(nameOfNode(index), !this.liar)
    this.disk = createDisk({
      nodeKey: this.key.publicKey,
      genesis: parts.genesis,
      after: stage.time.after,
      syncMs: () =>
        this.slowDisk
          ? this.#chance.around(slowSyncMs)
          : plan.syncMs && this.#chance.around(plan.syncMs),
      onDurable: (writes) => {
        if (this.#isHonest) stage.promises.stored(this.id, writes)
        if (writes.closings.length > 0) parts.onClosing(this)
      },
    })
  }

  get life(): number {
    return this.#life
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
    const { stage, settings, plan, planted } = this.#parts
    this.#life += 1
    this.#deferred = 0
    const name = nameOfNode(this.index)
    stage.trace(() => `${name} starts`)
    this.#driver = createDriver({
      store: this.disk,
      overlay: this.#overlayOf(this.#life),
      timers: this.#timersOf(this.#life),
      keys: this.keys,
      signatures: simulatedSignatures,
      nodeKey: this.key.publicKey,
      settings,
      onFault: (fault) => stage.promises.broken('no fault', `${name} gave up: ${describe(fault)}`),
      planted: this.liar ? undefined : planted,
      keepsOutFormerOwners: plan.isOfEarlierVersion,
      gathersNoVotes: plan.isOfEarlierVersion,
    })
  }

  crash(kept: number): void {
    this.#life += 1
    this.#deferred = 0
    this.#driver = undefined
    this.#parts.stage.trace(
      () =>
        `${nameOfNode(this.index)} crashes, keeps ${kept} of ${this.disk.unsynced} unsynced commits`,
    )
    this.disk.crash(kept)
  }

  #timersOf(life: number): Timers {
    const { plan, settings, stage } = this.#parts
    const { time } = stage
    const alive = (run: () => void) => () => {
      if (life === this.#life) run()
    }
    return {
      now: () => Math.floor(beginningMs + plan.clockOffsetMs + time.nowMs * plan.clockRate),
      after: (ms, run) => time.after(ms / plan.clockRate, alive(run)),
      defer: (run) => {
        const isLong = settings.namesOfTurn !== undefined && this.#driver?.epochWork
        this.#deferred += 1
        const go = alive(() => {
          this.#deferred -= 1
          run()
        })
        time.after(isLong ? this.#pace.around(namesMs) : 0, go)
      },
    }
  }

  #overlayOf(life: number): Overlay {
    const { overlay, disguise, stage } = this.#parts
    const say = (message: PeerMessage, send: () => void) => {
      if (life !== this.#life) return
      if (this.#isHonest) stage.promises.said(this.id, message)
      send()
    }
    const guarded: Overlay = {
      broadcast: (message) => say(message, () => overlay.broadcast(message)),
      send: (to, message) => say(message, () => overlay.send(to, message)),
      peers: () => (life === this.#life ? overlay.peers() : []),
    }
    return this.liar ? disguise(guarded, this) : guarded
  }
}

function describe(fault: unknown): string {
  return fault instanceof Error ? (fault.stack ?? fault.message) : String(fault)
}
