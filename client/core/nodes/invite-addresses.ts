/** Selects the node addresses for the invites that a client passes on. */
import { equalBytes } from '../../../proto/basics/bytes.js'
import { tryParseMixnetAddress } from '../../../proto/invites/mixnet-address.js'
import type { Manifest } from '../../../proto/members/manifest.js'
import { inviteMembersMax } from '../limits.js'
import type { KnownNodesView } from './known-nodes.js'

/**
 * Returns the addresses of a few current members, beginning with the one that was seen most recently. Members that have
 * timed out within the last hour are left out, unless all have.
 */
export function selectInviteAddresses(
  nodes: KnownNodesView,
  { members }: Pick<Manifest, 'members'>,
): readonly string[] {
  const { presences, invited } = nodes
  const ofMembers = presences
    .filter(({ nodeKey }) => members.some((member) => equalBytes(member.nodeKey, nodeKey)))
    .sort((a, b) => b.issuedAtMs - a.issuedAtMs)
    .map(({ mixnetAddress }) => mixnetAddress)
    // A member can sign any text as its address, and one malformed address would make the whole invite unusable.
    .filter((address) => tryParseMixnetAddress(address) !== undefined)
  // While the address of a member is unknown, it may be one of those in the invite with which this client joined.
  const unidentified =
    ofMembers.length < members.length
      ? invited.filter((address) => presences.every((one) => one.mixnetAddress !== address))
      : []
  const candidates = [...new Set([...ofMembers, ...unidentified])]
  const responsive = candidates.filter((address) => !nodes.timedOutInLastHour(address))
  const best = [responsive, candidates].find(({ length }) => length > 0) ?? invited
  return best.slice(0, inviteMembersMax)
}
