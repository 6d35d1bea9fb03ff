/** The simulated clock for tests without a network. It stands still while cryptographic operations are pending. */
import { createSimulatedClock, type SimulatedClock } from '../../../tools/clock/simulated-clock.js'
import { countPendingCrypto, untilCryptoIsDone } from '../../../tools/test-runner/pending-crypto.js'

export type VirtualClock = SimulatedClock

export function virtualClock(startMs = 1_800_000_000_000): VirtualClock {
  return createSimulatedClock({ startMs, elapsedMs: startMs, waitMsMax: 86_400_000, settle })
}

async function settle(): Promise<void> {
  for (let quiet = 0; quiet < 3;) {
    await new Promise((resolve) => setImmediate(resolve))
    quiet = countPendingCrypto() === 0 ? quiet + 1 : 0
    if (quiet === 0) await untilCryptoIsDone()
  }
}
