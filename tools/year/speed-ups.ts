/** Removes work that slows the simulation down and tests nothing about messages. */
import { p256 } from '@noble/curves/nist.js'
import { hpkeCipherSuite } from '../../client/core/hpke-suite.js'
import { portableCipher } from '../../client/store/portable-sealing.js'
import { speedUpClientCrypto } from './fast-crypto.js'
import { cacheSignatureChecks } from './known-signatures.js'

/**
 * The shortest period of `setInterval`. Each node checks its presence twice a second and signs a new one every five
 * seconds, while its peers need one only every minute. Messengers do not use `setInterval`.
 */
const intervalMsMin = 20_000

/** Call this after `installSimulatedTime`, and before any node starts. */
export function installSpeedUps(): void {
  cacheSignatureChecks()
  speedUpClientCrypto({ p256, hpkeCipherSuite, portableCipher })
  const { setInterval: repeat } = globalThis
  Object.assign(globalThis, {
    setInterval: (run: () => void, ms: number): unknown => repeat(run, Math.max(ms, intervalMsMin)),
  })
}
