/** Holds nodes to the manifest that the invite names. See docs/protocol/requests.md, "Invites". */
import type { FederationInvite } from '../../../proto/invites/invite.js'
import { hasPinnedManifest } from '../../../proto/invites/manifest-pin.js'
import { firstValidEpochOf, type ManifestChain } from '../../../proto/members/manifest.js'
import { ClientError, shortAddress } from '../errors.js'

/**
 * Checks that a node's chain contains the manifest of the invite.
 * @param ours The chain that this client has stored, if any.
 * @throws ClientError `outdated`
 */
export function assertInvitedManifest(
  { manifest: pin, recoveryId }: FederationInvite,
  ours: ManifestChain | undefined,
  theirs: ManifestChain,
  node: string,
): void {
  if (pin === undefined || hasPinnedManifest(theirs, pin)) return
  // The invite is from the other side of a recovery, about which the user decides.
  if (ours && ours[firstValidEpochOf(ours)]?.recovery?.id.join() !== recoveryId?.join()) return
  const message =
    ours && ours.length > pin.epoch
      ? `The invite names other members for epoch ${pin.epoch} than this device has stored. One of the two lists is forged. Ask an operator whom you trust.`
      : `Node ${shortAddress(node)} does not have the members of epoch ${pin.epoch} that the invite names.`
  throw new ClientError('outdated', message, { node })
}
