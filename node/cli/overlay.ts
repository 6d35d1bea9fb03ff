/** Turns `--listen`, `--announce` and `--peer` into the configuration of the libp2p overlay between nodes. */
import { openOverlay } from '../../cluster/overlay/open-overlay.js'
import { expectTcpMultiaddr, MultiaddrError } from '../peers/multiaddrs.js'
import { nodeOfMultiaddr } from '../peers/peer-address.js'
import type { OverlayChoice } from '../peers/peering.js'
import { type Chosen, type OptionName, UsageError } from './options.js'

/**
 * Returns the configuration of the overlay.
 * @throws UsageError for an invalid multiaddr
 */
export function overlayChoice(chosen: Chosen): OverlayChoice {
  return {
    open: openOverlay,
    listen: addresses(chosen, 'listen', expectTcpMultiaddr),
    announce: announcedAddresses(chosen),
    peers: addresses(chosen, 'peer', nodeOfMultiaddr),
    faultInjection: chosen.flag('fault-injection'),
  }
}

/**
 * Returns the multiaddrs given with `--announce`, if any.
 * @throws UsageError for an invalid multiaddr
 */
export function announcedAddresses(chosen: Chosen): readonly string[] | undefined {
  return addresses(chosen, 'announce', expectTcpMultiaddr)
}

function addresses<Read>(
  chosen: Chosen,
  name: OptionName,
  read: (text: string) => Read,
): readonly Read[] | undefined {
  try {
    return chosen.list(name)?.map(read)
  } catch (cause) {
    if (!(cause instanceof MultiaddrError)) throw cause
    throw new UsageError(`--${name}: ${cause.message}`, { cause })
  }
}
