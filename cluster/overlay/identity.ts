/**
 * Converts between node keys and libp2p peer ids. A node's key is its libp2p identity, so each determines the other.
 */
import { generateKeyPairFromSeed, publicKeyFromRaw } from '@libp2p/crypto/keys'
import type { Ed25519PrivateKey, PeerId } from '@libp2p/interface'
import { peerIdFromPublicKey } from '@libp2p/peer-id'
import { bytesToHex, hexToBytes } from '../../proto/basics/bytes.js'
import type { NodeId } from '../ports.js'

/**
 * Derives the node's libp2p private key.
 * @param seed The 32-byte seed of the node key.
 */
export function deriveLibp2pPrivateKey(seed: Uint8Array): Promise<Ed25519PrivateKey> {
  return generateKeyPairFromSeed('Ed25519', seed)
}

/**
 * Returns the libp2p peer id of a node.
 * @throws RangeError if `node` is not a 32-byte Ed25519 key.
 */
export function peerIdOf(node: NodeId): PeerId {
  const key = publicKeyFromRaw(hexToBytes(node))
  if (key.type === 'Ed25519') return peerIdFromPublicKey(key)
  throw new RangeError(`Not a node key: ${node}`)
}

/**
 * Returns the node id of a peer, or undefined if its identity is not an Ed25519 key, in which case it is not a node.
 */
export function nodeIdOf(peer: PeerId): NodeId | undefined {
  return peer.type === 'Ed25519' ? bytesToHex(peer.publicKey.raw) : undefined
}
