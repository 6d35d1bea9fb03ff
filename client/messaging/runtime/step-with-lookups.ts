/** Runs transactions that need registrations, and looks the names up between attempts. */

import type { Deadline } from '../../core/deadlines.js'
import { ClientError } from '../../core/errors.js'
import type { RecipientLookupOptions } from '../mail/mail.js'
import type { Transaction } from '../store/transactions.js'
import { stepLookupsMax } from './limits.js'
import { type MessengerDeps, newRequestDeadline } from './messenger-deps.js'
import { ConfirmationNeeded, LookupNeeded } from './name-cache.js'

/**
 * Runs a transaction that may need registrations. When it needs an unknown one, the name is looked up and the
 * transaction is repeated. Other transactions run in the meantime.
 * @throws any error of `work`, and the ClientErrors of node requests except `unknown-name`
 */
export async function stepWithLookups<Result>(
  deps: MessengerDeps,
  work: (transaction: Transaction) => Promise<Result>,
): Promise<Result> {
  const deadline = newRequestDeadline(deps)
  for (let lookups = 0; ; lookups++) {
    try {
      return await deps.transactions.step(work)
    } catch (error) {
      if (error instanceof ConfirmationNeeded)
        throw new ClientError('outdated', { code: 'name-unconfirmed', name: error.asked })
      if (!(error instanceof LookupNeeded) || lookups >= stepLookupsMax) throw error
      await lookUpIfRegistered(deps, error.asked, deadline, { isFresh: error.isFresh })
    }
  }
}

/**
 * Looks up the current devices of a name. An unregistered name is a valid result, not an error.
 * @throws ClientError the errors of node requests
 */
export async function lookUpIfRegistered(
  { nameCache }: MessengerDeps,
  name: string,
  deadline: Deadline,
  options?: RecipientLookupOptions,
): Promise<void> {
  try {
    await nameCache.lookUpAndNotify(name, deadline, options)
  } catch (error) {
    if (!(error instanceof ClientError && error.code === 'unknown-name')) throw error
  }
}
