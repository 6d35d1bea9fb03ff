/**
 * Notices every later registration of a name that lists this device. Each verified certificate passes through the
 * client's store, whether a lookup found it or a node pushed it, so the watch needs no request of its own: the mailbox
 * looks its name up when it opens, and every ten minutes.
 */
import { bytesToHex, equalBytes } from '../../../proto/basics/bytes.js'
import type { Certificate } from '../../../proto/names/certificate.js'
import { encodeSignedRegistration, type Registration } from '../../../proto/names/registration.js'
import type { Memory } from '../../core/ports.js'
import type { NameWarning, NameWarningEvent } from '../interface/name-warnings.js'
import { nameChangesKeptMax } from '../limits.js'
import { recordProblem } from '../report/problems.js'
import {
  saveChanges,
  storedChangesOf,
  type WatchStorage,
  withChangesLocked,
} from './stored-changes.js'

/** Most homes never see such a change, so the chat page fetches this code only when it is needed. */
export const loadNameWarnings = () => import('./name-warnings.js')

/**
 * Returns the warnings that the user has not dismissed, oldest first. It first reviews the changes that an earlier command
 * has left, which needs the private keys.
 */
export async function listNameWarnings(storage: WatchStorage): Promise<readonly NameWarning[]> {
  if (storedChangesOf(storage).length === 0) return []
  const { reviewChanges, warningsOf } = await loadNameWarnings()
  await withChangesLocked(storage, () =>
    reviewChanges(storage, () => {}, { mayUseKeys: true, emitsAll: false }),
  )
  return warningsOf(storage)
}

/**
 * Starts the watch. It first emits the warnings that still stand.
 * @param mayUseKeys False for a command that must not ask for the passphrase. It leaves a change that another of the
 *   name's devices may have made to the next run.
 * @returns The store that the client must use.
 */
export async function watchOwnNames(
  storage: WatchStorage,
  tell: (event: NameWarningEvent) => void,
  { mayUseKeys }: { readonly mayUseKeys: boolean },
): Promise<Memory> {
  const { keys, memory } = storage

  async function review({ emitsAll }: { readonly emitsAll: boolean }): Promise<void> {
    if (storedChangesOf(storage).length === 0) return
    try {
      await (await loadNameWarnings()).reviewChanges(storage, tell, { mayUseKeys, emitsAll })
    } catch (error) {
      // The change stays stored, and the next run reviews it.
      recordProblem('nameWarnings.review', error)
    }
  }

  /**
   * Stores a certificate with `save`, and reviews it if it changes one of our names.
   * @param isChange Whether the certificate changes the stored registration.
   */
  async function saveWatched(
    { registration }: Certificate,
    isChange: (known: Registration) => boolean,
    save: () => Promise<void>,
  ): Promise<void> {
    if (!(await keys.list()).some(({ name }) => name === registration.name)) return save()
    return withChangesLocked(storage, async () => {
      const known = (await memory.loadCertificate(registration.name))?.registration
      const draft = await memory.loadDraft(registration.name)
      const isSignedHere = draft !== undefined && equalBytes(draft.id, registration.id)
      if (!known || !isChange(known) || isSignedHere) return save()
      const before = bytesToHex(encodeSignedRegistration(known))
      const after = bytesToHex(encodeSignedRegistration(registration))
      const earlier = storedChangesOf(storage).filter((one) => one.after !== after)
      // The first warning is kept, so that a series of harmless changes cannot displace it.
      if (earlier.length >= nameChangesKeptMax) earlier.splice(1, 1)
      // The change is saved first: once the certificate is stored, it cannot be detected again.
      await saveChanges(storage, [...earlier, { before, after, noticedAtMs: Date.now() }])
      await save()
      await review({ emitsAll: false })
    })
  }

  await withChangesLocked(storage, () => review({ emitsAll: true }))
  return {
    ...memory,
    saveCertificate: (next) =>
      saveWatched(
        next,
        (known) => known.sequence < next.registration.sequence,
        () => memory.saveCertificate(next),
      ),
    replaceCertificate(pinned, next) {
      const save = async () => memory.replaceCertificate?.(pinned, next)
      if (next === undefined) return save()
      return saveWatched(next, (known) => isChangeAcrossRecovery(known, next.registration), save)
    },
  }
}

/**
 * Whether a registration of a recovered federation changes one from before the recovery. Going back to an earlier
 * registration is no change, and neither is repeating a lost one.
 */
function isChangeAcrossRecovery(known: Registration, next: Registration): boolean {
  const stateOf = (one: Registration) => [one.ownerKey, one.devices, one.homeNodes].join('/')
  const isLater = next.sequence > known.sequence || next.issuedAtMs > known.issuedAtMs
  return isLater && stateOf(known) !== stateOf(next)
}
