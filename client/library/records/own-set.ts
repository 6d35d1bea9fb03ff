/** Stores the last set that this device has published, and decides which records its next set inherits. */
import { bytesToHex, hexToBytes } from '../../../proto/basics/bytes.js'
import { keysAllowedToLogIn, type Registration } from '../../../proto/names/registration.js'
import {
  decodeRecordSet,
  isAuthorisedBy,
  type RecordSet,
} from '../../../proto/records/record-set.js'
import type { NameRecord } from '../../../proto/records/record-values.js'
import { ownRecordsSettingOf } from './own-records-setting.js'
import { latestOf, type Settings } from './resolve.js'

export interface SourcedRecord extends NameRecord {
  /** The device, in hex, under whose signature this one first saw the record. Undefined if it was entered here. */
  readonly source?: string | undefined
}

export interface OwnSet {
  readonly set: RecordSet
  readonly records: readonly SourcedRecord[]
  /** The name's devices and home nodes at that time, in hex. */
  readonly devices: readonly string[]
  readonly homeNodes: readonly string[]
  /** Whether all home nodes that can keep records have stored it. */
  readonly isEverywhere: boolean
}

export function loadOwnSet(storage: Settings, name: string): OwnSet | undefined {
  const stored = storage.setting(ownRecordsSettingOf(name))
  if (!stored) return undefined
  const { hex, ...others }: Omit<OwnSet, 'set'> & { hex: string } = JSON.parse(stored)
  return { ...others, set: decodeRecordSet(hexToBytes(hex)) }
}

export async function saveOwnSet(storage: Settings, { set, ...others }: OwnSet): Promise<void> {
  const stored = JSON.stringify({ ...others, hex: bytesToHex(set.bytes) })
  await storage.saveSettings({ [ownRecordsSettingOf(set.name)]: stored })
}

export function listedDevicesOf(registration: Registration): string[] {
  return keysAllowedToLogIn(registration).map(bytesToHex)
}

/**
 * Returns the set that the next one continues. It may be of the former owner key, or from a device that was just removed.
 * Ignoring such a set would bring back the records that it has revoked.
 * @param remembered The latest set that this device has verified.
 */
export function chooseBase(
  sets: readonly RecordSet[],
  remembered: RecordSet | undefined,
  own: OwnSet | undefined,
  registration: Registration,
): RecordSet | undefined {
  const devices = [...listedDevicesOf(registration), ...(own?.devices ?? [])]
  const isOurs = (set: RecordSet): boolean =>
    isAuthorisedBy(set, registration) ||
    (registration.action !== 'claim' &&
      set.sequence < registration.sequence &&
      devices.includes(bytesToHex(set.device)))
  const candidates = [...sets, ...(own ? [own.set] : [])].filter(isOurs)
  // After a federation recovery, our own set can be of a registration that no longer exists.
  return latestOf([...(remembered ? [remembered] : []), ...candidates]) ?? own?.set
}

/** Returns the records of a set, without those that came from a removed device. A renewal would otherwise keep a thief's alive. */
export function inheritRecords(
  base: RecordSet | undefined,
  own: OwnSet | undefined,
  registration: Registration,
): SourcedRecord[] {
  if (base === undefined) return []
  const listed = listedDevicesOf(registration)
  const withSource = (record: NameRecord): SourcedRecord =>
    own?.records.find((one) => isSameRecord(one, record)) ?? {
      ...record,
      source: bytesToHex(base.device),
    }
  return base.records.map(withSource).filter(({ source }) => !source || listed.includes(source))
}

export function isSameRecord(a: NameRecord, b: NameRecord): boolean {
  return a.type === b.type && a.value === b.value
}
