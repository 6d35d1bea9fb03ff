/**
 * Has sleeping devices of our names rung when something came. Whether one sleeps shows in its mailbox: what is still there
 * after a random moment was not taken. That moment also keeps the node that rings, and the browser's maker, from seeing
 * exactly when a message came.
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
  /** How much waits for a device. */
  readonly waiting: (device: RungDevice) => number
  /** Has a node ring somebody. @returns false: it cannot be reached now */
  readonly ring: (node: NodeId, number: Uint8Array) => Promise<boolean>
  readonly timers: Pick<Timers, 'after'>
  readonly now: () => number
  /** In [0, 1). */
  readonly random: () => number
  readonly onFault: (fault: unknown) => void
}

export interface Waker {
  /** Something came for these devices of a name. */
  arrived(name: string, arrivals: readonly Arrival[]): void
  /** Nothing is rung any more; what was due is so after the next start. */
  close(): Promise<void>
}

interface Rung {
  lastMs: number
  /** A ring that is to come. */
  cancel: (() => void) | undefined
}

const retryDelays = { firstMs: 30_000, longestMs: 3_600_000 }
/** Of which the last ring is remembered. */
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
    // The one that nothing came for for longest goes first.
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
      // Something came meanwhile: the ring for that is to come, and stays due.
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
        // It was here since the last ring when nothing of before is left.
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
