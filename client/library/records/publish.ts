/** Signs a name's next record set, and stores it at the home nodes. See docs/protocol/records.md, "Publishing". */
import { bytesToHex, equalBytes, hexToBytes } from '../../../proto/basics/bytes.js'
import { keysAllowedToLogIn, type Registration } from '../../../proto/names/registration.js'
import {
  compareRecordSets,
  decodeRecordSet,
  isAuthorisedBy,
  type RecordSet,
  recordLifetimeMs,
  recordSetNumberMax,
  signRecordSet,
} from '../../../proto/records/record-set.js'
import type { NameRecord } from '../../../proto/records/record-values.js'
import type { Signer } from '../../../proto/signatures/signatures.js'
import type { Context } from '../../core/context.js'
import { type Deadline, sleep } from '../../core/deadlines.js'
import { asInvalidInput, ClientError } from '../../core/errors.js'
import type { HomeStorage } from '../homes/storage-location.js'
import type { ResolvedName } from '../interface/records.js'
import { findDeviceKey } from '../messenger/own-names.js'
import { askHomeNodes } from './ask-home-nodes.js'
import { ownRecordsSettingOf } from './own-records-setting.js'
import { fetchRecordSets, latestOf, rememberLatest, toResolvedName } from './resolve.js'

export interface SourcedRecord extends NameRecord {
  /** The device, in hex, under whose signature this one first saw the record. Undefined if it was entered here. */
  readonly source?: string | undefined
}

/** The last set that this device has published. */
export interface OwnSet {
  readonly set: RecordSet
  readonly records: readonly SourcedRecord[]
  /** Whether all home nodes that can keep records have stored it. */
  readonly isEverywhere: boolean
}

export interface RecordChange {
  readonly apply: (records: readonly SourcedRecord[]) => readonly SourcedRecord[]
  readonly lifetimeMs?: number | undefined
  /** Whether to fail if most home nodes are silent, because they may have a change that this one would undo. A device's first set always waits. */
  readonly canWait?: boolean
  readonly onDropped: (records: readonly NameRecord[]) => void
}

export function loadOwnSet(storage: HomeStorage, name: string): OwnSet | undefined {
  const stored = storage.setting(ownRecordsSettingOf(name))
  if (!stored) return undefined
  const { hex, ...others }: Omit<OwnSet, 'set'> & { hex: string } = JSON.parse(stored)
  return { ...others, set: decodeRecordSet(hexToBytes(hex)) }
}

/** @throws ClientError `not-owner` if the stored registration lists no key of this home */
export async function requireListedSigner(storage: HomeStorage, name: string): Promise<Signer> {
  const device = await findDeviceKey(storage, name, undefined, {})
  const signer = device && (await storage.keys.signer(device))
  if (signer) return signer
  throw new ClientError('not-owner', `'${name}' does not list this device.`)
}

/** Applies a change to the latest set. If another device has taken the number meanwhile, the change is applied to its set. */
export async function publishRecords(
  context: Context,
  storage: HomeStorage,
  name: string,
  change: RecordChange,
  deadline: Deadline,
): Promise<ResolvedName> {
  const fetched = await fetchRecordSets(context, name, deadline)
  const { registration } = fetched
  const own = loadOwnSet(storage, name)
  if ((change.canWait || !own) && fetched.missing > fetched.answered)
    throw new ClientError('timeout', 'Most home nodes do not answer, and may have later records.')
  const signer = await requireListedSigner(storage, name)
  let latest = await rememberLatest(storage, fetched)
  for (;;) {
    const { kept, dropped } = inheritedRecords(latest, own, registration)
    const records = change.apply(kept)
    const issuedAtMs = Math.floor(context.clock.nowMs())
    const content = {
      name,
      ownerKey: registration.ownerKey,
      sequence: registration.sequence,
      number: nextNumber(latest, registration),
      issuedAtMs,
      expiresAtMs: issuedAtMs + (change.lifetimeMs ?? lifetimeMsOf(latest ?? own?.set)),
      records,
    }
    const set = asInvalidInput(() => signRecordSet(registration.federationId, content, signer))
    const { sets, answered, missing } = await askHomeNodes(
      context,
      registration,
      deadline,
      set.bytes,
    )
    const rival = latestOf(sets.filter((one) => isRival(one, set, registration)))
    if (rival === undefined) {
      const resolved = toResolvedName(set, registration, sets)
      if (resolved.storedAt === 0)
        throw new ClientError('refused', 'No home node has stored the records. Try again.')
      const isEverywhere = resolved.storedAt === answered + missing
      const stored = JSON.stringify({ hex: bytesToHex(set.bytes), records, isEverywhere })
      await storage.saveSettings({ [ownRecordsSettingOf(name)]: stored })
      await rememberLatest(storage, { registration, sets: [set] })
      if (dropped.length > 0) change.onDropped(dropped)
      return resolved
    }
    latest = rival
    // Without a random pause, two devices could keep taking the same numbers.
    await sleep(4 * (context.random(1)[0] ?? 0), deadline)
  }
}

/** Whether a node has answered with another set of the same number or a later one. A node can alter a signature, but no content. */
function isRival(other: RecordSet, own: RecordSet, registration: Registration): boolean {
  const contentOf = ({ bytes, signature }: RecordSet) => bytes.subarray(0, -signature.length)
  return (
    isAuthorisedBy(other, registration) &&
    compareRecordSets(other, own) >= 0 &&
    !equalBytes(contentOf(other), contentOf(own))
  )
}

export function lifetimeMsOf(set: RecordSet | undefined): number {
  return set ? set.expiresAtMs - set.issuedAtMs : recordLifetimeMs.default
}

function nextNumber(latest: RecordSet | undefined, { sequence }: Registration): number {
  if (latest?.sequence !== sequence) return 1
  if (latest.number < recordSetNumberMax) return latest.number + 1
  const sentence = 'One of your devices has used up the numbers of records. Remove that device.'
  throw new ClientError('refused', sentence)
}

/** Splits the present records. Those that came from a removed device are dropped, or a renewal would keep a thief's alive. */
function inheritedRecords(
  latest: RecordSet | undefined,
  own: OwnSet | undefined,
  registration: Registration,
): Record<'kept' | 'dropped', readonly SourcedRecord[]> {
  const known = own?.records ?? []
  const records: readonly SourcedRecord[] =
    latest?.records.map(
      (record) =>
        known.find((one) => isSameRecord(one, record)) ?? {
          ...record,
          source: bytesToHex(latest.device),
        },
    ) ?? known
  const listed = keysAllowedToLogIn(registration).map(bytesToHex)
  const isKept = ({ source }: SourcedRecord): boolean => !source || listed.includes(source)
  return { kept: records.filter(isKept), dropped: records.filter((one) => !isKept(one)) }
}

export function isSameRecord(a: NameRecord, b: NameRecord): boolean {
  return a.type === b.type && a.value === b.value
}
