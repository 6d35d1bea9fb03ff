/** Asks every nym-node of the federation's own mixnet every few seconds how it is. */
import { hostAndPort } from '../../client/platform/files/ports.js'
import type { Timers } from '../../cluster/ports.js'
import { retryDelayMs } from '../../proto/basics/exponential-delay.js'
import { isLoopback } from '../../proto/basics/loopback.js'
import type { MeasuredNode } from '../../proto/members/quality.js'
import {
  expectIdentity,
  expectPublic,
  type HostInformation,
  isPortOpen,
  type NymNodeDetails,
  NymNodeError,
  ownPlace,
  type PacketCounts,
  readDetails,
  readHostInformation,
  readPacketCounts,
} from './nym-node.js'
import type { KnownNymNode, Place } from './nym-node-lists.js'

const everyMs = 10_000
/** One that has never answered may just be starting: it is asked more often, and not judged yet. */
const firstDelays = { firstMs: 500, longestMs: everyMs }
const tickMs = 500
/** What hardly ever changes. */
const detailsMs = 60_000
/** Nodes log every connection that brings no packets, so an open port is not looked at often. */
const portMs = 600_000
/**
 * A nym-node opens its mix port once nym-api tells it a complete mixnet, which may need this very node. So a closed port
 * counts against it only after the mixnet has been complete for so long.
 */
const closedMsMax = 180_000
/** The latest answers by which a node is judged: one minute. */
const answersCounted = 6

export interface NymNodeWatchParts {
  readonly timers: Pick<Timers, 'after'>
  /** Milliseconds since some moment, which no clock that is set changes. */
  readonly elapsedMs: () => number
  readonly nodes: () => readonly KnownNymNode[]
  /** Whether all members run on this machine, so that an address of its own means the same to everybody. */
  readonly isLocal: () => boolean
  /** Whether the mixnet has all that clients need. */
  readonly isComplete: () => boolean
  /** A node was seen for the first time, or is judged otherwise than before. */
  readonly onChanged: () => void
}

/** Packets a second, and all that were dropped. */
export interface PacketRates {
  readonly received: number
  readonly sent: number
  readonly dropped: number
}

/** What this node has seen of a nym-node. */
export interface SeenNymNode {
  /** As it last told them; undefined before its first answer. */
  readonly host: HostInformation | undefined
  readonly details: NymNodeDetails | undefined
  readonly packets: PacketRates | undefined
  /** Why it did not answer the last time, or what else is wrong. */
  readonly fault: string | undefined
  readonly asked: number
  readonly answered: number
  readonly roundTripMs: number
}

interface Watched {
  seen: SeenNymNode
  /** When it is asked again. */
  dueMs: number
  /** Questions before the first answer. */
  misses: number
  detailsMs: number
  /** When its mix port was last looked at, and since when it has been closed; undefined: it is open. */
  portMs: number
  closedSinceMs: number | undefined
  counts: (PacketCounts & { readonly atMs: number }) | undefined
  /** Round trips of the latest answers; undefined: there was none. */
  answers: (number | undefined)[]
}

/** Of a node that was never asked. */
export const unseen: SeenNymNode = {
  host: undefined,
  details: undefined,
  packets: undefined,
  fault: undefined,
  asked: 0,
  answered: 0,
  roundTripMs: 0,
}

export class NymNodeWatch {
  readonly #parts: NymNodeWatchParts
  readonly #watched = new Map<string, Watched>()
  readonly #underway = new Set<Promise<void>>()
  #callOff: () => void = () => {}
  #isStopped = false

  constructor(parts: NymNodeWatchParts) {
    this.#parts = parts
    this.#tick()
  }

  of(key: string): SeenNymNode {
    return this.#watched.get(key)?.seen ?? unseen
  }

  /** For the other members; those that were never asked are missing. */
  get measured(): readonly MeasuredNode[] {
    return this.#parts.nodes().flatMap(({ key, identity }) => {
      const { asked, answered, roundTripMs } = this.of(key)
      return asked === 0 ? [] : [{ nodeKey: identity, asked, answered, roundTripMs }]
    })
  }

  /** Asks a node at once, unless that is under way: it is new, or at another place. */
  lookAt(key: string): void {
    const node = this.#parts.nodes().find((one) => one.key === key)
    const isUnderway = this.#watched.get(key)?.dueMs === Number.POSITIVE_INFINITY
    if (node !== undefined && !isUnderway) this.#ask(node)
  }

  /** Resolves when nobody is being asked. */
  async settled(): Promise<void> {
    await Promise.all(this.#underway)
  }

  stop(): void {
    this.#isStopped = true
    this.#callOff()
  }

  #tick(): void {
    const { timers, nodes, elapsedMs } = this.#parts
    this.#callOff = timers.after(tickMs, () => this.#tick())
    const known = nodes()
    const keys = new Set(known.map(({ key }) => key))
    for (const key of this.#watched.keys()) if (!keys.has(key)) this.#watched.delete(key)
    const nowMs = elapsedMs()
    for (const node of known) {
      if ((this.#watched.get(node.key)?.dueMs ?? 0) <= nowMs) this.#ask(node)
    }
  }

  #ask(node: KnownNymNode): void {
    const asking: Promise<void> = this.#askOne(node).finally(() => this.#underway.delete(asking))
    this.#underway.add(asking)
  }

  async #askOne(node: KnownNymNode): Promise<void> {
    const { elapsedMs, onChanged } = this.#parts
    const watched = this.#watched.get(node.key) ?? {
      seen: unseen,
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
    // Whoever answers slowly is not asked twice at once.
    watched.dueMs = Number.POSITIVE_INFINITY
    const before = watched.seen
    try {
      const now = await this.#look(node, watched)
      const roundTripMs = Math.max(1, Math.round(elapsedMs() - startedMs))
      watched.seen = { ...before, ...now, ...judged(watched, roundTripMs) }
      watched.dueMs = startedMs + everyMs
    } catch (error) {
      // Whatever a node answers, it harms itself only.
      const fault = (error as Error).message
      const isNew = before.host === undefined
      const judgement = isNew ? {} : judged(watched, undefined)
      watched.seen = { ...before, packets: undefined, fault, ...judgement }
      watched.dueMs = startedMs + (isNew ? retryDelayMs(watched.misses++, firstDelays) : everyMs)
    }
    if (!this.#isStopped && isGood(watched.seen) !== isGood(before)) onChanged()
  }

  /** @throws NymNodeError */
  async #look({ identity, places }: KnownNymNode, watched: Watched) {
    const { isLocal, elapsedMs } = this.#parts
    const asked = places.filter(({ host }) => isLocal() || !isLoopback(host))
    if (asked.length === 0) {
      throw new NymNodeError(
        'Another member added it with a local address, which this node cannot reach.',
      )
    }
    const host = await firstAnswer(asked, identity)
    if (!isLocal()) expectPublic(host)
    let { details } = watched.seen
    if (details === undefined || elapsedMs() - watched.detailsMs > detailsMs) {
      details = await firstOf(placesOf(host, asked), readDetails)
      watched.detailsMs = elapsedMs()
    }
    const fault = await this.#portFault(host, details, watched)
    const packets = await this.#packetsOf(placesOf(host, asked), watched)
    return { host, details, fault, packets }
  }

  /** @returns what its operator should know. @throws NymNodeError when packets have not come through for long */
  async #portFault(
    { ipAddresses }: HostInformation,
    { mixPort }: NymNodeDetails,
    watched: Watched,
  ) {
    const { elapsedMs, isComplete } = this.#parts
    const nowMs = elapsedMs()
    const [host = ''] = ipAddresses
    if (watched.closedSinceMs !== undefined || nowMs - watched.portMs >= portMs) {
      const isOpen = await isPortOpen(host, mixPort)
      watched.portMs = nowMs
      watched.closedSinceMs = isOpen ? undefined : (watched.closedSinceMs ?? nowMs)
    }
    if (watched.closedSinceMs === undefined) return undefined
    if (!isComplete()) watched.closedSinceMs = nowMs
    const where = hostAndPort(host, mixPort)
    const fault = `Packets cannot reach it, because its port ${where} is closed. If it did not just start, check its firewall.`
    if (nowMs - watched.closedSinceMs > closedMsMax) throw new NymNodeError(fault)
    return fault
  }

  async #packetsOf(places: readonly Place[], watched: Watched): Promise<PacketRates | undefined> {
    const told = await firstOf(places, readPacketCounts)
    const counts = { ...told, atMs: this.#parts.elapsedMs() }
    const { counts: before } = watched
    watched.counts = counts
    if (before === undefined) return undefined
    const seconds = Math.max(0.001, (counts.atMs - before.atMs) / 1_000)
    // It counts from zero again when it was started again.
    const perSecond = (now: number, then: number) =>
      Math.round((now - (now < then ? 0 : then)) / seconds)
    return {
      received: perSecond(counts.received, before.received),
      sent: perSecond(counts.sent, before.sent),
      dropped: counts.dropped,
    }
  }
}

/** Whether it answered most of the latest questions. */
export function isGood({ asked, answered }: Pick<SeenNymNode, 'asked' | 'answered'>): boolean {
  return asked > 0 && answered * 2 >= asked
}

function judged(watched: Watched, roundTripMs: number | undefined) {
  watched.answers = [...watched.answers, roundTripMs].slice(-answersCounted)
  const times = watched.answers.flatMap((time) => time ?? []).sort((a, b) => a - b)
  return {
    asked: watched.answers.length,
    answered: times.length,
    roundTripMs: times[times.length >> 1] ?? 0,
  }
}

/** Those where the node itself answers. */
function placesOf(host: HostInformation, places: readonly Place[]): readonly Place[] {
  return places.map((place) => ownPlace(host, place))
}

/** @throws NymNodeError */
function firstAnswer(places: readonly Place[], identity: Uint8Array): Promise<HostInformation> {
  return firstOf(places, async (place) => {
    const host = await readHostInformation(place)
    expectIdentity(host, identity, place)
    return host
  })
}

/** What the first place says that does. @throws with what the last one said */
async function firstOf<Answer>(
  places: readonly Place[],
  ask: (place: Place) => Promise<Answer>,
): Promise<Answer> {
  let fault: unknown
  for (const place of places) {
    try {
      return await ask(place)
    } catch (error) {
      fault = error
    }
  }
  throw fault
}
