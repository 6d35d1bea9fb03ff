/** Derives the status of each of the home's names from certificates that were verified earlier. */
import { bytesToHex } from '../../proto/basics/bytes.js'
import { parseInvite } from '../../proto/invites/invite.js'
import { loginKeys } from '../../proto/names/registration.js'
import { fingerprintOf } from '../core/fingerprint.js'
import type { KeyEntry } from '../core/ports.js'
import { HomeError } from '../store/errors.js'
import type { Home } from '../store/home.js'

/**
 * Returns the federation id and the status of each name.
 * @throws HomeError `missing` if the home has not joined a federation yet
 */
export async function ownStates(home: Home) {
  const invite = home.setting('invite')
  if (invite === undefined) {
    const sentence = `The home in ${home.folder} has not joined a federation yet. Run: rookery init INVITE`
    throw new HomeError('missing', sentence)
  }
  const keys = await home.keys.list()
  const names = [...new Set(keys.map(({ name }) => name))].toSorted()
  return {
    federationId: bytesToHex(parseInvite(invite).federationId),
    names: await Promise.all(names.map((name) => stateOf(home, keys, name))),
  }
}

/**
 * The status of a name, according to the newest certificate that this home has seen:
 * - `held`: a key of this home owns the name.
 * - `lost`: another key owns it.
 * - `retired`: this home has given it up.
 * - `under way`: a registration was signed, and its outcome is unknown.
 * - `unused`: a key was created, but nothing was signed with it.
 */
type NameStatus = 'held' | 'lost' | 'retired' | 'under way' | 'unused'

async function stateOf({ memory }: Home, keys: readonly KeyEntry[], name: string) {
  const draft = await memory.loadDraft(name)
  const registration = (await memory.loadCertificate(name))?.registration
  const hexes = new Set(keys.map(({ publicKey }) => bytesToHex(publicKey)))
  const isHere = (key: Uint8Array) => hexes.has(bytesToHex(key))
  const device = registration && loginKeys(registration).find(isHere)
  return {
    name,
    status: statusNow(),
    fingerprint: registration && fingerprintOf(registration.ownerKey),
    sequence: registration?.sequence,
    device: device && registration?.action !== 'retire' ? fingerprintOf(device) : undefined,
    underWay: draft?.action,
  }

  function statusNow(): NameStatus {
    if (registration === undefined) return draft === undefined ? 'unused' : 'under way'
    if (!isHere(registration.ownerKey)) return 'lost'
    return registration.action === 'retire' ? 'retired' : 'held'
  }
}
