/** What an operator may set about a running node, with safe defaults. */

import type { DriverSettings } from '../cluster/ports.js'
import { defaultTimeouts } from '../cluster/rules/round-timeouts.js'
import { defaultShelfSettings, type ShelfSettings } from './blobs/settings.js'
import { defaultMailboxSettings, type MailboxSettings } from './mailboxes/settings.js'
import { defaultRingSettings, type RingSettings } from './push/settings.js'

/** Multiaddr of a node in a federation of several. */
export const defaultListen = '/ip4/0.0.0.0/tcp/7470'

export interface AddressSettings {
  /** How long the gateway may be out of reach before the node goes to another one. */
  readonly gatewayPatienceMs: number
  /** The same for one that works, while nym-api does not list it: only clients that know it reach the node. */
  readonly unlistedPatienceMs: number
  /** How long another gateway may take to let the node in, and then to bring a message back. */
  readonly newGatewayMs: number
}

export interface ReachabilitySettings {
  /** From one probe to the next while they come back. */
  readonly loopProbeMs: number
  /** How long one may take: a busy machine is slow, and not out of reach. */
  readonly loopProbePatienceMs: number
}

/** Of the federation's own mixnet: the same at every member. */
export interface EpochSettings {
  readonly epochMs: number
  /** Epochs for which the keys of its nodes serve. */
  readonly rotationEpochs: number
}

/** Limits and times of a node. The defaults suit one that serves a community. */
export interface NodeSettings extends ReachabilitySettings, AddressSettings, EpochSettings {
  /** Of one sender tag. Told to clients in Hello. */
  readonly requestsPerMinute: number
  readonly requestBurst: number
  /** Of all senders together. */
  readonly nodeRequestsPerSecond: number
  readonly nodeRequestBurst: number
  /** How long a challenge may take to come back. */
  readonly challengeMs: number
  /** How far the time of a registration may be behind or ahead of this node's clock. */
  readonly issuedAtAgeMs: number
  readonly issuedAtAheadMs: number
  readonly sessionSeconds: number
  readonly routesMax: number
  /** How often sessions that are over are forgotten. */
  readonly sweepMs: number
  /** How often the names root is brought up to date. */
  readonly namesRootMs: number
  /** Answers kept for repeated requests. */
  readonly answeredBytesMax: number
  readonly answeredMs: number
  /** How long a registration is waited for before it is answered as pending. */
  readonly pendingMs: number
  /** How names are decided; `slotsMax` also bounds the registrations that wait for a decision. */
  readonly deciding: DriverSettings
  readonly cachedNamesMax: number
  readonly mailboxes: MailboxSettings
  readonly shelf: ShelfSettings
  readonly rings: RingSettings
  /** How long a stopping node waits for what it has accepted. */
  readonly stopMs: number
}

export const defaultSettings: NodeSettings = {
  // A busy program may ask 200 times a second; a person never will.
  requestsPerMinute: 12_000,
  requestBurst: 400,
  // About a fifth of what two cores answer, so that a flood leaves room for the carrier.
  nodeRequestsPerSecond: 4_000,
  nodeRequestBurst: 8_000,
  challengeMs: 120_000,
  // An owner may have signed it before a long outage. A time in the future comes from a wrong clock.
  issuedAtAgeMs: 24 * 3_600_000,
  issuedAtAheadMs: 10 * 60_000,
  sessionSeconds: 24 * 3_600,
  routesMax: 100_000,
  sweepMs: 30_000,
  namesRootMs: 1_000,
  answeredBytesMax: 32 * 1_024 * 1_024,
  answeredMs: 10 * 60_000,
  // Shorter than a client waits before it repeats the request or asks another node.
  pendingMs: 10_000,
  deciding: {
    timeouts: defaultTimeouts,
    resendMs: 5_000,
    reconcileMs: 10_000,
    firstQuorumMs: 100,
    queueMax: 4_096,
    slotsMax: 16_384,
  },
  cachedNamesMax: 10_000,
  mailboxes: defaultMailboxSettings,
  shelf: defaultShelfSettings,
  rings: defaultRingSettings,
  loopProbeMs: 180_000,
  loopProbePatienceMs: 30_000,
  // A gateway that nym-api could not reach once is missing from its list for up to 75 minutes.
  gatewayPatienceMs: 90 * 60_000,
  // The node sees the list twelve times an hour.
  unlistedPatienceMs: 10 * 60_000,
  newGatewayMs: 60_000,
  // As on the public network: an hour, and a day.
  epochMs: 3_600_000,
  rotationEpochs: 24,
  stopMs: 5_000,
}
