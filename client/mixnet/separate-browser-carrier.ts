/**
 * A page's further lanes, for `openSeparateCarrier` of `connect`, and carriers whose identity goes with them. What a page that
 * was closed left behind is removed by the next one.
 */
import { bytesToHex } from '../../proto/basics/bytes.js'
import { gatewayOf } from './address.js'
import { type BrowserCarrierOptions, identityLock, openBrowserCarrier } from './browser-carrier.js'
import { databaseName } from './browser-messages.js'
import type { Asker, CarrierEvents } from './carrier.js'
import { removeDatabase } from './indexed-db-content.js'
import { openLaneAt } from './sdk-carrier.js'

const idPrefix = 'rookery-separate-'

/**
 * Opens a lane of the page's carrier. If that carrier is of another kind, it opens a client of its own at the same gateway,
 * without dummy packets.
 * @param options those of the page's first client
 */
export function openSeparateBrowserCarrier(
  options: Omit<BrowserCarrierOptions, 'clientId'>,
): (events: CarrierEvents, ownAddress: string) => Promise<Asker> {
  const { trafficControl: _, ...others } = options
  return async (events, ownAddress) => {
    const separate = { trafficMode: 'save-data', preferredGateway: gatewayOf(ownAddress) } as const
    return (
      openLaneAt(ownAddress, events) ??
      openPassingBrowserCarrier({ ...others, ...separate }, events)
    )
  }
}

/** Under a new identity, which is forgotten at the end. */
export async function openPassingBrowserCarrier(
  options: Omit<BrowserCarrierOptions, 'clientId'>,
  events: CarrierEvents,
): Promise<Asker> {
  await removeLeftovers()
  const clientId = idPrefix + bytesToHex(crypto.getRandomValues(new Uint8Array(16)))
  const forget = () => removeDatabase(indexedDB, databaseName(clientId))
  try {
    const asker = await openBrowserCarrier({ ...options, clientId }, events)
    return {
      get address() {
        return asker.address
      },
      get state() {
        return asker.state
      },
      send: (...message) => asker.send(...message),
      async close() {
        await asker.close()
        await forget()
      },
    }
  } catch (error) {
    await forget()
    throw error
  }
}

async function removeLeftovers(): Promise<void> {
  // Without locks nobody can tell which of them another page uses.
  if (navigator.locks === undefined) return
  const names = (await indexedDB.databases()).map(({ name = '' }) => name)
  const { held = [] } = await navigator.locks.query()
  const inUse = new Set(held.map(({ name }) => name))
  for (const name of names.filter((one) => one.startsWith(databaseName(idPrefix)))) {
    const clientId = name.slice(databaseName('').length)
    if (!inUse.has(identityLock(clientId))) await removeDatabase(indexedDB, name)
  }
}
