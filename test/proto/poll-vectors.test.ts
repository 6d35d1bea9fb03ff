/** Tests that the vectors of polls and passes match the current output and verify. */
import { readFileSync } from 'node:fs'
import t from 'tap'
import { countResultFiles } from '../../client/core/polls/count-result.js'
import { verifyPass } from '../../client/library/polls/verify-pass.js'
import { repositoryFile } from '../support/vectors.js'
import { makePollVectors } from './poll-vectors.js'

const kept: ReturnType<typeof makePollVectors> = JSON.parse(
  readFileSync(repositoryFile('test/vectors/polls.json'), 'utf8'),
)

t.test('links, results, services and passes match the test vectors', async (t) => {
  t.strictSame(makePollVectors(), kept)
})

t.test('the result in the vectors is counted, and the pass is valid on its day', async (t) => {
  t.strictSame((await countResultFiles([JSON.stringify(kept.result)])).count.votes, kept.votes)
  const nowMs = (kept.passDay + 0.5) * 86_400_000
  t.match(await verifyPass(JSON.stringify(kept.service), kept.pass, { nowMs }), /^2026-12-13-/)
})
