/**
 * Finds the device that the user refers to by its number, key or fingerprint in `rookery devices list`, or by its
 * device code.
 */
import { bytesToHex, equalBytes } from '../../../proto/basics/bytes.js'
import { fingerprintOf } from '../../library/helpers.js'
import { UsageError } from '../failures.js'
import { deviceKeyDigitsMin } from '../limits.js'

/**
 * Returns the key of the one device that matches the input.
 * @throws UsageError if no device or several match
 */
export function resolveDeviceKey(
  devices: readonly Uint8Array[],
  input: Uint8Array | string,
  name: string,
): Uint8Array {
  const digits = typeof input === 'string' ? input.toLowerCase().replaceAll(' ', '') : ''
  if (typeof input === 'string' && digits.length < deviceKeyDigitsMin) {
    const numbered = /^\d+$/.test(digits) ? devices[Number(digits) - 1] : undefined
    if (numbered !== undefined) return numbered
    throw new UsageError(
      `Give the device's number in rookery devices list ${name}, or at least ${deviceKeyDigitsMin} digits of its key or fingerprint.`,
    )
  }
  const matches = devices.filter((key) => {
    if (typeof input !== 'string') return equalBytes(key, input)
    const fingerprint = fingerprintOf(key).replaceAll(' ', '')
    return bytesToHex(key).startsWith(digits) || fingerprint.startsWith(digits)
  })
  const [device, ...others] = matches
  if (device === undefined) {
    throw new UsageError(
      `'${name}' has no such device. To see all, run: rookery devices list ${name}`,
    )
  }
  if (others.length === 0) return device
  throw new UsageError(`This matches ${matches.length} devices. Give more digits.`)
}
