/** The picture of a group. It must be sent only to devices with the capability 0xF534. */
import { bytesToHex } from '../../../proto/basics/bytes.js'
import { expectTimestampMs } from '../../../proto/codec.js'
import { sha256 } from '../../../proto/signatures/sha256.js'
import type * as wire from '../../../proto/wire.js'
import { expectStrippedPicture } from './profile.js'

export interface GroupPictureContent {
  readonly kind: 'group-picture'
  /** A small JPEG without metadata, or empty for none. */
  readonly picture: Uint8Array
  readonly setAtMs: number
  /** Whether the sender only passes on an existing picture. */
  readonly isReported: boolean
}

export function groupPictureFromWire(message: wire.GroupPicture.$Properties): GroupPictureContent {
  return {
    kind: 'group-picture',
    picture: expectStrippedPicture(message.picture, 'Group picture'),
    setAtMs: expectTimestampMs(message.setAtMs, 'Group picture set at'),
    isReported: !!message.isReported,
  }
}

/** Returns the SHA-256 digest (hex) of a picture, which identifies it in signatures and in the API. */
export function pictureDigestOf(picture: Uint8Array): string {
  return bytesToHex(sha256(picture))
}
