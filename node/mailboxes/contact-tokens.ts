/**
 * Stores the contact tokens that names give to their contacts ("contact word" is the wire and database name). Messages
 * that match one of a name's last two tokens may fill its whole mailbox; all other messages share half of it. Methods
 * that write must run inside a transaction.
 */
import type Database from 'better-sqlite3'
import { asPlainUint8Array, equalBytes } from '../../proto/basics/bytes.js'
import {
  type ContactToken,
  contactMessageId,
  selectValidTokens,
} from '../../proto/requests/contact-tokens.js'
import type { RelayedMessage } from '../../proto/requests/relay.js'

interface TokensRow {
  readonly number: number
  readonly word: Uint8Array
  readonly numberBefore: number | null
  readonly wordBefore: Uint8Array | null
}

export class ContactTokenStore {
  readonly #statements: ReturnType<typeof prepareStatements>

  constructor(sql: Database.Database) {
    this.#statements = prepareStatements(sql)
  }

  /** Returns a name's valid tokens, newest first. Without any, the node cannot tell contacts from strangers. */
  validTokensOf(name: string): readonly ContactToken[] {
    const row = this.#statements.find.get(name)
    if (row === undefined) return []
    const { number, word, numberBefore, wordBefore } = row
    const current = { number, word: asPlainUint8Array(word) }
    if (numberBefore === null || wordBefore === null) return [current]
    return [current, { number: numberBefore, word: asPlainUint8Array(wordBefore) }]
  }

  /** Merges the tokens that a device uploads with the stored ones, and returns those that are valid afterwards. */
  mergeUploadedTokens(
    name: string,
    device: Uint8Array,
    uploaded: readonly ContactToken[],
  ): readonly ContactToken[] {
    const words = selectValidTokens([...this.validTokensOf(name), ...uploaded])
    const [current, previous] = words
    if (current === undefined || uploaded.length === 0) return words
    const { number, word } = current
    this.#statements.put.run(
      ...[name, device, number, word, previous?.number ?? null, previous?.word ?? null],
    )
    return words
  }

  /** Returns whether the recipient has contact tokens and the message id matches none of them. */
  isByStranger({ recipient, messageId, receiptHash }: RelayedMessage): boolean {
    const words = this.validTokensOf(recipient)
    const matches = ({ word }: ContactToken) =>
      equalBytes(contactMessageId(word, recipient, receiptHash), messageId)
    return words.length > 0 && !words.some(matches)
  }

  /** Returns the device that last uploaded the name's tokens, as a list of at most one. */
  devicesOf(name: string): readonly Uint8Array[] {
    return this.#statements.device.all(name).map(asPlainUint8Array)
  }

  /**
   * Assigns a name's tokens to another of its devices. Tokens are kept only while the name lists a device that this
   * node knew alongside the uploader. Otherwise the name may have a new owner.
   */
  reassignTokensToDevice(name: string, device: Uint8Array): void {
    this.#statements.setDevice.run(device, name)
  }

  deleteTokensOf(name: string): void {
    this.#statements.remove.run(name)
  }
}

function prepareStatements(sql: Database.Database) {
  return {
    find: sql.prepare<[string], TokensRow>(
      `SELECT number, word, number_before AS numberBefore, word_before AS wordBefore
       FROM contact_words WHERE name = ?`,
    ),
    put: sql.prepare(
      `INSERT OR REPLACE INTO contact_words
         (name, device, number, word, number_before, word_before) VALUES (?, ?, ?, ?, ?, ?)`,
    ),
    device: sql
      .prepare<[string], Uint8Array>('SELECT device FROM contact_words WHERE name = ?')
      .pluck(),
    setDevice: sql.prepare<[Uint8Array, string]>(
      'UPDATE contact_words SET device = ? WHERE name = ?',
    ),
    remove: sql.prepare<[string]>('DELETE FROM contact_words WHERE name = ?'),
  }
}
