/**
 * Decides how many reply blocks to attach to a request. Creating a block costs as much as creating a packet, so each
 * request only replaces the blocks that the node has used. See docs/protocol/requests.md, "Reply blocks".
 */
import { replyBlocksKept } from '../../../proto/limits.js'
import { countReplyPackets, provenLookupPacketsOf } from '../../../proto/requests/reply-packets.js'
import type { RequestBody } from '../../../proto/requests/requests.js'
import { replyBlocksMax } from '../limits.js'

/**
 * The extra blocks for short and long responses. A node uses a further block to retransmit each lost packet, and may
 * use up its last one. It then cannot ask for more, and the response waits until we retransmit the request. So long
 * responses get more extra blocks.
 */
const extraBlocks = { short: 1, long: 3 }
/** The blocks with which a node that has none of ours can send one packet without asking for more. */
export const blocksForUnknownSender = 1 + extraBlocks.short
/**
 * The assumed share of retransmitted packets in a response of several packets, since we cannot observe them. It is
 * twice the share that lost packets and acks cause on the public network.
 */
const retransmittedShare = 1 / 16

/** The expected number of packets in the response, for the requests whose response has more than one. */
const answerPackets: Partial<Record<RequestBody['kind'], number>> = {
  hello: 8,
  presence: 8,
  // Enough for the key packages of six devices.
  'take-key-package': 2,
  // Enough for a commit in an envelope of 6,000 bytes.
  'read-commit': 4,
  records: 3,
}

/** The requests that also replace the reply blocks which the node has used for pushes, so that it can keep pushing. */
const refillsPushBlocks: Partial<Record<RequestBody['kind'], true>> = {
  register: true,
  login: true,
  logout: true,
  ping: true,
  fetch: true,
  acknowledge: true,
  'publish-key-packages': true,
}

/**
 * Estimates how many of our reply blocks each node has left, by address. If a node has too few, it asks our transport
 * for more.
 */
export class ReplyBlockBudget {
  readonly #remaining = new Map<string, number>()
  /** The blocks that requested file chunks will use, by address. The next request cannot count on them. */
  readonly #reserved = new Map<string, number>()

  /** Returns the number of reply blocks to attach to a request, and adds them to the node's estimate. */
  reserveBlocksToAttach(address: string, body: RequestBody): number {
    // A login starts the count from zero, because the node may have restarted and lost all blocks.
    const remaining = body.kind === 'login' ? 0 : (this.#remaining.get(address) ?? 0)
    const answer = packetsOfAnswer(body)
    const target = refillsPushBlocks[body.kind] ? Math.max(answer, replyBlocksKept) : answer
    const needed = Math.max(
      target + extraBlocks.short,
      hasLongResponse(body) ? answer + extraBlocks.long : 0,
    )
    const reserved = this.#reserved.get(address) ?? 0
    const blocks = Math.min(replyBlocksMax, Math.max(1, Math.round(needed + reserved - remaining)))
    this.#remaining.set(address, remaining + blocks)
    if (body.kind === 'take-piece') this.#reserved.set(address, reserved + answer)
    return blocks
  }

  /**
   * Releases the blocks reserved for a request. Call it once for each `take`, when the request has been answered or
   * abandoned.
   */
  releaseReservedBlocks(address: string, body: RequestBody): void {
    if (body.kind !== 'take-piece') return
    this.#reserved.set(address, (this.#reserved.get(address) ?? 0) - packetsOfAnswer(body))
  }

  /** Assumes that no node has a usable block, as after a move to another gateway. */
  forgetRemainingBlocks(): void {
    this.#remaining.clear()
  }

  /** Subtracts the blocks that a node used for a response of this size. */
  deductBlocksForResponse(address: string, bytes: number): void {
    const remaining = this.#remaining.get(address)
    const packets = countReplyPackets(bytes)
    const used = packets > 1 ? packets * (1 + retransmittedShare) : packets
    if (remaining !== undefined) this.#remaining.set(address, Math.max(0, remaining - used))
  }

  /** Subtracts the blocks of a push from every node's estimate, because the sender of a push is unknown. */
  deductPushFromAllNodes(bytes: number): void {
    for (const address of this.#remaining.keys()) this.deductBlocksForResponse(address, bytes)
  }
}

function hasLongResponse(
  body: RequestBody,
): body is Extract<RequestBody, { kind: 'fetch' | 'take-piece' }> {
  return body.kind === 'fetch' || body.kind === 'take-piece'
}

function packetsOfAnswer(body: RequestBody): number {
  // A client that has manifests rarely lacks one. If it does, the node asks for more blocks.
  if (body.kind === 'hello' && body.knownEpoch !== undefined) return 1
  if (body.kind === 'lookup' && body.withProofs) return provenLookupPacketsOf(body)
  return hasLongResponse(body) ? countReplyPackets(body.bytesMax) : (answerPackets[body.kind] ?? 1)
}
