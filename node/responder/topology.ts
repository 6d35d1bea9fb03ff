/** Extracts the usable mixes and gateways from nym-api's documents. */
import { base58 } from '@scure/base'
import type { NymAddress } from '../../client/mixnet/address.js'
import type { NymApiDocuments, SkimmedNode } from '../../client/mixnet/directory-download.js'
import { encodePaddedAddress, parseNodeAddress } from '../../client/mixnet/wire/node-address.js'
import type { RouteNode } from '../../client/mixnet/wire/sphinx/build.js'
import { isUsablePublicKey } from './fragment-cipher.js'

/** Nym's clients use the same threshold, so our choice of mixes does not stand out. */
const mixPerformanceMin = 0.5

/** The nodes from which a route to one client is picked. */
export interface RoutePlan {
  /** The candidates for each hop, at least one. The last hop is the client's gateway. */
  readonly hops: readonly (readonly RouteNode[])[]
  readonly destination: Uint8Array
  readonly meanDelayMs: number
}

/** Returns undefined if a layer has no usable mix, or the address has no usable gateway or key. */
export type RoutePlanner = (address: NymAddress) => RoutePlan | undefined

export function createRoutePlanner(
  { rewarded, mixes, gateways }: NymApiDocuments,
  meanDelayMs: number,
): RoutePlanner {
  const layers = [rewarded.layer1, rewarded.layer2, rewarded.layer3].map((ids) =>
    mixes.nodes.data
      .filter(
        (node) => ids?.includes(node.node_id) && Number(node.performance) >= mixPerformanceMin,
      )
      .flatMap((node) => toRouteNode(node) ?? []),
  )
  const byIdentity = new Map(
    gateways.nodes.data.map((node) => [node.ed25519_identity_pubkey, node]),
  )
  return ({ identity, encryption, gateway }) => {
    const listed = byIdentity.get(base58.encode(gateway))
    const last = listed && toRouteNode(listed)
    const isUsable = layers.every(({ length }) => length > 0) && isUsablePublicKey(encryption)
    return last && isUsable
      ? { hops: [...layers, [last]], destination: identity, meanDelayMs }
      : undefined
  }
}

/** Returns undefined for a node whose operator has announced an invalid key or address. */
function toRouteNode(node: SkimmedNode): RouteNode | undefined {
  try {
    const publicKey = base58.decode(node.x25519_sphinx_pubkey)
    const address = encodePaddedAddress(
      parseNodeAddress(node.ip_addresses[0] ?? '', node.mix_port),
      32,
    )
    // The copy keeps Node.js's buffer pool out of the messages to other threads.
    return isUsablePublicKey(publicKey)
      ? { address: new Uint8Array(address), publicKey }
      : undefined
  } catch {
    return undefined
  }
}
