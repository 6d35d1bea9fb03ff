/** Sets and removes the user's own display name and picture. */
import { equalBytes } from '../../../proto/basics/bytes.js'
import { messageIdBytes, profilePictureBytesMax, profilePixelsMax } from '../../../proto/limits.js'
import { ClientError } from '../../core/errors.js'
import { barePicture } from '../content/profile-picture.js'
import type { OwnProfile } from '../events.js'
import type { MessengerParts } from '../runtime/messenger-parts.js'
import type { ConversationRow } from '../store/message-store.js'
import type { Transaction } from '../store/transactions.js'
import { alikeAmong, displayNameFault, typedDisplayName } from './display-names.js'
import { keepProfile } from './take-profile.js'
import { tellOwnDevices } from './tell-profile.js'

/** A change to the user's own profile. Omitted fields keep their values. */
export interface ProfileChange {
  /** The new display name. An empty string removes it. */
  readonly displayName?: string
  /** The new picture, a small JPEG as `smallPicture` returns it. An empty array removes it. */
  readonly picture?: Uint8Array
}

export async function ownProfile(
  { name }: MessengerParts,
  transaction: Transaction,
): Promise<OwnProfile> {
  const { displayName = '', hasPicture = false } = transaction.find('profiles', name)?.said ?? {}
  const row = hasPicture ? await transaction.get('pictures', name) : undefined
  return { displayName, ...(row && { picture: row.picture }) }
}

/**
 * Stores the changed profile and queues it for our other devices.
 * @throws ClientError `invalid-input`
 */
export function setProfile(parts: MessengerParts, change: ProfileChange): Promise<OwnProfile> {
  return parts.transactions.step(async (transaction) => {
    const { name, random } = parts
    const before = await ownProfile(parts, transaction)
    const displayName =
      change.displayName === undefined
        ? before.displayName
        : expectDisplayName(parts, transaction, change.displayName)
    const picture = expectPicture(change.picture ?? before.picture ?? new Uint8Array())
    const isSame = equalBytes(picture, before.picture ?? new Uint8Array())
    if (displayName === before.displayName && isSame) return before
    const beforeMs = transaction.find('profiles', name)?.said?.setAtMs ?? 0
    // The new profile must be dated after the stored one, even if the clocks disagree.
    const setAtMs = Math.max(parts.timeMs(), beforeMs + 1)
    keepProfile(parts, transaction, name, {
      id: random(messageIdBytes),
      displayName,
      picture,
      setAtMs,
    })
    await tellOwnDevices(parts, transaction)
    return ownProfile(parts, transaction)
  })
}

function expectDisplayName(
  { name }: MessengerParts,
  transaction: Transaction,
  typed: string,
): string {
  const text = typedDisplayName(typed)
  // A display name that equals the registered name is dropped, because the registered name is always shown.
  if (text === '' || text === name) return ''
  const fault = displayNameFault(text, name)
  if (fault !== undefined) throw new ClientError('invalid-input', sentences[fault])
  const chats = transaction.list('conversations')
  const isKnown = ({ kind, standing }: ConversationRow) => kind === 'pair' && standing === 'open'
  const others = chats.filter(isKnown).map(({ key }) => key.slice(1))
  const alike = alikeAmong(others, text)
  if (alike === undefined) return text
  throw new ClientError('invalid-input', { code: 'display-name-like-contact', name: alike })
}

const sentences = {
  characters:
    "A display name can have up to 40 letters, digits, spaces, and ' - . , & and brackets.",
  registered:
    'This could be the registered name of somebody else. Start with a capital letter, or add another word.',
} as const

function expectPicture(given: Uint8Array): Uint8Array {
  const bare = given.length === 0 ? given : barePicture(given)
  if (bare !== undefined) return bare
  const most = `${profilePictureBytesMax} bytes and ${profilePixelsMax} pixels a side`
  throw new ClientError('invalid-input', `The picture must be a JPEG of up to ${most}.`)
}
