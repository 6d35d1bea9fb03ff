/** Counts polls in Node.js, with a native library if the platform has one. */
import type { CountChecks } from '../../core/polls/count-result.js'
import { type CountOptions, countPollFile as countPortably } from './count-poll-file.js'
import type { PollCount } from './polls.js'

/** Loads the native signature check. It is called for the first count. */
export async function loadNativeChecks(): Promise<CountChecks> {
  const { loadBlsVerifier } = await import('../../platform/native/bls-verifier.js')
  return { check: loadBlsVerifier().check }
}

/**
 * Recounts a poll offline, from the result file that `polls.count` returned. It verifies everything in the file: the
 * federation's members, through the chain of signed manifests from the first one; the poll; each ballot; and each
 * member's list of ballots. Compare the result's `federationId` with that of your invite, because anyone can create a
 * federation.
 *
 * `files` can be several files of one poll from different people. They are merged, so the count includes the ballots of
 * all.
 * @throws ClientError `invalid-input` (the message says which check failed), `no-quorum` (the lists of too many members
 *   are missing)
 */
export async function countPollFile(
  files: string | readonly string[],
  options: CountOptions = {},
): Promise<PollCount> {
  return countPortably(files, { ...(await loadNativeChecks()), ...options })
}
