/** Builds the invite that a user passes on, from what the home knows about the federation today. */

import { formatInvite, parseInvite } from '../../../proto/invites/invite.js'
import { manifestPinOf } from '../../../proto/invites/manifest-pin.js'
import { newestRecoveryOf } from '../../../proto/members/recovery.js'
import { contextOf } from '../../core/client-context.js'
import type { Client } from '../../core/connect.js'
import { selectInviteAddresses } from '../../core/nodes/invite-addresses.js'
import { KnownNodes } from '../../core/nodes/known-nodes.js'
import { systemClock, systemRandom } from '../../core/ports.js'
import type { HomeStorage } from './storage-location.js'

/**
 * Returns an invite that lists current members of the home's federation, or undefined if the home has not joined one.
 * It names the recovery that the home has accepted, and never one that is only pending. It sends no request, and needs no passphrase.
 * @param client The home's client, if it is connected.
 */
export async function currentInviteOf(
  storage: Pick<HomeStorage, 'setting' | 'memory'>,
  client?: Client,
): Promise<string | undefined> {
  if (client !== undefined) {
    const { id: federationId, knownNodes, newest, chain } = contextOf(client).federation
    const recoveryId = newestRecoveryOf(chain)?.recovery.id
    return formatInvite({
      federationId,
      recoveryId,
      manifest: manifestPinOf(newest),
      addresses: selectInviteAddresses(knownNodes, newest),
    })
  }
  const stored = storage.setting('invite')
  const chain = await storage.memory.loadManifests()
  const newest = chain.at(-1)?.manifest
  if (stored === undefined || newest === undefined) return stored
  const { federationId, addresses } = parseInvite(stored)
  const ports = { clock: systemClock, random: systemRandom }
  const nodes = await KnownNodes.load(storage.memory, addresses, ports)
  const recoveryId = newestRecoveryOf(chain)?.recovery.id
  return formatInvite({
    federationId,
    recoveryId,
    manifest: manifestPinOf(newest),
    addresses: selectInviteAddresses(nodes, newest),
  })
}
