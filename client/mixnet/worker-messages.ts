import type { ClientOverride } from './client-override.js'
import type { DirectoryDownload } from './directory-download.js'
import type { GatewayCriteria } from './gateway-choice.js'
import type { GatewayMove } from './gateway-outage.js'
import type { DirectoryHistory, KeyRotations } from './network-directory.js'
import type { LaneJob } from './stream/lane.js'
import type { PoissonSendRate } from './traffic-modes.js'
import type { SenderTag } from './transport.js'

/** Defines the messages between an SDK transport and its worker thread. */

/**
 * The id of the lane whose client logs in at the gateway, and receives the messages that others send to our address.
 */
export const mainLane = 0

/** The configuration that the worker receives at its start. */
export interface WorkerStart {
  /** The id from which the name of the SDK's database is derived. */
  readonly clientId: string
  /** The base URLs of nym-api, tried in this order. */
  readonly apiUrls: readonly string[]
  readonly wish: Omit<GatewayCriteria, 'registered'>
  /**
   * Gateways that failed earlier. If the identity is registered at one of them, the client moves to another at once.
   */
  readonly failedBefore: readonly string[]
  /** The transport's recent moves, oldest first. */
  readonly moves: readonly GatewayMove[]
  readonly directoryHistory: DirectoryHistory
  readonly clientOverride: ClientOverride
  /**
   * The encoded identity to restore. If this is undefined and the database is empty too, the client creates and
   * registers a new identity.
   */
  readonly identity: Uint8Array | undefined
  /** True if the gateway no longer knows this identity. The client then registers again with the same keys. */
  readonly isForgotten: boolean
  /** How long a client that may move waits for an unreachable gateway, in milliseconds. */
  readonly outageMsMax?: number
  /** The number of earlier attempts to start the client. Successive attempts alternate between the gateway's URLs. */
  readonly attempt: number
  readonly pace: PoissonSendRate | undefined
  readonly hasPacerThread: boolean
  /**
   * True for a user's client, which unlike a node saves data: it limits retransmissions, and downloads the directory
   * less often.
   */
  readonly isUser: boolean
}

/** A handle for the SDK's thread, and for the pacer's thread if there is one. */
export interface ClientThreadsHandle {
  post(message: ToWorker): void
  terminate(): Promise<void>
}

export type StartThreads = (
  start: WorkerStart,
  listeners: { onMessage(message: FromWorker): void; onEnd(problem: string): void },
) => ClientThreadsHandle

export type ToWorker =
  /** A message to send. The first job for a lane opens that lane. */
  | { readonly kind: 'job'; lane: number; id: number; job: LaneJob }
  | { readonly kind: 'withdraw'; lane: number; id: number }
  | { readonly kind: 'close-lane'; lane: number; graceMs: number }
  | { readonly kind: 'pace'; pace: PoissonSendRate | undefined }
  | { readonly kind: 'activity' }
  /** The network may have changed, so the connection may be dead, or possible again. */
  | { readonly kind: 'check' }
  | { readonly kind: 'close'; graceMs: number }

export type LaneEvent =
  | { readonly kind: 'accepted'; lane: number; id: number }
  | { readonly kind: 'refused'; lane: number; id: number; reason: string }
  | { readonly kind: 'frame'; lane: number; bytes: Uint8Array; senderTag?: string }

export type FromWorker =
  | LaneEvent
  /** The worker is waiting for nym-api or for a gateway before it can start the client. */
  | { readonly kind: 'waiting'; reason: string }
  /** A gateway has been chosen, and the client is starting. */
  | { readonly kind: 'starting'; gateway: string }
  /** The client is connected. If `isNew` is set, it has just registered, so the identity must be saved. */
  | { readonly kind: 'ready'; address: string; identity: Uint8Array; isNew: boolean }
  | { readonly kind: 'unready'; reason: string; isFinal: boolean }
  /** The gateway did not respond while the client was starting. */
  | { readonly kind: 'silence' }
  | { readonly kind: 'link'; isUp: boolean; reason?: string }
  | { readonly kind: 'refusal'; reason: string }
  | { readonly kind: 'useless'; reason: string }
  /** The gateway is unreachable or forwards nothing, although nym-api responds. */
  | { readonly kind: 'gateway-gone' }
  /**
   * Whether nym-api lists our gateway, so that newly started clients can find it. Sent after each download from
   * nym-api.
   */
  | { readonly kind: 'listing'; isListed: boolean }
  /** The running client has registered again, so the changed identity must be saved. */
  | { readonly kind: 'identity'; identity: Uint8Array }
  /** The bytes sent and received since the previous `traffic` message. */
  | { readonly kind: 'traffic'; sentBytes: number; receivedBytes: number }
  | {
      readonly kind: 'directory'
      download: DirectoryDownload | undefined
      rotations: KeyRotations | undefined
    }
  /** A sender has supplied reply blocks that last until `endMs`. Only a node's worker sends this. */
  | { readonly kind: 'renewed'; senderTag: SenderTag; endMs: number; count: number }
  /** The same outside a renewal, when the sender's blocks have run out. */
  | { readonly kind: 'supplied'; senderTag: SenderTag; endMs: 0; count: number }
  /** See `TransportEvents.onOwnBlocksMislabelled`. Only a node's worker sends this. */
  | { readonly kind: 'labels'; areMislabelled: boolean }
  | { readonly kind: 'panicked'; place: string }
  /** A WASM instance has trapped in a way that does not end the thread by itself. */
  | { readonly kind: 'crashed'; problem: string }
  | { readonly kind: 'closed' }
