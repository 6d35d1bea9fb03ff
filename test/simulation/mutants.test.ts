/**
 * Each planted fault is caught, and the same world passes without it. `npm run simulate:mutants` finds new
 * seeds when the scenarios or the driver have changed.
 */
import t from 'tap'
import { type PlantedFault, plantedFaults } from '../../cluster/rules/planted-faults.js'
import { makeScenario } from '../../tools/simulator/make-scenario.js'
import { shrinkFailingScenario } from '../../tools/simulator/shrink.js'
import {
  breaksProtocolPromise,
  failsWithinFaultAssumption,
  simulateSeed,
} from '../../tools/simulator/verdict.js'
import { playScenario } from '../../tools/simulator/world.js'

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
    const caught = simulateSeed(seed, {}, planted)
    t.ok(breaksProtocolPromise(caught), `seed ${seed} notices: ${caught.broken?.sentence}`)
    t.notOk(failsWithinFaultAssumption(simulateSeed(seed, {})), `seed ${seed} passes without it`)
  })
}

t.test('shrinks a failing world to the events that cause the failure', async (t) => {
  const planted = 'closes-without-locks'
  const whole = makeScenario(seedOf[planted])
  const { broken } = playScenario(whole, { planted })
  if (broken === undefined) throw new Error('This world fails')
  const small = shrinkFailingScenario(whole, broken.promise, planted)
  t.equal(playScenario(small, { planted }).broken?.promise, broken.promise)
  t.ok(small.acts.length + small.owners.length <= whole.acts.length + whole.owners.length)
  t.ok(small.changes.length > 0, 'without a change nobody closes')
})
