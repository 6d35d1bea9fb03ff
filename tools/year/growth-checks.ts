/** Measures the rows and the work of the simulated devices and nodes, and reports those that grow. */

import {
  countDeviceRows,
  countNewEnvelopes,
  countNodeRows,
  countOverdueEpochs,
  type DailyWork,
  describeExcessRows,
  formatRowCounts,
  maxRowCounts,
} from './growth.js'
import type { SimulationState } from './simulation-state.js'

export function workOfDay(simulation: SimulationState, timers: number): DailyWork {
  const devices = simulation.people.flatMap(({ owned }) => owned.map(({ device }) => device))
  const day = { timers: timers / Math.max(1, devices.filter(({ isOpen }) => isOpen).length) }
  const done = { steps: 0, rows: 0 }
  for (const { work } of devices) {
    done.steps += work.steps
    done.rows += work.rows
    Object.assign(work, { steps: 0, rows: 0 })
  }
  return { ...day, ...done }
}

/**
 * Reports devices that store more rows than they need.
 * @param isQuiet Whether to assume that no messages are in flight.
 */
export async function checkRowCounts(simulation: SimulationState, isQuiet = false): Promise<void> {
  for (const device of simulation.here.flatMap(({ open }) => open)) {
    const { id } = device
    const inFlight = isQuiet
      ? 0
      : simulation.ledger.countInFlight(id) + simulation.updates.countInFlight(id)
    const rows = await countDeviceRows(device)
    // The check follows the night's leap, after which all overdue work begins at once.
    const outbox = (rows.outbox ?? 0) - (isQuiet ? 0 : await countNewEnvelopes(device))
    // The keys of old epochs may stay only until every home node has been read.
    const keepsOldKeys =
      isQuiet &&
      (await countOverdueEpochs(device)) > 0 &&
      simulation.town.nodes.every(({ isOn }) => isOn)
    const excess = keepsOldKeys
      ? `the keys of ${rows.retainedEpochs} old epochs`
      : describeExcessRows({ ...rows, outbox }, inFlight)
    if (excess === undefined) continue
    const sentence = `${device.id} keeps ${excess}, when ${inFlight} texts of it are on their way`
    simulation.reportFault({ kind: 'rows left', sentence, about: `rows ${device.id}` })
  }
}

export async function logRowCounts(simulation: SimulationState): Promise<void> {
  const rows = await Promise.all(simulation.here.flatMap(({ open }) => open).map(countDeviceRows))
  simulation.options.tell(
    `day ${simulation.today}  most rows of a device: ${formatRowCounts(maxRowCounts(rows))}`,
  )
  const nodes = simulation.town.nodes.filter(({ isOn }) => isOn).map(countNodeRows)
  simulation.options.tell(
    `day ${simulation.today}  most rows of a node: ${formatRowCounts(maxRowCounts(nodes))}`,
  )
}
