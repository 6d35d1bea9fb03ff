/** Publishes our contact tokens at one home node, which reserves mailbox space for envelopes that match them. */
import {
  areSameTokens,
  type ContactToken,
  type ContactTokensAnswer,
} from '../../../proto/requests/contact-tokens.js'
import { ClientError } from '../../core/errors.js'
import type { OwnContactTokens } from './mail.js'
import { contactTokenRoundsMax } from './timings.js'

/**
 * Sends our tokens to the node and returns its answer. Returns undefined if the node is too old to support contact
 * tokens.
 */
export type ExchangeTokens = (
  tokens: readonly ContactToken[],
) => Promise<ContactTokensAnswer | undefined>

export class PublishedContactTokens {
  readonly #tokens: OwnContactTokens | undefined
  readonly #node: Uint8Array
  readonly #intervalMs: number
  #published: readonly ContactToken[] | undefined
  #askedAtMs = Number.NEGATIVE_INFINITY

  constructor(tokens: OwnContactTokens | undefined, node: Uint8Array, intervalMs: number) {
    this.#tokens = tokens
    this.#node = node
    this.#intervalMs = intervalMs
  }

  /**
   * Whether the node lacks our tokens, so that they must be sent before a fetch resolves. A client that fetches and
   * exits would not send them later.
   */
  get isUrgent(): boolean {
    return this.#tokens !== undefined && !this.#published && !this.#tokens.isLeftAt(this.#node)
  }

  /**
   * Returns the tokens to send with a login.
   * @param isOnlyDevice No other device can have published a token, so this one creates the first without asking.
   */
  async tokensForLogin(isOnlyDevice: boolean): Promise<readonly ContactToken[] | undefined> {
    const tokens = this.#tokens
    if (isOnlyDevice && tokens?.present().length === 0)
      await tokens.take(this.#node, [], { isFlooded: false })
    return tokens?.present()
  }

  /**
   * Forgets what the node was sent before a login, since it may have been restored from a backup, or moved.
   * @param answer The node's answer to the tokens in the login. Without one, `syncWithNode` is due.
   */
  async handleLogin(nowMs: number, answer: ContactTokensAnswer | undefined): Promise<void> {
    this.#published = undefined
    if (answer === undefined || this.#tokens === undefined) return
    const own = await this.#tokens.take(this.#node, answer.words, answer)
    if (!areSameTokens(own, answer.words)) return
    this.#askedAtMs = nowMs
    this.#published = own
  }

  isSyncDue(nowMs: number): boolean {
    if (this.#tokens === undefined) return false
    const isNew =
      this.#published === undefined || !areSameTokens(this.#published, this.#tokens.present())
    return isNew || nowMs >= this.#askedAtMs + this.#intervalMs
  }

  /**
   * Exchanges tokens with the node until both have the same ones.
   * @throws any error of `ask`, except refusals that do not concern our session
   */
  async syncWithNode(nowMs: number, ask: ExchangeTokens): Promise<void> {
    const tokens = this.#tokens
    if (tokens === undefined) return
    this.#askedAtMs = nowMs
    try {
      for (let round = 0; round < contactTokenRoundsMax; round++) {
        const answer = await ask(tokens.present())
        if (answer === undefined) break
        const own = await tokens.take(this.#node, answer.words, answer)
        if (areSameTokens(own, answer.words)) break
      }
    } catch (error) {
      const refusal = error instanceof ClientError ? error.details.refusal : undefined
      // Envelopes arrive without tokens too, so a refusal is ignored.
      if (refusal === undefined || refusal.code === 'no-session') throw error
    }
    this.#published = tokens.present()
  }
}
