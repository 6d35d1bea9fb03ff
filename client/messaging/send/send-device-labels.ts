/** Sends the names and dates of our devices to those devices. They travel with the delayed copies, and in snapshots. */

import type { DeviceLabel } from '../content/device-labels.js'
import { hasKey } from '../membership/group-states.js'
import type { MessengerDeps } from '../runtime/messenger-deps.js'
import type { RowReader, Transaction } from '../store/transactions.js'
import {
  findByDevice,
  streamsRowOf,
  supportingDevicesOf,
  withoutDevice,
} from '../streams/streams.js'
import { sendToOwnDevicesIn } from './sync-own-devices.js'

/** Returns the known labels of the devices that our name lists. This device has a default label. */
export function deviceLabelsOf(deps: MessengerDeps, reading: RowReader): DeviceLabel[] {
  const { deviceKey: device } = deps.engine
  const {
    deviceLabels = [],
    devices = [device],
    inUseSinceMs = 0,
  } = reading.find('contacts', deps.name) ?? {}
  const stored = findByDevice(deviceLabels, device)
  const { name, namedAtMs } = stored?.namedAtMs ? stored : { name: deps.deviceName, namedAtMs: 0 }
  return [
    { device, name, namedAtMs, sinceMs: inUseSinceMs },
    ...withoutDevice(deviceLabels, device),
  ].filter((label) => label.name !== '' && hasKey(devices, label.device))
}

/** Queues the labels for our devices in a group that were not sent them since the user last named a device here. */
export async function sendDeviceLabelsIfNeeded(
  deps: MessengerDeps,
  transaction: Transaction,
  { key, conversation }: { readonly key: string; readonly conversation: string },
): Promise<void> {
  const own = transaction.find('contacts', deps.name)
  if (own === undefined) return
  const sentTo = (own.labelsSentTo ?? []).filter((device) => hasKey(own.devices, device))
  const lacking = supportingDevicesOf(streamsRowOf(transaction, conversation), deps.name).filter(
    (device) => hasKey(own.devices, device) && !hasKey(sentTo, device),
  )
  const labels = lacking.length === 0 ? [] : deviceLabelsOf(deps, transaction)
  if (labels.length === 0) return
  const sent = await sendToOwnDevicesIn(deps, transaction, key, lacking, {
    kind: 'device-labels',
    labels,
  })
  transaction.put('contacts', {
    ...(transaction.find('contacts', deps.name) ?? own),
    labelsSentTo: [...sentTo, ...sent],
  })
}
