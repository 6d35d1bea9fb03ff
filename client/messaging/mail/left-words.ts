/** Publishes our contact tokens at one home node, which reserves mailbox space for envelopes that match them. */
import {
  areSameWords,
  type ContactWord,
  type ContactWordsAnswer,
} from '../../../proto/requests/contact-words.js'
import { ClientError } from '../../core/errors.js'
import type { OwnWords } from './mail.js'

/**
 * The maximum number of exchanges: one query, one for our new token, and one for another device's. A node that answers
 * differently each time is not asked further.
 */
const roundsMax = 3

/**
 * Sends our tokens to the node and returns its answer. Returns undefined if the node is too old to support contact
 * tokens.
 */
export type AskWords = (words: readonly ContactWord[]) => Promise<ContactWordsAnswer | undefined>

export class LeftWords {
  readonly #words: OwnWords | undefined
  readonly #node: Uint8Array
  readonly #againMs: number
  #left: readonly ContactWord[] | undefined
  #askedAtMs = Number.NEGATIVE_INFINITY

  constructor(words: OwnWords | undefined, node: Uint8Array, againMs: number) {
    this.#words = words
    this.#node = node
    this.#againMs = againMs
  }

  /**
   * Whether the node lacks our tokens, so that they must be sent before a fetch resolves. A client that fetches and
   * exits would not send them later.
   */
  get isUrgent(): boolean {
    return this.#words !== undefined && !this.#left && !this.#words.isLeftAt(this.#node)
  }

  /**
   * Forgets what the node was sent. Called after each login, since the node may have been restored from a backup, or
   * moved.
   */
  forget(): void {
    this.#left = undefined
  }

  isDue(nowMs: number): boolean {
    if (this.#words === undefined) return false
    const isNew = this.#left === undefined || !areSameWords(this.#left, this.#words.present())
    return isNew || nowMs >= this.#askedAtMs + this.#againMs
  }

  /**
   * Exchanges tokens with the node until both have the same ones.
   * @param isOnlyDevice No other device can have published a token, so this one creates the first without asking.
   * @throws any error of `ask`, except refusals that do not concern our session
   */
  async leave(nowMs: number, ask: AskWords, { isOnlyDevice = false } = {}): Promise<void> {
    const words = this.#words
    if (words === undefined) return
    this.#askedAtMs = nowMs
    try {
      if (isOnlyDevice && words.present().length === 0) {
        await words.take(this.#node, [], { isFlooded: false })
      }
      for (let round = 0; round < roundsMax; round++) {
        const answer = await ask(words.present())
        if (answer === undefined) break
        const own = await words.take(this.#node, answer.words, answer)
        if (areSameWords(own, answer.words)) break
      }
    } catch (error) {
      const refusal = error instanceof ClientError ? error.details.refusal : undefined
      // Envelopes arrive without tokens too, so a refusal is ignored.
      if (refusal === undefined || refusal.code === 'no-session') throw error
    }
    this.#left = words.present()
  }
}
