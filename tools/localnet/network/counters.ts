/** Returns Unix time in milliseconds. It is injected, so that tests can control the time. */
export type Clock = () => number

/** A node's packet counts. `…Total` counts since the start, and `…LastSecond` covers the second before the snapshot. */
export interface NodeCounts {
  readonly receivedTotal: number
  readonly receivedLastSecond: number
  readonly sentTotal: number
  readonly sentLastSecond: number
  readonly droppedTotal: number
  /** The number of dropped packets and frames, by reason. */
  readonly dropped: Readonly<Record<string, number>>
}

export interface NodeCounters {
  received(): void
  sent(): void
  dropped(reason: DropReason): void
  snapshot(): NodeCounts
}

/** The reasons for dropping a packet or frame. The set is fixed, so the number of counters is bounded. */
export type DropReason =
  | 'InvalidPacket'
  | 'InvalidHeader'
  | 'InvalidRouting'
  | 'InvalidPayload'
  | 'InvalidSURB'
  | 'UnsupportedVersion'
  | 'expired-key'
  | 'replayed'
  | 'lost'
  | 'overload'
  | 'unknown-next-hop'
  | 'node-stopped'
  | 'final-at-mix'
  | 'malformed-message'
  | 'out-of-bandwidth'
  | 'queue-full'
  | 'queue-expired'
  | 'queue-fault'
  | 'bad-frame'
  | 'bad-mix-packet'
  | 'bad-request'
  | 'refused-handshake'
  | 'refused-authentication'
  | 'slow-client'
  | 'handshake-timeout'
  | 'evicted-connection'

export function createCounters(clock: Clock): NodeCounters {
  const received = createSlidingWindowCounter(clock)
  const sent = createSlidingWindowCounter(clock)
  const dropped = new Map<DropReason, number>()
  let droppedTotal = 0
  return {
    received: received.count,
    sent: sent.count,
    dropped(reason) {
      droppedTotal++
      dropped.set(reason, (dropped.get(reason) ?? 0) + 1)
    },
    snapshot: () => ({
      receivedTotal: received.total(),
      receivedLastSecond: received.lastSecond(),
      sentTotal: sent.total(),
      sentLastSecond: sent.lastSecond(),
      droppedTotal,
      dropped: Object.fromEntries(dropped),
    }),
  }
}

const sliceMs = 100
const slices = 10

/** Creates a counter with buckets of a tenth of a second, so that the window of `lastSecond` slides smoothly. */
function createSlidingWindowCounter(clock: Clock) {
  const counts = new Array<number>(slices).fill(0)
  let current = Math.floor(clock() / sliceMs)
  let total = 0
  const advance = () => {
    const now = Math.floor(clock() / sliceMs)
    const passed = Math.min(now - current, slices)
    for (let i = 1; i <= passed; i++) counts[(current + i) % slices] = 0
    if (passed > 0) current = now
    // There are only `slices` buckets, so the loop has cleared all stale ones even after a longer pause.
  }
  return {
    count() {
      advance()
      total++
      counts[current % slices] = (counts[current % slices] ?? 0) + 1
    },
    total: () => total,
    lastSecond() {
      advance()
      return counts.reduce((sum, count) => sum + count, 0)
    },
  }
}
