/** Publishes what the gateways of this process observe about their clients, for tests and for `npm run observe`. */
import { channel } from 'node:diagnostics_channel'

export type GatewayEvent = {
  /** The client's identity key, in hexadecimal. */
  readonly client: string
} & (
  | { readonly kind: 'login' }
  /** The client has sent a packet. */
  | { readonly kind: 'sent'; readonly bytes: number }
  /** An ack or a message has arrived for the client. `version` is the version of its Sphinx packet. */
  | { readonly kind: 'received'; readonly version: number; readonly message: Uint8Array }
)

const events = channel('rookery:localnet:gateway')

export function publishGatewayEvent(event: GatewayEvent): void {
  events.publish(event)
}

/** Subscribes to the events of all gateways in this process. Returns a function that ends the subscription. */
export function subscribeToGatewayEvents(listener: (event: GatewayEvent) => void): () => void {
  const onEvent = (event: unknown): void => listener(event as GatewayEvent)
  events.subscribe(onEvent)
  return () => events.unsubscribe(onEvent)
}
