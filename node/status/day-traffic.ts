/** Counts the bytes sent to and received from the gateway in the last 24 hours, in hourly buckets. */
import type { TransportTraffic } from '../../client/mixnet/transport.js'

const hourMs = 3_600_000
const hoursMax = 24

export interface DayTraffic {
  /**
   * Adds the traffic since the previous call to the current hour.
   * @param traffic The totals since the transport was opened.
   */
  note(traffic: TransportTraffic): void
  readonly total: TransportTraffic
}

interface HourBucket {
  readonly hour: number
  sentBytes: number
  receivedBytes: number
}

/**
 * Creates the traffic counter.
 * @param elapsedMs A monotonic clock in milliseconds.
 */
export function createDayTraffic(elapsedMs: () => number): DayTraffic {
  let hours: HourBucket[] = []
  let before: TransportTraffic = { sentBytes: 0, receivedBytes: 0 }

  function getOrCreateCurrentHourBucket(): HourBucket {
    const hour = Math.floor(elapsedMs() / hourMs)
    hours = hours.filter((one) => one.hour > hour - hoursMax)
    const last = hours.at(-1)
    if (last?.hour === hour) return last
    const begun = { hour, sentBytes: 0, receivedBytes: 0 }
    hours.push(begun)
    return begun
  }

  return {
    note({ sentBytes, receivedBytes }) {
      const hour = getOrCreateCurrentHourBucket()
      hour.sentBytes += counterIncreaseAllowingReset(before.sentBytes, sentBytes)
      hour.receivedBytes += counterIncreaseAllowingReset(before.receivedBytes, receivedBytes)
      before = { sentBytes, receivedBytes }
    },
    get total() {
      getOrCreateCurrentHourBucket()
      const sum = (bytes: (hour: HourBucket) => number) =>
        hours.reduce((all, one) => all + bytes(one), 0)
      return {
        sentBytes: sum((one) => one.sentBytes),
        receivedBytes: sum((one) => one.receivedBytes),
      }
    },
  }
}

/** Returns how much a counter has grown. A counter that has decreased was reset to 0. */
function counterIncreaseAllowingReset(before: number, now: number): number {
  return now < before ? now : now - before
}
