/**
 * How many reply blocks go along with a request. Each costs its maker as much as a packet, so that a node is given
 * those that it has used, and not the same number again with each request. docs/protocol/requests.md, "Reply blocks".
 */
import { replyBlocksKept } from '../../../proto/limits.js'
import { replyPackets } from '../../../proto/requests/reply-packets.js'
import type { RequestBody } from '../../../proto/requests/requests.js'

/** Three fill a packet: thirteen packets with one request are enough. */
const mostBlocks = 44

/**
 * A node repeats each lost packet with a further block, and it may use its last one for that. It then cannot ask for more, and
 * the answer waits until we repeat the request. So long answers get more spare blocks than short ones.
 */
const spareBlocks = { short: 1, long: 3 }
/**
 * We cannot see those repeats, so the estimate assumes this share of them in answers of several packets. It is twice what the
 * public network causes by losing packets and acks.
 */
const repeatedShare = 1 / 16

/** Packets of an answer that is longer than one. */
const answerPackets: Partial<Record<RequestBody['kind'], number>> = {
  hello: 8,
  presence: 8,
  // Enough for the key packages of six devices.
  'take-key-package': 2,
}

/** What keeps a session warm: with these, what the node pushed meanwhile is made up for. */
const isOfSession: Partial<Record<RequestBody['kind'], true>> = {
  register: true,
  login: true,
  logout: true,
  ping: true,
  fetch: true,
  acknowledge: true,
  'publish-key-packages': true,
}

/** By address: what a node has left of ours, by estimate. A node that has fewer asks our carrier for more. */
export class ReplyBlocks {
  readonly #left = new Map<string, number>()
  /** The part of them that requested pieces will use. The next request cannot count on those. */
  readonly #reserved = new Map<string, number>()

  /** Counts what it gives. */
  take(address: string, body: RequestBody): number {
    // A node that has restarted has none left: whoever logs in starts anew.
    const left = body.kind === 'login' ? 0 : (this.#left.get(address) ?? 0)
    const answer = packetsOfAnswer(body)
    const kept = isOfSession[body.kind] ? Math.max(answer, replyBlocksKept) : answer
    const needed = Math.max(kept + spareBlocks.short, isLong(body) ? answer + spareBlocks.long : 0)
    const reserved = this.#reserved.get(address) ?? 0
    const blocks = Math.min(mostBlocks, Math.max(1, Math.round(needed + reserved - left)))
    this.#left.set(address, left + blocks)
    if (body.kind === 'take-piece') this.#reserved.set(address, reserved + answer)
    return blocks
  }

  /** Call this once for each `take`, when the request has been answered or given up. */
  release(address: string, body: RequestBody): void {
    if (body.kind !== 'take-piece') return
    this.#reserved.set(address, (this.#reserved.get(address) ?? 0) - packetsOfAnswer(body))
  }

  /** A node has answered. */
  answered(address: string, bytes: number): void {
    const left = this.#left.get(address)
    const packets = replyPackets(bytes)
    const used = packets > 1 ? packets * (1 + repeatedShare) : packets
    if (left !== undefined) this.#left.set(address, Math.max(0, left - used))
  }

  /** Some node has sent something by itself; nobody knows which. */
  pushed(bytes: number): void {
    for (const address of this.#left.keys()) this.answered(address, bytes)
  }
}

function isLong(body: RequestBody): body is Extract<RequestBody, { kind: 'fetch' | 'take-piece' }> {
  return body.kind === 'fetch' || body.kind === 'take-piece'
}

function packetsOfAnswer(body: RequestBody): number {
  // A client that has manifests rarely lacks one, and then the node asks for more blocks.
  if (body.kind === 'hello' && body.knownEpoch !== undefined) return 1
  return isLong(body) ? replyPackets(body.bytesMax) : (answerPackets[body.kind] ?? 1)
}
