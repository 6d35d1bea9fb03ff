/**
 * Supplies the pacer with dummy packets for cover traffic. A dummy is a message to ourselves that an SDK client creates
 * like any other, because the SDK's own dummies have a different Sphinx version.
 *
 * Most dummies are replies, since a gateway can tell a reply, which begins with a hash, from other messages, which
 * begin with a curve point. The rest are supply dummies, which carry the reply blocks for those replies.
 */
import { ctr } from '@noble/ciphers/aes.js'
import { x25519 } from '@noble/curves/ed25519.js'
import { blake3 } from '@noble/hashes/blake3.js'
import { hkdf } from '@noble/hashes/hkdf.js'
import { dummyUnusedBlocksMax, dummyWriteMsMax } from '../settings.js'
import { replyDummies, supplyDummies } from './pacer.js'
import type { NymClient } from './sdk-bindings.js'

/**
 * The number of dummies of each kind to keep ready. It is enough for a burst, so that no slot waits for the SDK's
 * thread.
 */
const stockMax = new Map([
  [replyDummies, 80],
  [supplyDummies, 40],
])
/** The number of reply blocks in a supply dummy: as many as fit into one packet. */
const blocksPerSupply = 3
const keyBytes = 32

/**
 * Returns the bytes with which every dummy of an identity begins. They must stay secret: a sender who could imitate our
 * dummies would receive our reply dummies, and see the gaps between them.
 * @param secret The identity's X25519 key.
 */
export function deriveSecretDummyPrefix(secret: Uint8Array): Uint8Array {
  return blake3(secret, { context: new TextEncoder().encode('rookery dummy prefix'), dkLen: 16 })
}

export interface DummyDeps {
  readonly enqueue: (queue: number, packet: Uint8Array) => void
  /** Called when the client no longer produces packets, and must be replaced. */
  readonly onStuck: () => void
  /** Returns the pause after each dummy, in which the thread is left to real messages. */
  readonly pauseMs: () => number
}

export class DummyGenerator {
  readonly #deps: DummyDeps
  readonly #stock = new Map([...stockMax.keys()].map((queue) => [queue, 0]))
  #client: NymClient | undefined
  #secret: Uint8Array | undefined
  /** The content of our dummies. It differs from that of earlier clients, whose dummies may still arrive. */
  #mark = new Uint8Array()
  #ownTag = ''
  #blocks = 0
  #isPausing = false
  /** The dummy that is being created. The client creates one at a time, so that we know the kind of each packet. */
  #making: { readonly queue: number; readonly timer: ReturnType<typeof setTimeout> } | undefined

  constructor(deps: DummyDeps) {
    this.#deps = deps
  }

  /**
   * Starts creating dummies with a connected client.
   * @param secret The client's X25519 key.
   */
  start(client: NymClient, secret: Uint8Array): void {
    this.#client = client
    this.#secret = secret
    this.#mark = Uint8Array.of(
      ...deriveSecretDummyPrefix(secret),
      ...crypto.getRandomValues(new Uint8Array(8)),
    )
    this.#refillDummyQueues()
  }

  stop(): void {
    clearTimeout(this.#making?.timer)
    this.#making = undefined
    this.#client = undefined
  }

  /** Queues the packet that the client has written for the current dummy. */
  enqueueDummyPacket(packet: Uint8Array): void {
    if (this.#making === undefined) return
    const { queue, timer } = this.#making
    clearTimeout(timer)
    this.#making = undefined
    this.#stock.set(queue, (this.#stock.get(queue) ?? 0) + 1)
    this.#deps.enqueue(queue, packet)
    this.#isPausing = true
    setTimeout(() => {
      this.#isPausing = false
      this.#refillDummyQueues()
    }, this.#deps.pauseMs())
  }

  onDummySent(queue: number): void {
    this.#stock.set(queue, Math.max(0, (this.#stock.get(queue) ?? 0) - 1))
    this.#refillDummyQueues()
  }

  /** Handles a dummy that has come back to us. If it has a sender tag, it brought new reply blocks. */
  onDummyReturned(senderTag: string | undefined): void {
    if (senderTag === undefined) return
    this.#ownTag = senderTag
    this.#blocks += blocksPerSupply
    setTimeout(() => this.#refillDummyQueues())
  }

  /**
   * Whether a frame that is not a reply is one of our supply dummies, and not another sender's message to our address.
   */
  isOwnSupplyDummy(plaintext: Uint8Array): boolean {
    if (this.#secret === undefined) return false
    try {
      const shared = x25519.getSharedSecret(this.#secret, plaintext.subarray(0, keyBytes))
      const key = hkdf(blake3, shared, undefined, undefined, 16)
      const fragment = ctr(key, new Uint8Array(16)).decrypt(plaintext.subarray(keyBytes))
      return fragment.some((_, at) => this.#mark.every((byte, i) => fragment[at + i] === byte))
    } catch {
      return false
    }
  }

  #refillDummyQueues(): void {
    const client = this.#client
    if (client === undefined || this.#making !== undefined || this.#isPausing) return
    const fullness = (queue: number): number =>
      (this.#stock.get(queue) ?? 0) / (stockMax.get(queue) ?? 1)
    const isReply = this.#blocks > 0 && fullness(replyDummies) <= fullness(supplyDummies)
    const queue = isReply ? replyDummies : supplyDummies
    if (fullness(queue) >= 1) return
    this.#making = { queue, timer: setTimeout(this.#deps.onStuck, dummyWriteMsMax) }
    // If the client refuses the dummy, the timeout above reports it as stuck.
    this.#createDummy(client, isReply).catch(() => {})
  }

  #createDummy(client: NymClient, isReply: boolean): Promise<void> {
    if (isReply) {
      this.#blocks -= 1
      return client.send_reply(this.#mark, this.#ownTag)
    }
    return this.#blocks > dummyUnusedBlocksMax
      ? client.send_regular_message(this.#mark, client.selfAddress())
      : client.send_anonymous_message(this.#mark, client.selfAddress(), blocksPerSupply)
  }
}
