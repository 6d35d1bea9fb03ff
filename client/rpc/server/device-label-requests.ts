/** The methods for the names and dates of the user's own devices. */

import { bytesToHex } from '../../../proto/basics/bytes.js'
import { showTime } from '../../../proto/basics/show-time.js'
import type { Rookery } from '../../library/index.js'
import { defineMethod } from './define-method.js'
import { text, timeoutMs } from './parameters.js'
import { resolveOwnDevice } from './registration-changes.js'

export const deviceLabelRequests = {
  'devices.labels': defineMethod({}, (_, { rookery }) => listLabels(rookery)),
  'devices.rename': defineMethod(
    { device: text, label: text, timeoutMs },
    async ({ device, label, ...options }, { rookery }) => {
      await rookery.devices.rename(await resolveOwnDevice(rookery, device, options), label)
      return listLabels(rookery)
    },
  ),
}

async function listLabels({ devices }: Rookery) {
  const labels = (await devices.labels()).map(({ device, name, sinceMs }) => ({
    key: bytesToHex(device),
    label: name,
    since: sinceMs === 0 ? undefined : showTime(sinceMs),
  }))
  return { labels }
}
