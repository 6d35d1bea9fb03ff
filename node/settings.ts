/** The settings of a running node, with safe defaults. */

import {
  type CheckpointSettings,
  defaultCheckpointSettings,
} from '../cluster/checkpoints/settings.js'
import type { DriverSettings } from '../cluster/ports.js'
import { defaultTimeouts } from '../cluster/rules/round-timeouts.js'
import { type BlobStoreSettings, defaultBlobStoreSettings } from './blobs/settings.js'
import { defaultMailboxSettings, type MailboxSettings } from './mailboxes/settings.js'
import { defaultPushSettings, type PushSettings } from './push/settings.js'

/** The default multiaddr on which a node listens in a federation of several members. */
export const defaultListen = '/ip4/0.0.0.0/tcp/7470'

export interface AddressSettings {
  /** How long the gateway may be unreachable before the node moves to another one. */
  readonly gatewayPatienceMs: number
  /**
   * How long a working gateway may be missing from nym-api's list before the node moves. Meanwhile, only clients that
   * already know the gateway can reach the node.
   */
  readonly unlistedPatienceMs: number
  /** The timeout for connecting to a new gateway, and then again for a loop probe to come back through it. */
  readonly newGatewayMs: number
}

export interface ReachabilitySettings {
  /** The interval between loop probes (messages from the node to itself) while they keep coming back. */
  readonly loopProbeMs: number
  /** The timeout for a loop probe. It is generous, so that a busy machine is not mistaken for an unreachable one. */
  readonly loopProbePatienceMs: number
}

/** The epochs of the federation's own mixnet. These settings must be the same at every member. */
export interface EpochSettings {
  readonly epochMs: number
  /** The number of epochs for which the keys of the mixnet's nodes are valid. */
  readonly rotationEpochs: number
}

/** The limits and timeouts of a node. The defaults suit a node that serves a community. */
export interface NodeSettings extends ReachabilitySettings, AddressSettings, EpochSettings {
  /** The rate limit for each sender tag. Clients learn it from Hello. */
  readonly requestsPerMinute: number
  readonly requestBurst: number
  /** The rate limit for all senders together. */
  readonly nodeRequestsPerSecond: number
  readonly nodeRequestBurst: number
  /** How long a client has to answer a challenge. */
  readonly challengeMs: number
  /**
   * How far a registration's timestamp may be behind this node's clock. `issuedAtAheadMs` is how far it may be ahead.
   */
  readonly issuedAtAgeMs: number
  readonly issuedAtAheadMs: number
  readonly sessionSeconds: number
  readonly routesMax: number
  /** The interval at which expired sessions are removed. */
  readonly sweepMs: number
  /** The pause between two checks of all files. A check reads every page, and verifies every certificate. */
  readonly fileCheckMs: number
  /** The interval at which the names root, the hash of all names, is updated. */
  readonly namesRootMs: number
  /** The size of the cache of responses for repeated requests. `answeredMs` is how long a response stays in it. */
  readonly answeredBytesMax: number
  readonly answeredMs: number
  /** How long the node waits for a registration to be decided before it answers that it is pending. */
  readonly pendingMs: number
  /** The consensus settings. `slotsMax` also limits the number of registrations that wait for a decision. */
  readonly deciding: DriverSettings
  readonly checkpoints: CheckpointSettings
  readonly cachedNamesMax: number
  readonly mailboxes: MailboxSettings
  readonly shelf: BlobStoreSettings
  readonly rings: PushSettings
  /** How long a stopping node waits to finish the requests that it has accepted. */
  readonly stopMs: number
  /** The name to which users should send reports of abuse. It counts if more than half of the members announce it. */
  readonly reportsTo?: string | undefined
}

export const defaultSettings: NodeSettings = {
  // A busy program may send 200 requests a second. A person never will.
  requestsPerMinute: 12_000,
  requestBurst: 400,
  // This protects only the processor. The transport carries less, and the node limits its answers to the rate that it measures.
  nodeRequestsPerSecond: 4_000,
  nodeRequestBurst: 8_000,
  challengeMs: 120_000,
  // An owner may have signed a registration before a long outage, whereas a time in the future comes from a wrong
  // clock.
  issuedAtAgeMs: 24 * 3_600_000,
  issuedAtAheadMs: 10 * 60_000,
  sessionSeconds: 24 * 3_600,
  routesMax: 100_000,
  sweepMs: 30_000,
  fileCheckMs: 6 * 3_600_000,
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
  checkpoints: defaultCheckpointSettings,
  cachedNamesMax: 10_000,
  mailboxes: defaultMailboxSettings,
  shelf: defaultBlobStoreSettings,
  rings: defaultPushSettings,
  loopProbeMs: 180_000,
  loopProbePatienceMs: 30_000,
  // A gateway that nym-api could not reach once is missing from its list for up to 75 minutes.
  gatewayPatienceMs: 90 * 60_000,
  // The node fetches nym-api's list twelve times an hour.
  unlistedPatienceMs: 10 * 60_000,
  newGatewayMs: 60_000,
  // As on the public network, an epoch lasts an hour and keys rotate daily.
  epochMs: 3_600_000,
  rotationEpochs: 24,
  stopMs: 5_000,
}

// Fixed limits of addresses and shutdown

/**
 * The maximum number of gateways to try. Even a reliable gateway may refuse this client, or accept only paid
 * credentials.
 */
export const triedGatewaysMax = 5

/** The maximum number of days for which a former address can be kept. */
export const addressKeepDaysMax = 365

/** The maximum number of addresses. Each needs its own mixnet client, which costs memory. */
export const mixnetAddressesMax = 4

/**
 * How long the node waits for its old gateway once a new one works. After an outage of this machine's network, the old
 * gateway comes back about as soon as any other.
 */
export const addressGraceMs = 120_000

/** How long a stopping node waits for its last replies to reach the transport. */
export const finalRepliesTimeoutMs = 500

// Fixed limits of peers and membership

/** The size limit for a genesis file. It allows many epochs with the largest number of members. */
export const chainFileBytesMax = 67_108_864

/** The size limit for a member's card file. */
export const cardFileBytesMax = 65_536

/** How long the operator's command waits for the members to decide. */
export const membershipDecisionTimeoutMs = 15_000

/** The interval at which a new presence is signed, as a heartbeat. In between, the same one is reused. */
export const presenceIntervalMs = 5_000

/** How long a node counts as present after its last presence arrived: twelve heartbeats. */
export const presenceTimeoutMs = 60_000

/**
 * How far a presence may be ahead of this node's clock. One from a broken clock would block all later presences of that
 * node.
 */
export const presenceAheadMsMax = 10 * 60_000

/** The maximum age of a presence. An older one is from before a restart, or is a replay. */
export const presenceAgeMsMax = 10 * 60_000

/** The maximum number of non-members tracked. They are mirrors, and nodes that want to become members. */
export const nonMemberPresencesMax = 256

// Fixed limits of invitations and verification

/** The maximum number of registrations that one code can be tried with in turn, as when others get a name first. */
export const registrationsPerCodeMax = 8

/** The maximum number of codes that the operator can create in one request. */
export const codesPerRequestMax = 1_000

/**
 * The maximum number of new names per day that users can invite, so that an owner of many names cannot flood the
 * federation with more.
 */
export const userInviteesPerDayMax = 20

/** The most pending jobs of one worker. Beyond that, the main thread verifies too. */
export const verificationJobsMax = 16

/** The number of unexpected worker exits after which no more workers are started. */
export const verificationFailuresMax = 3

// Fixed limits of monitoring and the operator's socket

/** The interval between two probes to the same member. */
export const qualityProbeIntervalMs = 60_000

/** The time after which a probe counts as lost. */
export const qualityProbeTimeoutMs = 30_000

/** The interval between this node's quality reports. */
export const qualityReportIntervalMs = 60_000

/**
 * The longest mixnet outage that still counts as healthy. A transport reconnects within seconds, so a longer outage
 * means that clients cannot reach the node.
 */
export const mixnetOutageGraceMs = 30_000

/** The longest silence of all other members that still counts as healthy: four heartbeats. */
export const memberSilenceGraceMs = 20_000

/** How long a command waits by default while the node is silent on the operator's socket. */
export const operatorSilenceMsMax = 30_000

/** The size limit for a request. It fits a proposal with the approvals of 64 members, as base64 in JSON. */
export const operatorRequestLineBytesMax = 262_144

/** The maximum number of connections to the operator's socket. */
export const operatorConnectionsMax = 16

/** The time after which the node closes an idle connection to the operator's socket. */
export const operatorIdleTimeoutMs = 30_000
