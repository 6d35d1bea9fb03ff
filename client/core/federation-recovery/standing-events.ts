/** Repeats the events about a federation recovery for a listener that has missed them. */
import type { Federation } from '../nodes/federation.js'
import { conflictEventOf } from './conflicts.js'
import { offerEventOf, standingOffers } from './offers.js'
import type { FederationRecoveryEvent } from './types.js'

/** Returns an event for each decision that the user has yet to make. */
export function standingEventsOf({ recovery, chain }: Federation): FederationRecoveryEvent[] {
  return [
    ...standingOffers(recovery, chain).map((offer) => offerEventOf(offer.recovery)),
    ...[...recovery.conflicts.values()].map(({ summary }) => conflictEventOf(summary)),
  ]
}
