/**
 * Runs one round of requests to the federation's members, either to obtain the user's ticket or to cast the ballot. The
 * ticket or ballot is saved to disk before any request is sent.
 */
import { decodeBallot, encodeBallot, makeBallot } from '../../../proto/polls/ballot.js'
import { castBallot } from '../../core/polls/cast-ballot.js'
import { beginDraw, goOnDrawing, isDrawn, ticketOf } from '../../core/polls/draw-ticket.js'
import type { Deadline } from '../../core/waiting.js'
import type { PollRow } from '../../messaging/store/message-store.js'
import type { OpenedPolls } from './opened-polls.js'
import { firstDevice, type Organising } from './organising.js'
import { leavingTimeMs } from './own-ballot.js'

export async function drawRound(
  parts: Organising,
  polls: OpenedPolls,
  key: string,
  deadline: Deadline,
): Promise<void> {
  const { context, name } = parts
  const { federation, random } = context
  const device = await firstDevice(parts, deadline)
  if (device === undefined) {
    const obstacle = `You can only vote on the first device of '${name}'. Open the poll there.`
    return polls.change(key, { obstacle })
  }
  const { row, file, manifest } = polls.facts(key)
  const before = row.draw ?? beginDraw(file, random)
  if (row.draw === undefined) await polls.change(key, { draw: before })
  const draw = await goOnDrawing(context, manifest, { file, draw: before, name, device }, deadline)
  const isNew = isDrawn(draw, manifest) && !isDrawn(before, manifest)
  const drawnAtMs = federation.timeMs
  await polls.change(key, {
    draw,
    ...(isNew && { drawnAtMs, ...laterVote(polls.facts(key).row, drawnAtMs, random) }),
  })
}

/**
 * Gives a vote a new random send time if the user chose before the ticket was complete. Otherwise it could be sent
 * right after the ticket was obtained.
 */
function laterVote(
  { vote, endsAtMs }: PollRow,
  drawnAtMs: number,
  random: Organising['context']['random'],
): Pick<PollRow, 'vote'> {
  if (vote === undefined || vote.isNow) return {}
  const leavesAtMs = leavingTimeMs({ drawnAtMs, endsAtMs }, drawnAtMs, random)
  return { vote: { ...vote, leavesAtMs } }
}

export async function castRound(
  { context }: Pick<Organising, 'context'>,
  polls: OpenedPolls,
  key: string,
  deadline: Deadline,
): Promise<void> {
  const { row, file, manifest } = polls.facts(key)
  const { draw, vote } = row
  if (draw === undefined || vote === undefined) return
  const made = () => {
    const { ticket, signer } = ticketOf(file, draw, manifest, context.random)
    return encodeBallot(makeBallot(file, ticket, vote.choice, signer))
  }
  const isFurther = vote.receipts.length >= manifest.quorum
  const leaving = {
    ...vote,
    // Always send the same ballot. Otherwise members could compare the signatures in its versions, and learn which
    // members answer this voter.
    ballot: vote.ballot ?? made(),
    ...(isFurther && { further: (vote.further ?? 0) + 1 }),
  }
  await polls.change(key, { vote: leaving })
  const casting = { file, ballot: decodeBallot(leaving.ballot), receipts: vote.receipts }
  const receipts = await castBallot(context, manifest, casting, deadline)
  await polls.change(key, { vote: { ...leaving, receipts } })
}
