/**
 * Stores the device keys of the home that a backup was made from, which the restored home may replace. They must be
 * stored, because the registration can be changed only once the new home is online.
 */
import { bytesToHex, hexToBytes } from '../../proto/basics/bytes.js'
import type { PortableHome } from './portable-home.js'

const settingKeyOf = (name: string) => `former devices of ${name}`

export function backedUpDeviceKeysOf(
  home: Pick<PortableHome, 'setting'>,
  name: string,
): readonly Uint8Array[] {
  const keys = home.setting(settingKeyOf(name)) ?? ''
  return keys === '' ? [] : keys.split(' ').map(hexToBytes)
}

export async function saveFormerDevices(
  home: Pick<PortableHome, 'saveSettings'>,
  name: string,
  keys: readonly Uint8Array[],
): Promise<void> {
  await home.saveSettings({ [settingKeyOf(name)]: keys.map(bytesToHex).join(' ') })
}
