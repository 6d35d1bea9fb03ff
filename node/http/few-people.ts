/**
 * Coarsens the statistics served over HTTP while few devices are logged in. Exact counts for each second would reveal
 * to anyone who sees or stores them who is online, and who writes to whom. Counts of user activity are therefore
 * rounded, delayed, and spread evenly over ten minutes.
 */
import type { NodeStatus } from '../status/status.js'
import type { HttpFacts } from './answers.js'

export const fewDevices = 100
const whileFewMs = 600_000

type Read = (status: NodeStatus) => number

/** The counters that only grow, from 0 at startup, each with the step to which it is rounded. */
const counters = {
  requests: [({ requests }) => requests.requests, 100],
  answers: [({ requests }) => requests.answers, 100],
  refusals: [({ requests }) => requests.refusals, 100],
  repeats: [({ requests }) => requests.repeats, 100],
  foreign: [({ requests }) => requests.foreign, 100],
  unanswered: [({ unanswered }) => unanswered, 100],
  stored: [({ messages }) => messages.stored, 10],
  refused: [({ messages }) => messages.refused, 10],
  delivered: [({ messages }) => messages.outbox.delivered, 10],
  expired: [({ messages }) => messages.outbox.expired, 10],
  rung: [({ rings }) => rings.rung, 10],
  notRung: [({ rings }) => rings.failed, 10],
} as const satisfies Readonly<Record<string, readonly [Read, number]>>
type Counter = keyof typeof counters

const roundTo = (value: number, step: number) => Math.round(value / step) * step

interface Noted {
  readonly status: NodeStatus
  readonly atMs: number
}

/**
 * Wraps a data source so that it coarsens user activity while fewer than `exactStatsDevicesMin` devices are logged in.
 * @param elapsedMs A monotonic clock.
 */
export function amongFew(facts: HttpFacts, elapsedMs = () => performance.now()): HttpFacts {
  let noted: Noted | undefined
  let before: NodeStatus | undefined
  let isFew = true
  const highest = new Map<Counter, number>()
  let packets = facts.packets()
  let packetsAtMs = elapsedMs()

  function status(): NodeStatus {
    const now = facts.status()
    const atMs = elapsedMs()
    if (noted === undefined || atMs - noted.atMs >= whileFewMs) {
      before = noted?.status ?? now
      noted = { status: now, atMs }
    }
    isFew = now.sessions < fewDevices
    const part = (atMs - noted.atMs) / whileFewMs
    const [earlier, later] = [before ?? now, noted.status]
    const grown = (of: Counter): number => {
      const [read, step] = counters[of]
      const [from, to] = [roundTo(read(earlier), step), roundTo(read(later), step)]
      const value = isFew ? Math.round(from + (to - from) * part) : read(now)
      // A counter must never decrease, even when switching between exact and rounded values.
      const most = Math.max(value, highest.get(of) ?? 0)
      highest.set(of, most)
      return most
    }
    const level = (read: Read, step: number) => (isFew ? roundTo(read(later), step) : read(now))
    return told(now, isFew ? later : now, grown, level)
  }

  return {
    ...facts,
    status,
    packets() {
      const now = facts.packets()
      const atMs = elapsedMs()
      const weight = Math.min(1, (atMs - packetsAtMs) / whileFewMs)
      const mean = (old: number, next: number) => old + (next - old) * weight
      packets = {
        sent: mean(packets.sent, now.sent),
        received: mean(packets.received, now.received),
      }
      packetsAtMs = atMs
      if (!isFew) return now
      return { sent: Math.round(packets.sent), received: Math.round(packets.received) }
    },
  }
}

/**
 * Returns the status with its counts of user activity replaced by the values to publish.
 * @param sample The status from which the remaining figures about messages and files are taken. It may be older than
 *   `now`.
 */
function told(
  now: NodeStatus,
  shown: NodeStatus,
  grown: (of: Counter) => number,
  level: (read: Read, step: number) => number,
): NodeStatus {
  const { outbox } = shown.messages
  const { oldestMs } = outbox
  return {
    ...now,
    sessions: level(({ sessions }) => sessions, 10),
    unanswered: grown('unanswered'),
    requests: {
      ...now.requests,
      requests: grown('requests'),
      answers: grown('answers'),
      refusals: grown('refusals'),
      repeats: grown('repeats'),
      foreign: grown('foreign'),
    },
    shelf: {
      ...shown.shelf,
      files: level(({ shelf }) => shelf.files, 10),
      bytes: level(({ shelf }) => shelf.bytes, 10_000_000),
    },
    rings: {
      addresses: level(({ rings }) => rings.addresses, 10),
      devices: level(({ rings }) => rings.devices, 10),
      rung: grown('rung'),
      failed: grown('notRung'),
    },
    messages: {
      ...shown.messages,
      names: level(({ messages }) => messages.names, 10),
      waiting: level(({ messages }) => messages.waiting, 10),
      bytes: level(({ messages }) => messages.bytes, 100_000),
      keyPackageBytes: level(({ messages }) => messages.keyPackageBytes, 100_000),
      stored: grown('stored'),
      refused: grown('refused'),
      outbox: {
        ...outbox,
        queued: level(({ messages }) => messages.outbox.queued, 10),
        bytes: level(({ messages }) => messages.outbox.bytes, 100_000),
        oldestMs: oldestMs && (shown === now ? oldestMs : roundTo(oldestMs, whileFewMs)),
        delivered: grown('delivered'),
        expired: grown('expired'),
      },
    },
  }
}
