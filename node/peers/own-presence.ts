/** Builds this node's signed presence. See docs/protocol/requests.md, "Getting to know the federation". */
import { multiaddrLengthMax, multiaddrsMax } from '../../proto/limits.js'
import {
  type NodeState,
  type Presence,
  type Role,
  signPresence,
} from '../../proto/members/presence.js'
import type { Federation } from '../membership/federation.js'
import type { LoopProbeCounts } from '../mixnet/loop-probes.js'
import { programVersion } from '../version.js'

/** The interval at which a new presence is signed, as a heartbeat. In between, the same one is reused. */
export const presenceMs = 5_000

export interface OwnPresenceParts {
  readonly federation: Federation
  readonly names: {
    counts(): { readonly certificates: number }
    /** Returns the last completed names root, if any, so that no request has to wait for hashing. */
    namesRoot(): Uint8Array | undefined
  }
  readonly clock: () => number
  readonly role: () => Role
  readonly state: () => NodeState
  readonly mixnetAddress: () => string
  readonly multiaddrs: () => readonly string[]
  /** Returns this node's voting key for the next epoch. The key is already on disk. */
  readonly nextVotingKey: () => Uint8Array | undefined
  readonly packets: (nowMs: number) => { readonly sent: number; readonly received: number }
  readonly loopProbes: () => LoopProbeCounts
}

/** The fields of a presence whose change must be announced at once. */
interface PresenceFacts {
  readonly role: Role
  readonly state: NodeState
  readonly epoch: number
  readonly mixnetAddress: string
  readonly multiaddrs: readonly string[]
  readonly nextVotingKey: Uint8Array | undefined
}

/**
 * Returns this node's presence. It is signed anew for every heartbeat, and whenever one of its `UrgentFields` has
 * changed.
 */
export type OwnPresence = () => Presence

export function createOwnPresence(parts: OwnPresenceParts): OwnPresence {
  let last: Presence | undefined
  return () => {
    const nowMs = parts.clock()
    const ageMs = last === undefined ? Number.POSITIVE_INFINITY : nowMs - last.issuedAtMs
    const isFresh = ageMs >= 0 && ageMs < presenceMs
    if (last === undefined || !isFresh || !isSame(last, factsOf(parts))) last = sign(parts, nowMs)
    return last
  }
}

function factsOf(parts: OwnPresenceParts): PresenceFacts {
  return {
    role: parts.role(),
    state: parts.state(),
    epoch: parts.federation.current.epoch,
    mixnetAddress: parts.mixnetAddress(),
    multiaddrs: parts
      .multiaddrs()
      .filter((one) => one.length <= multiaddrLengthMax)
      .slice(0, multiaddrsMax),
    nextVotingKey: parts.nextVotingKey(),
  }
}

function isSame(last: Presence, now: PresenceFacts): boolean {
  return (
    last.role === now.role &&
    last.state === now.state &&
    last.epoch === now.epoch &&
    last.mixnetAddress === now.mixnetAddress &&
    last.multiaddrs.join() === now.multiaddrs.join() &&
    // Comparing by identity is enough: key files are opened once, so the same key is the same array.
    last.nextVotingKey === now.nextVotingKey
  )
}

function sign(parts: OwnPresenceParts, nowMs: number): Presence {
  const { federation, names } = parts
  const { sent, received } = parts.packets(nowMs)
  const probes = parts.loopProbes()
  return signPresence(
    {
      ...factsOf(parts),
      federationId: federation.id,
      nodeKey: federation.nodeKey.publicKey,
      issuedAtMs: nowMs,
      version: programVersion,
      namesRoot: names.namesRoot(),
      namesCount: names.counts().certificates,
      packetsSentLastSecond: sent,
      packetsReceivedLastSecond: received,
      loopProbesSent: probes.sent,
      loopProbesReturned: probes.returned,
    },
    federation.nodeKey,
  )
}
