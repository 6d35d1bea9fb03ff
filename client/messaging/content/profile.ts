/** The sender's display name and picture. It must be sent only to clients that support message updates. */
import { equalBytes } from '../../../proto/basics/bytes.js'
import { expectTimestampMs } from '../../../proto/codec.js'
import { displayNameLengthMax } from '../../../proto/limits.js'
import type * as wire from '../../../proto/wire.js'
import { stripProfilePicture } from './profile-picture.js'
import { expectMessageId, malformedError } from './read-fields.js'
import { expectShowableText } from './showable.js'

export interface ProfileContent {
  readonly kind: 'profile'
  /** The id of this version of the profile, by which a receipt confirms it: 16 random bytes. */
  readonly id: Uint8Array
  /**
   * The display name in one line, or empty for none. `../contacts/display-names.ts` decides whether it may be shown.
   */
  readonly displayName: string
  /** A small JPEG without metadata, or empty for none. */
  readonly picture: Uint8Array
  /** When the profile was set, by the sender's clock. */
  readonly setAtMs: number
}

export function profileToWire(content: ProfileContent): wire.ProfileContent.$Properties {
  const { id, displayName, picture, setAtMs } = content
  return {
    id,
    setAtMs,
    ...(displayName !== '' && { displayName }),
    ...(picture.length > 0 && { picture }),
  }
}

/**
 * Whether one profile supersedes another. The later one wins, then the higher id, so all devices choose the same in any
 * order of arrival.
 */
export function isLaterProfile(
  profile: Pick<ProfileContent, 'id' | 'setAtMs'>,
  other: Pick<ProfileContent, 'id' | 'setAtMs'>,
): boolean {
  if (profile.setAtMs !== other.setAtMs) return profile.setAtMs > other.setAtMs
  const at = profile.id.findIndex((byte, i) => byte !== other.id[i])
  return at !== -1 && (profile.id[at] ?? 0) > (other.id[at] ?? 0)
}

/** @throws RefusedError `malformed` unless the picture is empty, or a small JPEG without metadata */
export function expectStrippedPicture(
  given: Uint8Array | null | undefined,
  what: string,
): Uint8Array {
  if (!given?.length) return new Uint8Array()
  const picture = stripProfilePicture(given)
  if (picture !== undefined && equalBytes(picture, given)) return picture
  throw malformedError(`${what}: with no small JPEG without notes as its picture.`)
}

export function profileFromWire(message: wire.ProfileContent.$Properties): ProfileContent {
  const picture = expectStrippedPicture(message.picture, 'Profile')
  const displayName = message.displayName ?? ''
  return {
    kind: 'profile',
    id: expectMessageId(message.id, 'Profile'),
    displayName: expectShowableText(displayName, displayNameLengthMax, 'line', 'Display name'),
    picture,
    setAtMs: expectTimestampMs(message.setAtMs, 'Profile set at'),
  }
}
