/** The carrier of a program in Node.js: Nym's SDK in worker threads, with its identity in a store of the caller. */
import type { Answerer, CarrierEvents, IdentityStore } from './carrier.js'
import { startNodeThreads } from './client-thread.js'
import { openConnected } from './early-frames.js'
import { decodeIdentity } from './identity-content.js'
import { SdkCarrier, type SdkCarrierOptions } from './sdk-carrier.js'

export interface NymWasmCarrierOptions extends SdkCarrierOptions {
  /** Keeps the address over restarts; without a store each opening makes a new one. */
  readonly identityStore?: IdentityStore
  /** For a new identity: base58 key of its gateway, or `best`. */
  readonly preferredGateway?: string
  /** For a new identity without such a choice: base58 key of its gateway, unless that one fails. */
  readonly suggestedGateway?: string
  /** See open-carrier.ts. */
  readonly mayMove?: boolean
}

/**
 * Opens the Nym WASM client in a thread of its own. Resolves once connected.
 * @throws CarrierError `identity`, `configuration`, `disconnected` (the connect time-out is over)
 */
export async function openNymWasmCarrier(
  options: NymWasmCarrierOptions,
  events: CarrierEvents,
): Promise<Answerer> {
  const {
    identityStore,
    preferredGateway: preferred,
    suggestedGateway: suggested,
    mayMove = false,
  } = options
  const identity = await identityStore?.load()
  if (identity !== undefined) decodeIdentity(identity)
  const platform = {
    // Each thread has an IndexedDB of its own.
    clientId: 'rookery',
    wish: { preferred, suggested, mayMove },
    startThreads: startNodeThreads,
    identity: { stored: identity, save: async (bytes: Uint8Array) => identityStore?.save(bytes) },
  }
  return openConnected(events, (held) => new SdkCarrier(options, platform, held))
}
