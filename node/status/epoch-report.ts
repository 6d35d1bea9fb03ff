/** Reports the progress of an epoch change to the operator. With many names, the change takes a while. */

import type { Driver, DriverStatus, EpochWork } from '../../cluster/ports.js'
import type { Logger } from '../loggers.js'

const activityLabels: Readonly<Record<EpochWork['doing'], string>> = {
  closing: 'saving the names of the last epoch',
  checking: 'verifying the names of another member',
  comparing: 'comparing names with another member',
}

/** Describes the progress of the epoch change. Returns undefined once the node has settled in the new epoch. */
export function describeEpochChange({
  epoch,
  settled,
  epochWork,
}: Pick<DriverStatus, 'epoch' | 'settled' | 'epochWork'>): string | undefined {
  if (settled) return undefined
  const beginning = `Changing to epoch ${epoch}; lookups work, registrations wait`
  if (epochWork === undefined) return `${beginning}. Waiting for other members.`
  const { doing, names, of } = epochWork
  const [done, all] = [names, of].map((count) => count.toLocaleString('en'))
  return `${beginning}. Now ${activityLabels[doing]}: ${done} of ${all}.`
}

/** The interval between progress lines in the log. */
const logIntervalMs = 5_000

export interface EpochReport {
  /**
   * Starts logging progress until the node has settled. Call it when a new epoch begins, or at startup if unsettled.
   */
  begin(): void
  stop(): void
}

export function createEpochReport(driver: () => Driver, log: Logger): EpochReport {
  let timer: NodeJS.Timeout | undefined

  function stopProgressTimer(): void {
    clearInterval(timer)
    timer = undefined
  }

  function logEpochChangeProgress(): void {
    const { status } = driver()
    const change = describeEpochChange(status)
    if (change !== undefined) {
      log.info(change)
      return
    }
    stopProgressTimer()
    log.info({ epoch: status.epoch }, 'changed to the new epoch')
  }

  return {
    begin() {
      if (timer !== undefined) return
      timer = setInterval(logEpochChangeProgress, logIntervalMs)
      timer.unref()
    },
    stop: stopProgressTimer,
  }
}
