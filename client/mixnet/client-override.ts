import type { KeyRotations } from './network-directory.js'
import { blocksPerRequestMax, replySurbsKeptMinDefault, retransmissionsMax } from './settings.js'

/** The settings of a Nym client that a caller can change. */
export interface NymClientTuning {
  /** The mean delay at each mix, in milliseconds. It defaults to Nym's value. */
  readonly averageHopDelayMs?: number
  /**
   * How long the client waits for an ack beyond the expected time before it retransmits a packet, in milliseconds.
   * Nym's default is 1,500. A higher value keeps busy machines from retransmitting packets that are merely late; a
   * lower one recovers faster from loss.
   */
  readonly ackPatienceMs?: number
  /** The number of reply blocks per sender below which the client asks for more. See settings.ts. */
  readonly replySurbsKeptMin?: number
}

/**
 * Overrides of the Nym client's configuration, in the camel-case form that it expects (docs/protocol/nym.md,
 * "Settings").
 */
export type ClientOverride = Record<string, Record<string, number | boolean>>

/**
 * Nym's client refreshes its topology twelve times in an epoch of one hour. We keep that ratio for test networks, whose
 * epochs are shorter.
 */
const refreshesPerEpoch = 12
const refreshMsMin = 500

/**
 * Adds the topology settings. Gateways with poor performance stay in the topology, since the client routes through a
 * gateway only if its own address or a recipient's address is there.
 */
export function withTopologySettings(
  override: ClientOverride,
  rotations: KeyRotations | undefined,
): ClientOverride {
  const refreshMs = rotations && Math.round(rotations.epochMs / refreshesPerEpoch)
  return {
    ...override,
    topology: {
      minimumGatewayPerformance: 0,
      ...(refreshMs !== undefined && { topologyRefreshRateMs: Math.max(refreshMsMin, refreshMs) }),
    },
  }
}

/**
 * Returns our overrides of the Nym client's configuration. The SDK sends no dummy packets and writes its packets at
 * once, because `stream/pacer.ts` paces them.
 */
export function buildNymConfigOverride(
  tuning: NymClientTuning,
  { isUser }: { readonly isUser: boolean },
): ClientOverride {
  const delayMs = tuning.averageHopDelayMs
  const ackWaitMs = tuning.ackPatienceMs
  return {
    traffic: {
      ...(delayMs !== undefined && { averagePacketDelayMs: delayMs }),
      maximumNumberOfRetransmissions: retransmissionsMax[isUser ? 'user' : 'node'],
      disableMainPoissonPacketDistribution: true,
      messageSendingAverageDelayMs: 1,
    },
    acknowledgements: {
      ...(delayMs !== undefined && { averageAckDelayMs: delayMs }),
      ...(ackWaitMs !== undefined && { ackWaitAdditionMs: ackWaitMs }),
    },
    coverTraffic: { disableLoopCoverTrafficStream: true },
    replySurbs: {
      minimumReplySurbStorageThreshold: tuning.replySurbsKeptMin ?? replySurbsKeptMinDefault,
      ...(isUser && { maximumAllowedReplySurbRequestSize: blocksPerRequestMax }),
      freshSenderTags: false,
    },
  }
}

/** Returns how long the Nym client waits for an ack on average: 1.5 times the delays at six mixes, plus a fixed time. */
export function ackTimeoutMsOf({ acknowledgements }: ClientOverride): number {
  const { averageAckDelayMs = 15, ackWaitAdditionMs = 1_500 } = acknowledgements ?? {}
  return 9 * Number(averageAckDelayMs) + Number(ackWaitAdditionMs)
}
