/**
 * Records the commits that this device has made in a group's epoch. Any other commit with its signature shows that the
 * device was restored from a copy. That commit may have used the same key as one of the recorded commits.
 */

import { equalBytes } from '../../../../proto/basics/bytes.js'
import { describeGroup, type MlsGroupHandle } from '../../mls/group.js'
import {
  type CommitRatchet,
  commitRatchetOf,
  digestOfOwnCommit,
} from '../../mls/own-commit-digest.js'
import type { MessengerDeps } from '../../runtime/messenger-deps.js'
import { type MadeCommits, madeCommits } from '../../store/group-records.js'
import type { RowReader, Transaction } from '../../store/transactions.js'

/** The number of commits after which a record begins anew, with the ratchet of that time. */
const recordedCommitsMax = 32

function recordOf(reading: RowReader, key: string, group: MlsGroupHandle): MadeCommits | undefined {
  const record = madeCommits.find(reading, key)
  return record?.epoch === describeGroup(group).epoch ? record : undefined
}

/** @param ratchet The ratchet that has encrypted the commit. */
export async function recordMadeCommit(
  deps: MessengerDeps,
  transaction: Transaction,
  key: string,
  group: MlsGroupHandle,
  { commit, ratchet }: { readonly commit: Uint8Array; readonly ratchet: CommitRatchet },
): Promise<void> {
  const digest = await digestOfOwnCommit(deps.engine, group, commit, ratchet)
  if (digest === undefined) throw new Error('This device cannot verify its own commit.')
  const known = recordOf(transaction, key, group)
  const earlier =
    known && known.digests.length < recordedCommitsMax
      ? known
      : { epoch: describeGroup(group).epoch, ratchet, digests: [] }
  const digests = [...earlier.digests, digest]
  madeCommits.put(transaction, key, { ...earlier, digests, atMs: deps.timeMs() })
}

/** Whether this device has signed the commit for the group's epoch, and has no record of it. */
export async function isForgottenOwnCommit(
  deps: MessengerDeps,
  reading: RowReader,
  key: string,
  group: MlsGroupHandle,
  commit: Uint8Array,
): Promise<boolean> {
  const record = recordOf(reading, key, group)
  const ratchet = record?.ratchet ?? commitRatchetOf(group)
  const digest = await digestOfOwnCommit(deps.engine, group, commit, ratchet)
  return digest !== undefined && !record?.digests.some((made) => equalBytes(made, digest))
}
