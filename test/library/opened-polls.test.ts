/** How many polls a home keeps, and which of them make room. */
import t from 'tap'
import { OpenedPolls } from '../../client/library/polls/opened-polls.js'
import type { PollFile } from '../../proto/polls/poll-file.js'
import { labelBytes, testFederation } from '../support/federation.js'
import { testPoll } from '../support/polls.js'

const four = testFederation(4)
const { file } = testPoll(four)
const dayMs = 86_400_000

t.test('one too many makes room, but none with a choice', async (t) => {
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
  // Members could not be asked for a ballot yet.
  await polls.change(first, { vote: { choice: 1, leavesAtMs: nowMs, receipts: [] } })
  for (let i = 1; i < 500; i++) await polls.add(other(i))
  const [, second = ''] = polls.keys
  await polls.add(other(500))
  t.equal(polls.keys.length, 500)
  t.ok(polls.has(first))
  t.notOk(polls.has(second))
  const vote = { choice: 1, leavesAtMs: nowMs, receipts: [] }
  for (const key of polls.keys) await polls.change(key, { vote })
  await t.rejects(polls.add(other(501)), {
    code: 'refused',
    message: /already taking part in 500 polls/,
  })
  nowMs += 8 * dayMs
  await polls.add(other(501))
  t.equal(polls.keys.length, 500)
})
