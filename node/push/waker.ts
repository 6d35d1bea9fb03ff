/**
 * Requests push notifications for sleeping devices of this node's names when messages arrive. A device counts as asleep
 * if a message is still in its queue after a random delay. That delay also keeps the push relay and the push service
 * from seeing exactly when a message arrived.
 */
import type { NodeId, Timers } from '../../cluster/ports.js'
import { bytesToHex } from '../../proto/basics/bytes.js'
import { retryDelayMs } from '../../proto/basics/exponential-delay.js'
import type { Arrival } from '../mailboxes/store-message.js'
import type { RingNumbers, RungDevice } from './ring-numbers.js'
import type { RingSettings } from './settings.js'

export interface WakerParts {
  readonly numbers: RingNumbers
  readonly settings: Pick<RingSettings, 'delayMsMin' | 'delayMsMax' | 'pauseMs' | 'unheardPauseMs'>
  /** Returns the number of messages that wait for a device. */
  readonly waiting: (device: RungDevice) => number
  /**
   * Asks a push relay to send a notification for a push token. Returns false if that node cannot be reached at the
   * moment.
   */
  readonly ring: (node: NodeId, number: Uint8Array) => Promise<boolean>
  readonly timers: Pick<Timers, 'after'>
  readonly now: () => number
  /** Returns a random number in [0, 1). */
  readonly random: () => number
  readonly onFault: (fault: unknown) => void
}

export interface Waker {
  /** Schedules notifications for the devices of a name for which a message has arrived. */
  arrived(name: string, arrivals: readonly Arrival[]): void
  /** Cancels all scheduled notifications. Those that were due are scheduled again after the next start. */
  close(): Promise<void>
}

interface Rung {
  lastMs: number
  /** Cancels the scheduled notification. Undefined if none is scheduled. */
  cancel: (() => void) | undefined
}

const retryDelays = { firstMs: 30_000, longestMs: 3_600_000 }
/** The maximum number of devices whose last notification is remembered. */
const devicesMax = 100_000

export function createWaker(parts: WakerParts): Waker {
  const { numbers, settings, waiting, ring, timers, now, random, onFault } = parts
  const { delayMsMin, delayMsMax, pauseMs, unheardPauseMs } = settings
  const known = new Map<string, Rung>()
  const underWay = new Set<Promise<unknown>>()
  let isClosed = false

  function rungOf({ name, device }: RungDevice): Rung {
    const key = `${name} ${bytesToHex(device)}`
    const rung = known.get(key) ?? { lastMs: Number.NEGATIVE_INFINITY, cancel: undefined }
    // Reinsert the entry, so that the device that has gone longest without a message is evicted first.
    known.delete(key)
    known.set(key, rung)
    if (known.size > devicesMax) {
      const [oldest] = known
      if (oldest !== undefined) {
        oldest[1].cancel?.()
        known.delete(oldest[0])
      }
    }
    return rung
  }

  function inBackground(work: Promise<unknown>): void {
    const noted = work.catch(onFault).finally(() => underWay.delete(noted))
    underWay.add(noted)
  }

  function ringSoon(device: RungDevice, rung: Rung, soonestMs: number): void {
    const delayMs = delayMsMin + random() * (delayMsMax - delayMsMin)
    ringAfter(device, rung, Math.max(delayMs, soonestMs - now() + random() * delayMsMin), 0)
  }

  function ringAfter(device: RungDevice, rung: Rung, delayMs: number, attempt: number): void {
    if (isClosed) return
    rung.cancel = timers.after(delayMs, () => {
      rung.cancel = undefined
      inBackground(ringNow(device, rung, attempt))
    })
  }

  async function ringNow(device: RungDevice, rung: Rung, attempt: number): Promise<void> {
    const place = numbers.of(device)
    if (place === undefined) return
    if (waiting(device) > 0) {
      const isRung = await ring(bytesToHex(place.node), place.number)
      if (isRung) rung.lastMs = now()
      // Another message arrived meanwhile. Its notification is scheduled, so the device stays due.
      if (rung.cancel !== undefined) return
      if (!isRung) {
        ringAfter(device, rung, retryDelayMs(attempt, retryDelays), attempt + 1)
        return
      }
    }
    await numbers.setDue(device, { isDue: false })
  }

  for (const device of numbers.due()) ringSoon(device, rungOf(device), 0)

  return {
    arrived(name, arrivals) {
      for (const { device: key, waiting: count } of arrivals) {
        const device = { name, device: key }
        if (isClosed || numbers.of(device) === undefined) continue
        const rung = rungOf(device)
        if (rung.cancel !== undefined) continue
        // If only the new message is waiting, the device has fetched since the last notification.
        const hasCome = count === 1
        ringSoon(device, rung, rung.lastMs + (hasCome ? pauseMs : unheardPauseMs))
        inBackground(numbers.setDue(device, { isDue: true }))
      }
    },
    async close() {
      isClosed = true
      for (const { cancel } of known.values()) cancel?.()
      await Promise.all(underWay)
    },
  }
}
