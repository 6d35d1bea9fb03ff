/** Tests linking ballots to voters. An observer that finds nothing is only convincing if it can find real links. */
import t from 'tap'
import { ObservationCollector } from '../../tools/observe/observations.js'
import { evaluateVoteAttacks, voteAttacksOverLimit } from '../../tools/observe/vote-attacks.js'
import { matches } from '../support/matches.js'

const people = Array.from({ length: 20 }, (_, i) => ({ name: `person-${i}`, choice: i % 10 }))
const truth = new Map(people.map(({ name, choice }) => [name, choice]))

/**
 * Returns what four nodes observe when each voter obtains a ticket a minute after the previous one.
 * @param castsAt Returns the time at which the voter with this index casts a ballot.
 */
function seen(castsAt: (i: number) => number): ObservationCollector[] {
  const readers = Array.from({ length: 4 }, () => new ObservationCollector())
  for (const reader of readers) {
    for (const [i, { name, choice }] of people.entries()) {
      reader.draws.push({ atMs: i * 60_000, name })
      reader.ballots.set(`${i}`, { atMs: castsAt(i), choice })
    }
  }
  return readers
}

t.test(
  'ballots cast right after their tickets were obtained are linked to their voters',
  async (t) => {
    const found = evaluateVoteAttacks({ truth, nodes: seen((i) => i * 60_000 + 1_000) })
    matches(t, found, { named: 0, plays: [{ three: { right: 20, chance: 2 } }, {}] })
    t.equal(voteAttacksOverLimit(found).length, 2)
  },
)

t.test('ballots cast in another order are not linked', async (t) => {
  const hourMs = 3_600_000
  const found = evaluateVoteAttacks({
    truth,
    nodes: seen((i) => hourMs + ((i * 7 + 3) % 20) * 60_000),
  })
  t.strictSame(voteAttacksOverLimit(found), [])
})

t.test('a ballot from a Nym client with a known name is linked to that name', async (t) => {
  const nodes = seen(() => 0)
  const [first] = nodes
  first?.facts.push({ marks: ['tag 1'], own: 'ann' }, { marks: ['tag 1'], asked: ['ballot-1'] })
  t.equal(evaluateVoteAttacks({ truth, nodes }).named, 1)
})
