/**
 * Keeps the newest verified presence of each other node, in bounded memory. Members are always kept, and non-members up
 * to a limit. See docs/protocol/requests.md, "Getting to know the federation".
 */

import type { NodeId } from '../../cluster/ports.js'
import { bytesToHex, compareBytes, equalBytes } from '../../proto/basics/bytes.js'
import { catchRefusal } from '../../proto/errors.js'
import type { ManifestChain } from '../../proto/members/manifest.js'
import { type Presence, verifyPresenceSignature } from '../../proto/members/presence.js'
import type { SignatureVerifier } from '../../proto/signatures/signatures.js'
import { createTokenBucket, type TokenBucket } from '../limits/token-buckets.js'
import {
  nonMemberPresencesMax,
  presenceAgeMsMax,
  presenceAheadMsMax,
  presenceTimeoutMs,
} from '../settings.js'

/**
 * The rate at which one node's presences are verified. It allows heartbeats, and a burst of changes while the node
 * starts.
 */
const presenceRateLimit = { perSecond: 1, burst: 8 }

export interface PresencesDeps {
  readonly federationId: Uint8Array
  /** This node's key. Its own presence is not kept here. */
  readonly nodeKey: Uint8Array
  readonly chain: () => ManifestChain
  readonly signatures: SignatureVerifier
  readonly clock: () => number
}

export interface ReceivedPresence {
  readonly presence: Presence
  /** The time of arrival by this node's clock, in milliseconds since 1970. */
  readonly heardAtMs: number
}

export type Verdict = 'accept' | 'ignore' | 'reject'

export class PresenceTable {
  readonly #deps: PresencesDeps
  readonly #received = new Map<string, ReceivedPresence & { readonly bucket: TokenBucket }>()
  #memberHeardAtMs: number | undefined

  constructor(deps: PresencesDeps) {
    this.#deps = deps
  }

  /**
   * Handles an incoming presence.
   * @param from The peer that delivered it, if that is known.
   * @returns The gossip verdict. Only what an honest node never sends is rejected.
   */
  take(presence: Presence, from?: NodeId): Verdict {
    const { federationId, nodeKey, signatures, clock } = this.#deps
    if (!equalBytes(presence.federationId, federationId)) return 'reject'
    if (equalBytes(presence.nodeKey, nodeKey)) return 'ignore'
    const nowMs = clock()
    if (
      presence.issuedAtMs > nowMs + presenceAheadMsMax ||
      presence.issuedAtMs < nowMs - presenceAgeMsMax
    ) {
      return 'ignore'
    }
    const key = bytesToHex(presence.nodeKey)
    const before = this.#received.get(key)
    if (before !== undefined && isReplay(before, presence, from === key, nowMs)) return 'ignore'
    if (before !== undefined && before.bucket.take(nowMs) > 0) return 'ignore'
    if (this.#isFalseMember(presence)) return 'ignore'
    if (before === undefined && !this.#hasSpaceFor(presence, nowMs)) return 'ignore'
    if (catchRefusal(() => verifyPresenceSignature(presence, signatures)) !== undefined) {
      // A forged presence counts against the peer that sent it, not against the rate of the node that it names.
      before?.bucket.refund()
      return 'reject'
    }
    const bucket = before?.bucket ?? createTokenBucket(presenceRateLimit)
    this.#received.set(key, { presence, heardAtMs: nowMs, bucket })
    if (this.#isMemberInLastTwoEpochs(presence.nodeKey)) this.#memberHeardAtMs = nowMs
    return 'accept'
  }

  /**
   * The time, by this node's clock, at which it last got a presence of another member. Undefined before the first one.
   */
  get memberHeardAtMs(): number | undefined {
    return this.#memberHeardAtMs
  }

  /** Returns the nodes that are currently present, sorted by node key. */
  all(): readonly ReceivedPresence[] {
    const nowMs = this.#deps.clock()
    this.#pruneAbsent(nowMs)
    return [...this.#received.values()]
      .filter((received) => wasHeardWithinTimeout(received, nowMs))
      .sort((a, b) => compareBytes(a.presence.nodeKey, b.presence.nodeKey))
  }

  of(nodeKey: Uint8Array): ReceivedPresence | undefined {
    const received = this.#received.get(bytesToHex(nodeKey))
    return received !== undefined && wasHeardWithinTimeout(received, this.#deps.clock())
      ? received
      : undefined
  }

  /** Returns whether a node claims to be a member of an epoch whose manifest does not list it. */
  #isFalseMember({ role, epoch, nodeKey }: Presence): boolean {
    const manifest = this.#deps.chain()[epoch]?.manifest
    if (role !== 'member' || manifest === undefined) return false
    return !manifest.members.some((member) => equalBytes(member.nodeKey, nodeKey))
  }

  #isMemberInLastTwoEpochs(nodeKey: Uint8Array): boolean {
    return this.#deps
      .chain()
      .slice(-2)
      .some(({ manifest }) => manifest.members.some((one) => equalBytes(one.nodeKey, nodeKey)))
  }

  #hasSpaceFor({ nodeKey }: Presence, nowMs: number): boolean {
    if (this.#isMemberInLastTwoEpochs(nodeKey)) return true
    this.#pruneAbsent(nowMs)
    let nonMembers = 0
    for (const { presence } of this.#received.values()) {
      if (!this.#isMemberInLastTwoEpochs(presence.nodeKey)) nonMembers += 1
    }
    return nonMembers < nonMemberPresencesMax
  }

  /** Removes nodes that are no longer present. A member's last presence is kept for as long as it could be replayed. */
  #pruneAbsent(nowMs: number): void {
    for (const [key, received] of this.#received) {
      const { nodeKey, issuedAtMs } = received.presence
      const isReplayable =
        this.#isMemberInLastTwoEpochs(nodeKey) && issuedAtMs >= nowMs - presenceAgeMsMax
      if (!wasHeardWithinTimeout(received, nowMs) && !isReplayable) this.#received.delete(key)
    }
  }
}

/**
 * Returns whether a presence must be ignored because it is not newer than the last one. This also applies to an absent
 * node if another peer delivers the presence: it would make the node look alive, at addresses that it may have left. If
 * the absent node delivers it itself, its clock was set back, and the presence is accepted.
 */
function isReplay(
  before: ReceivedPresence,
  presence: Presence,
  isFirstHand: boolean,
  nowMs: number,
): boolean {
  if (presence.issuedAtMs > before.presence.issuedAtMs) return false
  return wasHeardWithinTimeout(before, nowMs) || !isFirstHand
}

function wasHeardWithinTimeout({ heardAtMs }: ReceivedPresence, nowMs: number): boolean {
  return Math.abs(nowMs - heardAtMs) < presenceTimeoutMs
}
