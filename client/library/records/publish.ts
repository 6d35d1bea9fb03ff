/** Signs a name's next record set, and stores it at the home nodes. See docs/protocol/records.md, "Publishing". */
import { bytesToHex, equalBytes, hexToBytes } from '../../../proto/basics/bytes.js'
import type { Registration } from '../../../proto/names/registration.js'
import {
  compareRecordSets,
  isAuthorisedBy,
  type RecordSet,
  recordLifetimeMs,
  recordSetNumberMax,
  signRecordSet,
} from '../../../proto/records/record-set.js'
import type { NameRecord } from '../../../proto/records/record-values.js'
import type { Signer } from '../../../proto/signatures/signatures.js'
import type { Context } from '../../core/context.js'
import { type Deadline, narrowDeadline, sleep } from '../../core/deadlines.js'
import { asInvalidInput, ClientError } from '../../core/errors.js'
import { randomBetween } from '../../core/random-between.js'
import type { HomeStorage } from '../homes/storage-location.js'
import type { ResolvedName } from '../interface/records.js'
import { findDeviceKey } from '../messenger/own-names.js'
import { askHomeNodes } from './ask-home-nodes.js'
import {
  chooseBase,
  inheritRecords,
  isSameRecord,
  listedDevicesOf,
  loadOwnSet,
  type OwnSet,
  type SourcedRecord,
  saveOwnSet,
} from './own-set.js'
import { fetchRecordSets, latestOf, rememberLatest, toResolvedName } from './resolve.js'

export interface RecordChange {
  readonly apply: (records: readonly SourcedRecord[]) => readonly SourcedRecord[]
  readonly lifetimeMs?: number | undefined
  /** Whether to fail if most home nodes are silent, because they may have a change that this one would undo. A device's first set always waits. */
  readonly canWait?: boolean
  readonly warn: (sentence: string) => void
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
  const fetched = await fetchRecordSets(context, name, deadline, { isPatient: true })
  const { registration } = fetched
  const signer = await requireListedSigner(storage, name)
  const own = loadOwnSet(storage, name)
  const devices = listedDevicesOf(registration)
  if (fetched.missing > fetched.answered) {
    const sentence = `Most home nodes of '${name}' do not answer, and may have later records.`
    if (change.canWait || !own) throw new ClientError('timeout', sentence)
    if (devices.length > 1) change.warn(sentence)
  }
  const known = [
    ...fetched.sets,
    ...(await askFormerHomeNodes(context, own, registration, deadline)),
  ]
  let base = chooseBase(known, await rememberLatest(storage, fetched), own, registration)
  for (;;) {
    const inherited = inheritRecords(base, own, registration)
    const records = change.apply(inherited)
    const issuedAtMs = Math.floor(context.clock.nowMs())
    const content = {
      name,
      ownerKey: registration.ownerKey,
      sequence: registration.sequence,
      number: nextNumber(base, registration),
      issuedAtMs,
      expiresAtMs: issuedAtMs + (change.lifetimeMs ?? lifetimeMsOf(base)),
      records,
    }
    const set = asInvalidInput(() => signRecordSet(registration.federationId, content, signer))
    const answers = await askHomeNodes(context, registration, deadline, { offered: set.bytes })
    const rival = latestOf(answers.sets.filter((one) => isRival(one, set, registration)))
    if (rival !== undefined) {
      base = rival
      // Without a random pause, two devices could keep taking the same numbers.
      await sleep(randomBetween(0, 1_000, context.random), deadline)
      continue
    }
    const resolved = toResolvedName(set, registration, answers.sets)
    if (resolved.storedAt === 0)
      throw new ClientError('refused', 'No home node has stored the records. Try again.')
    const isEverywhere = resolved.storedAt === answers.answered + answers.missing
    const homeNodes = registration.homeNodes.map(bytesToHex)
    await saveOwnSet(storage, { set, records, devices, homeNodes, isEverywhere })
    await rememberLatest(storage, { registration, sets: [set] })
    const dropped = ((base ?? latestOf(known))?.records ?? []).filter(
      (record) => ![...inherited, ...records].some((one) => isSameRecord(one, record)),
    )
    warnAbout(change, dropped, `Records of '${name}' came from a removed device, and are withdrawn`)
    if (own?.devices.some((device) => !devices.includes(device))) {
      const sentence = `Check the records of '${name}' that another device may have from the removed one`
      warnAbout(
        change,
        records.filter(({ source }) => source),
        sentence,
      )
    }
    return resolved
  }
}

function warnAbout({ warn }: RecordChange, records: readonly NameRecord[], sentence: string): void {
  const types = [...new Set(records.map(({ type }) => type))]
  if (types.length > 0) warn(`${sentence}: ${types.join(', ')}.`)
}

/** Returns the sets of the former home nodes, if the name has replaced them all and they still answer. */
async function askFormerHomeNodes(
  context: Context,
  own: OwnSet | undefined,
  registration: Registration,
  deadline: Deadline,
): Promise<readonly RecordSet[]> {
  if (!own || registration.homeNodes.some((node) => own.homeNodes.includes(bytesToHex(node))))
    return []
  const former = { ...registration, homeNodes: own.homeNodes.map(hexToBytes) }
  try {
    const share = narrowDeadline(deadline, context.federation.silenceMs)
    return (await askHomeNodes(context, former, share)).sets
  } catch (error) {
    if (error instanceof ClientError) return []
    throw error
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

/** Numbers continue across registrations, whose sequence numbers a federation recovery can repeat. Only a huge one starts again. */
function nextNumber(base: RecordSet | undefined, { sequence }: Registration): number {
  if (!base || (base.sequence !== sequence && base.number > recordSetNumberMax / 2)) return 1
  if (base.number < recordSetNumberMax) return base.number + 1
  const sentence = 'One of your devices has used up the numbers of records. Remove that device.'
  throw new ClientError('refused', sentence)
}
