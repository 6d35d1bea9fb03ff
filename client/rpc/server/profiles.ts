/** Reads and changes display names and profile pictures for JSON-RPC callers. */
import { equalBytes } from '../../../proto/basics/bytes.js'
import type { Contact, OwnProfile, Profile, Rookery } from '../../library/index.js'
import { streamFileLazily } from './files.js'

export interface ProfileChangeRequest {
  readonly displayName?: string | undefined
  /** The path of the picture file. An empty string removes the picture. */
  readonly picture?: string | undefined
}

export async function changeProfile(
  rookery: Rookery,
  { displayName, picture: path }: ProfileChangeRequest,
) {
  const picture = path === undefined ? undefined : await readSmallPicture(path)
  const before = await rookery.profiles.own()
  const after = await rookery.profiles.set({
    ...(displayName !== undefined && { displayName }),
    ...(picture && { picture }),
  })
  const isSamePicture = equalBytes(pictureBytesOrEmpty(before), pictureBytesOrEmpty(after))
  const changed = before.displayName !== after.displayName || !isSamePicture
  return { changed, ...ownProfileData(rookery, after) }
}

/** Reads and reduces the picture of a profile or a group. An empty path stands for no picture. */
export async function readSmallPicture(path: string): Promise<Uint8Array> {
  const { smallPicture } = await import('../../library/index.js')
  return path === '' ? new Uint8Array() : smallPicture(streamFileLazily(path))
}

function pictureBytesOrEmpty({ picture = new Uint8Array() }: OwnProfile): Uint8Array {
  return picture
}

export function ownProfileData({ name = '' }: Rookery, profile: OwnProfile) {
  const { displayName } = profile
  return { name, displayName, pictureBytes: pictureBytesOrEmpty(profile).length }
}

export async function readProfilePictureAsBase64(rookery: Rookery, name: string) {
  const picture = await rookery.profiles.picture(name)
  return { name, picture: picture === undefined ? '' : Buffer.from(picture).toString('base64') }
}

/**
 * Loads the profiles of all contacts.
 * @returns A function that gives the profile fields to add to a contact's JSON.
 */
export async function loadProfileLookup(
  rookery: Rookery,
): Promise<(contact: Pick<Contact, 'name'>) => Partial<Profile>> {
  const all = new Map((await rookery.profiles.list()).map((one) => [one.name, one]))
  return ({ name }) => {
    const { displayName, hidden, picture } = all.get(name) ?? {}
    return {
      ...(displayName !== undefined && { displayName }),
      ...(hidden !== undefined && { hidden }),
      ...(picture !== undefined && { picture }),
    }
  }
}
