/** Parses and validates the multiaddrs that operators enter. */
import { multiaddr } from '@multiformats/multiaddr'
import type { KnownNode } from '../../cluster/overlay/options.js'
import { bytesToHex } from '../../proto/basics/bytes.js'
import { multiaddrLengthMax } from '../../proto/limits.js'

export class MultiaddrError extends Error {
  override readonly name = 'MultiaddrError'
}

/** The multiaddr protocols that may give the host of a TCP address. */
const hostProtocols = ['ip4', 'ip6', 'dns', 'dns4', 'dns6', 'dnsaddr']

/**
 * Checks that `text` is a TCP multiaddr that can be listened on or announced, and returns it.
 * @throws MultiaddrError
 */
export function expectTcpMultiaddr(text: string): string {
  const components = parseMultiaddr(text)
  const [host, tcp] = components
  if (host === undefined || !hostProtocols.includes(host.name) || tcp?.name !== 'tcp') {
    throw new MultiaddrError(`${text} is not a TCP address such as /ip4/127.0.0.1/tcp/7470.`)
  }
  return text
}

/**
 * Parses a multiaddr into its components.
 * @throws MultiaddrError
 */
export function parseMultiaddr(text: string) {
  if (text.length > multiaddrLengthMax) {
    throw new MultiaddrError(`An address can have at most ${multiaddrLengthMax} characters.`)
  }
  try {
    return multiaddr(text).getComponents()
  } catch (cause) {
    throw new MultiaddrError(`${text} is not a multiaddr: ${(cause as Error).message}.`, { cause })
  }
}

/** Merges the addresses of entries with the same node key, so that each node has one entry. */
export function mergeKnownNodes(nodes: Iterable<KnownNode>): KnownNode[] {
  const byKey = new Map<string, { nodeKey: Uint8Array; multiaddrs: Set<string> }>()
  for (const { nodeKey, multiaddrs } of nodes) {
    const key = bytesToHex(nodeKey)
    const entry = byKey.get(key) ?? { nodeKey, multiaddrs: new Set() }
    for (const address of multiaddrs) entry.multiaddrs.add(address)
    byKey.set(key, entry)
  }
  return [...byKey.values()].map(({ nodeKey, multiaddrs }) => ({
    nodeKey,
    multiaddrs: [...multiaddrs],
  }))
}
