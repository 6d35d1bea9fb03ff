/** Generates, from a seed, JSON values that no nymCHAT client would send. */
import { pemOfKey } from '../../proto/nymchat/public-key.js'
import type { Signer } from '../../proto/signatures/signatures.js'
import type { RandomStream } from '../simulator/random-streams.js'

export const fields = [
  ...['usernym', 'username', 'publicKey', 'signature', 'content', 'action', 'target'],
]

export class FuzzValues {
  readonly #chance: RandomStream
  readonly #signers: readonly Signer[]
  readonly #names: readonly string[]

  /**
   * @param signers the signers whose public keys appear in some values
   * @param names the names that appear in some values
   */
  constructor(chance: RandomStream, signers: readonly Signer[], names: readonly string[]) {
    this.#chance = chance
    this.#signers = signers
    this.#names = names
  }

  randomJsonText(depth = 0): string {
    const chance = this.#chance
    const kinds = depth < 4 ? 14 : 11
    const inner = () => this.randomJsonText(depth + 1)
    switch (chance.below(kinds)) {
      case 0:
        return 'null'
      case 1:
        return chance.pick(['true', 'false'])
      case 2:
        return chance.pick(['0', '-0', '5', '1e400', '1180591620717411303424', '0.1', '-1E-9'])
      case 3:
        return '""'
      case 4:
        return chance.pick(['"\\ud800"', '"\\udc00x"', '"\\u0000"', '"\\u202e"', '"é🔐"'])
      case 5:
        return JSON.stringify(chance.pick(this.#names))
      case 6:
        return JSON.stringify(
          chance.pick(["x'; DROP TABLE users;--", "' OR '1'='1", '../..', '%00']),
        )
      case 7:
        return JSON.stringify(pemOfKey(chance.pick(this.#signers).publicKey))
      case 8:
        return JSON.stringify('ab'.repeat(chance.below(80)))
      case 9:
        return JSON.stringify('x'.repeat(chance.below(2_000)))
      case 10:
        return JSON.stringify(this.#randomContentField())
      case 11:
        return `[${this.#randomCommaSeparatedItems(inner)}]`
      case 12:
        return `{${this.#randomCommaSeparatedItems(() => `${JSON.stringify(chance.pick(fields))}:${inner()}`)}}`
      default:
        return `{"":${inner()},"":${inner()}}`
    }
  }

  /** Returns up to three generated items, separated by commas. */
  #randomCommaSeparatedItems(one: () => string): string {
    return Array.from({ length: this.#chance.below(4) }, one).join(',')
  }

  /** Returns a valid or invalid `content` field of a message. */
  #randomContentField(): string {
    const chance = this.#chance
    if (chance.happens(0.3))
      return chance.pick(['[]', '5', 'null', '{}', 'hello', '{"sender":', '"'])
    const members = ['sender', 'recipient', 'body', 'encrypted', 'senderPublicKey']
      .filter(() => chance.happens(0.8))
      .map((name) => `"${name}": ${this.randomJsonText(1)}`)
    return `{${members.join(', ')}}`
  }
}
