/**
 * Drains the mailboxes of names that have moved to other home nodes. The waiting messages are passed to the relay,
 * which forwards them to the new home nodes.
 */
import type Database from 'better-sqlite3'
import { asPlainUint8Array } from '../../proto/basics/bytes.js'
import type { RelayedMessage } from '../../proto/requests/relay.js'
import { type FinishedMessages, type MessageRow, messageColumns } from './finished-messages.js'
import type { KeptWelcomes } from './kept-welcomes.js'
import { forwardBatchMax } from './settings.js'

export interface MessageToForward {
  readonly message: Omit<RelayedMessage, 'sentAtMs'>
  readonly expiresAtMs: number
  /** `fetched` if one device already has the message while others still wait for it. */
  readonly state: 'stored' | 'fetched'
}

/**
 * Offers a message to the relay, and returns the result:
 * - `taken`: the message leaves the mailbox.
 * - `full`: the relay has no space. The message stays, and so do those behind it.
 * - `refused`: the message can never be forwarded, because another message has its id.
 */
export type OfferToRelay = (leaving: MessageToForward) => 'taken' | 'full' | 'refused'

/**
 * The result of one step: the mailbox is empty (`all`), more may be left (`some`), or the relay has no space (`full`).
 */
export type ForwardProgress = 'all' | 'some' | 'full'

type Finished = Pick<FinishedMessages, 'handOn' | 'expire'>

export class MovedMailboxes {
  readonly #statements: ReturnType<typeof prepareStatements>
  readonly #finished: Finished
  readonly #welcomes: KeptWelcomes

  constructor(sql: Database.Database, finished: Finished, welcomes: KeptWelcomes) {
    this.#statements = prepareStatements(sql)
    this.#finished = finished
    this.#welcomes = welcomes
  }

  /** Forwards a batch of the messages that wait for a name's devices, oldest first. Must run inside a transaction. */
  handOn(name: string, offer: OfferToRelay): ForwardProgress {
    const queue = this.#statements.longestQueue.get(name)
    if (queue === undefined) return 'all'
    const rows = this.#statements.first.all(queue, forwardBatchMax)
    // A damaged queue may count more messages than it has. Retrying would never change that, so treat it as empty.
    if (rows.length === 0) return 'all'
    for (const row of rows) {
      const { recipient, state } = row
      const expiresAtMs = this.#welcomes.expiryOutsideMailbox(row)
      const [messageId, receiptHash] = [
        asPlainUint8Array(row.messageId),
        asPlainUint8Array(row.receiptHash),
      ]
      const message = {
        recipient,
        messageId,
        receiptHash,
        envelope: asPlainUint8Array(row.envelope),
      }
      const result = offer({ message, expiresAtMs, state })
      if (result === 'full') return result
      if (result === 'taken') this.#finished.handOn(row)
      else this.#finished.expire(row)
    }
    return 'some'
  }
}

function prepareStatements(sql: Database.Database) {
  return {
    // Queues without a device were dropped. No device waits on them, and the sweeper empties them.
    longestQueue: sql
      .prepare<[string], number>(
        `SELECT queue FROM queues WHERE name = ? AND device IS NOT NULL AND waiting > 0
         ORDER BY waiting DESC LIMIT 1`,
      )
      .pluck(),
    first: sql.prepare<[number, number], MessageRow & { readonly envelope: Uint8Array }>(
      `SELECT ${messageColumns}, envelope FROM messages CROSS JOIN
         (SELECT message AS held, place FROM waiting WHERE queue = ? ORDER BY place LIMIT ?)
       ON message = held CROSS JOIN envelopes USING (message) ORDER BY place`,
    ),
  }
}
