/**
 * Follows the suspensions that lookups have verified. The messenger makes no lookups of its own for this: it learns of a
 * suspension from the lookups that precede a receipt or a message, and from the periodic checks of contacts.
 */

import { suspendedError } from '../../core/names/known-suspensions.js'
import type { Suspension } from '../../core/names/suspension.js'
import {
  type MessengerDeps,
  newRequestDeadline,
  rethrowIfFault,
} from '../runtime/messenger-deps.js'
import { lookUpIfRegistered } from '../runtime/step-with-lookups.js'
import type { ContactRow } from '../store/rows/contact-rows.js'

/** Returns the suspension of a name, as far as this device knows. An offline messenger knows only those of its contacts. */
export function suspensionOf(
  { mail, transactions }: MessengerDeps,
  name: string,
): Suspension | undefined {
  if (mail.suspensions !== undefined) return mail.suspensions.of(name)
  return transactions.find('contacts', name)?.suspension
}

/** @throws ClientError `suspended` if our own name or one of `recipients` is suspended */
export function assertNotSuspended(deps: MessengerDeps, recipients: readonly string[] = []): void {
  for (const name of [deps.name, ...recipients]) {
    const suspension = suspensionOf(deps, name)
    if (suspension !== undefined)
      throw suspendedError(name, suspension, { isOwn: name === deps.name })
  }
}

/** Looks up those of the names that are suspended, because the user wants to write and a lift may have happened since. */
export async function checkForLifts(deps: MessengerDeps, names: readonly string[]): Promise<void> {
  const checks = names
    .filter((name) => suspensionOf(deps, name) !== undefined)
    .map((name) => lookUpIfRegistered(deps, name, newRequestDeadline(deps), { isFresh: true }))
  // If a lookup fails, the known suspension stands.
  await Promise.all(checks).catch(rethrowIfFault)
}

/**
 * Whether another name is still suspended. A suspension that was not checked within the last minute is checked again,
 * because a message from the name suggests that it was lifted.
 * @throws LookupNeeded
 */
export function isSenderSuspended(deps: MessengerDeps, name: string): boolean {
  if (name === deps.name || suspensionOf(deps, name) === undefined) return false
  deps.nameCache.requireRecentLookup(name)
  return true
}

/** Returns the fields of a contact that repeat the newest verified order about its name. */
export function suspensionFieldsOf(
  { mail }: MessengerDeps,
  name: string,
): Pick<ContactRow, 'suspension' | 'liftedAtMs'> {
  const [suspension, liftedAtMs] = [mail.suspensions?.of(name), mail.suspensions?.liftedAtMs(name)]
  return { ...(suspension && { suspension }), ...(liftedAtMs !== undefined && { liftedAtMs }) }
}
