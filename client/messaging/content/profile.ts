/** What somebody calls himself, and how he looks. Only programs that know reactions may get it. */
import { equalBytes } from '../../../proto/basics/bytes.js'
import { expectTime } from '../../../proto/codec.js'
import { displayNameLengthMax } from '../../../proto/limits.js'
import type * as wire from '../../../proto/wire.js'
import { barePicture } from './profile-picture.js'
import { malformed, readId } from './read-fields.js'
import { expectShowable } from './showable.js'

export interface ProfileContent {
  readonly kind: 'profile'
  /** 16 random bytes, which a receipt names. */
  readonly id: Uint8Array
  /** One line; empty: none. Whether it may be shown, `../contacts/display-names.ts` says. */
  readonly displayName: string
  /** A small JPEG without notes of its camera; empty: none. */
  readonly picture: Uint8Array
  /** By the sender's clock. */
  readonly setAtMs: number
}

export function writeProfile(content: ProfileContent): wire.ProfileContent.$Properties {
  const { id, displayName, picture, setAtMs } = content
  return {
    id,
    setAtMs,
    ...(displayName !== '' && { displayName }),
    ...(picture.length > 0 && { picture }),
  }
}

/** Of several the latest counts: all devices choose alike, in whichever order they hear of them. */
export function isLaterProfile(
  one: Pick<ProfileContent, 'id' | 'setAtMs'>,
  other: Pick<ProfileContent, 'id' | 'setAtMs'>,
): boolean {
  if (one.setAtMs !== other.setAtMs) return one.setAtMs > other.setAtMs
  const at = one.id.findIndex((byte, i) => byte !== other.id[i])
  return at !== -1 && (one.id[at] ?? 0) > (other.id[at] ?? 0)
}

export function readProfile(message: wire.ProfileContent.$Properties): ProfileContent {
  const given = message.picture ?? new Uint8Array()
  const picture = given.length === 0 ? given : barePicture(given)
  if (picture === undefined || !equalBytes(picture, given)) {
    throw malformed('Profile: with no small JPEG without notes as its picture.')
  }
  const displayName = message.displayName ?? ''
  return {
    kind: 'profile',
    id: readId(message.id, 'Profile'),
    displayName: expectShowable(displayName, displayNameLengthMax, 'line', 'Display name'),
    picture,
    setAtMs: expectTime(message.setAtMs, 'Profile set at'),
  }
}
