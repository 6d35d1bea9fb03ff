import type { ResponseBody } from '../../proto/requests/requests.js'
import type { Deadline } from './deadlines.js'
import type { ClientError } from './errors.js'
import type { Tell } from './events.js'
import type { PinReason } from './federation-recovery/types.js'
import type { Assurance } from './names/freshness.js'
import type { FreshnessTracker } from './names/freshness-tracker.js'
import type { KnownSuspensions } from './names/known-suspensions.js'
import type { RecentClaims } from './names/recent-claims.js'
import type { Federation } from './nodes/federation.js'
import type { Clock, Keys, Memory, RandomBytes } from './ports.js'

type PushedKind = 'decided' | 'expiring' | 'arrived'
export type Pushed<Kind extends PushedKind = PushedKind> = Extract<ResponseBody, { kind: Kind }>

/**
 * The state and services that all operations of a client share. A lane, here and elsewhere, is a mixnet client with its
 * own sender tags, so that nodes cannot link its requests to those of other lanes.
 */
export interface Context {
  readonly federation: Federation
  readonly keys: Keys
  readonly memory: Memory
  readonly clock: Clock
  readonly random: RandomBytes
  readonly tell: Tell
  readonly recentClaims: RecentClaims
  readonly suspensions: KnownSuspensions
  readonly freshness: FreshnessTracker
  /** The assurance of every lookup that does not choose its own. */
  readonly assurance: Assurance
  /** This client's mixnet address. All lanes share it, so a request that contained it would link them. */
  readonly address: string
  /**
   * Runs `work`, which concerns one name. For another user's name it runs on a lane reserved for that name, if the
   * transport has lanes. Nodes recognise sender tags, and must not learn which contacts a logged-in user has.
   * @throws ClientError `unreachable`, `timeout`, and any error of `work`
   */
  readonly about: <T>(
    name: string,
    deadline: Deadline,
    work: (context: Context) => Promise<T>,
  ) => Promise<T>
  /**
   * Like `about`, but uses a separate lane for our own names too, if the transport has lanes. Nodes then cannot tell
   * that the sender of a message to that name is the client that is logged in under it.
   */
  readonly apart: Context['about']
  /**
   * Opens a lane for one long task, with sender tags that no node has seen. The caller must close it. If the transport
   * has no additional lanes, this returns the main lane.
   * @throws ClientError `unreachable`, `aborted`
   */
  readonly openFresh: (deadline: Deadline) => Promise<DedicatedLane>
  /** Whether the transport can open additional lanes. */
  readonly canBeApart: boolean
  /**
   * Reserves a lane on which this name, and none of our other names, logs in.
   * @throws ClientError `invalid-input` if another name is online and the transport has no additional lanes;
   *   `unreachable`, `timeout`
   */
  readonly onlineAs: (name: string, deadline: Deadline) => Promise<OnlineLane>
  /**
   * Subscribes to pushed messages of one kind. Their sender is unknown, and anyone who knows our address can push, so
   * verify them or treat them as hints.
   * @returns A function that unsubscribes.
   */
  readonly onPushed: <Kind extends PushedKind>(
    kind: Kind,
    listener: (pushed: Pushed<Kind>) => void,
  ) => () => void
  /**
   * Subscribes to incoming frames that are not part of the request protocol, such as direct messages. They can come
   * from anyone.
   * @returns A function that unsubscribes.
   */
  readonly onForeign: (listener: (bytes: Uint8Array) => void) => () => void
  /**
   * Subscribes to the return of the mixnet connection. The address and the sender tags may then be new, and all earlier
   * reply blocks dead.
   * @returns A function that unsubscribes.
   */
  readonly onReconnected: (listener: () => void) => () => void
  /**
   * Sends bytes outside the request protocol to any mixnet address, without reply blocks.
   * @throws ClientError `unreachable`, `closed`
   */
  readonly sendForeign: (address: string, bytes: Uint8Array) => Promise<void>
  /**
   * Decides whether a lookup that has met a federation recovery may return the name's stored certificate. It is part of
   * the context because it may make a lookup itself.
   * @returns Undefined if a quorum has refuted the node's answer, and the stored certificate is up to date again.
   * @throws ClientError `federation-recovery`, and the errors of node requests
   */
  readonly pinReason: (
    context: Context,
    lookup: InterruptedLookup,
    deadline: Deadline,
  ) => Promise<PinReason | undefined>
  /** Fires when the client is closed, so that tasks which only wait for a timer can stop. */
  readonly closed: AbortSignal
}

export interface InterruptedLookup {
  readonly name: string
  readonly node: string
  /** The error `federation-recovery` with which the lookup at that node has ended. */
  readonly error: ClientError
  /** False if the caller is about to change the name, and so needs the directory's own registration. */
  readonly allowsPin: boolean
}

export interface DedicatedLane {
  readonly federation: Federation
  close(): Promise<void>
}

/** A lane that is reserved for one of our names. No other name logs in on it until `leave` is called. */
export interface OnlineLane {
  readonly context: Context
  leave(): Promise<void>
}
