import type { ResponseBody } from '../../proto/requests/requests.js'
import type { Tell } from './events.js'
import type { Federation } from './nodes/federation.js'
import type { Clock, Keys, Memory, RandomBytes } from './ports.js'
import type { Deadline } from './waiting.js'

type PushedKind = 'decided' | 'expiring' | 'arrived'
export type Pushed<Kind extends PushedKind = PushedKind> = Extract<ResponseBody, { kind: Kind }>

/** What the client's operations share. */
export interface Context {
  readonly federation: Federation
  readonly keys: Keys
  readonly memory: Memory
  readonly clock: Clock
  readonly random: RandomBytes
  readonly tell: Tell
  /** Our own mixnet address. All lanes share it, so no request may contain it. */
  readonly address: string
  /**
   * Does something that is about one name. Where it is none of ours, a lane that serves nothing else asks, if the
   * carrier has lanes: nodes recognise a sender tag, and must not see whose contacts it asks for.
   * @throws ClientError `unreachable`, `timeout`, and what the work throws
   */
  readonly about: <T>(
    name: string,
    deadline: Deadline,
    work: (context: Context) => Promise<T>,
  ) => Promise<T>
  /**
   * The same, also for a name of ours: whoever writes to it is not seen to be the one who is online as it, if there can be
   * a further lane.
   */
  readonly apart: Context['about']
  /**
   * Opens a lane for one long piece of work, under sender tags that no node has seen. Whoever opens it closes it. Where there can be no
   * further one, it is the one that asks everything. @throws ClientError `unreachable`, `aborted`
   */
  readonly openFresh: (deadline: Deadline) => Promise<FreshClient>
  /** Whether there can be a further lane. */
  readonly canBeApart: boolean
  /**
   * Returns a lane on which only this name of ours is online.
   * @throws ClientError `invalid-input` when another one is and there can be no further lane, `unreachable`, `timeout`
   */
  readonly onlineAs: (name: string, deadline: Deadline) => Promise<Online>
  /**
   * Calls back with what comes unasked. From whom is not known: anybody who knows our address can push, so
   * that it is a hint, or has to be verified. @returns how to stop
   */
  readonly onPushed: <Kind extends PushedKind>(
    kind: Kind,
    listener: (pushed: Pushed<Kind>) => void,
  ) => () => void
  /** Calls back with every frame that is none of the protocol's, by whomever. @returns how to stop */
  readonly onForeign: (listener: (bytes: Uint8Array) => void) => () => void
  /**
   * Sends bytes to any mixnet address, without a way back. @throws ClientError `unreachable`, `closed`
   */
  readonly sendForeign: (address: string, bytes: Uint8Array) => Promise<void>
  /** Fires when the client is closed: whoever waits for nothing but time ends. */
  readonly closed: AbortSignal
}

export interface FreshClient {
  readonly federation: Federation
  close(): Promise<void>
}

/** Until `leave`, nobody else is online on this lane. */
export interface Online {
  readonly context: Context
  leave(): Promise<void>
}
