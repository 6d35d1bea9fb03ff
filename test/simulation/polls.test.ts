/** The promises of polls hold in worlds with fixed seeds, and each planted fault is caught. */
import t from 'tap'
import { runPollScenario } from '../../tools/simulator/polls/play-poll.js'
import { type PollFault, pollFaults } from '../../tools/simulator/polls/poll-faults.js'
import { makePollScenario } from '../../tools/simulator/polls/poll-scenario.js'
import { runPolls, shrinkFailingPollScenario } from '../../tools/simulator/polls/run-polls.js'

const seedOf: Record<PollFault, number> = {
  'notes-two-tickets': 13,
  'notes-are-forgotten': 105,
  'noted-by-too-few': 63,
  'signs-what-few-noted': 74,
  'liars-make-tickets': 10,
  'ticket-needs-no-key': 3,
  'takes-late-ballots': 1,
  'ballots-are-forgotten': 28,
  'one-holder-is-enough': 14,
  'quorum-has-to-hold': 16,
  'key-votes-twice': 4,
  'last-list-counts': 11,
}

t.test('the promises hold in 1,000 polls', async (t) => {
  const failures = runPolls(1_000, 1_000, {}).failures.map(({ scenario, broken }) => {
    const replay = `npm run simulate -- --family polls --seeds 1 --from ${scenario.seed} --trace`
    return `${broken?.promise}: ${broken?.sentence} ${replay}`
  })
  t.strictSame(failures, [])
})

for (const planted of pollFaults) {
  t.test(planted, async (t) => {
    const scenario = makePollScenario(seedOf[planted])
    const caught = runPollScenario(scenario, { planted })
    t.ok(caught.broken, `seed ${scenario.seed} notices: ${caught.broken?.sentence}`)
    t.notOk(runPollScenario(scenario).broken, `seed ${scenario.seed} passes without it`)
    const small = shrinkFailingPollScenario(caught, planted)
    t.equal(
      runPollScenario(small, { planted }).broken?.promise,
      caught.broken?.promise,
      'also shrunk',
    )
  })
}

t.test('the same seed gives the same poll trace', async (t) => {
  const traceOf = (seed: number) => {
    const lines: string[] = []
    runPollScenario(makePollScenario(seed), { trace: (line) => lines.push(line) })
    return lines
  }
  for (const seed of [1, 2, 3, 4, 5]) t.strictSame(traceOf(seed), traceOf(seed))
  t.ok(JSON.stringify(traceOf(1)) !== JSON.stringify(traceOf(2)))
})
