/**
 * Implements the mixnet transport for Node.js: Nym's SDK runs in worker threads, and the caller's store keeps its
 * identity.
 */

import { startNodeThreads } from './client-thread.js'
import { connectBufferingEarlyFrames } from './early-frames.js'
import { decodeIdentity } from './identity-content.js'
import { SdkTransport } from './sdk-transport.js'
import type { SdkTransportOptions } from './sdk-transport-options.js'
import type { IdentityStore, ServerTransport, TransportEvents } from './transport.js'
import type { StartThreads } from './worker-messages.js'

export interface NymWasmTransportOptions extends SdkTransportOptions {
  /** Keeps the address across restarts. Without a store, each opening creates a new address. */
  readonly identityStore?: IdentityStore
  /** For a new identity, or one that may move: the base58 key of its gateway, or `best`. */
  readonly preferredGateway?: string
  /** For a new identity without `preferredGateway`: the base58 key of the gateway to use unless it fails. */
  readonly suggestedGateway?: string
  /** Whether the client may move to another gateway, and so change its address, if its own is unreachable. */
  readonly mayMove?: boolean
}

/**
 * Starts the Nym WASM client in a worker thread, and resolves once it is connected.
 * @throws CarrierError `identity`, `configuration`, `disconnected` (the connection timed out)
 */
export async function openNymWasmTransport(
  options: NymWasmTransportOptions,
  events: TransportEvents,
): Promise<ServerTransport> {
  const {
    identityStore,
    preferredGateway: preferred,
    suggestedGateway: suggested,
    mayMove = false,
  } = options
  const identity = await identityStore?.load()
  if (identity !== undefined) decodeIdentity(identity)
  const platform = {
    // A fixed id is enough, because each thread has its own IndexedDB.
    clientId: 'rookery',
    wish: { preferred, suggested, mayMove },
    startThreads: withServerEvents(startNodeThreads, events),
    identity: { stored: identity, save: async (bytes: Uint8Array) => identityStore?.save(bytes) },
  }
  return connectBufferingEarlyFrames(events, (held) => new SdkTransport(options, platform, held))
}

/** Reports the events that only a server needs. They are not in `SdkTransport`, which the web page bundles. */
export function withServerEvents(
  startThreads: StartThreads,
  events: TransportEvents,
): StartThreads {
  let wasReady = false
  return (start, { onMessage, onEnd }) => {
    if (wasReady) events.onRepliesLost?.()
    wasReady = false
    return startThreads(start, {
      onEnd,
      onMessage(message) {
        wasReady ||= message.kind === 'ready'
        if (message.kind === 'renewed' || message.kind === 'supplied')
          events.onReplyBlocksRenewed?.(message.senderTag, message.endMs, message.count)
        else if (message.kind === 'labels') events.onOwnBlocksMislabelled?.(message.areMislabelled)
        else onMessage(message)
      },
    })
  }
}
