/**
 * Handles the requests for polls and passes: OpenPoll, KeepPoll, ReadPoll, DrawBallot, SignTicket, CastBallot and
 * ReadBallots. They need no session, and the sender of a ballot is anonymous. See docs/protocol/polls.md.
 *
 * Limits: those of node/polls/, and the extra costs in handle-frame.ts. Ballots are sent only while the backlog of
 * responses is short.
 *
 * Refusals:
 * - All: `no-ballot`.
 * - OpenPoll: `too-many-polls`, `wrong-federation`, `old-epoch`, `unknown-epoch`, `bad-signature`.
 * - KeepPoll, DrawBallot, SignTicket and CastBallot: `poll-over`, `bad-signature`.
 * - DrawBallot: also `unknown-name`, `other-device`, `too-young`, `not-ready`, `has-ballot`.
 * - OpenPoll and DrawBallot: `not-owner` for a suspended name.
 * - ReadPoll and ReadBallots: `busy`.
 */
import { randomInt } from 'node:crypto'
import { RefusedError } from '../../proto/errors.js'
import type { Handler, RequestContext } from './context.js'

export const answerOpenPoll: Handler<'open-poll'> = async ({ polls, orders }, { nowMs }, body) => {
  orders.assertNotSuspended(body.head.organiser)
  return { kind: 'open-poll', keys: await polls.open(body, nowMs) }
}

export const answerKeepPoll: Handler<'keep-poll'> = async ({ polls }, { nowMs }, { file }) => {
  await polls.keep(file, nowMs)
  return { kind: 'keep-poll' }
}

export const answerReadPoll: Handler<'read-poll'> = ({ polls }, request, { fileHash }) => {
  assertBacklogHasSpace(request)
  return { kind: 'read-poll', file: polls.read(fileHash) }
}

export const answerDrawBallot: Handler<'draw-ballot'> = ({ polls, orders }, { nowMs }, body) => {
  orders.assertNotSuspended(body.name)
  return { kind: 'draw-ballot', note: polls.draw(body, nowMs) }
}

export const answerSignTicket: Handler<'sign-ticket'> = ({ polls }, { nowMs }, body) => ({
  kind: 'sign-ticket',
  signed: polls.sign(body, nowMs),
})

export const answerCastBallot: Handler<'cast-ballot'> = ({ polls }, { nowMs }, body) => ({
  kind: 'cast-ballot',
  receipt: polls.cast(body, nowMs),
})

export const answerReadBallots: Handler<'read-ballots'> = ({ polls }, request, body) => {
  assertBacklogHasSpace(request)
  return { kind: 'read-ballots', ...polls.page(body, request.nowMs) }
}

/**
 * Checks that the backlog has space for a large response. These have up to a hundred packets.
 * @throws RefusedError `busy`
 */
function assertBacklogHasSpace({ entrance, senderTag }: RequestContext): void {
  if (entrance.backlog.hasRoomForLargeResponse(senderTag)) return
  throw new RefusedError(
    'busy',
    'The node is busy with messages. Ask again.',
    randomInt(1_000, 3_000),
  )
}
