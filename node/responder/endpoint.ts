/** Implements the protocol between Nym clients, without sockets, timers or threads. */
import { type KeyObject, randomBytes } from 'node:crypto'
import { parseAddress, senderTagBytes } from '../../client/mixnet/address.js'
import { unknownTagError } from '../../client/mixnet/checks.js'
import { blocksPerRequestMax } from '../../client/mixnet/settings.js'
import { ackBytes } from '../../client/mixnet/stream/frame-router.js'
import { ReplyBlockLimiter } from '../../client/mixnet/stream/reply-block-limiter.js'
import type { SenderTag } from '../../client/mixnet/transport.js'
import { bytesToMapKey } from '../../client/platform/native/byte-key.js'
import { RecentEntries } from '../../proto/basics/recent-entries.js'
import type { NodeTransportEvents, ResponderCounts } from '../mixnet/node-transport.js'
import { decryptAsRecipient, decryptReply, hashReplyKey, keyHintBytes } from './fragment-cipher.js'
import { fragmentBytes, parseFragment, removePadding } from './fragments.js'
import { type KeyPhase, parityOf, rotationOfBlocks } from './key-phase.js'
import {
  ownRecipientsMax,
  ownReplyKeysMax,
  replyBlockLimits,
  replyReassemblyLimits,
  requestReassemblyLimits,
} from './limits.js'
import {
  decodeMessage,
  encodePlain,
  encodeRepliable,
  encodeReply,
  type NymMessage,
  type RepliableMessage,
  replyKeyBytes,
} from './messages.js'
import { Reassembler } from './reassembler.js'
import { ReplyBlockTable } from './reply-block-table.js'
import { SendQueue, type SendQueueDeps } from './send-queue.js'

export interface EndpointDeps extends Omit<SendQueueDeps, 'table' | 'hasRoute' | 'onAbandoned'> {
  readonly privateKey: KeyObject
  readonly events: Pick<
    NodeTransportEvents,
    'onFrame' | 'hasRoute' | 'onReplyBlocksRenewed' | 'onRepliesLost'
  >
  readonly keyPhase: () => KeyPhase
  /** Returns when blocks for the current keys expire, in milliseconds since 1970. */
  readonly replyBlocksEndMs: () => number
  /** Builds a reply block that leads to this endpoint. */
  readonly buildReplyBlock: (replyKey: Uint8Array) => Buffer
}

export class Endpoint {
  readonly queue: SendQueue
  readonly #deps: EndpointDeps
  readonly #table: ReplyBlockTable
  readonly #requests = new Reassembler(requestReassemblyLimits)
  /** Replies are joined separately, so that only the holder of one of our blocks can send one. */
  readonly #replies = new Reassembler(replyReassemblyLimits)
  /** Our sender tag for each address, and the keys of our unused blocks by their hashes. */
  readonly #ownTags = new RecentEntries<string, Uint8Array>(ownRecipientsMax)
  readonly #replyKeys = new RecentEntries<string, Uint8Array>(ownReplyKeysMax)
  readonly #blockRequests = new ReplyBlockLimiter()
  readonly #counts = { received: 0, malformed: 0 }

  constructor(deps: EndpointDeps) {
    const hasRoute = (senderTag: SenderTag): boolean => deps.events.hasRoute?.(senderTag) ?? false
    this.#deps = deps
    this.#table = new ReplyBlockTable(replyBlockLimits, hasRoute)
    this.queue = new SendQueue({
      ...deps,
      table: this.#table,
      hasRoute,
      onAbandoned: (senderTag) => deps.events.onRepliesLost?.(senderTag),
    })
  }

  get counts(): ResponderCounts {
    return { replyBlocks: this.#table.counts, packets: { ...this.#counts, ...this.queue.counts } }
  }

  /** @throws CarrierError `overloaded` */
  send(address: string, bytes: Uint8Array, replyBlocks: number): void {
    if (replyBlocks === 0) {
      this.queue.enqueue(parseAddress(address), encodePlain(bytes))
      return
    }
    this.#blockRequests.addCreditForSentMessage()
    this.#sendWithBlocks(address, bytes, replyBlocks)
  }

  /** @throws CarrierError `unknown-tag`, `overloaded` */
  reply(senderTag: SenderTag, bytes: Uint8Array): void {
    if (!this.#table.has(senderTag)) throw unknownTagError()
    this.queue.enqueue(senderTag, encodeReply(bytes))
  }

  /** Handles the content of a packet from the mixnet, which may be any bytes. */
  receive(content: Uint8Array): void {
    if (content.length === ackBytes) {
      this.queue.handleAck(bytesToMapKey(content))
      return
    }
    this.#counts.received += 1
    if (content.length < keyHintBytes + fragmentBytes) {
      this.#counts.malformed += 1
      return
    }
    const hint = bytesToMapKey(content.subarray(0, keyHintBytes))
    const replyKey = this.#replyKeys.get(hint)
    this.#replyKeys.delete(hint)
    if (replyKey === undefined) this.#receiveRequest(content)
    else this.#receiveReply(content, replyKey)
  }

  /** Drops what has expired, and asks idle senders for fresh blocks. It scans the whole table. */
  sweep(): void {
    const [phase, nowMs] = [this.#deps.keyPhase(), this.#deps.nowMs()]
    this.#requests.expire(nowMs)
    this.#replies.expire(nowMs)
    this.#table.expire(phase, nowMs)
    for (const senderTag of this.#table.pickSendersToRefresh(phase, nowMs))
      this.queue.askForBlocks(senderTag)
    this.queue.flush()
  }

  #receiveRequest(content: Uint8Array): void {
    const message = this.#reassemble(
      this.#requests,
      decryptAsRecipient(this.#deps.privateKey, content),
    )
    if (message?.kind === 'repliable') this.#handleRepliable(message)
    else if (message?.kind === 'plain')
      this.#deps.events.onFrame({ bytes: new Uint8Array(message.bytes) })
  }

  #receiveReply(content: Uint8Array, replyKey: Uint8Array): void {
    if (!this.#blockRequests.admitReplyWithinCredit(content, replyKey)) return
    const message = this.#reassemble(this.#replies, decryptReply(replyKey, content))
    if (message?.kind === 'reply')
      this.#deps.events.onFrame({ bytes: new Uint8Array(message.bytes) })
    else if (
      message?.kind === 'block-request' &&
      this.#ownTags.get(message.address) &&
      !this.queue.isFull
    )
      this.#sendWithBlocks(message.address, undefined, Math.min(blocksPerRequestMax, message.count))
  }

  #reassemble(reassembler: Reassembler, decrypted: Buffer | undefined): NymMessage | undefined {
    const fragment = decrypted && parseFragment(decrypted)
    const padded = fragment && reassembler.add(fragment, this.#deps.nowMs())
    const message = padded && decodeMessage(removePadding(padded))
    if (!fragment || (padded && !message)) this.#counts.malformed += 1
    return message
  }

  #handleRepliable({ senderTag, blocks, parity, bytes }: RepliableMessage): void {
    const { events, keyPhase, nowMs, replyBlocksEndMs } = this.#deps
    const phase = keyPhase()
    const rotation = rotationOfBlocks(parity, phase)
    const added = this.#table.add(senderTag, blocks, rotation, nowMs())
    this.queue.handleNewBlocks(senderTag, { wereRequested: bytes === undefined })
    if (bytes !== undefined) events.onFrame({ bytes: new Uint8Array(bytes), senderTag })
    else if (added > 0 && rotation >= phase.rotation)
      events.onReplyBlocksRenewed?.(senderTag, replyBlocksEndMs(), added)
  }

  #sendWithBlocks(address: string, bytes: Uint8Array | undefined, count: number): void {
    const tag = this.#ownTags.get(address) ?? randomBytes(senderTagBytes)
    this.#ownTags.set(address, tag)
    const blocks = Array.from({ length: count }, () => {
      const replyKey = randomBytes(replyKeyBytes)
      this.#replyKeys.set(bytesToMapKey(hashReplyKey(replyKey)), replyKey)
      return this.#deps.buildReplyBlock(replyKey)
    })
    const parity = parityOf(this.#deps.keyPhase().rotation)
    this.queue.enqueue(parseAddress(address), encodeRepliable(tag, { blocks, parity, bytes }))
  }
}
