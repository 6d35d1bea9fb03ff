/** The entry `rookery/polls`: checks passes and poll results in Node.js, without a home and without loading the messenger. */
import { loadNativeChecks } from './polls/count-natively.js'
import type { PollCount } from './polls/polls.js'

export { pollScheme } from '../../proto/invites/poll-link.js'
export { PassError, verifyPass } from './polls/verify-pass.js'

/** The result of `mergePollFiles`. */
export interface MergedPoll {
  readonly count: PollCount
  /** Returns the text of one result file that contains the ballots of all the given files. */
  fileText(): string
}

/**
 * Verifies and counts the result files of one poll as `countPollFile` does, and combines them into one file.
 * @throws ClientError `invalid-input` if a file does not verify, `no-quorum` if lists of members are missing
 */
export async function mergePollFiles(files: readonly string[]): Promise<MergedPoll> {
  const { writePollResult } = await import('../../proto/polls/result-file.js')
  const { countResultFiles } = await import('../core/polls/count-result.js')
  const { toPollCount } = await import('./polls/poll-count.js')
  const counted = await countResultFiles(files, await loadNativeChecks())
  return { count: toPollCount(counted, undefined), fileText: () => writePollResult(counted.result) }
}
