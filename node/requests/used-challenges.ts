/**
 * Remembers the newest challenge used by each device of a name, so that no login or logout is replayed or accepted out
 * of order. See docs/protocol/requests.md, "Sessions".
 */

import { bytesToMapKey } from '../../client/platform/native/byte-key.js'
import { RefusedError } from '../../proto/errors.js'
import { usedChallengeGenerationMax } from './limits.js'

export interface UsedChallenges {
  readonly size: number
  /**
   * Checks that a challenge is newer than the last one that this device has used.
   * @throws RefusedError `bad-challenge`
   */
  assertNewer(name: string, device: Uint8Array, stamp: number): void
  take(name: string, device: Uint8Array, stamp: number, nowMs: number): void
}

/**
 * Creates the record of used challenges.
 * @param validMs The age at which a challenge is refused anyway, so that its entry can be forgotten.
 */
export function createUsedChallenges(validMs: number): UsedChallenges {
  let young = new Map<string, number>()
  let old = new Map<string, number>()
  let youngSinceMs = 0
  /** The highest stamp that was evicted early. Challenges up to it may have been used, so they are refused. */
  let forgottenUpTo = -1

  const keyOf = (name: string, device: Uint8Array) => bytesToMapKey(device) + name

  function rotateIfNeeded(nowMs: number): void {
    const aged = nowMs - youngSinceMs >= validMs
    if (!aged && young.size < usedChallengeGenerationMax) return
    if (!aged) for (const stamp of old.values()) forgottenUpTo = Math.max(forgottenUpTo, stamp)
    old = young
    young = new Map()
    youngSinceMs = nowMs
  }

  return {
    get size() {
      return young.size + old.size
    },
    assertNewer(name, device, stamp) {
      const key = keyOf(name, device)
      const last = Math.max(young.get(key) ?? -1, old.get(key) ?? -1, forgottenUpTo)
      if (stamp > last) return
      throw new RefusedError(
        'bad-challenge',
        'A challenge as new as this one has been taken for this device. Ask for a new one.',
      )
    },
    take(name, device, stamp, nowMs) {
      rotateIfNeeded(nowMs)
      young.set(keyOf(name, device), stamp)
    },
  }
}
