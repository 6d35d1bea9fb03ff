/** Defines what the caller and the platform give to an SDK transport. */
import type { NymClientTuning } from './client-override.js'
import type { GatewayCriteria } from './gateway-choice.js'
import type { DirectoryHistory } from './network-directory.js'
import type { TrafficChoice, TrafficControl } from './traffic-modes.js'
import type { StartThreads } from './worker-messages.js'

export interface SdkTransportOptions extends NymClientTuning, TrafficChoice {
  /** The base URL of nym-api, for example http://127.0.0.1:8000/api. Several URLs are tried in order. */
  readonly apiUrl: string | readonly string[]
  /**
   * Controls the traffic mode at run time, in place of `trafficMode`. Without it, every send counts as user activity.
   */
  readonly trafficControl?: TrafficControl
  /** A factor that stretches all send slots, for measurements in which one machine runs the whole network. */
  readonly slowMotion?: number
  /** How long a client that may move waits for an unreachable gateway, in milliseconds. */
  readonly outageMsMax?: number
  /** Whether to connect to the gateway over wss only. */
  readonly forceTls?: boolean
  readonly connectTimeoutMs?: number
  /** How long a send waits while the network is unreachable, in milliseconds. */
  readonly waitMsMax?: number
  /** The maximum size of a message, in bytes. */
  readonly messageBytesMax?: number
  readonly closeGraceMs?: number
}

/** The parts that differ between Node.js and browsers. */
export interface TransportPlatform {
  /** The id from which the name of the SDK's database is derived. */
  readonly clientId: string
  readonly wish: Pick<GatewayCriteria, 'preferred' | 'suggested'> & { readonly mayMove: boolean }
  readonly startThreads: StartThreads
  /** External storage for the identity. It is needed in Node.js, where the database is lost when the thread ends. */
  readonly identity?: {
    readonly stored: Uint8Array | undefined
    save(identity: Uint8Array): Promise<void>
  }
  /** The gateways that failed for earlier transports. This transport updates the set. */
  readonly failedGateways?: Set<string>
  /** The downloads of earlier transports. This transport updates the object. */
  readonly directoryHistory?: DirectoryHistory
  /** Calls `onChange` whenever the device's network may have changed, until the signal fires. */
  readonly watchNetwork?: (onChange: () => void, signal: AbortSignal) => void
  readonly onClosed?: () => void
}
