/** The promises of a recovery hold in worlds with fixed seeds, and each planted fault is caught. */
import t from 'tap'
import { type RecoveryFault, recoveryFaults } from '../../tools/simulator/faults/fault-names.js'
import { loadPatchedPlayers } from '../../tools/simulator/faults/load-players.js'
import { failsWithinFaultAssumption, simulateSeed } from '../../tools/simulator/verdict.js'
import { matches } from '../support/matches.js'

const patched = await loadPatchedPlayers()

const family = { family: 'recovery' } as const

const caughtBy: Record<RecoveryFault, readonly [seed: number, sentence: RegExp]> = {
  'recovery-drops-locks': [1, /the recovery lacks it/],
  'recovery-takes-lowest-lock': [886, /round 0\/1, but the recovery lacks it/],
  'recovery-skips-coverage': [2, /the recovery lacks it/],
  'recovery-keeps-voting': [2, /the recovery lacks it/],
  'recovery-counts-node-keys': [1, /thief of backups/],
  'recovery-keeps-old-epochs': [12, /proof of epoch 0 is valid/],
  'recovery-reuses-keys': [18, /proof of epoch 1 is valid/],
}

t.test('the promises hold in 30 disasters', async (t) => {
  const verdicts = Array.from({ length: 30 }, (_, i) => simulateSeed(1_000 + i, family))
  t.strictSame(verdicts.filter(failsWithinFaultAssumption), [])
  const recovered = verdicts.filter(({ faults }) =>
    faults.some(([kind]) => kind === 'recovery above the threshold'),
  )
  t.ok(recovered.length >= 15, `${recovered.length} worlds recover above the threshold`)
})

for (const planted of recoveryFaults) {
  t.test(planted, async (t) => {
    const [seed, sentence] = caughtBy[planted]
    const caught = patched.simulateSeed(seed, family, planted)
    matches(t, caught.broken, { sentence })
    t.equal(caught.outside, undefined)
    t.equal(simulateSeed(seed, family).broken, undefined, `seed ${seed} passes without it`)
  })
}
