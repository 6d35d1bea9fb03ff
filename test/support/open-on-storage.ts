/** Opens a Rookery on storage that the test holds itself, because the library does not expose its storage. */
import { openInPlace } from '../../client/library/homes/open-in-place.js'
import type { HomeStorage } from '../../client/library/homes/storage-location.js'
import type { Rookery } from '../../client/library/rookery.js'
import { openCarrier, openSeparateCarrier } from '../../client/mixnet/open-carrier.js'
import { parseInvite } from '../../proto/invites/invite.js'
import type { TestCluster } from '../../tools/testing/index.js'

/** Opens a Rookery on the given storage, which stays open when the Rookery is closed. */
export function openOnStorage(
  place: HomeStorage,
  { invite, mixnet: { kind, apiUrl } }: Pick<TestCluster, 'invite' | 'mixnet'>,
): Promise<Rookery> {
  const mixnet = { kind, apiUrl, mayMove: true }
  return openInPlace({
    place: { ...place, close: () => {} },
    invite: parseInvite(invite),
    ways: {
      openCarrier: (events) => openCarrier(mixnet, events),
      openSeparateCarrier: openSeparateCarrier(mixnet),
    },
    options: {},
    settings: {},
  })
}
