import type { KeyRotations } from './network-directory.js'
import { blocksPerRequestMax, replySurbsKeptMinDefault } from './settings.js'

/** Settings of a Nym client that we change; what is absent keeps Nym's default. */
export interface NymClientTuning {
  /** Mean delay at each mix, ms; Nym's default when absent. */
  readonly averageHopDelayMs?: number
  /**
   * How long beyond the expected time the client waits for an ack before it repeats a packet, ms; Nym's
   * 1,500 when absent. More keeps busy machines from repeating what is merely late; less recovers
   * faster from loss.
   */
  readonly ackPatienceMs?: number
  /** SURBs to keep per sender before asking for more; see settings.ts. */
  readonly replySurbsKeptMin?: number
}

/** Camel-case overrides as the Nym client takes them (docs/protocol/nym.md, "Settings"). */
export type ClientOverride = Record<string, Record<string, number | boolean>>

/** Nym's client looks for a new topology twelve times in an epoch of an hour; networks for tests have shorter ones. */
const looksPerEpoch = 12
const lookMsMin = 500

/**
 * Adds how a client sees the network. Gateways with bad marks stay in its topology: it goes through one only
 * when its own address, or that of somebody it writes to, is there.
 */
export function withTopology(
  override: ClientOverride,
  rotations: KeyRotations | undefined,
): ClientOverride {
  const looks = rotations && Math.round(rotations.epochMs / looksPerEpoch)
  return {
    ...override,
    topology: {
      minimumGatewayPerformance: 0,
      ...(looks !== undefined && { topologyRefreshRateMs: Math.max(lookMsMin, looks) }),
    },
  }
}

/** A user's client gives a packet up after so many repeats, so that a node which is gone does not occupy the stream. */
const repeatsMax = 4

/** The SDK sends no dummies, and writes its packets at once: `stream/pacer.ts` paces them. */
export function clientOverride(
  tuning: NymClientTuning,
  { isUser }: { readonly isUser: boolean },
): ClientOverride {
  const delayMs = tuning.averageHopDelayMs
  const patienceMs = tuning.ackPatienceMs
  return {
    traffic: {
      ...(delayMs !== undefined && { averagePacketDelayMs: delayMs }),
      ...(isUser && { maximumNumberOfRetransmissions: repeatsMax }),
      disableMainPoissonPacketDistribution: true,
      messageSendingAverageDelayMs: 1,
    },
    acknowledgements: {
      ...(delayMs !== undefined && { averageAckDelayMs: delayMs }),
      ...(patienceMs !== undefined && { ackWaitAdditionMs: patienceMs }),
    },
    coverTraffic: { disableLoopCoverTrafficStream: true },
    replySurbs: {
      minimumReplySurbStorageThreshold: tuning.replySurbsKeptMin ?? replySurbsKeptMinDefault,
      ...(isUser && { maximumAllowedReplySurbRequestSize: blocksPerRequestMax }),
      freshSenderTags: false,
    },
  }
}
