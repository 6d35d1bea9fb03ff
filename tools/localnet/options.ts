import type { GatewayLimits } from './gateway/gateway.js'
import type { StoreLimits } from './gateway/gateway-store.js'
import type { GuardLimits } from './network/connection-guard.js'
import type { RouterLimits } from './network/router.js'

/** Options of a local mixnet. All are optional. */
export interface LocalnetOptions {
  /** The address to listen on. Default: 127.0.0.1. Use 0.0.0.0 in a container. */
  readonly host?: string
  /** The port of the API. 0 selects the port saved in the data directory if it is free, and otherwise any free port. */
  readonly apiPort?: number
  /**
   * The port of the first gateway; the others take the following ports. 0 selects the ports saved in the data
   * directory, or any free ones.
   */
  readonly gatewayPort?: number
  /** The number of gateways, at most 64. Default: 2. */
  readonly gateways?: number
  /** The number of mixes in each of the three layers, at most 64. Default: 2. */
  readonly mixesPerLayer?: number
  /**
   * The mean delay at each mix, with delays drawn from the seed. If unset, a mix waits as long as the packet requests,
   * as in Nym. 0 forwards every packet immediately.
   */
  readonly meanDelayMs?: number
  /**
   * The probability that a link between two nodes loses a packet, from 0 to below 1. A route has three such links.
   * Default: 0.
   */
  readonly loss?: number
  /** Gives the links the delay of the public Nym network, and its loss unless `loss` is given. See `profiles.ts`. */
  readonly likePublic?: boolean
  /** The seed for losses and delays. Default: a random one. */
  readonly seed?: string
  /** How long claimed bandwidth is valid, in seconds. Default: until midnight UTC. */
  readonly bandwidthSeconds?: number
  /** The length of an epoch in seconds. Default: 3,600. */
  readonly epochSeconds?: number
  /** The number of epochs in each rotation of the mix keys. Default: 24. */
  readonly rotationEpochs?: number
  /** Offers wss in addition to ws. Takes a certificate and key in PEM format, and the certificate's host name. */
  readonly tls?: TlsOptions
  /**
   * Base URLs of an external nym-api for these nodes. The nodes then follow its epochs and describe themselves over
   * HTTP, and this network does not publish a node list of its own.
   */
  readonly nymApi?: readonly string[]
  /**
   * The directory that stores keys, ports, clients and queued messages. If unset, they are lost when the network stops.
   */
  readonly dataDirectory?: string
  readonly limits?: Partial<LocalnetLimits>
}

export interface TlsOptions {
  readonly certificate: string
  readonly key: string
  readonly hostname: string
}

export interface LocalnetLimits extends GatewayLimits, StoreLimits, RouterLimits, GuardLimits {}

const mebibyte = 1024 * 1024

/** The default limits on the memory and disk space that clients can make the network use. */
export const defaultLimits: LocalnetLimits = {
  // The frame of the largest packet has 33,182 bytes.
  frameBytesMax: 40_000,
  // At 15 ms per hop a packet is in transit for about 100 ms, so each client can send over a thousand per second.
  underwayPacketsMax: 128,
  underwayBytesMax: 2 * mebibyte,
  bufferedBytesMax: mebibyte,
  // Real gateways close a connection at its first error before login, and never for errors after login.
  failuresMax: 1,
  clientFailuresMax: Number.POSITIVE_INFINITY,
  unconfirmedMessagesMax: 1024,
  unconfirmedBytesMax: 4 * mebibyte,
  // Real gateways keep the connection of a client that reads nothing, until that client connects again.
  confirmMsMax: Number.POSITIVE_INFINITY,
  pongMsMax: 1_000,
  strangersMax: 256,
  strangerMsMax: 10_000,
  handshakeMsMax: 5_000,
  connectionsMax: 2048,
  clientsMax: 10_000,
  messagesPerClientMax: 20_000,
  bytesPerClientMax: 48 * mebibyte,
  bytesPerGatewayMax: 256 * mebibyte,
  messageAgeMsMax: 24 * 3600 * 1000,
  transitPacketsMax: 50_000,
  transitBytesMax: 256 * mebibyte,
  // With the usual mean of 15 ms, no honest sender draws a delay of 10 s.
  delayMsMax: 10_000,
}
