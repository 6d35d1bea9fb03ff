/** Defines the events that a client emits while it works, for logs, progress indicators and warnings. */

import type { Certificate } from '../../proto/names/certificate.js'
import type { Verified } from '../../proto/signatures/signatures.js'
import type { ClientError } from './errors.js'
import type { FederationRecoveryEvent } from './federation-recovery/types.js'
import type { Freshness } from './names/freshness.js'
import type { Holder } from './names/quorum-view.js'
import type { Suspension } from './names/suspension.js'

/** An event that a client emits while it talks to nodes. `kind` identifies the event. */
export type ClientEvent =
  /** A request is being retransmitted because no response arrived. */
  | { readonly kind: 'repeat'; readonly node: string; readonly attempt: number }
  /** A node failed, and the client is trying the next one. */
  | { readonly kind: 'next-node'; readonly node: string; readonly reason: ClientError }
  /** A node's response failed verification. This client sends it no further requests. */
  | { readonly kind: 'misbehaviour'; readonly node: string; readonly reason: ClientError }
  /**
   * The local clock is `aheadMs` ahead of the node's clock (behind if negative). The client signs the node's time
   * instead of its own, unless they are more than a day apart; then `isSigned` is false.
   */
  | {
      readonly kind: 'clock-skew'
      readonly node: string
      readonly aheadMs: number
      readonly isSigned: boolean
    }
  /** A registration from an earlier run, whose outcome is unknown, is being resent unchanged. */
  | { readonly kind: 'resuming'; readonly name: string; readonly action: string }
  /** A registration is being signed again, because a node refused it as too old. */
  | { readonly kind: 'signing-again'; readonly name: string; readonly reason: string }
  /**
   * A name that this client has seen before has a new owner key, which is not one of this client's keys. Emitted once
   * per change.
   */
  | {
      readonly kind: 'key-changed'
      readonly name: string
      readonly formerHolder: Holder
      readonly holder: Holder
    }
  /** A lookup has verified a new order about a name. `suspension` is undefined if the order lifts the suspension. */
  | {
      readonly kind: 'suspension-changed'
      readonly name: string
      readonly suspension: Suspension | undefined
    }
  /** The state or the cause of `Client.freshness` has changed. The first lookup also emits this event. */
  | { readonly kind: 'freshness-changed'; readonly freshness: Freshness }
  | { readonly kind: 'working'; readonly tried: number; readonly expected: number }
  | { readonly kind: 'stage'; readonly stage: Stage }
  /** A node pushed the certificate of a decided registration, and this client has verified it. */
  | { readonly kind: 'decided'; readonly certificate: Verified<Certificate> }
  /**
   * A node announced that the session expires soon. This is only a hint: anyone who knows the client's address can send
   * it.
   */
  | { readonly kind: 'expiring'; readonly sessionSeconds: number }
  /** An envelope could not be processed. It stays in the mailbox; if it was sent directly, it is lost. */
  | { readonly kind: 'not-taken'; readonly messageId: Uint8Array; readonly reason: unknown }
  | FederationRecoveryEvent

/** The step that a call about a name has reached. */
export type Stage = 'asking' | 'looking-up' | 'working' | 'registering' | 'waiting-for-decision'

export type Tell = (event: ClientEvent) => void
