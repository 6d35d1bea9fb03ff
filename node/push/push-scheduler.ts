/**
 * Requests push notifications for sleeping devices of this node's names when messages arrive. A device counts as asleep
 * if a message is still in its queue after a random delay. That delay also keeps the push relay and the push service
 * from seeing exactly when a message arrived.
 */
import type { NodeId, Timers } from '../../cluster/ports.js'
import { bytesToHex } from '../../proto/basics/bytes.js'
import { retryDelayMs } from '../../proto/basics/exponential-delay.js'
import type { QueuedMessageArrival } from '../mailboxes/store-message.js'
import type { PushDevice, PushTokens } from './push-tokens.js'
import type { PushSettings } from './settings.js'
import { scheduledDevicesMax } from './settings.js'

export interface PushSchedulerParts {
  readonly numbers: PushTokens
  readonly settings: Pick<PushSettings, 'delayMsMin' | 'delayMsMax' | 'pauseMs' | 'unheardPauseMs'>
  /** Returns the number of messages that wait for a device. */
  readonly waiting: (device: PushDevice) => number
  /**
   * Asks a push relay to send a notification for a push token. Returns false if that node cannot be reached at the
   * moment.
   */
  readonly ring: (node: NodeId, token: Uint8Array) => Promise<boolean>
  readonly timers: Pick<Timers, 'after'>
  readonly now: () => number
  /** Returns a random number in [0, 1). */
  readonly random: () => number
  readonly onFault: (fault: unknown) => void
}

export interface PushScheduler {
  /** Schedules notifications for the devices of a name for which a message has arrived. */
  arrived(name: string, arrivals: readonly QueuedMessageArrival[]): void
  /** Cancels all scheduled notifications. Those that were due are scheduled again after the next start. */
  close(): Promise<void>
}

interface DevicePushState {
  lastMs: number
  /** Cancels the scheduled notification. Undefined if none is scheduled. */
  cancel: (() => void) | undefined
}

const retryDelays = { firstMs: 30_000, longestMs: 3_600_000 }

export function createPushScheduler(deps: PushSchedulerParts): PushScheduler {
  const { numbers, settings, waiting, ring, timers, now, random, onFault } = deps
  const { delayMsMin, delayMsMax, pauseMs, unheardPauseMs } = settings
  const known = new Map<string, DevicePushState>()
  const inFlight = new Set<Promise<unknown>>()
  let isClosed = false

  function getOrCreatePushState({ name, device }: PushDevice): DevicePushState {
    const key = `${name} ${bytesToHex(device)}`
    const state = known.get(key) ?? { lastMs: Number.NEGATIVE_INFINITY, cancel: undefined }
    // Reinsert the entry, so that the device that has gone longest without a message is evicted first.
    known.delete(key)
    known.set(key, state)
    if (known.size > scheduledDevicesMax) {
      const [oldest] = known
      if (oldest !== undefined) {
        oldest[1].cancel?.()
        known.delete(oldest[0])
      }
    }
    return state
  }

  function trackBackgroundWork(work: Promise<unknown>): void {
    const tracked = work.catch(onFault).finally(() => inFlight.delete(tracked))
    inFlight.add(tracked)
  }

  function notifyAfterRandomDelay(
    device: PushDevice,
    state: DevicePushState,
    soonestMs: number,
  ): void {
    const delayMs = delayMsMin + random() * (delayMsMax - delayMsMin)
    notifyAfter(device, state, Math.max(delayMs, soonestMs - now() + random() * delayMsMin), 0)
  }

  function notifyAfter(
    device: PushDevice,
    state: DevicePushState,
    delayMs: number,
    attempt: number,
  ): void {
    if (isClosed) return
    state.cancel = timers.after(delayMs, () => {
      state.cancel = undefined
      trackBackgroundWork(notifyIfWaiting(device, state, attempt))
    })
  }

  async function notifyIfWaiting(
    device: PushDevice,
    state: DevicePushState,
    attempt: number,
  ): Promise<void> {
    const target = numbers.pushTargetOf(device)
    if (target === undefined) return
    if (waiting(device) > 0) {
      const isRequested = await ring(bytesToHex(target.node), target.number)
      if (isRequested) state.lastMs = now()
      // Another message arrived meanwhile. Its notification is scheduled, so the device stays due.
      if (state.cancel !== undefined) return
      if (!isRequested) {
        notifyAfter(device, state, retryDelayMs(attempt, retryDelays), attempt + 1)
        return
      }
    }
    await numbers.setNotificationDue(device, { isDue: false })
  }

  for (const device of numbers.devicesDueForNotification())
    notifyAfterRandomDelay(device, getOrCreatePushState(device), 0)

  return {
    arrived(name, arrivals) {
      for (const { device: key, waiting: count } of arrivals) {
        const device = { name, device: key }
        if (isClosed || numbers.pushTargetOf(device) === undefined) continue
        const state = getOrCreatePushState(device)
        if (state.cancel !== undefined) continue
        // If only the new message is waiting, the device has fetched since the last notification.
        const hasFetched = count === 1
        notifyAfterRandomDelay(
          device,
          state,
          state.lastMs + (hasFetched ? pauseMs : unheardPauseMs),
        )
        trackBackgroundWork(numbers.setNotificationDue(device, { isDue: true }))
      }
    },
    async close() {
      isClosed = true
      for (const { cancel } of known.values()) cancel?.()
      await Promise.all(inFlight)
    },
  }
}
