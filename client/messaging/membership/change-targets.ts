/** Matches the pending changes of a group to its leaves. */
import { equalBytes } from '../../../proto/basics/bytes.js'
import type { Device } from '../mls/roles.js'
import type { GroupChangeRow } from '../store/rows/group-rows.js'

/** Whether a leaf is the given device of a name or, without `deviceKey`, any of its devices. */
export function matchesDevice(
  leaf: Device,
  name: string,
  deviceKey: Uint8Array | undefined,
): boolean {
  return leaf.name === name && (deviceKey === undefined || equalBytes(leaf.deviceKey, deviceKey))
}

export function doesChangeTargetLeaf(
  want: GroupChangeRow['want'],
  change: GroupChangeRow,
  leaf: Device,
): boolean {
  return change.want === want && matchesDevice(leaf, change.name, change.deviceKey)
}
