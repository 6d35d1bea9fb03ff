/**
 * Sends a ballot to all members of a poll, on a lane that is used for nothing else. See docs/protocol/polls.md,
 * "Ballots".
 */
import type { Manifest } from '../../../proto/members/manifest.js'
import { type Ballot, ballotId, receiptSigningBytes } from '../../../proto/polls/ballot.js'
import type { PollFile } from '../../../proto/polls/poll-file.js'
import { portableSignatures } from '../../../proto/signatures/portable-signatures.js'
import type { Context } from '../context.js'
import type { Deadline } from '../deadlines.js'
import { ClientError, misbehaviour } from '../errors.js'
import type { Federation } from '../nodes/federation.js'
import type { IntroducedNode } from '../nodes/verified-answers.js'
import { askMembersInParallel, askWithFile } from './ask-members.js'

/** A member's signed confirmation that it has stored the ballot. */
export interface BallotReceipt {
  readonly member: number
  readonly signature: Uint8Array
}

export interface BallotSubmission {
  readonly file: PollFile
  readonly ballot: Ballot
  /** The receipts from earlier attempts. */
  readonly receipts: readonly BallotReceipt[]
}

/**
 * Sends the ballot to each member that has not signed a receipt for it yet.
 * @returns The earlier receipts and the new ones.
 * @throws ClientError as `assertCanVoteAnonymously`; `unreachable`, `aborted`, `closed`
 */
export async function castBallot(
  context: Pick<Context, 'openFresh' | 'canBeApart'>,
  manifest: Manifest,
  { file, ballot, receipts }: BallotSubmission,
  deadline: Deadline,
): Promise<readonly BallotReceipt[]> {
  assertCanVoteAnonymously(context)
  const lane = await context.openFresh(deadline)
  try {
    const { federation } = lane
    const members = manifest.members.flatMap((_, member) => {
      return receipts.some((one) => one.member === member) ? [] : [member]
    })
    const ask = (node: IntroducedNode, nodeDeadline: Deadline) =>
      castBallotAtNode(federation, node, { file, ballot }, nodeDeadline)
    const outcomes = await askMembersInParallel(federation, manifest, { members, ask }, deadline)
    const newReceipts = outcomes.flatMap(({ member, answer }): BallotReceipt[] => {
      return answer === undefined ? [] : [{ member, signature: answer }]
    })
    return [...receipts, ...newReceipts]
  } finally {
    await lane.close()
  }
}

/**
 * Checks that a ballot can be sent on a separate lane. Call it before the user makes a choice.
 * @throws ClientError `refused` if the ballot would have to use the lane on which the voter logs in
 */
export function assertCanVoteAnonymously({ canBeApart }: Pick<Context, 'canBeApart'>): void {
  if (canBeApart) return
  const message =
    'You cannot vote through a nym-client, because members could see whose vote it is. Connect without --nym-client.'
  throw new ClientError('refused', message)
}

async function castBallotAtNode(
  federation: Federation,
  { address, presence }: IntroducedNode,
  { file, ballot }: Pick<BallotSubmission, 'file' | 'ballot'>,
  deadline: Deadline,
): Promise<Uint8Array> {
  const request = { kind: 'cast-ballot', fileHash: file.hash, ballot } as const
  const cast = () => federation.ask(address, request, deadline)
  const { receipt } = (await askWithFile(federation, { address, file }, deadline, cast)).body
  const signed = receiptSigningBytes(file, ballotId(ballot))
  if (portableSignatures.verifyEd25519(presence.nodeKey, signed, receipt)) return receipt
  throw misbehaviour(address, 'answer', 'its receipt for a ballot is not valid.')
}
