/** The faults and node versions that a test can choose for the fake nodes of `post-office.ts`. */
import type { RecipientInfo } from '../../../client/messaging/mail/mail.js'

export interface Faults {
  /** The probability, from 0 to 1, that a request is lost. It applies separately to the response. */
  readonly loss: number
  /** The probability that an envelope is delivered twice. */
  readonly repeat: number
  /** The probability that an envelope is overtaken by later ones. */
  readonly reorder: number
  readonly delayMsMax: number
}

export const noFaults: Faults = { loss: 0, repeat: 0, reorder: 0, delayMsMax: 0 }

export const dayMs = 86_400_000
export const retentionMs = 14 * dayMs

export class OfficeSettings {
  faults: Faults = noFaults
  /** Names whose envelopes wait at a relay, which answers `queued`. */
  readonly relayed = new Set<string>()
  /** Names whose envelopes are lost although their home node reports them as stored. */
  readonly swallowed = new Set<string>()
  /** Names whose home node answers neither requests for a commit slot nor status queries. */
  readonly silent = new Set<string>()
  /** The keys (hex) of single nodes that answer no request for a commit slot. */
  readonly silentNodes = new Set<string>()
  /** Names whose mailboxes refuse envelopes because they are full. */
  readonly full = new Set<string>()
  /** How far the home nodes' clock is ahead when they report that a mailbox has been read. */
  aheadMs = 0
  /**
   * How long a commit slot is remembered after its commit was stored. Nodes of `2cf1d87` forget it with the envelope.
   */
  placesKnownMs = retentionMs
  /** If true, nodes do not report the commit slots of names that have left them, like nodes of `2cf1d87`. */
  areMovesForgotten = false
  /** If false, nodes refuse to read a commit slot, like those of 0.3.0. */
  servesCommitLog = true
  /** If true, nodes grant the longer retention of Welcomes. */
  keepsWelcomes = false
  /** If true, nodes keep a commit as long as its slot, also if the creator has not fetched it. */
  keepsUnfetchedCommits = false
  /** Names whose clients fetch envelopes and then discard them. */
  readonly dropped = new Set<string>()
  /** How far a home node's clock is behind when it stores an envelope, which shortens the retention. */
  storingBehindMs = 0
  /** How far the nodes' clock is ahead when key packages are published. */
  publishingAheadMs = 0
  /** Names that are flooded with envelopes that match their contact token. */
  readonly flooded = new Set<string>()
  /** An outdated registration that lookups return as unconfirmed, by the name of the user who asks. */
  readonly unconfirmed = new Map<string, RecipientInfo>()

  /** Keeps commits as long as current nodes do. */
  keepCommitLog(): void {
    this.placesKnownMs = 400 * dayMs
    this.keepsUnfetchedCommits = true
  }
}
