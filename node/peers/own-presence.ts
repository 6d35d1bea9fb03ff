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
import { presenceIntervalMs } from '../settings.js'
import { programVersion } from '../version.js'

export interface OwnPresenceDeps {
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
interface UrgentFields {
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

export function createOwnPresence(deps: OwnPresenceDeps): OwnPresence {
  let last: Presence | undefined
  return () => {
    const nowMs = deps.clock()
    const ageMs = last === undefined ? Number.POSITIVE_INFINITY : nowMs - last.issuedAtMs
    const isFresh = ageMs >= 0 && ageMs < presenceIntervalMs
    if (last === undefined || !isFresh || !hasSameUrgentFields(last, urgentFieldsOf(deps)))
      last = buildSignedPresence(deps, nowMs)
    return last
  }
}

function urgentFieldsOf(deps: OwnPresenceDeps): UrgentFields {
  return {
    role: deps.role(),
    state: deps.state(),
    epoch: deps.federation.current.epoch,
    mixnetAddress: deps.mixnetAddress(),
    multiaddrs: deps
      .multiaddrs()
      .filter((one) => one.length <= multiaddrLengthMax)
      .slice(0, multiaddrsMax),
    nextVotingKey: deps.nextVotingKey(),
  }
}

function hasSameUrgentFields(last: Presence, current: UrgentFields): boolean {
  return (
    last.role === current.role &&
    last.state === current.state &&
    last.epoch === current.epoch &&
    last.mixnetAddress === current.mixnetAddress &&
    last.multiaddrs.join() === current.multiaddrs.join() &&
    // Comparing by identity is enough: key files are opened once, so the same key is the same array.
    last.nextVotingKey === current.nextVotingKey
  )
}

function buildSignedPresence(deps: OwnPresenceDeps, nowMs: number): Presence {
  const { federation, names } = deps
  const { sent, received } = deps.packets(nowMs)
  const probes = deps.loopProbes()
  return signPresence(
    {
      ...urgentFieldsOf(deps),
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
