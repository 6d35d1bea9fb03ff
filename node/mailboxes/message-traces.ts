/**
 * Hashes, encryption and rounding for the traces that stay on disk once no device waits for a message or commit. A
 * client that knows the message or the commit slot can find its trace again. An attacker who only has the disk learns
 * no name, time, size or group.
 */

import { createCipheriv, createDecipheriv, randomBytes, randomInt } from 'node:crypto'
import { asciiBytes, asPlainUint8Array, uint64BigEndianBytes } from '../../proto/basics/bytes.js'
import { messageIdBytes } from '../../proto/limits.js'
import type { CommitOrder } from '../../proto/requests/messages.js'
import { secretPositionMin } from '../../proto/requests/queue-position.js'
import { sha256OfParts } from '../../proto/signatures/sha256.js'

const keyBytes = 16
const nonceBytes = 12
const tagBytes = 16
const cipherName = 'aes-128-gcm'
const messageLabel = asciiBytes('rookery message at rest\n')
const orderLabel = asciiBytes('rookery order at rest\n')
const hourMs = 3_600_000
const dayMs = 24 * hourMs
/** The granularity of timestamps in long-lived records. */
export const monthMs = 30 * dayMs

/**
 * Returns the 16-byte key of a message's trace. Message ids are random, so trying names does not reveal the recipient.
 */
export function messageTraceKey(recipient: string, messageId: Uint8Array): Uint8Array {
  return sha256OfParts(messageLabel, messageId, asciiBytes(recipient)).slice(0, keyBytes)
}

/** The values derived from a commit slot: the key under which it is stored, and a secret. */
export interface CommitSlotKeys {
  readonly key: Uint8Array
  /** The key that encrypts the slot's winning commit. */
  readonly secret: Uint8Array
}

export function commitSlotKeysOf(recipient: string, { group, epoch }: CommitOrder): CommitSlotKeys {
  const hash = sha256OfParts(orderLabel, group, uint64BigEndianBytes(epoch), asciiBytes(recipient))
  return { key: hash.slice(0, keyBytes), secret: hash.slice(keyBytes) }
}

export interface WinningCommit {
  readonly messageId: Uint8Array
  readonly envelope: Uint8Array
  /** When the commit took its slot, in steady time, and the lead of calendar time then. Older versions kept neither. */
  readonly storedAtMs?: number
  readonly leadMs?: number
}

/** A winning commit as it is stored. The time is sealed apart, so that 0.3.0 can still read the commit. */
export interface SealedCommit {
  readonly sealed: Uint8Array
  readonly sealedTime: Uint8Array | null
}

export function sealWinningCommit(
  secret: Uint8Array,
  { messageId, envelope, storedAtMs, leadMs = 0 }: WinningCommit,
): SealedCommit {
  return {
    sealed: seal(secret, [messageId, envelope]),
    sealedTime: storedAtMs ? seal(secret, [storedAtMs, leadMs].map(uint64BigEndianBytes)) : null,
  }
}

export function openWinningCommit(
  secret: Uint8Array,
  { sealed, sealedTime }: SealedCommit,
): WinningCommit {
  const opened = open(secret, sealed)
  const time = sealedTime && open(secret, sealedTime)
  return {
    messageId: asPlainUint8Array(opened.subarray(0, messageIdBytes)),
    envelope: asPlainUint8Array(opened.subarray(messageIdBytes)),
    ...(time && {
      storedAtMs: Number(time.readBigInt64BE(0)),
      leadMs: Number(time.readBigInt64BE(8)),
    }),
  }
}

function seal(secret: Uint8Array, plaintext: readonly Uint8Array[]): Uint8Array {
  const nonce = randomBytes(nonceBytes)
  const cipher = createCipheriv(cipherName, secret, nonce)
  const parts = [nonce, ...plaintext.map((part) => cipher.update(part)), cipher.final()]
  return Buffer.concat([...parts, cipher.getAuthTag()])
}

function open(secret: Uint8Array, sealed: Uint8Array): Buffer {
  const options = { authTagLength: tagBytes }
  const decipher = createDecipheriv(cipherName, secret, sealed.subarray(0, nonceBytes), options)
  decipher.setAuthTag(sealed.subarray(-tagBytes))
  const opened = decipher.update(sealed.subarray(nonceBytes, -tagBytes))
  decipher.final()
  return opened
}

/** Rounds a time up to a whole hour, so that nothing is forgotten too early. */
export function roundUpToHour(ms: number): number {
  return Math.ceil(ms / hourMs) * hourMs
}

/** Rounds a time up to a whole day, so that nothing is forgotten too early. */
export function roundUpToDay(ms: number): number {
  return Math.ceil(ms / dayMs) * dayMs
}

/** Rounds a time down to the start of its day, so that nothing lasts too long. */
export function roundDownToDay(ms: number): number {
  return Math.floor(ms / dayMs) * dayMs
}

/** The upper bound of a first position. It keeps positions far below `Number.MAX_SAFE_INTEGER`. */
const firstPositionMax = 2 ** 47

/**
 * Returns a random first position for a new sequence, so that its last position reveals neither when the sequence began
 * nor how many entries it has had.
 */
export function randomFirstPosition(): number {
  return randomInt(secretPositionMin, firstPositionMax)
}

/**
 * The minimum shift. It exceeds the length of any sequence of an older version, so positions cannot collide while they
 * are shifted.
 */
const shiftMin = 2 ** 42

/** Returns a random offset by which a migration shifts the positions that an older version stored. */
export function randomPositionShift(): number {
  return randomInt(shiftMin, firstPositionMax)
}
