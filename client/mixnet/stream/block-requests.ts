/**
 * Limits how many reply blocks the receivers of one lane may request. A hostile node could otherwise use up our data and keep the
 * SDK's thread busy, and watch which other tags slow down. A request is judged before the SDK sees it.
 */
import { ctr } from '@noble/ciphers/aes.js'
import { blocksPerRequestMax } from '../settings.js'

const credit = { first: 200, max: 600, perMessage: 30, perSecond: 0.5 }
/** See docs/protocol/nym.md, "What a data packet carries". */
const hashBytes = 32
const addressBytes = 96

export class BlockRequests {
  #credit = credit.first
  #creditAtMs = performance.now()

  /** The lane has sent a message, whose answer may need more blocks. */
  noteMessage(): void {
    this.#add(credit.perMessage)
  }

  /** Whether the SDK may see this reply. A receiver repeats a request that stays unanswered. */
  admit(plaintext: Uint8Array, replyKey: Uint8Array): boolean {
    const blocks = Math.min(blocksPerRequestMax, requestedBlocks(plaintext, replyKey))
    const nowMs = performance.now()
    this.#add(((nowMs - this.#creditAtMs) / 1_000) * credit.perSecond)
    this.#creditAtMs = nowMs
    if (blocks > this.#credit) return false
    this.#credit -= blocks
    return true
  }

  #add(blocks: number): void {
    this.#credit = Math.min(credit.max, this.#credit + blocks)
  }
}

/** Returns 0 for a reply that is no request. */
function requestedBlocks(plaintext: Uint8Array, replyKey: Uint8Array): number {
  const fragment = ctr(replyKey, new Uint8Array(16)).decrypt(
    plaintext.subarray(hashBytes, hashBytes + 128),
  )
  const [number, link] = fragment.subarray(5)
  // A first fragment with a link continues an earlier set, and begins no message.
  const beginsMessage = number === 1 && link === 0
  if (!beginsMessage || fragment[7] !== 2 || fragment[8] !== 1 || fragment.length < 128) return 0
  return Math.max(1, new DataView(fragment.buffer, fragment.byteOffset).getUint32(9 + addressBytes))
}
