/**
 * Tracks the nodes that a client can contact: the addresses from the invite, discovered nodes, and which nodes were
 * unresponsive or misbehaved.
 */
import { equalBytes } from '../../../proto/basics/bytes.js'
import type { Manifest } from '../../../proto/members/manifest.js'
import type { Presence, Role } from '../../../proto/members/presence.js'
import type { ClientError } from '../errors.js'
import {
  demoteAfterOutdatedMs,
  demoteAfterSilenceMs,
  knownNodesResaveIntervalMs,
  skipAfterSilenceMs,
} from '../limits.js'
import type { Clock, Memory, RandomBytes } from '../ports.js'
import { shuffled } from '../shuffled.js'
import { mergePresences } from './merge-presences.js'

export interface KnownNodesPorts {
  readonly clock: Clock
  readonly random: RandomBytes
}

export type KnownNodesView = Pick<KnownNodes, 'presences' | 'invited' | 'timedOutInLastHour'>

/** The known nodes in order of preference. The list is persisted in the client's store. */
export class KnownNodes {
  /** The addresses in the invite with which the client was opened. */
  readonly invited: readonly string[]
  readonly #memory: Memory
  readonly #ports: KnownNodesPorts
  /** The time of each node's last timeout by the monotonic clock, by address. */
  readonly #silentAtMs = new Map<string, number>()
  /** True if the timeouts have changed since they were last saved. */
  #areSilencesUnsaved = false
  /** When each node last failed to prove an answer that another node could prove, by the monotonic clock. */
  readonly #outdatedAtMs = new Map<string, number>()
  #presences: readonly Presence[]
  #preferred: string | undefined
  readonly #distrusted = new Map<string, ClientError>()

  static async load(
    memory: Memory,
    invited: readonly string[],
    ports: KnownNodesPorts,
  ): Promise<KnownNodes> {
    const silences = (await memory.loadSilences?.()) ?? {}
    return new KnownNodes(memory, invited, await memory.loadNodes(), silences, ports)
  }

  private constructor(
    memory: Memory,
    invited: readonly string[],
    presences: readonly Presence[],
    silences: Readonly<Record<string, number>>,
    ports: KnownNodesPorts,
  ) {
    const { clock } = ports
    const startedMs = clock.nowMs() - clock.elapsedMs()
    for (const [address, atMs] of Object.entries(silences)) {
      // Ignore times in the future: the clock may have been ahead when they were saved.
      if (atMs <= clock.nowMs()) this.#silentAtMs.set(address, atMs - startedMs)
    }
    this.#memory = memory
    this.invited = invited
    this.#presences = presences
    this.#ports = ports
  }

  /**
   * The addresses in the order in which they are tried: the node that succeeded last, discovered members, and the
   * invite's nodes. Those that were outdated or timed out move to the end of that group. Mirrors come last, since anyone can
   * run any number of them.
   */
  get addresses(): readonly string[] {
    const preferred = this.#preferred === undefined ? [] : [this.#preferred]
    const known = [...preferred, ...this.#addressesOfRole('member'), ...this.invited]
    const addresses = [
      ...new Set([...this.#sortUnresponsiveLast(known), ...this.#addressesOfRole('mirror')]),
    ]
    return addresses.filter((one) => !this.#distrusted.has(one))
  }

  /** Like `addresses`, but with the members in a new random order each time, so that requests spread over them. `first` leads that order. */
  shuffledAddresses(first?: string): readonly string[] {
    const mirrors = this.#addressesOfRole('mirror')
    const members = this.addresses.filter((one) => !mirrors.includes(one))
    return [
      ...this.#sortUnresponsiveLast(
        shuffled(members, this.#ports.random).toSorted(
          (a, b) => Number(b === first) - Number(a === first),
        ),
      ),
      ...this.addresses.filter((one) => mirrors.includes(one)),
    ]
  }

  /** The newest known presence of each node. */
  get presences(): readonly Presence[] {
    return this.#presences
  }

  #addressesOfRole(role: Role): readonly string[] {
    return this.#presences.flatMap((one) => (one.role === role ? one.mixnetAddress : []))
  }

  #sortUnresponsiveLast(addresses: readonly string[]): readonly string[] {
    const sinceMs = this.#ports.clock.elapsedMs() - demoteAfterOutdatedMs
    const rank = (address: string) =>
      this.timedOutInLastHour(address)
        ? 2
        : Number((this.#outdatedAtMs.get(address) ?? sinceMs) > sinceMs)
    return addresses.toSorted((a, b) => rank(a) - rank(b))
  }

  markOutdated(address: string): void {
    this.#outdatedAtMs.set(address, this.#ports.clock.elapsedMs())
  }

  /** Whether a request to this node has gone unanswered within the last minute. */
  timedOutInLastMinute(address: string): boolean {
    return this.#sinceSilenceMs(address) < skipAfterSilenceMs
  }

  /** Whether a request to this node has gone unanswered within the last hour, and the node has not responded since. */
  timedOutInLastHour(address: string): boolean {
    return this.#sinceSilenceMs(address) < demoteAfterSilenceMs
  }

  #sinceSilenceMs(address: string): number {
    const atMs = this.#silentAtMs.get(address) ?? Number.NEGATIVE_INFINITY
    return this.#ports.clock.elapsedMs() - atMs
  }

  markUnresponsive(address: string): void {
    this.#silentAtMs.set(address, this.#ports.clock.elapsedMs())
    this.#areSilencesUnsaved = true
  }

  markResponsive(address: string): void {
    if (this.#silentAtMs.delete(address)) this.#areSilencesUnsaved = true
  }

  /** Saves the recent timeouts for the next run. */
  async saveUnresponsiveNodes(): Promise<void> {
    if (!this.#areSilencesUnsaved) return
    this.#areSilencesUnsaved = false
    const { clock } = this.#ports
    const startedMs = clock.nowMs() - clock.elapsedMs()
    const recent = [...this.#silentAtMs].filter(([address]) => this.timedOutInLastHour(address))
    const silences = recent.map(
      ([address, atMs]) => [address, Math.round(startedMs + atMs)] as const,
    )
    await this.#memory.saveSilences?.(Object.fromEntries(silences))
  }

  /** Returns the address in the node's newest presence. */
  addressOf(nodeKey: Uint8Array): string | undefined {
    return this.#presences.find((one) => equalBytes(one.nodeKey, nodeKey))?.mixnetAddress
  }

  /**
   * Whether all presences, except that of the preferred node, were issued before `sinceMs`. Those nodes may have moved
   * since.
   */
  areOlderThan(sinceMs: number): boolean {
    const others = this.#presences.slice(1)
    return others.length > 0 && others.every(({ issuedAtMs }) => issuedAtMs < sinceMs)
  }

  /**
   * Moves a node to the front, also for the next run. Otherwise each run could lose time on the same unresponsive node.
   */
  async moveToFrontAndSave(address: string): Promise<void> {
    if (this.#preferred === address) return
    this.#preferred = address
    const [first] = this.#presences
    if (first === undefined || first.mixnetAddress === address) return
    const isPreferred = (one: Presence) => one.mixnetAddress === address
    const others = this.#presences.filter((one) => !isPreferred(one))
    if (others.length === this.#presences.length) return
    this.#presences = [...this.#presences.filter(isPreferred), ...others]
    await this.#memory.saveNodes(this.#presences)
  }

  /**
   * Stores the presences of nodes that are new or have moved, and refreshes old entries.
   * @param latestMs Presences issued after this time are ignored. A presence dated in the future would outrank all
   *   others of its node until then.
   */
  async storePresences(
    presences: readonly Presence[],
    newest: Manifest,
    latestMs: number,
  ): Promise<void> {
    const isNew = (node: Presence) => {
      const known = this.#presences.find((one) => equalBytes(one.nodeKey, node.nodeKey))
      const isMoved = known?.mixnetAddress !== node.mixnetAddress
      return isMoved || node.issuedAtMs - known.issuedAtMs > knownNodesResaveIntervalMs
    }
    // A node that is still connecting to the mixnet has no address yet.
    const changed = presences.filter(
      (node) => node.mixnetAddress !== '' && isNew(node) && node.issuedAtMs <= latestMs,
    )
    if (changed.length === 0) return
    this.#presences = mergePresences(this.#presences, changed, newest)
    await this.#memory.saveNodes(this.#presences)
  }

  /** Excludes a node that misbehaved from all further requests of this client. */
  excludeMisbehavingNode(address: string, reason: ClientError): void {
    this.#distrusted.set(address, reason)
  }

  /** Returns the misbehaviour for which a node is excluded, if any. */
  misbehaviourOf(address: string): ClientError | undefined {
    return this.#distrusted.get(address)
  }

  get caught(): readonly ClientError[] {
    return [...this.#distrusted.values()]
  }
}
