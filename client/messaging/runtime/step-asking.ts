/** Runs transactions that need registrations, and looks the names up between attempts. */
import { ClientError } from '../../core/errors.js'
import type { Deadline } from '../../core/waiting.js'
import type { AddresseeOptions } from '../mail/mail.js'
import type { Transaction } from '../store/transactions.js'
import { callDeadline, type MessengerParts } from './messenger-parts.js'
import { NotAsked } from './name-cache.js'

/** The maximum number of lookups for one transaction: about twice the members of a large group. */
const asksMax = 250

/**
 * Runs a transaction that may need registrations. When it needs an unknown one, the name is looked up and the
 * transaction is repeated. Other transactions run in the meantime.
 * @throws any error of `work`, and the ClientErrors of node requests except `unknown-name`
 */
export async function stepAsking<Result>(
  parts: MessengerParts,
  work: (transaction: Transaction) => Promise<Result>,
): Promise<Result> {
  const deadline = callDeadline(parts)
  for (let asked = 0; ; asked++) {
    try {
      return await parts.transactions.step(work)
    } catch (error) {
      if (!(error instanceof NotAsked) || asked >= asksMax) throw error
      await askIfHeld(parts, error.asked, deadline, { isFresh: error.isFresh })
    }
  }
}

/**
 * Looks up the current devices of a name. An unregistered name is a valid result, not an error.
 * @throws ClientError the errors of node requests
 */
export async function askIfHeld(
  { nameCache }: MessengerParts,
  name: string,
  deadline: Deadline,
  options?: AddresseeOptions,
): Promise<void> {
  try {
    await nameCache.ask(name, deadline, options)
  } catch (error) {
    if (!(error instanceof ClientError && error.code === 'unknown-name')) throw error
  }
}
