/** Reads from a home which names and devices it has. None of these calls asks a node or needs the passphrase. */

import { bytesToHex } from '../../../proto/basics/bytes.js'
import { keysAllowedToLogIn, type Registration } from '../../../proto/names/registration.js'
import type { CallOptions, Client } from '../../core/connect.js'
import { fingerprintOf } from '../../core/fingerprint.js'
import type { ClaimWishes, NameChangeResult } from '../../core/names/change-name.js'
import { normalizeName } from '../../core/names/lookup.js'
import type { LookupResult } from '../../core/names/lookup-result.js'
import type { KeyEntry } from '../../core/ports.js'
import type { Home } from '../../store/home.js'
import { type OwnerKeyLocation, ownerKeyLocationOf } from '../../store/paper-keys.js'
import { asOwner } from '../devices/as-owner.js'
import type { Device } from '../interface/devices.js'
import type { WordsOptions } from '../interface/paper-keys.js'
import { federationIdOf } from './choose-invite.js'

/** Returns the sorted names for which the home has a key. */
export async function listNamesWithKeys(home: Home): Promise<readonly string[]> {
  return [...new Set((await home.keys.list()).map(({ name }) => name))].sort()
}

/** Returns the device code of the key that this home created for the name, or undefined if there is no such key. */
export async function findRequestedDeviceCode(
  home: Home,
  name: string,
): Promise<string | undefined> {
  const federationId = federationIdOf(home)
  const { requestedDeviceCode } = await import('../devices/device-requests.js')
  return federationId && requestedDeviceCode({ keys: home.keys, federationId }, name)
}

/**
 * The status of a name, according to the newest certificate that this home has seen:
 * - `held`: a key of this home owns the name, or is one of its devices.
 * - `lost`: another key owns it, and it lists no device of this home.
 * - `retired`: its user has given it up.
 * - `under way`: a registration was signed, and its outcome is unknown.
 * - `unused`: a key was created, but nothing was signed with it.
 */
type NameStatus = 'held' | 'lost' | 'retired' | 'under way' | 'unused'

/** The state of one name of a home. */
export interface NameState {
  readonly name: string
  /** `held` by this home as its owner or as one of its devices, `lost` to another key, `retired`, `under way` (signed, with unknown outcome) or `unused`. */
  readonly status: NameStatus
  /** The fingerprint of the owner key. */
  readonly fingerprint: string | undefined
  readonly sequence: number | undefined
  /** The fingerprint of the key with which this home logs in. */
  readonly device: string | undefined
  /** The action of a registration that is signed but not confirmed yet. */
  readonly underWay: Registration['action'] | undefined
  readonly ownerKeyLocation: OwnerKeyLocation
}

async function loadNameState(
  home: Home,
  keys: readonly KeyEntry[],
  name: string,
): Promise<NameState> {
  const { memory } = home
  const ownerKeyLocation = await ownerKeyLocationOf(home, name)
  const draft = await memory.loadDraft(name)
  const registration = (await memory.loadCertificate(name))?.registration
  const hexes = new Set(keys.map(({ publicKey }) => bytesToHex(publicKey)))
  const isHere = (key: Uint8Array) => hexes.has(bytesToHex(key))
  const device = registration && keysAllowedToLogIn(registration).find(isHere)
  return {
    name,
    status: deriveNameStatus(),
    fingerprint: registration && fingerprintOf(registration.ownerKey),
    sequence: registration?.sequence,
    device: device && registration?.action !== 'retire' ? fingerprintOf(device) : undefined,
    underWay: draft?.action,
    ownerKeyLocation,
  }

  function deriveNameStatus(): NameStatus {
    if (registration === undefined) return draft === undefined ? 'unused' : 'under way'
    const isOwner = isHere(registration.ownerKey)
    if (registration.action !== 'retire') return isOwner || device !== undefined ? 'held' : 'lost'
    const wasOwner = keys.some((key) => key.name === name && key.purpose === 'owner')
    // A linked device never had the owner key, so its absence does not mean that the name was taken over.
    return isOwner || !wasOwner || ownerKeyLocation === 'paper' ? 'retired' : 'lost'
  }
}

/** Returns the state of each name of the home, sorted by name, according to the newest certificates that the home has verified. */
export async function loadAllNameStates(home: Home): Promise<NameState[]> {
  const keys = await home.keys.list()
  return Promise.all((await listNamesWithKeys(home)).map((name) => loadNameState(home, keys, name)))
}

/** Returns the public key with which this home logs in for the name, or undefined if the name lists no device of this home. */
export async function loginPublicKeyOf(home: Home, name: string): Promise<Uint8Array | undefined> {
  const { findDeviceKey } = await import('../messenger/own-names.js')
  return findDeviceKey(home, name, undefined, {})
}

/**
 * Returns the devices that a lookup has found, and marks those whose keys are in this home.
 * @throws ClientError `unknown-name`, `pending`
 */
export async function devicesFromLookup(
  home: Home,
  found: LookupResult,
): Promise<{ name: string; sequence: number; devices: readonly Device[] }> {
  const { requireRegistration } = await import('../devices/registrations.js')
  const { devicesInRegistration } = await import('../devices/listed-devices.js')
  const registration = requireRegistration(found)
  const { name, sequence } = registration
  return { name, sequence, devices: devicesInRegistration(registration, await home.keys.list()) }
}

/**
 * Registers a name like `register` of a Rookery, but does not log in.
 * @throws ClientError as `register` does
 */
export function registerWithoutLogin(
  home: Home,
  client: Client,
  name: string,
  options: CallOptions & ClaimWishes & WordsOptions,
): Promise<NameChangeResult> {
  return asOwner({ storage: home, client, name: normalizeName(name) }, options, (owner) =>
    owner.client.register(name, options),
  )
}
