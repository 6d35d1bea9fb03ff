/** Turns `--listen`, `--announce` and `--peer` into the configuration of the libp2p overlay between nodes. */
import { openOverlay } from '../../cluster/overlay/open-overlay.js'
import { expectTcpMultiaddr, MultiaddrError } from '../peers/multiaddrs.js'
import { nodeOfMultiaddr } from '../peers/peer-address.js'
import type { OverlayConfig } from '../peers/peering.js'
import type { OptionName } from './option-specs.js'
import { type CliOptions, UsageError } from './options.js'

/**
 * Returns the configuration of the overlay.
 * @throws UsageError for an invalid multiaddr
 */
export function parseOverlayOptions(cliOptions: CliOptions): OverlayConfig {
  return {
    open: openOverlay,
    listen: parseMultiaddrs(cliOptions, 'listen', expectTcpMultiaddr),
    announce: announcedAddresses(cliOptions),
    peers: parseMultiaddrs(cliOptions, 'peer', nodeOfMultiaddr),
    faultInjection: cliOptions.flag('fault-injection'),
  }
}

/**
 * Returns the multiaddrs given with `--announce`, if any.
 * @throws UsageError for an invalid multiaddr
 */
export function announcedAddresses(cliOptions: CliOptions): readonly string[] | undefined {
  return parseMultiaddrs(cliOptions, 'announce', expectTcpMultiaddr)
}

function parseMultiaddrs<Read>(
  cliOptions: CliOptions,
  name: OptionName,
  read: (text: string) => Read,
): readonly Read[] | undefined {
  try {
    return cliOptions.list(name)?.map(read)
  } catch (cause) {
    if (!(cause instanceof MultiaddrError)) throw cause
    throw new UsageError(`--${name}: ${cause.message}`, { cause })
  }
}
