/**
 * Stateless challenges. A challenge consists of a timestamp, random bytes, and an HMAC over these, the sender tag and
 * the purpose. The HMAC's key lives only in this process, and the HMAC is recomputed when a challenge comes back. See
 * docs/protocol/requests.md, "Challenges".
 */
import { createHmac, randomBytes, timingSafeEqual } from 'node:crypto'
import type { SenderTag } from '../../client/mixnet/transport.js'
import { RefusedError } from '../../proto/errors.js'
import type { Purpose } from '../../proto/requests/requests.js'

const stampBytes = 8
const randomPartBytes = 8
const macBytes = 16
/** The length of a challenge: timestamp, random bytes and MAC. */
export const challengeBytes = stampBytes + randomPartBytes + macBytes

export interface ChallengeIssuer {
  readonly validMs: number
  /** Issues a challenge of 32 bytes that is valid for one sender tag and one purpose. */
  issue(senderTag: SenderTag, purpose: Purpose, nowMs: number): Uint8Array
  /**
   * Verifies a challenge that has come back.
   * @returns Its stamp, a number that rises with each issued challenge.
   * @throws RefusedError `bad-challenge` if it is forged, from before a restart, for another sender or purpose, or
   *   expired
   */
  open(challenge: Uint8Array, senderTag: SenderTag, purpose: Purpose, nowMs: number): number
}

/** The resolution of stamps. It is finer than a millisecond, so that each challenge gets its own, in order. */
const stampsPerMs = 1_000

export function createChallengeIssuer(validMs: number): ChallengeIssuer {
  const key = randomBytes(32)
  let last = 0

  function macOf(head: Uint8Array, senderTag: SenderTag, purpose: Purpose): Buffer {
    // The input is unambiguous: the head has a fixed length, and no purpose contains the zero byte that follows it.
    const mac = createHmac('sha256', key).update(head).update(`${purpose}\0${senderTag}`)
    return mac.digest().subarray(0, macBytes)
  }

  return {
    validMs,
    issue(senderTag, purpose, nowMs) {
      last = Math.max(last + 1, nowMs * stampsPerMs)
      const challenge = new Uint8Array(challengeBytes)
      new DataView(challenge.buffer).setBigUint64(0, BigInt(last))
      challenge.set(randomBytes(randomPartBytes), stampBytes)
      const head = challenge.subarray(0, stampBytes + randomPartBytes)
      challenge.set(macOf(head, senderTag, purpose), head.length)
      return challenge
    },
    open(challenge, senderTag, purpose, nowMs) {
      const head = challenge.subarray(0, stampBytes + randomPartBytes)
      const mac = challenge.subarray(head.length)
      if (mac.length !== macBytes || !timingSafeEqual(mac, macOf(head, senderTag, purpose))) {
        throw badChallengeError('This challenge is unknown.')
      }
      const view = new DataView(challenge.buffer, challenge.byteOffset)
      const stamp = Number(view.getBigUint64(0))
      if (nowMs - stamp / stampsPerMs > validMs)
        throw badChallengeError('The challenge has expired.')
      return stamp
    },
  }
}

function badChallengeError(reason: string): RefusedError {
  return new RefusedError('bad-challenge', `${reason} Ask for a new one.`)
}
