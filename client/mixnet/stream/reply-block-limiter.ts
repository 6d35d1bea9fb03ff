/**
 * Limits how many reply blocks the receivers of one lane may request. A hostile node could otherwise use up our data,
 * or keep the SDK's thread busy and watch which other sender tags slow down. Each request is checked before the SDK
 * sees it.
 */
import { ctr } from '@noble/ciphers/aes.js'
import { blocksPerRequestMax } from '../settings.js'

const credit = { first: 200, max: 600, perMessage: 30, perSecond: 0.5 }
/** The sizes of the fields in a reply. See docs/protocol/nym.md, "What a data packet carries". */
const hashBytes = 32
const addressBytes = 96

export class ReplyBlockLimiter {
  #credit = credit.first
  #creditAtMs = performance.now()

  /** Adds credit for a message that the lane has sent, since its response may need more blocks. */
  addCreditForSentMessage(): void {
    this.#addCredit(credit.perMessage)
  }

  /**
   * Whether the SDK may see this reply. A request for more blocks than the credit allows is dropped; the receiver
   * repeats it later.
   */
  admitReplyWithinCredit(plaintext: Uint8Array, replyKey: Uint8Array): boolean {
    const blocks = Math.min(blocksPerRequestMax, requestedReplyBlockCount(plaintext, replyKey))
    const nowMs = performance.now()
    this.#addCredit(((nowMs - this.#creditAtMs) / 1_000) * credit.perSecond)
    this.#creditAtMs = nowMs
    if (blocks > this.#credit) return false
    this.#credit -= blocks
    return true
  }

  #addCredit(blocks: number): void {
    this.#credit = Math.min(credit.max, this.#credit + blocks)
  }
}

/** Returns the number of reply blocks that a reply asks for, or 0 if it is not such a request. */
function requestedReplyBlockCount(plaintext: Uint8Array, replyKey: Uint8Array): number {
  const fragment = ctr(replyKey, new Uint8Array(16)).decrypt(
    plaintext.subarray(hashBytes, hashBytes + 128),
  )
  const [number, link] = fragment.subarray(5)
  // A first fragment with a link continues an earlier fragment set, so it does not begin a message.
  const beginsMessage = number === 1 && link === 0
  if (!beginsMessage || fragment[7] !== 2 || fragment[8] !== 1 || fragment.length < 128) return 0
  return Math.max(1, new DataView(fragment.buffer, fragment.byteOffset).getUint32(9 + addressBytes))
}
