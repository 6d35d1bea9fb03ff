/**
 * Sends a small request through the mixnet to every member, including this one, once a minute, and measures the loss
 * and round-trip time. The request is one that clients send too.
 */
import { randomBytes } from 'node:crypto'
import type { ClientTransport } from '../../client/mixnet/transport.js'
import { bytesToMapKey } from '../../client/platform/native/byte-key.js'
import type { Timers } from '../../cluster/ports.js'
import { requestIdBytes } from '../../proto/limits.js'
import type { MeasuredNode } from '../../proto/members/quality-report.js'
import { encodeRequest, requestIdOfResponse } from '../../proto/requests/requests.js'
import { qualityProbeIntervalMs, qualityProbeTimeoutMs } from '../settings.js'

/** At most one probe is sent per tick, so that many members are not probed at once. */
const tickMs = 1_000
/**
 * The delay before the first probe. A node that has just started has other work, and its mixnet client is still busy.
 */
const startDelayMs = 20_000
const hourMs = 3_600_000

export interface ProbedMember {
  readonly nodeKey: Uint8Array
  readonly mixnetAddress: string
}

export interface MixnetProbesDeps {
  readonly timers: Pick<Timers, 'after'>
  /** Returns monotonic milliseconds, which do not change when the system clock is set. */
  readonly elapsedMs: () => number
  /** Returns the members that can be probed, in any order. */
  readonly members: () => readonly ProbedMember[]
  /** Returns the transport, or undefined while the node cannot rely on getting answers. Nothing is measured then. */
  readonly carrier: () => Pick<ClientTransport, 'send'> | undefined
}

export interface MixnetProbes {
  /** Returns the measurements of the last hour. Members without a completed probe are left out. */
  readonly measured: () => readonly MeasuredNode[]
  /** Consumes a response to a probe. Returns whether it was one, in which case it needs no further handling. */
  take(response: Uint8Array): boolean
  stop(): void
}

interface RoundTripProbe {
  readonly askedMs: number
  /** The round-trip time, or `lost`. Undefined while the probe is pending. */
  roundTripMs: number | 'lost' | undefined
}

interface MemberProbeHistory {
  readonly nodeKey: Uint8Array
  questions: RoundTripProbe[]
}

export function createMixnetProbes(deps: MixnetProbesDeps): MixnetProbes {
  const { timers, elapsedMs } = deps
  const members = new Map<string, MemberProbeHistory>()
  const inFlight = new Map<string, RoundTripProbe>()
  const startedMs = elapsedMs()
  let cancelTick = timers.after(startDelayMs, probeNextDueMember)

  function probeNextDueMember(): void {
    cancelTick = timers.after(tickMs, probeNextDueMember)
    const transport = deps.carrier()
    if (transport === undefined) return
    const dueMs = elapsedMs() - qualityProbeIntervalMs
    const due = deps.members().find(({ nodeKey }) => lastProbeMs(nodeKey) <= dueMs)
    if (due !== undefined) sendProbe(transport, due)
  }

  function lastProbeMs(nodeKey: Uint8Array): number {
    return (
      members.get(bytesToMapKey(nodeKey))?.questions.at(-1)?.askedMs ??
      startedMs - qualityProbeIntervalMs
    )
  }

  function sendProbe(
    transport: Pick<ClientTransport, 'send'>,
    { nodeKey, mixnetAddress }: ProbedMember,
  ): void {
    const id = randomBytes(requestIdBytes)
    const probe: RoundTripProbe = { askedMs: elapsedMs(), roundTripMs: undefined }
    const key = bytesToMapKey(nodeKey)
    const member = members.get(key) ?? { nodeKey, questions: [] }
    members.set(key, member)
    member.questions.push(probe)
    inFlight.set(bytesToMapKey(id), probe)
    timers.after(qualityProbeTimeoutMs, () => {
      inFlight.delete(bytesToMapKey(id))
      probe.roundTripMs ??= 'lost'
    })
    // One reply block is for the response. The first probe brings a spare one, with which a lost packet is
    // retransmitted.
    const replyBlocks = member.questions.length === 1 ? 2 : 1
    const request = encodeRequest({ id, body: { kind: 'challenge', purpose: 'login' } })
    // A probe that the transport does not accept is lost like any packet in the mixnet.
    transport.send(mixnetAddress, request, replyBlocks).catch(() => undefined)
  }

  function dropProbesOlderThanAnHour(): void {
    const fromMs = elapsedMs() - hourMs
    for (const [key, member] of members) {
      member.questions = member.questions.filter(({ askedMs }) => askedMs > fromMs)
      if (member.questions.length === 0) members.delete(key)
    }
  }

  return {
    measured() {
      dropProbesOlderThanAnHour()
      return [...members.values()].flatMap(({ nodeKey, questions }) => {
        const completed = questions.flatMap(({ roundTripMs }) => roundTripMs ?? [])
        if (completed.length === 0) return []
        const times = completed.filter((time) => time !== 'lost').sort((a, b) => a - b)
        const median = times[times.length >> 1] ?? 0
        const roundTripMs = Math.round(median)
        return [{ nodeKey, asked: completed.length, answered: times.length, roundTripMs }]
      })
    },
    take(response) {
      const id = inFlight.size === 0 ? undefined : requestIdOfResponse(response)
      const probe = id && inFlight.get(bytesToMapKey(id))
      if (probe === undefined) return false
      probe.roundTripMs ??= elapsedMs() - probe.askedMs
      return true
    },
    stop: () => cancelTick(),
  }
}
