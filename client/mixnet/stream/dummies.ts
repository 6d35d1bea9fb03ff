/**
 * Keeps the pacer supplied with dummies. A dummy is a message to ourselves that an SDK client makes like any other, because the
 * SDK's own dummies have another Sphinx version. Most are replies, since a gateway can tell a reply, which begins with a hash,
 * from other messages, which begin with a point of the curve.
 */
import { ctr } from '@noble/ciphers/aes.js'
import { x25519 } from '@noble/curves/ed25519.js'
import { blake3 } from '@noble/hashes/blake3.js'
import { hkdf } from '@noble/hashes/hkdf.js'
import { replyDummies, supplyDummies } from './pacer.js'
import type { NymClient } from './sdk-bindings.js'

/** Enough for a burst, so that no slot waits for the SDK's thread. */
const stockMax = new Map([
  [replyDummies, 80],
  [supplyDummies, 40],
])
/** As many as fit into one packet. */
const blocksPerSupply = 3
/** Beyond this, supply dummies carry no reply blocks. They look the same. */
const spareBlocksMax = 100
/** The SDK writes no packet for a reply whose block has expired. */
const writeMsMax = 5_000
const keyBytes = 32

/**
 * Returns the bytes with which every dummy of an identity begins. They are secret: a sender who passed for ourselves would
 * receive our reply dummies, and see the gaps between them.
 * @param secret the identity's X25519 key
 */
export function dummyPrefix(secret: Uint8Array): Uint8Array {
  return blake3(secret, { context: new TextEncoder().encode('rookery dummy prefix'), dkLen: 16 })
}

export interface DummyParts {
  readonly enqueue: (queue: number, packet: Uint8Array) => void
  /** The client makes no more packets, and has to be replaced. */
  readonly onStuck: () => void
}

export class Dummies {
  readonly #parts: DummyParts
  readonly #stock = new Map([...stockMax.keys()].map((queue) => [queue, 0]))
  #client: NymClient | undefined
  #secret: Uint8Array | undefined
  /** The content of our dummies. It differs from that of earlier clients, whose dummies may still arrive. */
  #mark = new Uint8Array()
  #ownTag = ''
  #blocks = 0
  /** The client makes one dummy at a time, so that we know the kind of each packet. */
  #making: { readonly queue: number; readonly timer: ReturnType<typeof setTimeout> } | undefined

  constructor(parts: DummyParts) {
    this.#parts = parts
  }

  /** @param secret the client's X25519 key */
  start(client: NymClient, secret: Uint8Array): void {
    this.#client = client
    this.#secret = secret
    this.#mark = Uint8Array.of(...dummyPrefix(secret), ...crypto.getRandomValues(new Uint8Array(8)))
    this.#refill()
  }

  stop(): void {
    clearTimeout(this.#making?.timer)
    this.#making = undefined
    this.#client = undefined
  }

  /** Takes a packet that the client has written. */
  write(packet: Uint8Array): void {
    if (this.#making === undefined) return
    const { queue, timer } = this.#making
    clearTimeout(timer)
    this.#making = undefined
    this.#stock.set(queue, (this.#stock.get(queue) ?? 0) + 1)
    this.#parts.enqueue(queue, packet)
    // Real messages get their turn in between.
    setTimeout(() => this.#refill())
  }

  noteLeft(queue: number): void {
    this.#stock.set(queue, Math.max(0, (this.#stock.get(queue) ?? 0) - 1))
    this.#refill()
  }

  /** Takes a dummy that has come back. */
  receive(senderTag: string | undefined): void {
    if (senderTag === undefined) return
    this.#ownTag = senderTag
    this.#blocks += blocksPerSupply
    setTimeout(() => this.#refill())
  }

  /** Whether a frame that is no reply is one of our supply dummies, and not somebody's message to our address. */
  isSupply(plaintext: Uint8Array): boolean {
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

  #refill(): void {
    const client = this.#client
    if (client === undefined || this.#making !== undefined) return
    const fullness = (queue: number): number =>
      (this.#stock.get(queue) ?? 0) / (stockMax.get(queue) ?? 1)
    const isReply = this.#blocks > 0 && fullness(replyDummies) <= fullness(supplyDummies)
    const queue = isReply ? replyDummies : supplyDummies
    if (fullness(queue) >= 1) return
    this.#making = { queue, timer: setTimeout(this.#parts.onStuck, writeMsMax) }
    // A refusal ends in the timeout above.
    this.#make(client, isReply).catch(() => {})
  }

  #make(client: NymClient, isReply: boolean): Promise<void> {
    if (isReply) {
      this.#blocks -= 1
      return client.send_reply(this.#mark, this.#ownTag)
    }
    return this.#blocks > spareBlocksMax
      ? client.send_regular_message(this.#mark, client.selfAddress())
      : client.send_anonymous_message(this.#mark, client.selfAddress(), blocksPerSupply)
  }
}
