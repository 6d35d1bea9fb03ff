/**
 * The SURB table: the unused reply blocks of each sender. It exists only in memory. A seized disk would hold working
 * routes to users, and a restored copy would use blocks twice.
 */
import { replyBlockMsMax } from '../../client/mixnet/settings.js'
import type { SenderTag } from '../../client/mixnet/transport.js'
import { RecentEntries } from '../../proto/basics/recent-entries.js'
import type { ReplyBlockCounts } from '../mixnet/node-transport.js'
import { type KeyPhase, oldestRotationOfClients, oldestUsableRotation } from './key-phase.js'
import {
  lastingBlocksMin,
  packetLifetimeMs,
  type ReplyBlockLimits,
  refreshesPerSweepMax,
  spentBlocksMax,
} from './limits.js'

/** The estimated memory of the objects around a sender's list and a block's bytes. */
const overheadBytes = { sender: 400, block: 120 }
/** An eviction scans the whole table, so it frees a tenth at once. */
const shareAfterEviction = 0.9
/** The part of the table for senders without a route. Sessions cannot take it, so new clients can always log in. */
const strangersShare = 0.15
/** That part is enforced whenever this share of the table has been added. */
const shareBetweenEvictions = 0.02
/** One block for a reply, and one to ask for more. */
const trimmedBlocksMin = 2
/** A client forgets the key of a block after a day, so the block is replaced an hour earlier. */
const lastingMsMax = replyBlockMsMax - 3_600_000
/** On the public network, a sender is idle after two minutes, and is asked every ten. */
const idleEpochs = 1 / 30
const askAgainEpochs = 1 / 6

interface StoredBlock {
  readonly id: number
  /** Latin-1, which is smaller than a Buffer and does not keep the whole message in memory. */
  readonly bytes: string
  readonly rotation: number
  readonly receivedAtMs: number
}

interface Sender {
  /** Oldest first. */
  blocks: StoredBlock[]
  heardAtMs: number
  usedAtMs: number
  askedAtMs: number | undefined
}

export class ReplyBlockTable {
  readonly #limits: ReplyBlockLimits
  readonly #hasRoute: (senderTag: SenderTag) => boolean
  /** The sender that was heard least recently comes first. */
  readonly #senders = new Map<SenderTag, Sender>()
  readonly #removed = { used: 0, expired: 0, evicted: 0 }
  readonly #spent = new RecentEntries<number, true>(spentBlocksMax)
  #bytesSinceEviction = 0
  #blocks = 0
  #blockBytes = 0

  constructor(limits: ReplyBlockLimits, hasRoute: (senderTag: SenderTag) => boolean) {
    this.#limits = limits
    this.#hasRoute = hasRoute
  }

  get counts(): ReplyBlockCounts {
    const { bytesMax } = this.#limits
    return {
      senders: this.#senders.size,
      blocks: this.#blocks,
      bytes: this.#bytes,
      bytesMax,
      ...this.#removed,
    }
  }

  has(senderTag: SenderTag): boolean {
    return this.#senders.has(senderTag)
  }

  count(senderTag: SenderTag): number {
    return this.#senders.get(senderTag)?.blocks.length ?? 0
  }

  /** Stores the newest blocks, except those that a replayed message brings again. Returns their number. */
  add(senderTag: SenderTag, blocks: readonly Buffer[], rotation: number, nowMs: number): number {
    const { blocksPerSenderMax, bytesMax } = this.#limits
    const sender = this.#senders.get(senderTag) ?? {
      blocks: [],
      heardAtMs: nowMs,
      usedAtMs: nowMs,
      askedAtMs: undefined,
    }
    const isNew = (id: number): boolean =>
      !this.#spent.get(id) && !sender.blocks.some((held) => held.id === id)
    const newest = blocks.slice(-blocksPerSenderMax)
    this.#removed.evicted += blocks.length - newest.length
    const added = newest
      .filter((block) => isNew(idOf(block)))
      .map((block) => ({
        id: idOf(block),
        bytes: block.toString('latin1'),
        rotation,
        receivedAtMs: nowMs,
      }))
    sender.blocks = sender.blocks.concat(added)
    sender.heardAtMs = nowMs
    this.#blocks += added.length
    this.#blockBytes += bytesOf(added)
    this.#senders.delete(senderTag)
    this.#senders.set(senderTag, sender)
    this.#trim(sender, blocksPerSenderMax)
    this.#bytesSinceEviction += overheadBytes.sender + bytesOf(added)
    if (this.#bytes > bytesMax) this.#evict()
    else if (this.#bytesSinceEviction > shareBetweenEvictions * bytesMax) this.#evictStrangers()
    return added.length
  }

  /** Removes one block of a sender, who must have one. */
  take(senderTag: SenderTag, which: 'oldest' | 'newest', nowMs: number): Buffer {
    const sender = this.#senders.get(senderTag)
    const block = which === 'oldest' ? sender?.blocks.shift() : sender?.blocks.pop()
    if (sender === undefined || block === undefined)
      throw new Error('The sender has no reply block')
    sender.usedAtMs = nowMs
    if (this.#hasRoute(senderTag)) this.#spent.set(block.id, true)
    this.#countRemoved([block], 'used')
    return Buffer.from(block.bytes, 'latin1')
  }

  /** Removes the blocks that no longer work, and the senders from which no more are expected. */
  expire(phase: KeyPhase, nowMs: number): void {
    const oldest = oldestUsableRotation(phase)
    const isExpired = ({ rotation, receivedAtMs }: StoredBlock): boolean =>
      rotation < oldest || nowMs - receivedAtMs >= replyBlockMsMax
    for (const [senderTag, sender] of this.#senders) {
      if (sender.blocks.some(isExpired)) {
        this.#countRemoved(sender.blocks.filter(isExpired), 'expired')
        sender.blocks = sender.blocks.filter((block) => !isExpired(block))
      }
      const quietMs = nowMs - Math.max(sender.heardAtMs, sender.usedAtMs)
      if (sender.blocks.length === 0 && quietMs > packetLifetimeMs) this.#senders.delete(senderTag)
    }
  }

  /** Returns the idle senders with a route whose blocks will soon expire or run out, and records them as asked. */
  pickSendersToRefresh(phase: KeyPhase, nowMs: number): SenderTag[] {
    const oldest = oldestRotationOfClients(phase)
    const isLasting = ({ rotation, receivedAtMs }: StoredBlock): boolean =>
      rotation >= oldest && nowMs - receivedAtMs < lastingMsMax
    const picked: SenderTag[] = []
    for (const [senderTag, sender] of this.#senders) {
      const { blocks, heardAtMs, askedAtMs = Number.NEGATIVE_INFINITY } = sender
      if (nowMs - heardAtMs < idleEpochs * phase.epochMs || picked.length === refreshesPerSweepMax)
        break
      if (blocks.length === 0 || nowMs - askedAtMs < askAgainEpochs * phase.epochMs) continue
      if (!this.#hasRoute(senderTag) || blocks.filter(isLasting).length >= lastingBlocksMin)
        continue
      sender.askedAtMs = nowMs
      picked.push(senderTag)
    }
    return picked
  }

  get #bytes(): number {
    return this.#blockBytes + this.#senders.size * overheadBytes.sender
  }

  /** Evicts strangers down to their share, and returns the senders with a route. */
  #evictStrangers(): Map<SenderTag, Sender> {
    this.#bytesSinceEviction = 0
    const routed = new Map<SenderTag, Sender>()
    let strangersBytes = this.#bytes
    for (const [senderTag, sender] of this.#senders) {
      if (!this.#hasRoute(senderTag)) continue
      routed.set(senderTag, sender)
      strangersBytes -= overheadBytes.sender + bytesOf(sender.blocks)
    }
    for (const [senderTag, sender] of this.#senders) {
      if (strangersBytes <= strangersShare * this.#limits.bytesMax) break
      if (routed.has(senderTag)) continue
      strangersBytes -= overheadBytes.sender + bytesOf(sender.blocks)
      this.#evictSender(senderTag, sender)
    }
    return routed
  }

  /** Evicts strangers down to their share, then the surplus of the largest sessions, and whole sessions last. */
  #evict(): void {
    const { bytesMax, blocksPerSenderMax } = this.#limits
    const isFull = (): boolean => this.#bytes > shareAfterEviction * bytesMax
    const routed = this.#evictStrangers()
    for (let kept = blocksPerSenderMax; isFull() && kept > trimmedBlocksMin;) {
      kept = Math.ceil(kept / 2)
      for (const sender of routed.values()) if (isFull()) this.#trim(sender, kept)
    }
    for (const [senderTag, sender] of routed) if (isFull()) this.#evictSender(senderTag, sender)
  }

  #evictSender(senderTag: SenderTag, sender: Sender): void {
    this.#countRemoved(sender.blocks, 'evicted')
    this.#senders.delete(senderTag)
  }

  #trim(sender: Sender, kept: number): void {
    if (sender.blocks.length <= kept) return
    this.#countRemoved(sender.blocks.slice(0, -kept), 'evicted')
    sender.blocks = sender.blocks.slice(-kept)
  }

  #countRemoved(blocks: readonly StoredBlock[], reason: 'used' | 'expired' | 'evicted'): void {
    this.#removed[reason] += blocks.length
    this.#blocks -= blocks.length
    this.#blockBytes -= bytesOf(blocks)
  }
}

function bytesOf(blocks: readonly StoredBlock[]): number {
  return blocks.reduce((sum, { bytes }) => sum + bytes.length + overheadBytes.block, 0)
}

/** Returns 48 bits of a block's key, which is random and known only to its sender. */
function idOf(block: Buffer): number {
  return block.readUIntBE(0, 6)
}
