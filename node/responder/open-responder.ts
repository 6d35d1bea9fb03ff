import { setTimeout as sleep } from 'node:timers/promises'
import { connectBufferingEarlyFrames } from '../../client/mixnet/early-frames.js'
import { decodeIdentity } from '../../client/mixnet/identity-content.js'
import { openNymWasmTransport } from '../../client/mixnet/nym-wasm-transport.js'
import { CarrierError, type TransportEvents } from '../../client/mixnet/transport.js'
import type { NodeTransport, NodeTransportEvents } from '../mixnet/node-transport.js'
import { type FallbackDeps, FallbackTransport } from './fallback-transport.js'
import { Responder, type ResponderOptions } from './responder.js'

/**
 * Opens the responder, with the SDK as its fallback. Both use the same stored identity, and so the same address.
 * @throws CarrierError `identity`, `configuration`, `disconnected`, `closed`
 */
export async function openResponder(
  options: ResponderOptions,
  events: NodeTransportEvents,
): Promise<NodeTransport> {
  const identity = decodeIdentity(
    (await options.identityStore.load()) ?? (await registerWithSdk(options, events)),
  )
  const deps: FallbackDeps = {
    createResponder: (inner) => new Responder(options, identity, inner),
    openSdk: (inner) =>
      openNymWasmTransport({ ...options, connectTimeoutMs: Number.POSITIVE_INFINITY }, inner),
  }
  return connectBufferingEarlyFrames(
    events,
    (held) => new FallbackTransport(deps, { ...events, ...held }),
  )
}

async function registerWithSdk(
  options: ResponderOptions,
  events: TransportEvents,
): Promise<Uint8Array> {
  const sdk = await openNymWasmTransport(options, {
    // No sender knows the address yet.
    onFrame: () => {},
    onState: (state, reason) => state === 'connecting' && events.onState?.(state, reason),
    ...(events.signal && { signal: events.signal }),
  })
  // A gateway accepts only one login per second from a client.
  await Promise.all([sdk.close(), sleep(1_000 - (Date.now() % 1_000))])
  const identity = await options.identityStore.load()
  if (identity === undefined)
    throw new CarrierError('identity', 'the new mixnet identity was not saved')
  return identity
}
