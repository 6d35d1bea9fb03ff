/**
 * Runs one round of requests to the federation's members, either to obtain the user's ticket or to cast the ballot. The
 * ticket or ballot is saved to disk before any request is sent.
 */
import { decodeBallot, encodeBallot, signBallot } from '../../../proto/polls/ballot.js'
import type { Deadline } from '../../core/deadlines.js'
import { castBallot } from '../../core/polls/cast-ballot.js'
import {
  advanceTicketRequest,
  assembleTicket,
  beginTicketRequest,
  isTicketSigned,
} from '../../core/polls/obtain-ticket.js'
import type { PollRow } from '../../messaging/store/rows/poll-rows.js'
import type { OpenedPolls } from './opened-polls.js'
import { pickSendTimeMs } from './own-ballot.js'
import { firstDeviceSigner, type PollIdentity } from './poll-setup.js'

export async function runTicketRound(
  parts: PollIdentity,
  polls: OpenedPolls,
  key: string,
  deadline: Deadline,
): Promise<void> {
  const { context, name } = parts
  const { federation, random } = context
  const device = await firstDeviceSigner(parts, deadline)
  if (device === undefined) {
    const obstacle = `You can only vote on the first device of '${name}'. Open the poll there.`
    return polls.updateRow(key, { obstacle })
  }
  const { row, file, manifest } = polls.requirePollState(key)
  const before = row.draw ?? beginTicketRequest(file, random)
  if (row.draw === undefined) await polls.updateRow(key, { draw: before })
  const draw = await advanceTicketRequest(
    context,
    manifest,
    { file, draw: before, name, device },
    deadline,
  )
  const isNewlyComplete = isTicketSigned(draw, manifest) && !isTicketSigned(before, manifest)
  const drawnAtMs = federation.timeMs
  await polls.updateRow(key, {
    draw,
    ...(isNewlyComplete && {
      drawnAtMs,
      ...rerandomizeEarlyVoteTime(polls.requirePollState(key).row, drawnAtMs, random),
    }),
  })
}

/**
 * Gives a vote a new random send time if the user chose before the ticket was complete. Otherwise it could be sent
 * right after the ticket was obtained.
 */
function rerandomizeEarlyVoteTime(
  { vote, endsAtMs }: PollRow,
  drawnAtMs: number,
  random: PollIdentity['context']['random'],
): Pick<PollRow, 'vote'> {
  if (vote === undefined || vote.isNow) return {}
  const leavesAtMs = pickSendTimeMs({ drawnAtMs, endsAtMs }, drawnAtMs, random)
  return { vote: { ...vote, leavesAtMs } }
}

export async function runCastRound(
  { context }: Pick<PollIdentity, 'context'>,
  polls: OpenedPolls,
  key: string,
  deadline: Deadline,
): Promise<void> {
  const { row, file, manifest } = polls.requirePollState(key)
  const { draw, vote } = row
  if (draw === undefined || vote === undefined) return
  const buildBallot = () => {
    const { ticket, signer } = assembleTicket(file, draw, manifest, context.random)
    return encodeBallot(signBallot(file, ticket, vote.choice, signer))
  }
  const hasQuorum = vote.receipts.length >= manifest.quorum
  const outgoingVote = {
    ...vote,
    // Always send the same ballot. Otherwise members could compare the signatures in its versions, and learn which
    // members answer this voter.
    ballot: vote.ballot ?? buildBallot(),
    ...(hasQuorum && { further: (vote.further ?? 0) + 1 }),
  }
  await polls.updateRow(key, { vote: outgoingVote })
  const casting = { file, ballot: decodeBallot(outgoingVote.ballot), receipts: vote.receipts }
  const receipts = await castBallot(context, manifest, casting, deadline)
  await polls.updateRow(key, { vote: { ...outgoingVote, receipts } })
}
