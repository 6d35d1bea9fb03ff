/** The promises against old keys hold in worlds with fixed seeds, and each planted fault is caught. */
import t from 'tap'
import { loadPatchedPlayers } from '../../tools/simulator/faults/load-players.js'
import { faultsWithOldKeys, runOldKeySeeds } from '../../tools/simulator/old-keys/play-old-keys.js'

const patched = await loadPatchedPlayers()

/** `npm run simulate:mutants` finds new seeds when the scenarios or the driver have changed. */
const detections: Record<
  (typeof faultsWithOldKeys)[number],
  readonly [seed: number, promise: string]
> = {
  'skips-succession': [1, 'succession'],
  'trusts-old-certificates': [1, 'no-forgery'],
  'trusts-one-close': [171, 'no-forgery'],
  'trusts-checkpoint-ranges': [35, 'no-forgery'],
  'handover-never-ends': [2, 'no-forgery'],
  'handover-without-quorum': [7, 'no-forgery'],
  'handover-with-strangers': [1, 'no-forgery'],
  'reopens-sealed-epochs': [19, 'no-forgery'],
  'seals-with-missing-names': [68, 'complete'],
  'hides-seal-after-restart': [9, 'no-forgery'],
  'discards-early': [3, 'complete'],
  'keeps-forgeries': [1, 'converge'],
  'keeps-old-locks': [1, 'converge'],
  'old-orders-after-checkpoint': [24, 'no-forgery'],
  'keeps-forged-orders': [3, 'converge'],
  'seals-without-orders': [130, 'converge'],
}

t.test('the promises hold in 25 worlds', async (t) => {
  t.strictSame(runOldKeySeeds(1, 25).failures, [])
})

t.test('each planted fault breaks its promise, in a world that passes without it', async (t) => {
  for (const planted of faultsWithOldKeys) {
    const [seed, promise] = detections[planted]
    t.equal(patched.findOldKeyFault(planted, seed, 1)?.broken?.promise, promise, planted)
  }
})
