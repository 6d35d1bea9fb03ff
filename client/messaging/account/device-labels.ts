/** Stores the names that the user gives her devices. For each device, the later name wins. */

import { displayNameLengthMax } from '../../../proto/limits.js'
import { ClientError } from '../../core/errors.js'
import { pinOwnerKeyIfNewContact } from '../contacts/contacts.js'
import type { DeviceLabel, DeviceLabelsContent } from '../content/device-labels.js'
import { hasVisibleCharacter } from '../content/group-title.js'
import { toShowable } from '../content/showable.js'
import { hasKey, memberDevicesOf } from '../membership/group-states.js'
import { isFromFuture, type MessengerDeps, nextSettingTimeMs } from '../runtime/messenger-deps.js'
import { stepWithLookups } from '../runtime/step-with-lookups.js'
import { sendDeviceLabelsIfNeeded } from '../send/send-device-labels.js'
import { groupsForOwnDevices } from '../send/sync-own-devices.js'
import type { GroupRow } from '../store/rows/group-rows.js'
import type { Transaction } from '../store/transactions.js'
import { findByDevice, withoutDevice } from '../streams/streams.js'

/** @throws ClientError `invalid-input` */
export async function renameDevice(
  deps: MessengerDeps,
  device: Uint8Array,
  typed: string,
): Promise<void> {
  const name = toShowable(typed, 'line').trim()
  if (!hasVisibleCharacter(name) || name.length > displayNameLengthMax)
    throw new ClientError(
      'invalid-input',
      `The name of a device needs 1 to ${displayNameLengthMax} characters.`,
    )
  await stepWithLookups(deps, async (transaction) => {
    pinOwnerKeyIfNewContact(deps, transaction, deps.name)
    const own = transaction.find('contacts', deps.name)
    if (own === undefined || !deps.nameCache.isDeviceListed(deps.name, device))
      throw new ClientError('invalid-input', `'${deps.name}' has no such device.`)
    const { deviceLabels = [] } = own
    const { namedAtMs: knownMs = 0, sinceMs = 0 } = findByDevice(deviceLabels, device) ?? {}
    const namedAtMs = nextSettingTimeMs(deps, knownMs)
    transaction.put('contacts', {
      ...own,
      deviceLabels: [...withoutDevice(deviceLabels, device), { device, name, namedAtMs, sinceMs }],
      labelsSentTo: [],
    })
    for (const group of groupsForOwnDevices(transaction, ''))
      await sendDeviceLabelsIfNeeded(deps, transaction, group)
  })
}

/** Merges the labels from another of our devices, and answers with ours if that device was never sent them. */
export async function handleDeviceLabels(
  deps: MessengerDeps,
  transaction: Transaction,
  group: GroupRow,
  { labels }: DeviceLabelsContent,
): Promise<void> {
  const own = transaction.find('contacts', deps.name)
  if (own === undefined) return
  let merged = own.deviceLabels ?? []
  for (const label of labels.filter(({ namedAtMs }) => !isFromFuture(deps, namedAtMs)))
    merged = [
      ...withoutDevice(merged, label.device),
      mergeLabels(label, findByDevice(merged, label.device)),
    ]
  // The group can be ahead of the registration that we know.
  const devices = [...own.devices, ...memberDevicesOf(group, deps.name)]
  transaction.put('contacts', {
    ...own,
    deviceLabels: merged.filter(({ device }) => hasKey(devices, device)),
  })
  await sendDeviceLabelsIfNeeded(deps, transaction, group)
}

function mergeLabels(received: DeviceLabel, known: DeviceLabel = received): DeviceLabel {
  const isLater =
    received.namedAtMs === known.namedAtMs
      ? received.name > known.name
      : received.namedAtMs > known.namedAtMs
  return { ...(isLater ? received : known), sinceMs: known.sinceMs || received.sinceMs }
}
