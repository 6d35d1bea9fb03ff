/** Checks the health of every nym-node in the federation's own mixnet every few seconds. */
import { hostAndPort } from '../../client/platform/files/listen-address.js'
import type { Timers } from '../../cluster/ports.js'
import { retryDelayMs } from '../../proto/basics/exponential-delay.js'
import { isLoopback } from '../../proto/basics/loopback.js'
import type { MeasuredNode } from '../../proto/members/quality-report.js'
import {
  nymNodeCheckIntervalMs,
  nymNodeDetailsIntervalMs,
  portCheckIntervalMs,
  portClosedMsMax,
} from './limits.js'
import {
  assertIdentity,
  assertPublicAddress,
  endpointFromSignedHostInfo,
  fetchRoleAndPorts,
  type HostInformation,
  isPortOpen,
  type NymNodeDetails,
  NymNodeError,
  type PacketCounts,
  readHostInformation,
  readPacketCounts,
} from './nym-node-client.js'
import type { KnownNymNode, NymNodeEndpoint } from './nym-node-lists.js'

/**
 * The retry delays for a node that has never answered. It may just be starting, so it is checked more often, and not
 * yet rated.
 */
const startupRetryDelays = { firstMs: 500, longestMs: nymNodeCheckIntervalMs }
const tickMs = 500
/** The number of recent checks by which a node is rated. They cover one minute. */
const checksCounted = 6

export interface NymNodeMonitorParts {
  readonly timers: Pick<Timers, 'after'>
  /** Returns monotonic milliseconds, which do not change when the system clock is set. */
  readonly elapsedMs: () => number
  readonly nodes: () => readonly KnownNymNode[]
  /** Returns whether all members run on this machine, so that a loopback address means the same to all of them. */
  readonly isLocal: () => boolean
  /** Returns whether the mixnet has all the nodes that clients need. */
  readonly isComplete: () => boolean
  /** Called when a node becomes healthy, which includes its first answer, or stops being healthy. */
  readonly onChanged: () => void
}

/** The packets that a nym-node receives and sends per second, and the total number that it has dropped. */
export interface PacketRates {
  readonly received: number
  readonly sent: number
  readonly dropped: number
}

/** The results of this node's checks of a nym-node. */
export interface NymNodeHealth {
  /** The host information that the nym-node last reported. Like `details`, it is undefined before the first answer. */
  readonly host: HostInformation | undefined
  readonly details: NymNodeDetails | undefined
  readonly packets: PacketRates | undefined
  /** The reason why the last check failed, or a description of another problem. */
  readonly fault: string | undefined
  readonly asked: number
  readonly answered: number
  readonly roundTripMs: number
}

interface MonitoredNode {
  seen: NymNodeHealth
  /** The time of the next check. */
  dueMs: number
  /** The number of failed checks before the first answer. */
  misses: number
  detailsMs: number
  /**
   * The time at which the mix port was last checked, and since when it has been closed (undefined while it is open).
   */
  portMs: number
  closedSinceMs: number | undefined
  counts: (PacketCounts & { readonly atMs: number }) | undefined
  /** The round-trip times of the recent checks, with undefined for each one that failed. */
  answers: (number | undefined)[]
}

/** The health of a node that was never checked. */
export const unknownHealth: NymNodeHealth = {
  host: undefined,
  details: undefined,
  packets: undefined,
  fault: undefined,
  asked: 0,
  answered: 0,
  roundTripMs: 0,
}

export class NymNodeMonitor {
  readonly #deps: NymNodeMonitorParts
  readonly #watched = new Map<string, MonitoredNode>()
  readonly #inFlight = new Set<Promise<void>>()
  #cancelTick: () => void = () => {}
  #isStopped = false

  constructor(deps: NymNodeMonitorParts) {
    this.#deps = deps
    this.#startDueChecks()
  }

  healthOf(key: string): NymNodeHealth {
    return this.#watched.get(key)?.seen ?? unknownHealth
  }

  /** The measurements to report to the other members. Nodes that have not been rated yet are left out. */
  get measured(): readonly MeasuredNode[] {
    return this.#deps.nodes().flatMap(({ key, identity }) => {
      const { asked, answered, roundTripMs } = this.healthOf(key)
      return asked === 0 ? [] : [{ nodeKey: identity, asked, answered, roundTripMs }]
    })
  }

  /** Checks a node at once, unless a check is already running. Call this when a node is new or has a new endpoint. */
  checkNow(key: string): void {
    const node = this.#deps.nodes().find((one) => one.key === key)
    const isUnderway = this.#watched.get(key)?.dueMs === Number.POSITIVE_INFINITY
    if (node !== undefined && !isUnderway) this.#startCheck(node)
  }

  /** Resolves when all running checks have finished. */
  async waitForRunningChecks(): Promise<void> {
    await Promise.all(this.#inFlight)
  }

  stop(): void {
    this.#isStopped = true
    this.#cancelTick()
  }

  #startDueChecks(): void {
    const { timers, nodes, elapsedMs } = this.#deps
    this.#cancelTick = timers.after(tickMs, () => this.#startDueChecks())
    const known = nodes()
    const keys = new Set(known.map(({ key }) => key))
    for (const key of this.#watched.keys()) if (!keys.has(key)) this.#watched.delete(key)
    const nowMs = elapsedMs()
    for (const node of known) {
      if ((this.#watched.get(node.key)?.dueMs ?? 0) <= nowMs) this.#startCheck(node)
    }
  }

  #startCheck(node: KnownNymNode): void {
    const asking: Promise<void> = this.#checkNodeAndUpdateHealth(node).finally(() =>
      this.#inFlight.delete(asking),
    )
    this.#inFlight.add(asking)
  }

  async #checkNodeAndUpdateHealth(node: KnownNymNode): Promise<void> {
    const { elapsedMs, onChanged } = this.#deps
    const watched = this.#watched.get(node.key) ?? {
      seen: unknownHealth,
      dueMs: 0,
      misses: 0,
      counts: undefined,
      answers: [],
      detailsMs: Number.NEGATIVE_INFINITY,
      portMs: Number.NEGATIVE_INFINITY,
      closedSinceMs: undefined,
    }
    this.#watched.set(node.key, watched)
    const startedMs = elapsedMs()
    // Block further checks, so that a slow node is not checked twice at the same time.
    watched.dueMs = Number.POSITIVE_INFINITY
    const before = watched.seen
    try {
      const now = await this.#queryNodeAndProbeMixPort(node, watched)
      const roundTripMs = Math.max(1, Math.round(elapsedMs() - startedMs))
      watched.seen = { ...before, ...now, ...recordCheckAndSummarise(watched, roundTripMs) }
      watched.dueMs = startedMs + nymNodeCheckIntervalMs
    } catch (error) {
      // Catch every error, so that a nym-node with a bad answer harms only its own rating.
      const fault = (error as Error).message
      const isNew = before.host === undefined
      const rating = isNew ? {} : recordCheckAndSummarise(watched, undefined)
      watched.seen = { ...before, packets: undefined, fault, ...rating }
      watched.dueMs =
        startedMs +
        (isNew ? retryDelayMs(watched.misses++, startupRetryDelays) : nymNodeCheckIntervalMs)
    }
    if (
      !this.#isStopped &&
      answeredAtLeastHalfOfChecks(watched.seen) !== answeredAtLeastHalfOfChecks(before)
    )
      onChanged()
  }

  /**
   * Reads a node's host information, details and packet counts, and checks its mix port.
   * @throws NymNodeError
   */
  async #queryNodeAndProbeMixPort({ identity, places }: KnownNymNode, watched: MonitoredNode) {
    const { isLocal, elapsedMs } = this.#deps
    const asked = places.filter(({ host }) => isLocal() || !isLoopback(host))
    if (asked.length === 0) {
      throw new NymNodeError(
        'Another member added it with a local address, which this node cannot reach.',
      )
    }
    const { host, endpoint } = await firstAnswerFromEndpoints(asked, (listed) =>
      this.#identifyNode(listed, identity),
    )
    let { details } = watched.seen
    if (details === undefined || elapsedMs() - watched.detailsMs > nymNodeDetailsIntervalMs) {
      details = await fetchRoleAndPorts(endpoint)
      watched.detailsMs = elapsedMs()
    }
    const fault = await this.#checkMixPort(host, details, watched)
    const packets = await this.#fetchPacketRates(endpoint, watched)
    return { host, details, fault, packets }
  }

  /**
   * Returns a node's host information, and an endpoint that has answered with its identity. The other documents are not
   * signed, so they must come from that endpoint: another nym-node may answer at one that a member still lists.
   * @throws NymNodeError
   */
  async #identifyNode(listed: NymNodeEndpoint, identity: Uint8Array) {
    const host = await readHostInformation(listed)
    assertIdentity(host, identity, listed)
    if (!this.#deps.isLocal()) assertPublicAddress(host)
    const endpoint = endpointFromSignedHostInfo(host, listed)
    if (endpoint.host !== listed.host)
      assertIdentity(await readHostInformation(endpoint), identity, endpoint)
    return { host, endpoint }
  }

  /**
   * Checks the mix port.
   * @returns A warning for the operator if the port is closed.
   * @throws NymNodeError if it has been closed for longer than `portClosedMsMax`
   */
  async #checkMixPort(
    { ipAddresses }: HostInformation,
    { mixPort }: NymNodeDetails,
    watched: MonitoredNode,
  ) {
    const { elapsedMs, isComplete } = this.#deps
    const nowMs = elapsedMs()
    const [host = ''] = ipAddresses
    if (watched.closedSinceMs !== undefined || nowMs - watched.portMs >= portCheckIntervalMs) {
      const isOpen = await isPortOpen(host, mixPort)
      watched.portMs = nowMs
      watched.closedSinceMs = isOpen ? undefined : (watched.closedSinceMs ?? nowMs)
    }
    if (watched.closedSinceMs === undefined) return undefined
    if (!isComplete()) watched.closedSinceMs = nowMs
    const where = hostAndPort(host, mixPort)
    const fault = `Packets cannot reach it, because its port ${where} is closed. If it did not just start, check its firewall.`
    if (nowMs - watched.closedSinceMs > portClosedMsMax) throw new NymNodeError(fault)
    return fault
  }

  async #fetchPacketRates(
    endpoint: NymNodeEndpoint,
    watched: MonitoredNode,
  ): Promise<PacketRates | undefined> {
    const reported = await readPacketCounts(endpoint)
    const counts = { ...reported, atMs: this.#deps.elapsedMs() }
    const { counts: before } = watched
    watched.counts = counts
    if (before === undefined) return undefined
    const seconds = Math.max(0.001, (counts.atMs - before.atMs) / 1_000)
    // A nym-node counts from zero again after a restart.
    const perSecond = (now: number, then: number) =>
      Math.round((now - (now < then ? 0 : then)) / seconds)
    return {
      received: perSecond(counts.received, before.received),
      sent: perSecond(counts.sent, before.sent),
      dropped: counts.dropped,
    }
  }
}

/** Returns whether a node has answered at least half of the recent checks. */
export function answeredAtLeastHalfOfChecks({
  asked,
  answered,
}: Pick<NymNodeHealth, 'asked' | 'answered'>): boolean {
  return asked > 0 && answered * 2 >= asked
}

function recordCheckAndSummarise(watched: MonitoredNode, roundTripMs: number | undefined) {
  watched.answers = [...watched.answers, roundTripMs].slice(-checksCounted)
  const times = watched.answers.flatMap((time) => time ?? []).sort((a, b) => a - b)
  return {
    asked: watched.answers.length,
    answered: times.length,
    roundTripMs: times[times.length >> 1] ?? 0,
  }
}

/**
 * Tries the endpoints in order, and returns the first answer.
 * @throws The error of the last endpoint if all of them fail.
 */
async function firstAnswerFromEndpoints<Answer>(
  places: readonly NymNodeEndpoint[],
  ask: (endpoint: NymNodeEndpoint) => Promise<Answer>,
): Promise<Answer> {
  let fault: unknown
  for (const endpoint of places) {
    try {
      return await ask(endpoint)
    } catch (error) {
      fault = error
    }
  }
  throw fault
}
