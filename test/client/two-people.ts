/** Two users who can message each other in this process, with a real node and the in-memory mixnet. */
import { openInPlace } from '../../client/library/homes/open-in-place.js'
import { createInMemoryStorage } from '../../client/library/homes/storage-location.js'
import type { Rookery } from '../../client/library/rookery.js'
import { createMemoryNetwork } from '../../client/mixnet/memory-carrier.js'
import type { TransportEvents } from '../../client/mixnet/transport.js'
import type { NodeSettings } from '../../node/settings.js'
import { parseInvite } from '../../proto/invites/invite.js'
import { startTestNode } from '../node/support/node.js'

/** @param t The test, whose teardown closes everything. */
export async function twoPeople(
  t: Parameters<typeof startTestNode>[0],
): Promise<readonly [ann: Rookery, ben: Rookery]> {
  const { open } = await startNodeForUsers(t)
  return [await open('ann'), await open('ben')]
}

/**
 * Starts a node, and returns it with a function that opens a user's `Rookery` there. Passing the same storage again
 * reopens that user's data.
 */
export async function startNodeForUsers(
  t: Parameters<typeof startTestNode>[0],
  settings: Partial<NodeSettings> = {},
) {
  const network = createMemoryNetwork()
  const node = await startTestNode(t, { network, clock: Date.now, settings })
  const openCarrier = (events: TransportEvents) => network.open(events)
  const open = async (name: string, place = createInMemoryStorage()): Promise<Rookery> => {
    const rookery = await openInPlace({
      place,
      invite: parseInvite(node.invite),
      ways: { openCarrier, openSeparateCarrier: openCarrier },
      settings: {},
      options: { receiptDelayMs: 0 },
    })
    t.teardown(() => rookery.close())
    if (rookery.name === undefined) await rookery.register(name)
    return rookery
  }
  return { node, open }
}
