/**
 * Coarsens the statistics served over HTTP while few devices are logged in. Exact counts for each second would reveal
 * to anyone who sees or stores them who is online, and who writes to whom. Counts of user activity are therefore
 * rounded, delayed, and spread evenly over ten minutes.
 */

import type { ReplyBlockCounts, ResponderStatus } from '../mixnet/node-transport.js'
import type { NodeStatus } from '../status/status.js'
import { coarseStatsSampleIntervalMs, exactStatsDevicesMin } from './limits.js'
import type { HttpDataSource } from './responses.js'

type Read = (publishableCoarseStatus: NodeStatus) => number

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
  usedBlocks: [({ responder }) => responder?.replyBlocks?.used ?? 0, 100],
  expiredBlocks: [({ responder }) => responder?.replyBlocks?.expired ?? 0, 100],
  evictedBlocks: [({ responder }) => responder?.replyBlocks?.evicted ?? 0, 100],
} as const satisfies Readonly<Record<string, readonly [Read, number]>>
type Counter = keyof typeof counters

const roundTo = (value: number, step: number) => Math.round(value / step) * step

interface StatusSample {
  readonly status: NodeStatus
  readonly atMs: number
}

/**
 * Wraps a data source so that it coarsens user activity while fewer than `exactStatsDevicesMin` devices are logged in.
 * @param elapsedMs A monotonic clock.
 */
export function withCoarseStats(
  source: HttpDataSource,
  elapsedMs = () => performance.now(),
): HttpDataSource {
  let latestSample: StatusSample | undefined
  let before: NodeStatus | undefined
  let isFew = true
  const highest = new Map<Counter, number>()
  const continueCounts = createCountContinuation()
  let packets = source.packets()
  let packetsAtMs = elapsedMs()

  function publishableCoarseStatus(): NodeStatus {
    const now = continueCounts(source.status())
    const atMs = elapsedMs()
    if (latestSample === undefined || atMs - latestSample.atMs >= coarseStatsSampleIntervalMs) {
      before = latestSample?.status ?? now
      latestSample = { status: now, atMs }
    }
    isFew = now.sessions < exactStatsDevicesMin
    const fraction = (atMs - latestSample.atMs) / coarseStatsSampleIntervalMs
    const [earlier, later] = [before ?? now, latestSample.status]
    const counterValue = (of: Counter): number => {
      const [read, step] = counters[of]
      const [from, to] = [roundTo(read(earlier), step), roundTo(read(later), step)]
      const value = isFew ? Math.round(from + (to - from) * fraction) : read(now)
      // A counter must never decrease, even when switching between exact and rounded values.
      const most = Math.max(value, highest.get(of) ?? 0)
      highest.set(of, most)
      return most
    }
    const gaugeValue = (read: Read, step: number) =>
      isFew ? roundTo(read(later), step) : read(now)
    return coarsenStatus(now, isFew ? later : now, counterValue, gaugeValue)
  }

  return {
    ...source,
    status: publishableCoarseStatus,
    packets() {
      const now = source.packets()
      const atMs = elapsedMs()
      const weight = Math.min(1, (atMs - packetsAtMs) / coarseStatsSampleIntervalMs)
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
function coarsenStatus(
  now: NodeStatus,
  sample: NodeStatus,
  counterValue: (of: Counter) => number,
  gaugeValue: (read: Read, step: number) => number,
): NodeStatus {
  const { outbox } = sample.messages
  const { oldestMs } = outbox
  return {
    ...now,
    ...(now.responder && { responder: coarsenResponder(now.responder, counterValue, gaugeValue) }),
    sessions: gaugeValue(({ sessions }) => sessions, 10),
    unanswered: counterValue('unanswered'),
    requests: {
      ...now.requests,
      requests: counterValue('requests'),
      answers: counterValue('answers'),
      refusals: counterValue('refusals'),
      repeats: counterValue('repeats'),
      foreign: counterValue('foreign'),
    },
    shelf: {
      ...sample.shelf,
      files: gaugeValue(({ shelf }) => shelf.files, 10),
      bytes: gaugeValue(({ shelf }) => shelf.bytes, 10_000_000),
    },
    rings: {
      addresses: gaugeValue(({ rings }) => rings.addresses, 10),
      devices: gaugeValue(({ rings }) => rings.devices, 10),
      rung: counterValue('rung'),
      failed: counterValue('notRung'),
    },
    messages: {
      ...sample.messages,
      names: gaugeValue(({ messages }) => messages.names, 10),
      waiting: gaugeValue(({ messages }) => messages.waiting, 10),
      bytes: gaugeValue(({ messages }) => messages.bytes, 100_000),
      keyPackageBytes: gaugeValue(({ messages }) => messages.keyPackageBytes, 100_000),
      stored: counterValue('stored'),
      refused: counterValue('refused'),
      outbox: {
        ...outbox,
        queued: gaugeValue(({ messages }) => messages.outbox.queued, 10),
        bytes: gaugeValue(({ messages }) => messages.outbox.bytes, 100_000),
        oldestMs:
          oldestMs && (sample === now ? oldestMs : roundTo(oldestMs, coarseStatsSampleIntervalMs)),
        delivered: counterValue('delivered'),
        expired: counterValue('expired'),
      },
    },
  }
}

/** Returns the totals of the SURB table to publish. The counts of packets are for the operator socket only. */
function coarsenResponder(
  { replyBlocks, packets: _private, ...rest }: ResponderStatus,
  counterValue: (of: Counter) => number,
  gaugeValue: (read: Read, step: number) => number,
): ResponderStatus {
  if (replyBlocks === undefined) return rest
  const total = (of: keyof ReplyBlockCounts, step: number): number =>
    gaugeValue(({ responder }) => responder?.replyBlocks?.[of] ?? 0, step)
  return {
    replyBlocks: {
      senders: total('senders', 100),
      blocks: total('blocks', 1_000),
      bytes: total('bytes', 1_000_000),
      bytesMax: replyBlocks.bytesMax,
      used: counterValue('usedBlocks'),
      expired: counterValue('expiredBlocks'),
      evicted: counterValue('evictedBlocks'),
    },
  }
}

/** Returns a function that keeps the counters of the SURB table growing when a move starts a new table. */
function createCountContinuation(): (status: NodeStatus) => NodeStatus {
  const reasons = ['used', 'expired', 'evicted'] as const
  const totals = { used: 0, expired: 0, evicted: 0 }
  let last = { ...totals }
  return (status) => {
    const table = status.responder?.replyBlocks
    if (table === undefined) return status
    const isNew = reasons.some((reason) => table[reason] < last[reason])
    for (const reason of reasons) totals[reason] += table[reason] - (isNew ? 0 : last[reason])
    last = table
    return { ...status, responder: { ...status.responder, replyBlocks: { ...table, ...totals } } }
  }
}
