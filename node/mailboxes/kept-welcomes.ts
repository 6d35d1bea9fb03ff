/**
 * Limits the Welcomes, and the envelopes that are kept as long. A node cannot verify what an envelope holds, so they get
 * only a small part of each quota. Nothing but their expiry time marks them on disk, so older versions can use the database.
 */
import type Database from 'better-sqlite3'
import { welcomeRetentionMs } from '../../proto/requests/kept-welcomes.js'
import { isWithinFairShare } from './fair-share.js'
import {
  defaultRetentionMs,
  type MailboxSettings,
  welcomesPartOfMailbox,
  welcomesPartOfNode,
} from './settings.js'

interface Welcome {
  readonly recipient: string
  readonly bytes: number
  /** 1 if the envelope matches none of the recipient's contact tokens, otherwise 0. */
  readonly byStranger: number
}

interface StoredMessage extends Welcome {
  readonly storedAtMs: number
  readonly expiresAtMs: number
}

export class KeptWelcomes {
  readonly #settings: MailboxSettings
  readonly #bytesByShare = new Map<string, number>()
  #bytes = 0
  #sweptAtMs = 0

  constructor(sql: Database.Database, settings: MailboxSettings) {
    this.#settings = settings
    const kept = sql.prepare<[number], Welcome>(
      `SELECT recipient, bytes, by_stranger AS byStranger FROM messages
       WHERE expires_at_ms - stored_at_ms = ?`,
    )
    for (const welcome of kept.iterate(welcomeRetentionMs)) this.#count(welcome, 1)
  }

  /** Takes space for a Welcome, if there is any. The caller must then store it for exactly `welcomeRetentionMs`. */
  reserve(welcome: Welcome): boolean {
    const { bytesPerName, bytesMax } = this.#settings
    const own = this.#bytesByShare.get(shareOf(welcome)) ?? 0
    const more = this.#countedBytes(welcome)
    const max = bytesMax * welcomesPartOfNode
    const hasSpace =
      own + more <= bytesPerName * welcomesPartOfMailbox &&
      this.#bytes + more <= max &&
      isWithinFairShare({ max, taken: this.#bytes, own, more })
    if (hasSpace) this.#count(welcome, 1)
    return hasSpace
  }

  /** Frees the space of a deleted message, if it is a kept Welcome. */
  release(message: StoredMessage): void {
    if (isKeptWelcome(message)) this.#count(message, -1)
  }

  recordSweep(nowMs: number): void {
    this.#sweptAtMs = nowMs
  }

  /**
   * Returns the expiry time for the trace or the forwarded copy of a message. A kept Welcome counts as a message of today
   * there, because these limits no longer cover it, and it would outlast and displace the others.
   */
  expiryOutsideMailbox(message: StoredMessage): number {
    const { storedAtMs, expiresAtMs } = message
    if (!isKeptWelcome(message)) return expiresAtMs
    return Math.min(expiresAtMs, Math.max(storedAtMs, this.#sweptAtMs) + defaultRetentionMs)
  }

  /** Returns a size with a minimum, so that the limit on bytes also limits the number of envelopes. */
  #countedBytes({ bytes }: Welcome): number {
    const { bytesPerName, messagesPerName } = this.#settings
    return Math.max(bytes, Math.ceil(bytesPerName / messagesPerName))
  }

  #count(welcome: Welcome, sign: 1 | -1): void {
    const share = shareOf(welcome)
    const change = sign * this.#countedBytes(welcome)
    const bytes = (this.#bytesByShare.get(share) ?? 0) + change
    this.#bytes += change
    if (bytes > 0) this.#bytesByShare.set(share, bytes)
    else this.#bytesByShare.delete(share)
  }
}

/** Strangers have a share of their own, so that they cannot use up that of a name's contacts. */
function shareOf({ recipient, byStranger }: Welcome): string {
  return `${byStranger} ${recipient}`
}

function isKeptWelcome({ storedAtMs, expiresAtMs }: StoredMessage): boolean {
  return expiresAtMs - storedAtMs === welcomeRetentionMs
}
