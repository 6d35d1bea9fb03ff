/**
 * Opens a page's additional lanes, for the `openSeparateCarrier` option of `connect`, and transports with a temporary
 * identity. Identities that a closed page left behind are deleted by the next page.
 */
import { bytesToHex } from '../../proto/basics/bytes.js'
import { gatewayKeyOf } from './address.js'
import { type BrowserCarrierOptions, identityLock, openBrowserCarrier } from './browser-carrier.js'
import { nymClientDatabaseName } from './browser-messages.js'
import { removeDatabase } from './indexed-db-content.js'
import { openLaneAt } from './sdk-transport.js'
import type { ClientTransport, TransportEvents } from './transport.js'

const idPrefix = 'rookery-separate-'

/**
 * Returns a function that opens a lane of the page's transport. If that transport has no lanes, the function opens a
 * separate client at the same gateway, without dummy packets.
 * @param options The options of the page's main transport.
 */
export function openSeparateBrowserCarrier(
  options: Omit<BrowserCarrierOptions, 'clientId'>,
): (events: TransportEvents, ownAddress: string) => Promise<ClientTransport> {
  const { trafficControl: _, ...others } = options
  return async (events, ownAddress) => {
    const separate = {
      trafficMode: 'save-data',
      preferredGateway: gatewayKeyOf(ownAddress),
    } as const
    return (
      openLaneAt(ownAddress, events) ??
      openPassingBrowserCarrier({ ...others, ...separate }, events)
    )
  }
}

/** Opens a transport with a new temporary identity, which is deleted when the transport is closed. */
export async function openPassingBrowserCarrier(
  options: Omit<BrowserCarrierOptions, 'clientId'>,
  events: TransportEvents,
): Promise<ClientTransport> {
  await removeUnusedIdentityDatabases()
  const clientId = idPrefix + bytesToHex(crypto.getRandomValues(new Uint8Array(16)))
  const deleteIdentity = () => removeDatabase(indexedDB, nymClientDatabaseName(clientId))
  try {
    const transport = await openBrowserCarrier({ ...options, clientId }, events)
    return {
      get address() {
        return transport.address
      },
      get state() {
        return transport.state
      },
      send: (...message) => transport.send(...message),
      async close() {
        await transport.close()
        await deleteIdentity()
      },
    }
  } catch (error) {
    await deleteIdentity()
    throw error
  }
}

async function removeUnusedIdentityDatabases(): Promise<void> {
  // Without Web Locks, we cannot tell which identities another page is still using.
  if (navigator.locks === undefined) return
  const names = (await indexedDB.databases()).map(({ name = '' }) => name)
  const { held = [] } = await navigator.locks.query()
  const inUse = new Set(held.map(({ name }) => name))
  for (const name of names.filter((one) => one.startsWith(nymClientDatabaseName(idPrefix)))) {
    const clientId = name.slice(nymClientDatabaseName('').length)
    if (!inUse.has(identityLock(clientId))) await removeDatabase(indexedDB, name)
  }
}
