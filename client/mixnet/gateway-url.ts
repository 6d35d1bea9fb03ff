import type { ListedGateway, NetworkDirectory } from './network-directory.js'

/**
 * Returns the gateway URL to try next.
 * @param failures The number of failed connections since the last successful one.
 */
export type GatewayUrlResolver = (failures: number) => string

/**
 * Returns a function that gives a gateway's current URL. The gateway may have moved since the client stored its URL, so
 * a failed connection triggers a refresh from nym-api. The refresh runs in the background, because the gateway may just
 * as well be back at its old URL.
 */
export function createGatewayUrlResolver(
  directory: NetworkDirectory,
  gateway: ListedGateway,
  { wish, attempt }: { readonly wish: { readonly tls: boolean }; readonly attempt: number },
): GatewayUrlResolver {
  let outageSinceMs = Date.now()
  return (failures) => {
    if (failures === 0) outageSinceMs = Date.now()
    else directory.refreshDuringOutage(outageSinceMs)
    const { url, tlsUrl, addressUrl } = directory.lastListingOfGateway(gateway.identity) ?? gateway
    // Fall back to the earlier wss URL, which may work again: a page loaded over https cannot open anything else.
    if (wish.tls) return tlsUrl ?? gateway.tlsUrl ?? url
    // The gateway's TLS certificate may have expired, and its host name may not resolve.
    const urls = [...new Set([tlsUrl ?? url, url, addressUrl ?? url])]
    return urls[(attempt + failures) % urls.length] ?? url
  }
}
