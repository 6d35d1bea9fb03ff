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
  readonly awaited?: readonly string[]
  readonly ended?: readonly string[]
}

export function encodeCommitData({
  claim,
  unlisted = [],
  sequencer,
  madeAtMs,
  awaited = [],
  ended = [],
}: {
  readonly claim?: RoleClaim | undefined
  readonly unlisted?: readonly number[]
  readonly sequencer?: Uint8Array
  readonly madeAtMs?: number
  readonly awaited?: readonly string[]
  readonly ended?: readonly string[]
}): Uint8Array {
  return encode(wire.CommitData, {
    ...(unlisted.length > 0 && { unlisted: Uint8Array.from(unlisted) }),
    ...(claim && { roles: encodeRoles(claim) }),
    ...(sequencer && { sequencerNodeKey: sequencer }),
    ...(madeAtMs && { madeAtMs }),
    awaited: [...awaited],
    ended: [...ended],
  })
}

/** @param options Unless allowed, a move, a time and names are malformed, as they are for older clients. */
export function decodeCommitData(
  bytes: Uint8Array,
  { mayMove = false, mayHaveTime = false } = {},
): CommitData {
  try {
    const { unlisted, roles, sequencerNodeKey, madeAtMs, awaited, ended } = decodeCanonical(
      wire.CommitData,
      bytes,
      rolesBytesMax,
      'Commit data',
    )
    const claim = roles?.length ? decodeRoleClaim(roles) : undefined
    if ((madeAtMs || awaited?.length || ended?.length) && !mayHaveTime)
      throw new RefusedError('malformed', 'This commit cannot state a time or names.')
    const time = madeAtMs && { madeAtMs: expectTimestampMs(madeAtMs, 'Commit time') }
    const data = {
      claim,
      unlistedLeaves: [...(unlisted ?? [])],
      ...time,
      ...(awaited?.length && { awaited }),
      ...(ended?.length && { ended }),
    }
    if (!sequencerNodeKey?.length) return data
    if (!mayMove) throw new RefusedError('malformed', 'This commit cannot move its group.')
    return { ...data, sequencer: expectLength(sequencerNodeKey, nodeKeyBytes, 'Sequencer') }
  } catch (error) {
    if (error instanceof RefusedError) return { claim: 'malformed', unlistedLeaves: [] }
    throw error
  }
}
