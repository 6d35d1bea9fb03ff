/** Measures, for each traffic mode, the data exchanged with the gateway in both directions, and the processor time. */
import { setTimeout as sleep } from 'node:timers/promises'
import { TrafficControl } from '../../../client/mixnet/traffic-modes.js'
import type { Row } from '../measure.js'
import { type BenchSetup, createComparisonRowFactory } from './comparison.js'
import { gateways } from './network.js'
import { startRegisteredUserProcess, type User } from './user.js'

/** The workload of an active user, who sends five messages a minute. */
const inUse = { messages: 3, everyMs: 12_000 }
/** The sampling time for an idle client: one interval of the slowest periodic request, the fetch. */
const idleSampleMs = 120_000
/** The sampling time for the Maximum mode and for f24a687. They never slow down, so a short sample is enough. */
const fullRateSampleMs = 10_000

/**
 * Resolves when the modes that keep the processor busy have been measured. The other modes then stay idle for three
 * minutes, which disturbs no other measurement, and `rows` resolves after that.
 */
export async function benchTrafficModes({
  network,
  current,
  release,
}: BenchSetup): Promise<{ readonly rows: Promise<Row[]> }> {
  const contact = await startRegisteredUserProcess(network, current, gateways.shared, 'save-data')
  await contact.close()
  const users = await Promise.all([
    startRegisteredUserProcess(network, current, gateways.balanced, 'balanced'),
    startRegisteredUserProcess(network, current, gateways['save-data'], 'save-data'),
    startRegisteredUserProcess(network, current, gateways.maximum, 'maximum'),
    startRegisteredUserProcess(network, release, gateways.user),
  ])
  await Promise.all(users.map((user) => user.call('send', contact.name)))
  const idleAfterMs = new TrafficControl('balanced').pace?.idle?.afterMs ?? 0
  const measure = async (user: User, waitMs: number, sampleMs: number) => {
    const used = await measureUsageRatesDuring(user, () =>
      sendMessagesAtIntervals(user, contact.name),
    )
    await sleep(waitMs)
    const untouched = await measureUsageRatesDuring(user, () => sleep(sampleMs))
    await user.close()
    return {
      inUse: used.megabytesPerMinute,
      untouched: untouched.megabytesPerMinute * 60,
      processor: untouched.processorPercent,
    }
  }
  const slow = Promise.all([
    measure(users[0], idleAfterMs, idleSampleMs),
    measure(users[1], idleAfterMs, idleSampleMs),
  ])
  const [maximum, released] = await Promise.all([
    measure(users[2], 0, fullRateSampleMs),
    measure(users[3], 0, fullRateSampleMs),
  ])
  const rowsOfMode = (
    mode: string,
    figures: typeof maximum,
    ...atMost: (number | undefined)[]
  ): Row[] => {
    const row = createComparisonRowFactory({ current: figures, release: released })
    return [
      row(`${mode}: data in use`, 'inUse', 'MB a minute', atMost[0]),
      row('  untouched', 'untouched', 'MB an hour', atMost[1]),
      row('  processor time, untouched', 'processor', '% of a core', atMost[2]),
    ]
  }
  return {
    rows: slow.then(([balanced, saveData]) => [
      ...rowsOfMode('Balanced', balanced, 1.2, 10, 2),
      ...rowsOfMode('Save data', saveData),
      ...rowsOfMode('Maximum', maximum),
    ]),
  }
}

async function sendMessagesAtIntervals(user: User, to: string): Promise<void> {
  for (let i = 0; i < inUse.messages; i++)
    await Promise.all([user.call('send', to), sleep(inUse.everyMs)])
}

async function measureUsageRatesDuring(user: User, work: () => Promise<void>) {
  const before = await user.usage()
  await work()
  const after = await user.usage()
  const ms = after.atMs - before.atMs
  return {
    megabytesPerMinute: ((after.bytes - before.bytes) / 1e6) * (60_000 / ms),
    processorPercent: (100 * (after.processorMs - before.processorMs)) / ms,
  }
}
