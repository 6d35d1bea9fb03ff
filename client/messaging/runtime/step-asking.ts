/** Steps that need registrations, which are asked for between their attempts. */
import { ClientError } from '../../core/errors.js'
import type { Deadline } from '../../core/waiting.js'
import type { AddresseeOptions } from '../mail/mail.js'
import type { Transaction } from '../store/transactions.js'
import { callDeadline, type MessengerParts } from './messenger-parts.js'
import { NotAsked } from './name-cache.js'

/** Names that one step may need: the members of a large group, twice. */
const asksMax = 250

/**
 * A step that may need registrations: what is not known is asked between its attempts, while other steps run.
 * @throws what the step throws; a ClientError of asking nodes, `unknown-name` not among them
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

/** Learns what devices a name has now; that nobody holds it is an answer, too. @throws ClientError of asking nodes */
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
