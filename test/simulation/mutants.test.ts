/**
 * Each planted fault is caught, and the same world passes without it. `npm run simulate:mutants` finds new
 * seeds when the scenarios or the driver have changed.
 */
import t from 'tap'
import { applyPatches } from '../../tools/simulator/faults/apply-patches.js'
import { type PlantedFault, plantedFaults } from '../../tools/simulator/faults/fault-names.js'
import { loadPatchedPlayers } from '../../tools/simulator/faults/load-players.js'
import { makeScenario } from '../../tools/simulator/make-scenario.js'
import {
  breaksProtocolPromise,
  failsWithinFaultAssumption,
  simulateSeed,
} from '../../tools/simulator/verdict.js'

const patched = await loadPatchedPlayers()

const seedOf: Record<PlantedFault, number> = {
  'vote-before-durable': 121,
  'quorum-too-small': 1,
  'no-lock-rule': 53,
  'round-zero-ignores-lock': 227,
  'late-quorum-precommits': 12,
  'epochs-added-up': 9,
  'votes-after-close': 31,
  'settles-with-too-few': 227,
  'closes-without-locks': 7,
  'closes-with-late-locks': 556,
  'keeps-closed-key': 7,
  'unsettled-absence': 13,
  'anyone-claims-back': 19,
  'resends-own-latest-only': 16,
  'nobody-asks-for-vouchers': 50,
  'number-gives-two-names': 163,
  'vouchers-are-counted': 2,
  'number-stays-good': 3199,
  'vouchers-never-expire': 50,
  'former-members-vouch': 50,
  'unchecked-prevotes': 29,
  'prevotes-unapproved-manifests': 20,
}

for (const planted of plantedFaults) {
  t.test(planted, async (t) => {
    const seed = seedOf[planted]
    const caught = patched.simulateSeed(seed, {}, planted)
    t.ok(breaksProtocolPromise(caught), `seed ${seed} notices: ${caught.broken?.sentence}`)
    t.notOk(failsWithinFaultAssumption(simulateSeed(seed, {})), `seed ${seed} passes without it`)
  })
}

t.test('shrinks a failing world to the events that cause the failure', async (t) => {
  const planted = 'closes-without-locks'
  const whole = makeScenario(seedOf[planted])
  const { broken } = patched.playScenario(whole, { planted })
  if (broken === undefined) throw new Error('This world fails')
  const small = patched.shrinkFailingScenario(whole, broken.promise, planted)
  t.equal(patched.playScenario(small, { planted }).broken?.promise, broken.promise)
  t.ok(small.acts.length + small.owners.length <= whole.acts.length + whole.owners.length)
  t.ok(small.changes.length > 0, 'without a change nobody closes')
})

t.test('the patched copy behaves like the product while no fault is planted', async (t) => {
  for (const seed of [7, 50, 227])
    t.strictSame(patched.simulateSeed(seed, {}), simulateSeed(seed, {}))
})

t.test('a patch that fits nowhere, or in two places, is refused', async (t) => {
  const patches = [{ faults: ['lazy'], before: 'check()', insert: 'return' }]
  t.throws(() => applyPatches('verify()', patches), /lazy finds "check\(\)" 0 times/)
  t.throws(() => applyPatches('check(); check()', patches), /2 times/)
})
