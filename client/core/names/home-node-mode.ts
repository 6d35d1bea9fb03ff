/**
 * Records in a registration whether the user or the client chose its home nodes, so that every device of the name knows
 * it. See docs/protocol/names.md, "Choice of home nodes".
 */
import { asciiBytes, concatBytes, equalBytes } from '../../../proto/basics/bytes.js'
import { homeNodesMax, nonceBytes } from '../../../proto/limits.js'
import type { ManifestChain } from '../../../proto/members/manifest.js'
import type { RegistrationContent } from '../../../proto/names/registration.js'
import type { RandomBytes } from '../ports.js'

/** Clients may change an `automatic` list of home nodes by themselves. Only the user changes a `manual` one. */
export type HomeNodeMode = 'automatic' | 'manual'

/** The mode is a prefix of the nonce, because older nodes refuse a registration with a new field. */
const noncePrefixes = { automatic: asciiBytes('auto'), manual: asciiBytes('user') }

export function createNonce(mode: HomeNodeMode, random: RandomBytes): Uint8Array {
  const prefix = noncePrefixes[mode]
  return concatBytes(prefix, random(nonceBytes).subarray(prefix.length))
}

/**
 * Returns the mode of a registration. Older clients record none. Their list counts as `automatic` only if a client could
 * not have made a longer one, and has no node that was never a member.
 */
export function homeNodeModeOf(
  registration: Pick<RegistrationContent, 'nonce' | 'scheme' | 'epoch' | 'homeNodes'>,
  chain: ManifestChain,
): HomeNodeMode {
  const { nonce, scheme, epoch, homeNodes } = registration
  // A nymCHAT client reads only the mailbox at its server, and the server chose the nonce.
  if (scheme === 'nymchat') return 'manual'
  for (const mode of ['automatic', 'manual'] as const) {
    const prefix = noncePrefixes[mode]
    if (equalBytes(nonce.subarray(0, prefix.length), prefix)) return mode
  }
  const manifests = chain.map(({ manifest }) => manifest)
  const memberCount = manifests.find((one) => one.epoch === epoch)?.members.length ?? homeNodesMax
  const wasMember = (node: Uint8Array) =>
    manifests.some(({ members }) => members.some(({ nodeKey }) => equalBytes(nodeKey, node)))
  const isFull = homeNodes.length >= Math.min(homeNodesMax, memberCount)
  return isFull && homeNodes.every(wasMember) ? 'automatic' : 'manual'
}
