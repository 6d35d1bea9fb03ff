/**
 * Loop probes are messages from this node to itself. One that returns has crossed the mixnet just as requests and
 * responses do, which shows that others can reach this node. An open socket to the gateway does not show that.
 */
import type { ClientTransport, Frame } from '../../client/mixnet/transport.js'
import { bytesToMapKey } from '../../client/platform/native/byte-key.js'
import type { Timers } from '../../cluster/ports.js'
import { rememberedProbesMax } from './limits.js'

/** The length of a probe. Its bytes are random, so that others cannot forge one. */
const probeBytes = 32

export interface LoopProbeCounts {
  readonly sent: number
  readonly returned: number
  /** The number of probes that did not return in time. */
  readonly lost: number
}

export interface LoopProbesDeps {
  /** The time after which a probe counts as lost. */
  readonly timeoutMs: number
  readonly random: (length: number) => Uint8Array
  readonly timers: Pick<Timers, 'after'>
  /** Returns monotonic milliseconds, which do not change when the system clock is set. */
  readonly elapsedMs: () => number
  /** Called when a probe returns in time. Like the next two callbacks, it gets the probe's send time by `elapsedMs`. */
  readonly onReturned: (sentAtMs: number) => void
  readonly onLost: (sentAtMs: number) => void
  /** Called when a probe returns after it was counted as lost. */
  readonly onLate: (sentAtMs: number) => void
}

export interface LoopProbes {
  readonly counts: LoopProbeCounts
  /**
   * Sends a probe.
   * @param onBack Called when the probe returns, whether in time or late.
   */
  send(transport: Pick<ClientTransport, 'address' | 'send'>, onBack?: () => void): void
  /** Consumes a frame if it is a probe. Returns whether it was one, in which case it needs no further handling. */
  take(frame: Frame): boolean
  /** Cancels all timeouts. No callback is called afterwards. */
  stop(): void
}

interface LoopProbe {
  readonly sentAtMs: number
  readonly cancelTimeout: () => void
  readonly onBack: () => void
  state: 'underway' | 'lost' | 'returned'
}

export function createLoopProbes(deps: LoopProbesDeps): LoopProbes {
  const { timeoutMs, random, timers, elapsedMs, onReturned, onLost, onLate } = deps
  const counts = { sent: 0, returned: 0, lost: 0 }
  const probes = new Map<string, LoopProbe>()

  function trackProbeEvictingOldest(key: string, probe: LoopProbe): void {
    probes.set(key, probe)
    const [oldest] = probes.keys()
    if (oldest !== undefined && probes.size > rememberedProbesMax) probes.delete(oldest)
  }

  function markLost(key: string): void {
    const probe = probes.get(key)
    if (probe === undefined) return
    probe.state = 'lost'
    counts.lost += 1
    onLost(probe.sentAtMs)
  }

  return {
    counts,
    send(transport, onBack = () => undefined) {
      const bytes = random(probeBytes)
      const key = bytesToMapKey(bytes)
      const cancelTimeout = timers.after(timeoutMs, () => markLost(key))
      trackProbeEvictingOldest(key, {
        sentAtMs: elapsedMs(),
        cancelTimeout,
        onBack,
        state: 'underway',
      })
      counts.sent += 1
      // A probe that the transport does not accept counts as lost once it times out.
      transport.send(transport.address, bytes, 0).catch(() => undefined)
    },
    take({ bytes }) {
      const probe = bytes.length === probeBytes ? probes.get(bytesToMapKey(bytes)) : undefined
      if (probe === undefined) return false
      const { state, sentAtMs } = probe
      probe.state = 'returned'
      probe.cancelTimeout()
      if (state === 'underway') {
        counts.returned += 1
        onReturned(sentAtMs)
      } else if (state === 'lost') onLate(sentAtMs)
      if (state !== 'returned') probe.onBack()
      return true
    },
    stop() {
      for (const probe of probes.values()) {
        probe.cancelTimeout()
        probe.state = 'returned'
      }
    },
  }
}
