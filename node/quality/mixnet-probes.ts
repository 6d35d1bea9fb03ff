/**
 * Sends a small request through the mixnet to every member, including this one, once a minute, and measures the loss
 * and round-trip time. The request is one that clients send too.
 */
import { randomBytes } from 'node:crypto'
import type { Asker } from '../../client/mixnet/carrier.js'
import type { Timers } from '../../cluster/ports.js'
import { requestIdBytes } from '../../proto/limits.js'
import type { MeasuredNode } from '../../proto/members/quality.js'
import { encodeRequest, requestIdOfResponse } from '../../proto/requests/requests.js'
import { byteKey } from '../limits/byte-key.js'

/** The interval between two probes to the same member. */
const everyMs = 60_000
/** At most one probe is sent per tick, so that many members are not probed at once. */
const tickMs = 1_000
/**
 * The delay before the first probe. A node that has just started has other work, and its mixnet client is still busy.
 */
const restMs = 20_000
/** The time after which a probe counts as lost. */
const patienceMs = 30_000
const hourMs = 3_600_000

export interface ProbedMember {
  readonly nodeKey: Uint8Array
  readonly mixnetAddress: string
}

export interface MixnetProbesParts {
  readonly timers: Pick<Timers, 'after'>
  /** Returns monotonic milliseconds, which do not change when the system clock is set. */
  readonly elapsedMs: () => number
  /** Returns the members that can be probed, in any order. */
  readonly members: () => readonly ProbedMember[]
  /** Returns the transport, or undefined while the node is not connected to the mixnet. Nothing is measured then. */
  readonly carrier: () => Pick<Asker, 'send'> | undefined
}

export interface MixnetProbes {
  /** Returns the measurements of the last hour. Members without a completed probe are left out. */
  readonly measured: () => readonly MeasuredNode[]
  /** Consumes a response to a probe. Returns whether it was one, in which case it needs no further handling. */
  take(response: Uint8Array): boolean
  stop(): void
}

interface Question {
  readonly askedMs: number
  /** The round-trip time, or `lost`. Undefined while the probe is pending. */
  roundTripMs: number | 'lost' | undefined
}

interface Member {
  readonly nodeKey: Uint8Array
  questions: Question[]
}

export function createMixnetProbes(parts: MixnetProbesParts): MixnetProbes {
  const { timers, elapsedMs } = parts
  const members = new Map<string, Member>()
  const underway = new Map<string, Question>()
  const startedMs = elapsedMs()
  let callOff = timers.after(restMs, tick)

  function tick(): void {
    callOff = timers.after(tickMs, tick)
    const carrier = parts.carrier()
    if (carrier === undefined) return
    const dueMs = elapsedMs() - everyMs
    const due = parts.members().find(({ nodeKey }) => lastMs(nodeKey) <= dueMs)
    if (due !== undefined) ask(carrier, due)
  }

  function lastMs(nodeKey: Uint8Array): number {
    return members.get(byteKey(nodeKey))?.questions.at(-1)?.askedMs ?? startedMs - everyMs
  }

  function ask(carrier: Pick<Asker, 'send'>, { nodeKey, mixnetAddress }: ProbedMember): void {
    const id = randomBytes(requestIdBytes)
    const question: Question = { askedMs: elapsedMs(), roundTripMs: undefined }
    const key = byteKey(nodeKey)
    const member = members.get(key) ?? { nodeKey, questions: [] }
    members.set(key, member)
    member.questions.push(question)
    underway.set(byteKey(id), question)
    timers.after(patienceMs, () => {
      underway.delete(byteKey(id))
      question.roundTripMs ??= 'lost'
    })
    // One reply block is for the response. The first probe brings a spare one, with which a lost packet is
    // retransmitted.
    const replyBlocks = member.questions.length === 1 ? 2 : 1
    const request = encodeRequest({ id, body: { kind: 'challenge', purpose: 'login' } })
    // A probe that the transport does not accept is lost like any packet in the mixnet.
    carrier.send(mixnetAddress, request, replyBlocks).catch(() => undefined)
  }

  function forgetOld(): void {
    const fromMs = elapsedMs() - hourMs
    for (const [key, member] of members) {
      member.questions = member.questions.filter(({ askedMs }) => askedMs > fromMs)
      if (member.questions.length === 0) members.delete(key)
    }
  }

  return {
    measured() {
      forgetOld()
      return [...members.values()].flatMap(({ nodeKey, questions }) => {
        const over = questions.flatMap(({ roundTripMs }) => roundTripMs ?? [])
        if (over.length === 0) return []
        const times = over.filter((time) => time !== 'lost').sort((a, b) => a - b)
        const median = times[times.length >> 1] ?? 0
        const roundTripMs = Math.round(median)
        return [{ nodeKey, asked: over.length, answered: times.length, roundTripMs }]
      })
    },
    take(response) {
      const id = underway.size === 0 ? undefined : requestIdOfResponse(response)
      const question = id && underway.get(byteKey(id))
      if (question === undefined) return false
      question.roundTripMs ??= elapsedMs() - question.askedMs
      return true
    },
    stop: () => callOff(),
  }
}
