/** Sets and removes the user's own display name and picture. */
import { equalBytes } from '../../../proto/basics/bytes.js'
import {
  displayNameLengthMax,
  messageIdBytes,
  profilePictureBytesMax,
  profilePixelsMax,
} from '../../../proto/limits.js'
import { ClientError } from '../../core/errors.js'
import {
  type DisplayNameProblem,
  findDisplayNameProblem,
  findLookAlike,
  normalizeDisplayName,
} from '../contacts/display-names.js'
import { stripProfilePicture } from '../content/profile-picture.js'
import type { OwnProfile } from '../events.js'
import type { MessengerDeps } from '../runtime/messenger-deps.js'
import { sendProfileToOwnDevices } from '../send/send-profile.js'
import type { ConversationRow } from '../store/rows/conversation-rows.js'
import type { Transaction } from '../store/transactions.js'
import { storeProfileUnlessOutdated } from './receive-profile.js'

/** A change to the user's own profile. Omitted fields keep their values. */
export interface ProfileChange {
  /** The new display name. An empty string removes it. */
  readonly displayName?: string
  /** The new picture, a small JPEG as `smallPicture` returns it. An empty array removes it. */
  readonly picture?: Uint8Array
}

export async function readOwnProfile(
  { name }: MessengerDeps,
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
export function saveAndSyncOwnProfile(
  deps: MessengerDeps,
  change: ProfileChange,
): Promise<OwnProfile> {
  return deps.transactions.step(async (transaction) => {
    const { name, random } = deps
    const before = await readOwnProfile(deps, transaction)
    const displayName =
      change.displayName === undefined
        ? before.displayName
        : validateDisplayName(deps, transaction, change.displayName)
    const picture = validateAndStripPicture(change.picture ?? before.picture ?? new Uint8Array())
    const isSame = equalBytes(picture, before.picture ?? new Uint8Array())
    if (displayName === before.displayName && isSame) return before
    const beforeMs = transaction.find('profiles', name)?.said?.setAtMs ?? 0
    // The new profile must be dated after the stored one, even if the clocks disagree.
    const setAtMs = Math.max(deps.timeMs(), beforeMs + 1)
    storeProfileUnlessOutdated(deps, transaction, name, {
      id: random(messageIdBytes),
      displayName,
      picture,
      setAtMs,
    })
    await sendProfileToOwnDevices(deps, transaction)
    return readOwnProfile(deps, transaction)
  })
}

function validateDisplayName(
  { name }: MessengerDeps,
  transaction: Transaction,
  typed: string,
): string {
  const text = normalizeDisplayName(typed)
  // A display name that equals the registered name is dropped, because the registered name is always shown.
  if (text === '' || text === name) return ''
  const problem = findDisplayNameProblem(typed, name)
  if (problem !== undefined) throw new ClientError('invalid-input', describeProblem(problem))
  const chats = transaction.list('conversations')
  const isOpenDirect = ({ kind, standing }: ConversationRow) =>
    kind === 'pair' && standing === 'open'
  const others = chats.filter(isOpenDirect).map(({ key }) => key.slice(1))
  const alike = findLookAlike(others, text)
  if (alike === undefined) return text
  throw new ClientError('invalid-input', { code: 'display-name-like-contact', name: alike })
}

function describeProblem(problem: DisplayNameProblem): string {
  switch (problem.kind) {
    case 'character':
      return `A display name cannot have ${JSON.stringify(problem.character)}. Use letters, digits, spaces, ' - . , & and brackets, and emoji that look like no tick, lock or letter.`
    case 'long':
      return `A display name can have up to ${displayNameLengthMax} characters.`
    case 'no-letter':
      return 'A display name needs at least one letter.'
    case 'marks':
      return 'A letter in a display name can have up to three accents.'
    case 'alphabets':
      return `'${problem.word}' mixes alphabets. Write each word in Latin, Greek or Cyrillic letters only.`
    case 'registered':
      return 'This could be the registered name of somebody else. Start with a capital letter, or add another word.'
  }
}

/** @throws ClientError `invalid-input` unless the picture is empty or a small JPEG */
export function validateAndStripPicture(given: Uint8Array): Uint8Array {
  const bare = given.length === 0 ? given : stripProfilePicture(given)
  if (bare !== undefined) return bare
  const most = `${profilePictureBytesMax} bytes and ${profilePixelsMax} pixels a side`
  throw new ClientError('invalid-input', `The picture must be a JPEG of up to ${most}.`)
}
