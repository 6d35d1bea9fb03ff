/** Resolves a name to its latest record set. See docs/protocol/records.md, "Resolving". */
import { bytesToHex, equalBytes, hexToBytes } from '../../../proto/basics/bytes.js'
import { showTime } from '../../../proto/basics/show-time.js'
import type { Registration } from '../../../proto/names/registration.js'
import {
  compareRecordSets,
  decodeRecordSet,
  isAuthorisedBy,
  isOfOwner,
  type RecordSet,
} from '../../../proto/records/record-set.js'
import type { Context } from '../../core/context.js'
import type { Deadline } from '../../core/deadlines.js'
import { ClientError } from '../../core/errors.js'
import { fingerprintOf } from '../../core/fingerprint.js'
import { createKeyedMutex } from '../../core/keyed-mutex.js'
import type { PortableHome } from '../../store/portable-home.js'
import type { ResolvedName, ResolveOptions } from '../interface/records.js'
import { type AskOptions, askHomeNodes, type HomeAnswers } from './ask-home-nodes.js'
import { type ConfirmedOwner, lookUpConfirmedOwner } from './confirmed-owner.js'

export type Settings = Pick<PortableHome, 'setting' | 'saveSettings'>

type Fetched = ConfirmedOwner & HomeAnswers

const runExclusive = createKeyedMutex()

/** Looks a name up, and asks its home nodes. A set of a later registration is a reason to ask a quorum. */
export async function fetchRecordSets(
  context: Context,
  name: string,
  deadline: Deadline,
  options: ResolveOptions & Pick<AskOptions, 'isPatient'>,
): Promise<Fetched> {
  const owner = await lookUpConfirmedOwner(context, name, deadline, options)
  const answers = await askHomeNodes(context, owner.registration, deadline, options)
  const { sequence } = owner.registration
  if (answers.sets.some((set) => set.sequence > sequence)) {
    const share = context.federation.deadlineShareForNode(deadline, 2)
    // Any node can make up such a set, so a failure here must not fail the call.
    await lookUpConfirmedOwner(context, name, share, { assurance: 'quorum' }).catch((error) => {
      if (!(error instanceof ClientError) || error.code === 'aborted') throw error
    })
  }
  const newest = await context.memory.loadCertificate(name)
  return (newest?.registration.sequence ?? 0) > sequence
    ? fetchRecordSets(context, name, deadline, options)
    : { ...owner, ...answers }
}

export async function resolveName(
  context: Context,
  settings: Settings,
  name: string,
  deadline: Deadline,
  options: ResolveOptions,
): Promise<ResolvedName> {
  const fetched = await fetchRecordSets(context, name, deadline, options)
  const { registration, sets, atMs, answered, missing } = fetched
  const latest = await rememberLatest(settings, fetched)
  const set = latest ?? latestOf(sets)
  if (!latest && missing >= answered) {
    const sentence = `No records of '${name}' were found, but too few of its home nodes have given a valid answer.`
    throw new ClientError('timeout', sentence)
  }
  if (!set?.records.length) throw new ClientError('no-records', `'${name}' has no records.`)
  if (!isAuthorisedBy(set, registration)) {
    const sentence = `The records of '${name}' are signed with a key that it no longer has. Its owner must publish them again.`
    throw new ClientError('signer-removed', sentence)
  }
  if (set.expiresAtMs <= Math.max(context.clock.nowMs(), atMs)) {
    const sentence = `The records of '${name}' expired at ${showTime(set.expiresAtMs)}.`
    throw new ClientError('expired', sentence)
  }
  return toResolvedName(set, registration, sets)
}

/** Returns the latest set of the present owner that this client has ever verified. Its signer may have been removed since. */
export function rememberLatest(
  settings: Settings,
  { registration, sets }: Pick<Fetched, 'registration' | 'sets'>,
): Promise<RecordSet | undefined> {
  const key = `records of ${registration.name}`
  return runExclusive(key, async () => {
    const stored = settings.setting(key)
    const known = stored === undefined ? undefined : decodeRecordSet(hexToBytes(stored))
    const latest = latestOf([
      ...(known && isOfOwner(known, registration) ? [known] : []),
      ...sets.filter((set) => isAuthorisedBy(set, registration)),
    ])
    if (latest && latest !== known) await settings.saveSettings({ [key]: bytesToHex(latest.bytes) })
    return latest
  })
}

/** Returns the first of the sets with the highest number. */
export function latestOf(sets: readonly RecordSet[]): RecordSet | undefined {
  return [...sets].sort((a, b) => compareRecordSets(b, a))[0]
}

export function toResolvedName(
  { name, ownerKey, records, sequence, number, issuedAtMs, expiresAtMs, bytes }: RecordSet,
  { homeNodes }: Registration,
  answers: readonly RecordSet[],
): ResolvedName {
  const values = new Map<string, string[]>()
  for (const { type, value } of records) values.set(type, [...(values.get(type) ?? []), value])
  return {
    name,
    owner: fingerprintOf(ownerKey),
    records,
    values: Object.fromEntries(values),
    sequence,
    number,
    issuedAtMs,
    expiresAtMs,
    homeNodes: homeNodes.length,
    storedAt: answers.filter((one) => equalBytes(one.bytes, bytes)).length,
  }
}
