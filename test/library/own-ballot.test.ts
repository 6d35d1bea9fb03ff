/** Tests how the next step and the reported state of this device's ballot are derived from stored data alone. */
import t from 'tap'
import {
  nextBallotStep,
  ownBallotStateWithWarning,
  type PollState,
  postponeOverdueVote,
} from '../../client/library/polls/own-ballot.js'
import type { PollRow, VoteRow } from '../../client/messaging/store/rows/poll-rows.js'
import { pollEndMs } from '../../proto/polls/poll-file.js'
import { testFederation } from '../support/federation.js'
import { matches } from '../support/matches.js'
import { manifestOf, testPoll } from '../support/polls.js'

const four = testFederation(4)
const { file } = testPoll(four)
const manifest = manifestOf(four)
const endsAtMs = pollEndMs(file.head)
const hourMs = 3_600_000
const nowMs = endsAtMs - 100 * hourMs
const none = new Uint8Array()

/**
 * Returns the stored state of a poll.
 * @param by The number of members that have signed the ticket.
 */
function facts(by: number, more: Partial<PollRow> = {}): PollState {
  const answers = Array.from({ length: by }, (_, member) => ({ member, signed: none }))
  const draw = { day: 0, seed: none, point: none, factor: none, notes: [], answers, refusals: [] }
  const row = { key: '', file: file.bytes, openedAtMs: nowMs, endsAtMs, draw, ...more }
  return { row, file, manifest }
}

t.test(
  'a signed ticket stays valid when another device becomes the first one of the name',
  async (t) => {
    const obstacle = 'Another device votes.'
    const vote = { choice: 1, leavesAtMs: nowMs + hourMs, receipts: [] }
    const drawn = facts(3, { obstacle, vote })
    matches(t, ownBallotStateWithWarning(drawn, nowMs), { state: 'waiting', choice: 1 })
    matches(t, nextBallotStep(drawn, nowMs), { kind: 'cast', atMs: nowMs + hourMs })
    matches(t, nextBallotStep(drawn, nowMs + hourMs), { kind: 'cast', isNeeded: true })
    matches(t, ownBallotStateWithWarning(facts(3, { obstacle }), nowMs), { state: 'drawn' })

    const undrawn = facts(2, { obstacle, vote })
    matches(t, ownBallotStateWithWarning(undrawn, nowMs), {
      state: 'refused',
      code: 'other-device',
      reason: obstacle,
    })
    t.equal(nextBallotStep(undrawn, nowMs), undefined)
  },
)

t.test(
  'reschedules a ballot that was due while the program was not running, but not for ever',
  async (t) => {
    const latest = (length: number) => new Uint8Array(length).fill(255)
    const minuteMs = 60_000
    const vote: VoteRow = { choice: 1, leavesAtMs: nowMs - hourMs, receipts: [] }
    const waits = (one: VoteRow, atMs: number) => {
      const later = postponeOverdueVote(facts(4, { vote: one }), atMs, latest)
      return later && { later, minutes: Math.round((later.leavesAtMs - atMs) / minuteMs) }
    }
    const first = waits(vote, nowMs)
    matches(t, first, { minutes: 30, later: { choice: 1, missed: 1 } })
    if (first === undefined) return
    t.equal(waits(first.later, nowMs), undefined, 'its time is to come')
    const next = { ...first.later, leavesAtMs: nowMs }
    matches(t, waits(next, nowMs + hourMs), { minutes: 8, later: { missed: 2 } })
    matches(t, waits({ ...next, missed: 9 }, nowMs + hourMs), { minutes: 0 })
    matches(t, waits(vote, endsAtMs - hourMs), { minutes: 1 }, 'where there is little time left')
    t.equal(waits(vote, endsAtMs), undefined)
    t.equal(
      waits({ ...vote, isNow: true }, nowMs),
      undefined,
      'its voter wanted it to leave at once',
    )
    const left = { ...vote, isNow: true, ballot: none }
    matches(
      t,
      waits(left, nowMs),
      { minutes: 30 },
      'members that have seen it wait for another time',
    )
    const receipts = [0, 1, 2].map((member) => ({ member, signature: none }))
    matches(
      t,
      waits({ ...left, receipts }, nowMs),
      { minutes: 180 },
      'and those that it can do without',
    )
  },
)

t.test('resends a ballot only a few times to a member that never signs a receipt', async (t) => {
  const receipts = [0, 1, 2].map((member) => ({ member, signature: none }))
  const vote = { choice: 1, leavesAtMs: nowMs, ballot: none, receipts }
  matches(t, nextBallotStep(facts(3, { vote }), nowMs), { kind: 'cast', isNeeded: false })
  matches(t, nextBallotStep(facts(3, { vote: { ...vote, further: 2 } }), nowMs), { kind: 'cast' })
  t.equal(nextBallotStep(facts(3, { vote: { ...vote, further: 3 } }), nowMs), undefined)
  const needed = { ...vote, receipts: receipts.slice(1), further: 3 }
  matches(t, nextBallotStep(facts(3, { vote: needed }), nowMs), { kind: 'cast', isNeeded: true })
})
