/** Counting in Node.js, by a native library where there is one for the platform. */
import type { CountChecks } from '../../core/polls/count-result.js'
import { type CountOptions, countPollFile as countPortably } from './count-poll-file.js'
import type { PollCount } from './polls.js'

/** Loaded with the first count. */
export async function nativeChecks(): Promise<CountChecks> {
  const { loadSignerCheck } = await import('../../platform/native/signer-check.js')
  return { check: loadSignerCheck().check }
}

/**
 * Counts a poll again, by the file that `polls.count` gave. Asks nobody. Checks all that is in it: who the members are, by their
 * signatures from the first of them on, the poll, each ballot, and what each member says it held. Compare `federationId` with that of the
 * invite: anybody can make a federation of his own.
 * @param files of one poll, from several who have counted: together they never have fewer ballots
 * @throws ClientError `invalid-input`, saying what does not hold; `no-quorum`: lists of members are missing
 */
export async function countPollFile(
  files: string | readonly string[],
  options: CountOptions = {},
): Promise<PollCount> {
  return countPortably(files, { ...(await nativeChecks()), ...options })
}
