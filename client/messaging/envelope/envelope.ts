/**
 * Seals and opens envelopes, the units that a home node stores. Only the recipient's devices can read the inside. The
 * node sees the recipient's name, the number of devices, and one of a few fixed sizes.
 *
 * `version 1 | devices n | n times: encapsulated key (65), sealed content key (32) | AES-GCM of padded inner message`
 *
 * The content key is random, and is sealed for each device by HPKE in base mode (RFC 9180: DHKEM(P-256, HKDF-SHA256),
 * HKDF-SHA256, AES-128-GCM). It encrypts only one plaintext, so the nonce can be zero. All bytes before the ciphertext
 * are the associated data. The padded inner message consists of its length (4 bytes), the message and zeros.
 */
import { Aes128Gcm } from '@hpke/core'
import { asciiBytes, concatBytes, uint32BigEndianBytes } from '../../../proto/basics/bytes.js'
import { expectLength } from '../../../proto/codec.js'
import { devicesMax, envelopeBuckets, hashBytes, ownerKeyBytes } from '../../../proto/limits.js'
import { expectNormalName } from '../../../proto/names/names.js'
import { copyToArrayBuffer, type Opener } from '../../core/hpke.js'
import { hpkeCipherSuite } from '../../core/hpke-suite.js'
import type { RandomBytes } from '../../core/ports.js'
import { uncompressedKey } from '../mls/device-signatures.js'

export type { Opener } from '../../core/hpke.js'

/**
 * The recipient of an envelope. The HPKE info includes both fields, so the envelope cannot be opened for another name
 * or federation.
 */
export interface EnvelopeRecipient {
  /** The id of the federation: 32 bytes. */
  readonly federationId: Uint8Array
  /** The recipient's name, in normal form. */
  readonly name: string
}

export interface SealOptions extends EnvelopeRecipient {
  /** The 1 to 8 device keys of the name's certified registration, SEC1 compressed. */
  readonly deviceKeys: readonly Uint8Array[]
  readonly inner: Uint8Array
  /** The source of the content key. HPKE's key pairs come from WebCrypto, which has its own randomness. */
  readonly random: RandomBytes
}

const envelopeVersion = 1
const encapsulatedBytes = 65
const contentKeyBytes = 16
const tagBytes = 16
const sealedKeyBytes = contentKeyBytes + tagBytes
const slotBytes = encapsulatedBytes + sealedKeyBytes
const lengthBytes = 4
const domain = asciiBytes('rookery envelope 1\n')

/** Returns the maximum size of the inner message in an envelope for this number of devices. */
export function innerBytesMax(devices: number): number {
  const [largest = 0] = envelopeBuckets.slice(-1)
  return largest - overheadBytes(devices)
}

function overheadBytes(devices: number): number {
  return 2 + devices * slotBytes + lengthBytes + tagBytes
}

/**
 * Pads an inner message and encrypts it for the recipient's devices.
 * @throws RangeError if the inner message is empty or longer than `innerBytesMax`, or the number of devices is out of
 *   range
 * @throws RefusedError if the name, the federation id or a device key is malformed
 */
export async function sealEnvelope(options: SealOptions): Promise<Uint8Array> {
  const { deviceKeys, inner, random } = options
  if (deviceKeys.length === 0 || deviceKeys.length > devicesMax) {
    throw new RangeError(`An envelope is for 1 to ${devicesMax} devices, not ${deviceKeys.length}.`)
  }
  const innerMax = innerBytesMax(deviceKeys.length)
  if (inner.length === 0 || inner.length > innerMax) {
    throw new RangeError(
      `An envelope for ${deviceKeys.length} devices holds 1 to ${innerMax} bytes, not ${inner.length}.`,
    )
  }
  const info = hpkeInfoBytes(options)
  const contentKey = random(contentKeyBytes)
  const slots = await Promise.all(
    deviceKeys.map((key) => sealContentKeyForDevice(key, contentKey, info)),
  )
  const header = concatBytes(Uint8Array.of(envelopeVersion, slots.length), ...slots)
  const leastBytes = overheadBytes(slots.length) + inner.length
  const bucket = envelopeBuckets.find((size) => size >= leastBytes) ?? leastBytes
  const padded = new Uint8Array(bucket - header.length - tagBytes)
  padded.set(uint32BigEndianBytes(inner.length))
  padded.set(inner, lengthBytes)
  return concatBytes(header, await encryptWithSingleUseKey(contentKey, header, padded))
}

/**
 * Decrypts an envelope and returns its inner message. An envelope does not reveal or authenticate its sender.
 * @param openers One HPKE opener for each device key that this client holds.
 * @returns Undefined if the envelope has an unknown version or size, is for another device, name or federation, or was
 *   modified.
 * @throws any error of an opener
 */
export async function openEnvelope(
  envelope: Uint8Array,
  recipient: EnvelopeRecipient,
  openers: readonly Opener[],
): Promise<Uint8Array | undefined> {
  const devices = envelope[1] ?? 0
  const isWellFormed =
    envelope[0] === envelopeVersion &&
    devices >= 1 &&
    devices <= devicesMax &&
    envelopeBuckets.includes(envelope.length)
  if (!isWellFormed) return undefined
  const header = envelope.subarray(0, 2 + devices * slotBytes)
  const ciphertext = envelope.subarray(header.length)
  const info = hpkeInfoBytes(recipient)
  for (let at = 2; at < header.length; at += slotBytes) {
    const encapsulated = header.subarray(at, at + encapsulatedBytes)
    const sealedKey = header.subarray(at + encapsulatedBytes, at + slotBytes)
    for (const opener of openers) {
      const contentKey = await opener(encapsulated, sealedKey, info)
      if (contentKey?.length !== contentKeyBytes) continue
      const padded = await decryptWithSingleUseKey(contentKey, header, ciphertext)
      return padded && removePadding(padded)
    }
  }
  return undefined
}

function removePadding(padded: Uint8Array): Uint8Array | undefined {
  const view = new DataView(padded.buffer, padded.byteOffset, padded.length)
  const end = lengthBytes + view.getUint32(0)
  if (end === lengthBytes || end > padded.length) return undefined
  if (padded.subarray(end).some((byte) => byte !== 0)) return undefined
  return padded.subarray(lengthBytes, end)
}

function hpkeInfoBytes({ federationId, name }: EnvelopeRecipient): Uint8Array {
  expectLength(federationId, hashBytes, 'Federation id')
  return concatBytes(domain, federationId, asciiBytes(expectNormalName(name)))
}

async function sealContentKeyForDevice(
  deviceKey: Uint8Array,
  contentKey: Uint8Array,
  info: Uint8Array,
): Promise<Uint8Array> {
  expectLength(deviceKey, ownerKeyBytes, 'Device key')
  const suite = hpkeCipherSuite()
  const key = copyToArrayBuffer(uncompressedKey(deviceKey))
  const recipientPublicKey = await suite.kem.deserializePublicKey(key)
  const sealed = await suite.seal(
    { recipientPublicKey, info: copyToArrayBuffer(info) },
    copyToArrayBuffer(contentKey),
  )
  return concatBytes(new Uint8Array(sealed.enc), new Uint8Array(sealed.ct))
}

const zeroNonce = new Uint8Array(12)

async function encryptWithSingleUseKey(
  key: Uint8Array,
  header: Uint8Array,
  padded: Uint8Array,
): Promise<Uint8Array> {
  const cipher = new Aes128Gcm().createEncryptionContext(copyToArrayBuffer(key))
  return new Uint8Array(
    await cipher.seal(
      copyToArrayBuffer(zeroNonce),
      copyToArrayBuffer(padded),
      copyToArrayBuffer(header),
    ),
  )
}

async function decryptWithSingleUseKey(
  key: Uint8Array,
  header: Uint8Array,
  ciphertext: Uint8Array,
): Promise<Uint8Array | undefined> {
  const cipher = new Aes128Gcm().createEncryptionContext(copyToArrayBuffer(key))
  try {
    return new Uint8Array(
      await cipher.open(
        copyToArrayBuffer(zeroNonce),
        copyToArrayBuffer(ciphertext),
        copyToArrayBuffer(header),
      ),
    )
  } catch {
    return undefined
  }
}
