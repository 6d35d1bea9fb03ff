/** The public types of `rookery/names`. */
import type { CallOptions, Client } from '../../core/connect.js'
import type { ClientEvent } from '../../core/events.js'
import type { NameQueries } from './records.js'

/** The options of `openNames` in Node.js and in browsers. `timeoutMs` is also the default of each call. */
export interface ResolverOptions extends CallOptions {
  /** The federation's invite, `rookery:…`. */
  readonly invite: string
  /** Receives the client's events, such as `misbehaviour` and `key-changed`. */
  readonly onEvent?: (event: ClientEvent) => void
}

/** A light client that asks about names. It stores nothing on disk. */
export interface NameResolver extends NameQueries {
  /** The underlying client, which has the verified manifests. */
  readonly client: Client
  /** Looks up the owner of a name, as a Rookery does. */
  readonly lookup: Client['lookup']
  /** Disconnects from the mixnet, and ends every `watch`. */
  close(): Promise<void>
  [Symbol.asyncDispose](): Promise<void>
}
