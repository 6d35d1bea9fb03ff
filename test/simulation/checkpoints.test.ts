/** The promises of checkpoints hold in worlds with fixed seeds, and each planted fault is caught. */
import t from 'tap'
import {
  type CheckpointFault,
  checkpointFaults,
} from '../../tools/simulator/checkpoints/checkpoint-faults.js'
import {
  activeMs,
  type CheckpointScenario,
  makeCheckpointScenario,
} from '../../tools/simulator/checkpoints/checkpoint-scenario.js'
import {
  playCheckpoints,
  runCheckpointSeeds,
} from '../../tools/simulator/checkpoints/play-checkpoints.js'
import { loadPatchedPlayers } from '../../tools/simulator/faults/load-players.js'

const patched = await loadPatchedPlayers()

/** `npm run simulate:mutants` finds new seeds when the scenarios or the driver have changed. */
const seedOf: Record<CheckpointFault, number> = {
  'ignores-locks': 2,
  'redates-on-relock': 4,
  'redates-on-restart': 9,
  'redates-on-settling': 26,
  'signs-early': 39,
  'signs-closed': 103,
  'signs-unsettled': 69,
  'skips-adjacency': 50,
  'signs-invented-slots': 11,
  'trusts-node-clock': 5,
  'trusts-node-version': 5,
  'keeps-future-checkpoint': 15,
  'one-proposer': 15,
  'sends-to-older-members': 1,
}

t.test('the promises hold in 100 worlds', async (t) => {
  t.strictSame(runCheckpointSeeds(1, 100).failures, [])
})

t.test('each planted fault breaks its promise in a world that passes without it', async (t) => {
  for (const planted of checkpointFaults)
    t.ok(patched.findCheckpointFault(planted, seedOf[planted], 1), planted)
})

t.test('a member that proposes without a pause completes few checkpoints', async (t) => {
  const quiet: CheckpointScenario = {
    ...makeCheckpointScenario(1, 7),
    liars: [5, 6],
    liarsSign: true,
    rangeAnswers: 'true',
    proposals: [],
    lossRate: 0,
    clocks: Array.from({ length: 8 }, () => ({ offsetMs: 0, correctedAtMs: 0 })),
    changes: [],
    crashes: [],
    cuts: [],
    older: undefined,
    epochChange: undefined,
    orderAtMs: undefined,
  }
  // Without a certificate to omit, these proposals are valid.
  const proposals = Array.from(
    { length: activeMs / 100 },
    (_, i) => ({ atMs: i * 100, lie: 'omit' }) as const,
  )
  const { broken, checkpoints } = playCheckpoints({ ...quiet, proposals })
  t.equal(broken, undefined)
  // Seven members wait 10.5 seconds between two proposals of one member, so each liar gets at most four.
  t.ok(checkpoints <= 2 * 4 + playCheckpoints(quiet).checkpoints, `${checkpoints} checkpoints`)
})
