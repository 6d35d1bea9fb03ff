/** Decides which changes of the user's names came from none of their devices, and describes those as warnings. */
import { bytesToHex, equalBytes, hexToBytes } from '../../../proto/basics/bytes.js'
import { decodeSignedRegistration } from '../../../proto/names/registration.js'
import { devicesOf, extraDevicesOf } from '../../core/federation-recovery/conflicts.js'
import { fingerprintOf } from '../../core/fingerprint.js'
import { includesKey, isTaggedBy, listedKeyOfThisDevice } from '../../core/names/device-tags.js'
import { isSameChange } from '../../core/names/submit-registration.js'
import type { NameWarning, NameWarningEvent } from '../interface/name-warnings.js'
import {
  type StoredChange,
  saveChanges,
  storedChangesOf,
  type WatchStorage,
  withChangesLocked,
} from './stored-changes.js'

const registrationOf = (hex: string) => decodeSignedRegistration(hexToBytes(hex))
const idOf = ({ after }: StoredChange) => bytesToHex(registrationOf(after).id)

/**
 * Reviews the stored changes: deletes those of the user's devices, and emits a warning for each other one.
 * @param options With `emitsAll`, it also emits the warnings of earlier reviews.
 */
export async function reviewChanges(
  storage: WatchStorage,
  tell: (event: NameWarningEvent) => void,
  { mayUseKeys, emitsAll }: { readonly mayUseKeys: boolean; readonly emitsAll: boolean },
): Promise<void> {
  const stored = storedChangesOf(storage)
  const kept: StoredChange[] = []
  for (const change of stored) {
    const origin = change.isForeign ? undefined : await originOf(storage, change, kept, mayUseKeys)
    if (origin !== 'own') kept.push(origin === 'foreign' ? { ...change, isForeign: true } : change)
  }
  if (JSON.stringify(kept) !== JSON.stringify(stored)) await saveChanges(storage, kept)
  for (const change of kept) {
    if (change.isForeign && (emitsAll || !stored.includes(change)))
      tell({ kind: 'name-warning', warning: await warningOf(storage, change) })
  }
}

/**
 * Returns `own` also for a name that did not list this device, which therefore is not watched.
 * @param earlier The earlier changes that are not known to be the user's. A device that one of them added is not trusted.
 * @returns Undefined if the decision needs a private key that may not be used now.
 */
async function originOf(
  { keys, memory }: WatchStorage,
  change: StoredChange,
  earlier: readonly StoredChange[],
  mayUseKeys: boolean,
): Promise<'own' | 'foreign' | undefined> {
  const [known, next] = [registrationOf(change.before), registrationOf(change.after)]
  const own = await listedKeyOfThisDevice(keys, known)
  // A draft that was signed again has another id than its first version, which may still be certified.
  const draft = await memory.loadDraft(next.name)
  if (own === undefined || (draft !== undefined && isSameChange(draft, next))) return 'own'
  // An owner key can serve as a device key. A thief of the words or a backup can then compute the tags of that device.
  const ownerKeys = (await keys.list()).filter(({ purpose }) => purpose === 'owner')
  const exposed = [known.ownerKey, ...ownerKeys.map(({ publicKey }) => publicKey)]
  const others = devicesOf(known).filter((key) => !includesKey([own, ...exposed], key))
  if (others.length === 0 || includesKey(exposed, own)) return 'foreign'
  if (!mayUseKeys) return undefined
  const distrusted = earlier.flatMap(({ before, after }) =>
    extraDevicesOf(registrationOf(before), registrationOf(after)),
  )
  const senders = others.filter((key) => !includesKey(distrusted, key))
  return (await isTaggedBy(keys, { known, own, next }, senders)) ? 'own' : 'foreign'
}

export function warningsOf(storage: WatchStorage): Promise<NameWarning[]> {
  const foreign = storedChangesOf(storage).filter(({ isForeign }) => isForeign)
  return Promise.all(foreign.map((change) => warningOf(storage, change)))
}

/** Deletes a warning. An unknown id is ignored, since another window or command may have dismissed it. */
export function dismissWarning(storage: WatchStorage, id: string): Promise<void> {
  return withChangesLocked(storage, () =>
    saveChanges(
      storage,
      storedChangesOf(storage).filter((one) => !one.isForeign || idOf(one) !== id),
    ),
  )
}

async function warningOf({ keys }: WatchStorage, change: StoredChange): Promise<NameWarning> {
  const [before, after] = [registrationOf(change.before), registrationOf(change.after)]
  const own = await listedKeyOfThisDevice(keys, before)
  const isRetired = after.action === 'retire'
  const removed = isRetired ? [] : extraDevicesOf(after, before)
  const facts = {
    id: idOf(change),
    name: after.name,
    sequence: after.sequence,
    noticedAtMs: change.noticedAtMs,
    isRetired,
    isOwnerKeyReplaced: !equalBytes(before.ownerKey, after.ownerKey),
    isThisDeviceRemoved: isRetired || (own !== undefined && includesKey(removed, own)),
    addedDevices: extraDevicesOf(before, after).map(fingerprintOf),
    removedDevices: removed.map(fingerprintOf),
    areHomeNodesChanged: !isRetired && before.homeNodes.join() !== after.homeNodes.join(),
  }
  return { ...facts, sentence: describeWarning(facts) }
}

function describeWarning(warning: Omit<NameWarning, 'sentence'>): string {
  const { name, isRetired, isOwnerKeyReplaced, addedDevices, removedDevices } = warning
  const changes = [
    isRetired && 'the name was retired',
    isOwnerKeyReplaced && 'the owner key was replaced',
    ...addedDevices.map((device) => `device ${device} was added`),
    ...removedDevices.map((device) => `device ${device} was removed`),
    warning.isThisDeviceRemoved && 'this device receives no more messages',
    warning.areHomeNodesChanged && 'the home nodes were changed',
  ].filter(Boolean)
  const what = changes.join('; ') || 'its keys and home nodes are now as they were before'
  const advice = isOwnerKeyReplaced
    ? 'somebody else controls the name. Tell your contacts, by another way, not to accept its new key, and ask the operators to suspend it.'
    : `somebody has your 24 words or a backup. On the device with the owner key, ${isRetired ? `take the name back (rookery register ${name}) and ` : ''}replace that key now: rookery devices lost`
  return `'${name}' was changed, and this device cannot tell that one of your devices did it: ${what}. If that was you, perhaps with your 24 words, a backup or an older version of Rookery, all is well. If not, ${advice}`
}
