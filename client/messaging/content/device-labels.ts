/** The names and dates of a user's devices. They must be sent only to own devices with the capability 0xF534. */
import { expectTimestampMs } from '../../../proto/codec.js'
import { devicesMax, displayNameLengthMax } from '../../../proto/limits.js'
import type * as wire from '../../../proto/wire.js'
import { expectStreamDevice } from './content-extensions.js'
import { malformedError } from './read-fields.js'
import { expectShowableText } from './showable.js'

/** The name and date of one of the user's devices. Only those devices know it. */
export interface DeviceLabel {
  /** The device's public key. */
  readonly device: Uint8Array
  readonly name: string
  /** When the user chose the name, or 0 for the default name. */
  readonly namedAtMs: number
  /** Since when the device has been in use, according to that device. It is 0 if that is unknown. */
  readonly sinceMs: number
}

export interface DeviceLabelsContent {
  readonly kind: 'device-labels'
  readonly labels: readonly DeviceLabel[]
}

export function deviceLabelsFromWire(message: wire.DeviceLabels.$Properties): DeviceLabelsContent {
  const labels = (message.labels ?? []).map(({ device, name, namedAtMs, sinceMs }) => ({
    device: expectStreamDevice(device),
    name: expectShowableText(name ?? '', displayNameLengthMax, 'line', 'Device name'),
    namedAtMs: expectTimestampMs(namedAtMs, 'Device named at'),
    sinceMs: expectTimestampMs(sinceMs, 'Device in use since'),
  }))
  if (labels.length > devicesMax) throw malformedError('Device labels: too many devices.')
  return { kind: 'device-labels', labels }
}
