/**
 * Decides whether a node can serve clients and other members. An unreachable node is unhealthy, even if all else works.
 */
import type { TransportState } from '../../client/mixnet/transport.js'
import type { NodeState } from '../../proto/members/presence.js'
import { memberSilenceGraceMs, mixnetOutageGraceMs } from '../settings.js'

export interface HealthInput {
  readonly nowMs: number
  readonly state: NodeState
  readonly mixnet: TransportState
  readonly mixnetSinceMs: number
  /** The reason why the mixnet is not connected, if known. */
  readonly mixnetReason: string | undefined
  /** Whether the federation has members other than this node. */
  readonly hasOthers: boolean
  /** The time when another member was last heard from. Undefined if none has been since the start. */
  readonly memberHeardAtMs: number | undefined
  /** The names of the damaged files. */
  readonly damagedFiles?: readonly string[]
}

export interface Health {
  readonly healthy: boolean
  /** A message for each problem. */
  readonly reasons: readonly string[]
  /** Problems with backups and files that do not keep the node from serving. Absent if there are none. */
  readonly warnings?: readonly string[]
}

export function assessHealth(input: HealthInput): Health {
  const reasons = [
    describeStartingOrStopping(input),
    input.damagedFiles?.map(
      (file) => `${file} is damaged or missing: rookery-node status shows the remedy.`,
    ),
    describeMixnetProblem(input),
    describeSilenceOfOtherMembers(input),
  ].flatMap((one) => one ?? [])
  return { healthy: reasons.length === 0, reasons }
}

/**
 * Reports a node that is starting or stopping. One that is catching up is healthy: it answers correctly or refuses
 * meanwhile.
 */
function describeStartingOrStopping({ state }: HealthInput): string | undefined {
  if (state === 'serving' || state === 'synchronising') return undefined
  return `The node is ${state}.`
}

function describeMixnetProblem(input: HealthInput): string | undefined {
  const { mixnet, mixnetSinceMs, mixnetReason, nowMs } = input
  if (mixnet === 'connected') return undefined
  const seconds = Math.round(Math.abs(nowMs - mixnetSinceMs) / 1_000)
  if (mixnet === 'reconnecting' && seconds * 1_000 < mixnetOutageGraceMs) return undefined
  const why = mixnetReason === undefined ? '' : `: ${mixnetReason}`
  return `Clients have not reached this node for ${seconds} s${why}.`
}

function describeSilenceOfOtherMembers({
  hasOthers,
  memberHeardAtMs,
  nowMs,
}: HealthInput): string | undefined {
  if (!hasOthers) return undefined
  if (memberHeardAtMs === undefined) return 'No other member has answered since the start.'
  const silentMs = Math.abs(nowMs - memberHeardAtMs)
  if (silentMs < memberSilenceGraceMs) return undefined
  return `No other member has answered for ${Math.round(silentMs / 1_000)} s.`
}
