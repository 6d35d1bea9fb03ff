/** The words for contacts that one home node has from us, so that it keeps room for letters that fit them. */
import {
  areSameWords,
  type ContactWord,
  type ContactWordsAnswer,
} from '../../../proto/requests/contact-words.js'
import { ClientError } from '../../core/errors.js'
import type { OwnWords } from './mail.js'

/** One question, one new word, and one more of another device: a node that says something else each time is left alone. */
const roundsMax = 3

/** @returns undefined when the node is of an earlier version, and knows no words */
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

  /** Whoever fetches and leaves again does not stay for it later. */
  get isUrgent(): boolean {
    return this.#words !== undefined && !this.#left && !this.#words.isLeftAt(this.#node)
  }

  /** After a login the node may be another one than before: restored, or moved. */
  forget(): void {
    this.#left = undefined
  }

  isDue(nowMs: number): boolean {
    if (this.#words === undefined) return false
    const isNew = this.#left === undefined || !areSameWords(this.#left, this.#words.present())
    return isNew || nowMs >= this.#askedAtMs + this.#againMs
  }

  /**
   * @param isOnlyDevice no other device can have left a word, so this one makes the first without asking
   * @throws what `ask` throws, but for refusals that have nothing to do with our session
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
      // Letters come all the same.
      if (refusal === undefined || refusal.code === 'no-session') throw error
    }
    this.#left = words.present()
  }
}
