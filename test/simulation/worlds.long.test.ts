/**
 * The promises hold in worlds of every size. The seeds are fixed, so the expectations are exact. `npm run simulate` tries
 * fresh seeds. A failure prints the command that replays it.
 */
import t, { type Test } from 'tap'
import '../../node/keys/sha256.js'
import { makeScenario, type ScenarioOptions } from '../../tools/simulator/make-scenario.js'
import { runSeeds } from '../../tools/simulator/run-seeds.js'
import {
  failsWithinFaultAssumption,
  simulateSeed,
  type WorldVerdict,
} from '../../tools/simulator/verdict.js'
import { playScenario } from '../../tools/simulator/world.js'

const from = 1_000

function verdicts(from: number, seeds: number, wish: ScenarioOptions): WorldVerdict[] {
  return Array.from({ length: seeds }, (_, i) => simulateSeed(from + i, wish))
}

function expectKept(
  t: Test,
  all: readonly WorldVerdict[],
  { members, family }: ScenarioOptions,
): void {
  const wish = `${members ? ` --members ${members}` : ''}${family ? ` --family ${family}` : ''}`
  const failures = all.filter(failsWithinFaultAssumption).map(({ seed, broken }) => {
    const replay = `npm run simulate -- --seeds 1 --from ${seed}${wish} --trace`
    return `${broken?.promise}: ${broken?.sentence} ${replay}`
  })
  t.strictSame(failures, [])
  // This also holds with names by invitation, where the rounds count from the last time that a liar used a voucher
  // number twice for the name.
  const afterHealing = Math.max(0, ...all.map((one) => (one.outside ? 0 : one.roundsAfterHealing)))
  t.ok(afterHealing <= 5, `at most 5 rounds after healing: ${afterHealing}`)
}

t.test('the promises hold in 1,000 worlds', async (t) => {
  const worlds = { 1: 50, 3: 275, 4: 325, 5: 150, 7: 150, 10: 50 }
  for (const [size, seeds] of Object.entries(worlds)) {
    const wish = { members: Number(size) }
    const all = verdicts(from, seeds, wish)
    expectKept(t, all, wish)
  }
})

t.test(
  'the promises hold in the worlds that once failed in a run of a million seeds',
  async (t) => {
    const worlds = {
      1003809: 'a voucher number is used twice',
      1358004: 'a liar spoils voucher after voucher',
      1464866: 'a member precommits and skips two rounds in one turn',
      1564899: 'ten members need more than 100,000 events',
    }
    for (const [seed, what] of Object.entries(worlds)) {
      t.equal(simulateSeed(Number(seed), {}).broken, undefined, what)
    }
  },
)

t.test(
  'with three rivals and two liars among seven members, calm worlds decide within 3 rounds',
  async (t) => {
    const wish = { members: 7, family: 'calm-contest' } as const
    const all = verdicts(from, 150, wish)
    expectKept(t, all, wish)
    t.equal(Math.max(...all.flatMap(({ rounds }) => rounds)), 2, 'rounds 0 to 2')
    const uncontested = all.filter((one) => one.contested === 0).map(({ seed }) => seed)
    t.strictSame(uncontested, [1_089], 'only in the world where no rival has an invitation')
  },
)

t.test('the same seed gives the same trace, on any thread', async (t) => {
  const traceOf = (seed: number) => {
    const lines: string[] = []
    playScenario(makeScenario(seed), { trace: (line) => lines.push(line) })
    return lines
  }
  for (const seed of [1, 2, 3, 4, 5]) t.strictSame(traceOf(seed), traceOf(seed))
  t.ok(JSON.stringify(traceOf(1)) !== JSON.stringify(traceOf(2)))
  const ofThreads: WorldVerdict[] = []
  const onVerdicts = (some: readonly WorldVerdict[]) => ofThreads.push(...some) > 0
  await runSeeds({ from: 1, seeds: 40, wish: {}, threads: 2, onVerdicts })
  t.strictSame(
    ofThreads.sort((a, b) => a.seed - b.seed),
    verdicts(1, 40, {}),
  )
})

t.test('worlds outside the fault assumption are counted separately, not as failures', async (t) => {
  const all = verdicts(1, 60, { family: 'outside' })
  const outside = all.filter((one) => one.outside !== undefined)
  t.equal(outside.length, 56)
  t.match(outside[0]?.outside, /members of epoch \d+ are faulty/)
  t.notOk(outside.some(failsWithinFaultAssumption), 'what breaks there is no failure')
})
