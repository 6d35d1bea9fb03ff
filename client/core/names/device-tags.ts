/**
 * Lets the devices of a name tell a change by one of them from a change by somebody who has only the owner key, as from
 * the recovery phrase or a backup. The signing device puts a short MAC for each other device into the registration's
 * nonce. To everybody else the nonce still looks random. See docs/protocol/names.md, "Device tags".
 */
import { p256 } from '@noble/curves/nist.js'
import { hmac } from '@noble/hashes/hmac.js'
import { sha256 } from '@noble/hashes/sha2.js'
import { bytesToHex, equalBytes, hexToBytes } from '../../../proto/basics/bytes.js'
import { devicesMax } from '../../../proto/limits.js'
import {
  encodeRegistration,
  keysAllowedToLogIn,
  type Registration,
  type RegistrationContent,
} from '../../../proto/names/registration.js'
import { domainSeparatedBytes } from '../../../proto/signatures/domains.js'
import type { Keys } from '../ports.js'
import { deviceKeysOrOwnerKey } from './own-keys.js'

/** The bytes at the start of the nonce that hold the choice of home nodes. */
const prefixBytes = 4

/**
 * The hex digits of one tag. Eight tags fill the rest of the nonce. Twelve bits suffice, because a forger cannot test a
 * guess: it must have it certified, and a wrong one raises the warning.
 */
const tagDigits = 3

type TagKeys = Pick<Keys, 'list' | 'privateKey'>

export const includesKey = (keys: readonly Uint8Array[], key: Uint8Array): boolean =>
  keys.some((one) => equalBytes(one, key))

/** Returns the key under which a registration lists this device, or undefined if it does not list it. */
export async function listedKeyOfThisDevice(
  keys: TagKeys,
  registration: Registration,
): Promise<Uint8Array | undefined> {
  if (registration.action === 'retire') return undefined
  const own = deviceKeysOrOwnerKey(await keys.list(), registration.name).map((one) => one.publicKey)
  return keysAllowedToLogIn(registration).find((key) => includesKey(own, key))
}

/** Returns the devices in the order of their tags: those that the change lists, and then those that it removes. */
function taggedDevices(previous: Registration, next: RegistrationContent): readonly Uint8Array[] {
  const listed = next.action === 'retire' ? [] : keysAllowedToLogIn(next)
  const removed = keysAllowedToLogIn(previous).filter((key) => !includesKey(listed, key))
  return [...listed, ...removed].slice(0, devicesMax)
}

/** Returns the tag that two devices share for a registration, or undefined if the other key is not on the curve. */
function tagOf(
  content: RegistrationContent,
  privateKey: Uint8Array,
  otherDevice: Uint8Array,
): string | undefined {
  if (!p256.utils.isValidPublicKey(otherDevice)) return undefined
  const secret = p256.getSharedSecret(privateKey, otherDevice).subarray(1)
  const untagged = encodeRegistration({ ...content, nonce: content.nonce.subarray(0, prefixBytes) })
  const mac = hmac(sha256, secret, domainSeparatedBytes('device-tag', untagged))
  return bytesToHex(mac).slice(0, tagDigits)
}

const tagOffset = (position: number) => 2 * prefixBytes + position * tagDigits

/** Returns the content with the tags in its nonce. It is unchanged if `previous` does not list this device. */
export async function withDeviceTags(
  keys: TagKeys,
  previous: Registration,
  content: RegistrationContent,
): Promise<RegistrationContent> {
  const own = await listedKeyOfThisDevice(keys, previous)
  const privateKey = own && (await keys.privateKey?.(own))
  if (!own || !privateKey) return content
  const digits = [...bytesToHex(content.nonce)]
  for (const [position, device] of taggedDevices(previous, content).entries()) {
    const tag = equalBytes(device, own) ? undefined : tagOf(content, privateKey, device)
    if (tag !== undefined) digits.splice(tagOffset(position), tagDigits, ...tag)
  }
  return { ...content, nonce: hexToBytes(digits.join('')) }
}

/**
 * Whether one of the `senders` has tagged a registration for this device. It may prompt for the passphrase.
 * @param known The last registration that this device knew, which lists it as `own`.
 */
export async function isTaggedBy(
  keys: TagKeys,
  { known, own, next }: { known: Registration; own: Uint8Array; next: Registration },
  senders: readonly Uint8Array[],
): Promise<boolean> {
  const position = taggedDevices(known, next).findIndex((key) => equalBytes(key, own))
  const privateKey = await keys.privateKey?.(own)
  if (position < 0 || privateKey === undefined) return false
  const tag = bytesToHex(next.nonce).slice(tagOffset(position), tagOffset(position + 1))
  return senders.some((sender) => tagOf(next, privateKey, sender) === tag)
}
