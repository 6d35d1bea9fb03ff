/** The authenticated data of a commit. MLS signs it, and older clients ignore it and leave it empty. */
import { decodeCanonical, encode, expectLength, expectTimestampMs } from '../../../proto/codec.js'
import { RefusedError } from '../../../proto/errors.js'
import { nodeKeyBytes } from '../../../proto/limits.js'
import * as wire from '../../../proto/wire.js'
import { decodeRoleClaim, encodeRoles, type RoleClaim, rolesBytesMax } from './roles.js'

export interface CommitData {
  /** The roles that the commit states. Undefined if the committer knows of no roles. */
  readonly claim: RoleClaim | 'malformed' | undefined
  readonly unlistedLeaves: readonly number[]
  /** The key of the new sequencer, if the commit is a move. */
  readonly sequencer?: Uint8Array | undefined
  readonly madeAtMs?: number
}

export function encodeCommitData({
  claim,
  unlisted = [],
  sequencer,
  madeAtMs,
}: {
  readonly claim?: RoleClaim | undefined
  readonly unlisted?: readonly number[]
  readonly sequencer?: Uint8Array
  readonly madeAtMs?: number
}): Uint8Array {
  return encode(wire.CommitData, {
    ...(unlisted.length > 0 && { unlisted: Uint8Array.from(unlisted) }),
    ...(claim && { roles: encodeRoles(claim) }),
    ...(sequencer && { sequencerNodeKey: sequencer }),
    ...(madeAtMs && { madeAtMs }),
  })
}

/** @param options Unless allowed, a move or a time is malformed, as it is for older clients. */
export function decodeCommitData(
  bytes: Uint8Array,
  { mayMove = false, mayHaveTime = false } = {},
): CommitData {
  try {
    const { unlisted, roles, sequencerNodeKey, madeAtMs } = decodeCanonical(
      wire.CommitData,
      bytes,
      rolesBytesMax,
      'Commit data',
    )
    const claim = roles?.length ? decodeRoleClaim(roles) : undefined
    if (madeAtMs && !mayHaveTime)
      throw new RefusedError('malformed', 'This commit cannot state a time.')
    const time = madeAtMs && { madeAtMs: expectTimestampMs(madeAtMs, 'Commit time') }
    const data = { claim, unlistedLeaves: [...(unlisted ?? [])], ...time }
    if (!sequencerNodeKey?.length) return data
    if (!mayMove) throw new RefusedError('malformed', 'This commit cannot move its group.')
    return { ...data, sequencer: expectLength(sequencerNodeKey, nodeKeyBytes, 'Sequencer') }
  } catch (error) {
    if (error instanceof RefusedError) return { claim: 'malformed', unlistedLeaves: [] }
    throw error
  }
}
