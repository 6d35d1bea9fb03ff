/** Verifies poll result files offline, and counts their ballots. See docs/protocol/polls.md, "Counting". */

import { bytesToHex } from '../../../proto/basics/bytes.js'
import { RefusedError } from '../../../proto/errors.js'
import { parseInvite } from '../../../proto/invites/invite.js'
import { hasPinnedManifest } from '../../../proto/invites/manifest-pin.js'
import { type BallotCount, countBallots } from '../../../proto/polls/counting.js'
import { type CheckSigners, isValidBallot } from '../../../proto/polls/poll-checks.js'
import {
  mergePollResults,
  type PollResult,
  readPollResult,
  verifyPollResult,
} from '../../../proto/polls/result-file.js'
import { portableSignatures } from '../../../proto/signatures/portable-signatures.js'
import type { SignatureVerifier } from '../../../proto/signatures/signatures.js'
import { ClientError } from '../errors.js'
import { mostInformativeError } from '../requests/failures.js'
import { createEventLoopYielder } from './yielder.js'

export interface CountChecks {
  /** A faster check of BLS signatures than the built-in one, for example from a native library. */
  readonly check?: CheckSigners | undefined
  readonly signatures?: SignatureVerifier | undefined
}

export interface CountedResult {
  readonly result: PollResult
  readonly count: BallotCount
  readonly members: { readonly counted: number; readonly all: number }
}

/**
 * Parses, verifies and merges the result files of one poll, and counts the ballots.
 * @throws ClientError `invalid-input` with the check that failed; `no-quorum` if too many members' lists are missing
 */
export async function countResultFiles(
  fileContents: readonly string[],
  checks: CountChecks & { readonly invite?: string | undefined } = {},
): Promise<CountedResult> {
  const { signatures = portableSignatures, check, invite } = checks
  const yieldIfDue = createEventLoopYielder()
  try {
    const results = fileContents.map((text) => readPollResult(text))
    const { recoveryId, manifest: pin } = invite === undefined ? {} : parseInvite(invite)
    if (
      pin &&
      results.some(({ manifests }) => manifests[pin.epoch] && !hasPinnedManifest(manifests, pin))
    )
      throw new RefusedError(
        'wrong-federation',
        `The file has other members in epoch ${pin.epoch} than the invite names.`,
      )
    const [manifest] = results.map((result) => verifyPollResult(result, signatures, recoveryId))
    const result = mergePollResults(results)
    const quorum = manifest?.quorum ?? 0
    for (const [i, ballot] of result.ballots.entries()) {
      await yieldIfDue()
      if (isValidBallot(result.file, ballot, quorum, signatures, check)) continue
      throw new RefusedError('bad-signature', `Ballot ${i + 1} is not valid.`)
    }
    return tallyVerifiedResult(result)
  } catch (error) {
    if (!(error instanceof RefusedError)) throw error
    throw new ClientError('invalid-input', error.message)
  }
}

/**
 * Counts a result that is already verified.
 * @param errors The errors that explain why lists are missing.
 * @throws ClientError `no-quorum` if fewer than a quorum of lists are present, since ballots could then be missing
 */
export function tallyVerifiedResult(
  result: PollResult,
  errors: readonly ClientError[] = [],
): CountedResult {
  const { manifests, file, ballots, lists } = result
  const manifest = manifests[file.head.epoch]?.manifest
  if (manifest === undefined) throw new RangeError('The manifest of the poll is missing.')
  const counted = new Set(lists.map(({ member }) => member)).size
  const all = manifest.members.length
  if (counted < manifest.quorum) {
    const message = `Only ${counted} of ${all} members answered, and ${manifest.quorum} are needed to count the votes.`
    const why =
      errors.length === 0 ? '' : ` Try again later. ${mostInformativeError(errors).message}`
    throw new ClientError('no-quorum', message + why)
  }
  const count = countBallots(file.head.choices.length, all, ballots, lists)
  return { result, count, members: { counted, all } }
}

/** Whether the ballot with this id was counted. */
export function wasBallotCounted({ counted }: BallotCount, id: Uint8Array): boolean {
  return counted.has(bytesToHex(id))
}
