/** Tests the limit on stored polls, and which polls are evicted when it is reached. */
import t from 'tap'
import { OpenedPolls } from '../../client/library/polls/opened-polls.js'
import type { PollFile } from '../../proto/polls/poll-file.js'
import { labelBytes, testFederation } from '../support/federation.js'
import { testPoll } from '../support/polls.js'

const four = testFederation(4)
const { file } = testPoll(four)
const dayMs = 86_400_000

t.test('evicts the oldest poll at the limit, but never a running one with a vote', async (t) => {
  let nowMs = file.head.firstDay * dayMs
  const polls = await OpenedPolls.load({
    rows: {
      polls: async () => [],
      passes: async () => [],
      draft: async () => undefined,
      commit: async () => {},
    },
    federationId: four.federationId,
    chain: () => four.chain,
    timeMs: () => nowMs,
    tell: () => {},
  })
  const other = (i: number): PollFile => ({ ...file, hash: labelBytes(`poll ${i}`, 32) })
  await polls.add(other(0))
  const [first = ''] = polls.keys
  // The user has chosen, but no ticket has been obtained from the members yet.
  await polls.updateRow(first, { vote: { choice: 1, leavesAtMs: nowMs, receipts: [] } })
  for (let i = 1; i < 500; i++) await polls.add(other(i))
  const [, second = ''] = polls.keys
  await polls.add(other(500))
  t.equal(polls.keys.length, 500)
  t.ok(polls.has(first))
  t.notOk(polls.has(second))
  const vote = { choice: 1, leavesAtMs: nowMs, receipts: [] }
  for (const key of polls.keys) await polls.updateRow(key, { vote })
  await t.rejects(polls.add(other(501)), {
    code: 'refused',
    message: /already taking part in 500 polls/,
  })
  nowMs += 8 * dayMs
  await polls.add(other(501))
  t.equal(polls.keys.length, 500)
})
