import type { ClientOverride } from './client-override.js'
import type { GatewayWish } from './gateway-choice.js'
import type { KeyRotations } from './network-directory.js'
import type { LaneJob } from './stream/lane.js'
import type { Pace } from './traffic-modes.js'

/** What the carrier and its worker thread say to each other. */

/** The lane whose client logs in, and gets the messages that others send to our address. */
export const mainLane = 0

/** Given to the worker at its start. */
export interface WorkerStart {
  /** Names the SDK's database. */
  readonly clientId: string
  /** Tried in this order. */
  readonly apiUrls: readonly string[]
  readonly wish: Omit<GatewayWish, 'registered'>
  /** If the identity is registered at one of these gateways, it takes another at once. */
  readonly failedBefore: readonly string[]
  readonly clientOverride: ClientOverride
  /** Encoded identity to restore. If the database has none either, the client makes and registers a new one. */
  readonly identity: Uint8Array | undefined
  /** The gateway does not know this identity: the client registers again, under the same keys. */
  readonly isForgotten: boolean
  /** How long a client that may move waits for a gateway that is away, ms. */
  readonly outageMsMax?: number
  /** How often the client was started before: each time another of the gateway's URLs is tried. */
  readonly attempt: number
  readonly pace: Pace | undefined
  readonly hasPacerThread: boolean
  /** Unlike a node, a user's client saves data: it limits its repeats, and downloads the directory less often. */
  readonly isUser: boolean
}

/** The SDK's thread, together with the pacer's if there is one. */
export interface Threads {
  post(message: ToWorker): void
  terminate(): Promise<void>
}

export type StartThreads = (
  start: WorkerStart,
  listeners: { onMessage(message: FromWorker): void; onEnd(problem: string): void },
) => Threads

export type ToWorker =
  /** The first job of a lane opens it. */
  | { readonly kind: 'job'; lane: number; id: number; job: LaneJob }
  | { readonly kind: 'withdraw'; lane: number; id: number }
  | { readonly kind: 'close-lane'; lane: number; graceMs: number }
  | { readonly kind: 'pace'; pace: Pace | undefined }
  | { readonly kind: 'activity' }
  | { readonly kind: 'close'; graceMs: number }

export type LaneNews =
  | { readonly kind: 'accepted'; lane: number; id: number }
  | { readonly kind: 'refused'; lane: number; id: number; reason: string }
  | { readonly kind: 'frame'; lane: number; bytes: Uint8Array; senderTag?: string }

export type FromWorker =
  | LaneNews
  /** What it waits for before the client can start. */
  | { readonly kind: 'waiting'; reason: string }
  /** The network and the gateway are there, and the client begins. */
  | { readonly kind: 'starting'; gateway: string }
  /** New: registered just now, so the identity has to be saved. */
  | { readonly kind: 'ready'; address: string; identity: Uint8Array; isNew: boolean }
  | { readonly kind: 'unready'; reason: string; isFinal: boolean }
  /** While it starts, the gateway says nothing. */
  | { readonly kind: 'silence' }
  | { readonly kind: 'link'; isUp: boolean; reason?: string }
  | { readonly kind: 'refusal'; reason: string }
  | { readonly kind: 'useless'; reason: string }
  /** The gateway has been out of reach for long, and the rest of the network is there. */
  | { readonly kind: 'gateway-gone' }
  /** Whether clients that start now find the gateway; told after each answer of nym-api. */
  | { readonly kind: 'listing'; isListed: boolean }
  /** Registered again while it runs, so the identity has to be saved. */
  | { readonly kind: 'identity'; identity: Uint8Array }
  /** The bytes since the last such message. */
  | { readonly kind: 'traffic'; sentBytes: number; receivedBytes: number }
  | { readonly kind: 'rotations'; rotations: KeyRotations }
  | { readonly kind: 'panicked'; place: string }
  /** A WASM instance has trapped where that does not end the thread. */
  | { readonly kind: 'crashed'; problem: string }
  | { readonly kind: 'closed' }
