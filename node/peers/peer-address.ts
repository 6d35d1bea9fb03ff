/** Reads the peer id of a multiaddr. This is separate from multiaddrs.ts, because libp2p's key code is slow to load. */
import { peerIdFromString } from '@libp2p/peer-id'
import type { KnownNode } from '../../cluster/overlay/options.js'
import { expectTcpMultiaddr, MultiaddrError, parseMultiaddr } from './multiaddrs.js'

/**
 * Returns the node that a multiaddr names. The address must end with `/p2p/` and a peer id.
 * @throws MultiaddrError
 */
export function nodeOfMultiaddr(text: string): KnownNode {
  const p2p = parseMultiaddr(expectTcpMultiaddr(text)).at(-1)
  if (p2p?.name !== 'p2p' || p2p.value === undefined) {
    throw new MultiaddrError(`${text} has no peer id. It must end with /p2p/ID.`)
  }
  return { nodeKey: nodeKeyOfPeerId(p2p.value), multiaddrs: [text] }
}

function nodeKeyOfPeerId(text: string): Uint8Array {
  try {
    const id = peerIdFromString(text)
    if (id.type === 'Ed25519') return id.publicKey.raw
  } catch (cause) {
    throw new MultiaddrError(`${text} is not a peer id: ${(cause as Error).message}`, { cause })
  }
  throw new MultiaddrError(`${text} is not the peer id of an Ed25519 key.`)
}
