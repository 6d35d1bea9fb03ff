/** The authenticated data of a commit. MLS signs it, and older clients ignore it and leave it empty. */
import { decodeCanonical, encode } from '../../../proto/codec.js'
import { RefusedError } from '../../../proto/errors.js'
import * as wire from '../../../proto/wire.js'
import { decodeRoleClaim, encodeRoles, type RoleClaim, rolesBytesMax } from './roles.js'

export interface CommitData {
  /** The roles that the commit states. Undefined if the committer knows of no roles. */
  readonly claim: RoleClaim | 'malformed' | undefined
  readonly unlistedLeaves: readonly number[]
}

export function encodeCommitData({
  claim,
  unlisted = [],
}: {
  readonly claim?: RoleClaim | undefined
  readonly unlisted?: readonly number[]
}): Uint8Array {
  return encode(wire.CommitData, {
    ...(unlisted.length > 0 && { unlisted: Uint8Array.from(unlisted) }),
    ...(claim && { roles: encodeRoles(claim) }),
  })
}

export function decodeCommitData(bytes: Uint8Array): CommitData {
  try {
    const { unlisted, roles } = decodeCanonical(
      wire.CommitData,
      bytes,
      rolesBytesMax,
      'Commit data',
    )
    const claim = roles?.length ? decodeRoleClaim(roles) : undefined
    return { claim, unlistedLeaves: [...(unlisted ?? [])] }
  } catch (error) {
    if (error instanceof RefusedError) return { claim: 'malformed', unlistedLeaves: [] }
    throw error
  }
}
