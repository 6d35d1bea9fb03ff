/**
 * This node's service for the federation's own mixnet: gossips the lists of nym-nodes, monitors them, and builds the
 * topology.
 */
import type { Overlay, Timers } from '../../cluster/ports.js'
import { bytesToHex } from '../../proto/basics/bytes.js'
import type { NymNodeList } from '../../proto/members/nym-node-list.js'
import type { MeasuredNode } from '../../proto/members/quality-report.js'
import type { NetworkView } from '../../proto/nym-api/documents.js'
import type { QualityService } from '../quality/quality-service.js'
import type { Verdict } from '../quality/quality-table.js'
import { NymNodeLists, type NymNodeListsDeps } from './nym-node-lists.js'
import {
  answeredAtLeastHalfOfChecks,
  type NymNodeHealth,
  NymNodeMonitor,
  unknownHealth,
} from './nym-node-monitor.js'
import { buildTopology, describeMissingNodes, epochOrigin, type MixnetNode } from './topology.js'

/** The interval at which lists are broadcast again, for members that were offline and missed them. */
const republishMs = 60_000
/** The delay before lists are sent after a peer connects, because a new peer takes a moment to receive all gossip. */
const connectDelayMs = 1_000

const loopbackMultiaddr = /^\/(ip4\/127\.|ip6\/::1\/|dns[46]?\/localhost\/)/

export interface MixnetServiceDeps extends Omit<NymNodeListsDeps, 'onNamed'> {
  readonly overlay: Pick<Overlay, 'broadcast'>
  readonly timers: Timers
  readonly elapsedMs: () => number
  readonly quality: () => Pick<QualityService, 'table' | 'reportSoon'>
  /** The length of the mixnet's epochs. It must be the same at every member, as must `rotationEpochs`. */
  readonly epochMs: number
  readonly rotationEpochs: number
}

export interface MixnetSummary {
  readonly nodes: number
  /** The number of nym-nodes that do not answer. */
  readonly failing: number
  /** A message that says what the mixnet lacks before clients can use it. Undefined if it is complete. */
  readonly missing: string | undefined
}

export class MixnetService {
  readonly lists: NymNodeLists
  readonly #deps: MixnetServiceDeps
  #monitor: NymNodeMonitor | undefined
  #isServedHere = false
  #cancelRepublish: () => void
  #cancelConnectBroadcast: (() => void) | undefined
  /** The round-robin index of the other member's list that is broadcast next. */
  #nextListIndex = 0

  constructor(deps: MixnetServiceDeps) {
    this.#deps = deps
    const { timers } = deps
    this.lists = new NymNodeLists({
      ...deps,
      onNamed: (key) => this.#monitor?.checkNow(key),
    })
    this.#cancelRepublish = timers.after(republishMs, this.#republish)
  }

  /**
   * Starts monitoring the mixnet's nodes.
   * @param isServedHere Whether this node's nym-api can be reached from this machine only.
   */
  startMonitoringNymNodes(isServedHere: boolean): void {
    this.#isServedHere = isServedHere
    const { timers, elapsedMs, quality } = this.#deps
    this.#monitor = new NymNodeMonitor({
      timers,
      elapsedMs,
      isLocal: () => this.isLocal,
      isComplete: () => describeMissingNodes(this.currentNetworkView()) === undefined,
      nodes: () => this.lists.nodes,
      onChanged: () => quality().reportSoon(),
    })
  }

  /** Whether all members run on this machine, so that a loopback address means the same to all of them. */
  get isLocal(): boolean {
    const { members } = this.#deps.federation.current
    const others = members.filter(({ nodeKey }) => bytesToHex(nodeKey) !== this.#ownKey)
    return (
      this.#isServedHere &&
      others.every(({ multiaddrs }) => multiaddrs.some((one) => loopbackMultiaddr.test(one)))
    )
  }

  get isWatching(): boolean {
    return this.#monitor !== undefined
  }

  /** A summary of the mixnet. Undefined if it has no nodes, or this node does not monitor it. */
  get summary(): MixnetSummary | undefined {
    const { nodes } = this.lists
    if (this.#monitor === undefined || nodes.length === 0) return undefined
    const failing = nodes.filter(({ key }) => {
      const { fault, ...seen } = this.healthOfNymNode(key)
      return fault !== undefined && !answeredAtLeastHalfOfChecks(seen)
    })
    return {
      nodes: nodes.length,
      failing: failing.length,
      missing: describeMissingNodes(this.currentNetworkView()),
    }
  }

  /** Resolves when all running checks of nym-nodes have finished. */
  async waitForRunningChecks(): Promise<void> {
    await this.#monitor?.waitForRunningChecks()
  }

  healthOfNymNode(key: string): NymNodeHealth {
    return this.#monitor?.healthOf(key) ?? unknownHealth
  }

  get measured(): readonly MeasuredNode[] {
    return this.#monitor?.measured ?? []
  }

  currentNetworkView(): NetworkView {
    const { clock, epochMs, rotationEpochs, quality } = this.#deps
    const reported = quality().table.nymNodes
    const nodes = this.lists.nodes.map(({ key, identity, isMix }): MixnetNode => {
      const { host, details, asked, answered } = this.healthOfNymNode(key)
      // Until members have reported on a nym-node, use this node's own measurements.
      const performance = reported.get(key) ?? (asked === 0 ? 0 : answered / asked)
      return { key, identity, isMix, host, details, performance }
    })
    return buildTopology(nodes, epochOrigin(epochMs, rotationEpochs), clock())
  }

  /** Handles another member's list, and returns the gossip verdict for it. */
  take(list: NymNodeList): Verdict {
    return this.lists.handleGossipedList(list)
  }

  /** Broadcasts this member's own list. */
  broadcastOwnList(): void {
    for (const list of this.lists.lists) if (this.#isOwnList(list)) this.#broadcast(list)
  }

  /** Handles a newly connected peer, which may have missed all lists, by broadcasting them shortly afterwards. */
  readonly connected = (): void => {
    this.#cancelConnectBroadcast ??= this.#deps.timers.after(connectDelayMs, () => {
      this.#cancelConnectBroadcast = undefined
      for (const list of this.lists.lists) this.#broadcast(list)
    })
  }

  stop(): void {
    this.#cancelRepublish()
    this.#cancelConnectBroadcast?.()
    this.#monitor?.stop()
  }

  readonly #republish = (): void => {
    this.#cancelRepublish = this.#deps.timers.after(republishMs, this.#republish)
    this.broadcastOwnList()
    const others = this.lists.lists.filter((list) => !this.#isOwnList(list))
    const other = others[this.#nextListIndex++ % Math.max(1, others.length)]
    if (other !== undefined) this.#broadcast(other)
  }

  #broadcast(list: NymNodeList): void {
    this.#deps.overlay.broadcast({ kind: 'nym-nodes', list })
  }

  get #ownKey(): string {
    return bytesToHex(this.#deps.federation.nodeKey.publicKey)
  }

  #isOwnList({ nodeKey }: NymNodeList): boolean {
    return bytesToHex(nodeKey) === this.#ownKey
  }
}
