/** Whose ballot is whose: an observer who finds nothing must have been able to find something. */
import t from 'tap'
import { Reader } from '../../tools/observe/facts.js'
import { tooManyVotes, voteFindings } from '../../tools/observe/votes.js'
import { matches } from '../support/matches.js'

const people = Array.from({ length: 20 }, (_, i) => ({ name: `person-${i}`, choice: i % 10 }))
const truth = new Map(people.map(({ name, choice }) => [name, choice]))

/** @param castsAt by person; everybody draws a minute after the one before */
function seen(castsAt: (i: number) => number): Reader[] {
  const readers = Array.from({ length: 4 }, () => new Reader())
  for (const reader of readers) {
    for (const [i, { name, choice }] of people.entries()) {
      reader.draws.push({ atMs: i * 60_000, name })
      reader.ballots.set(`${i}`, { atMs: castsAt(i), choice })
    }
  }
  return readers
}

t.test('ballots that follow their drawing are known', async (t) => {
  const found = voteFindings({ truth, nodes: seen((i) => i * 60_000 + 1_000) })
  matches(t, found, { named: 0, plays: [{ three: { right: 20, chance: 2 } }, {}] })
  t.equal(tooManyVotes(found).length, 2)
})

t.test('ballots in another order are not', async (t) => {
  const hourMs = 3_600_000
  const found = voteFindings({ truth, nodes: seen((i) => hourMs + ((i * 7 + 3) % 20) * 60_000) })
  t.strictSame(tooManyVotes(found), [])
})

t.test('a ballot by a Nym client that has a name is its', async (t) => {
  const nodes = seen(() => 0)
  const [first] = nodes
  first?.facts.push({ marks: ['tag 1'], own: 'ann' }, { marks: ['tag 1'], asked: ['ballot-1'] })
  t.equal(voteFindings({ truth, nodes }).named, 1)
})
