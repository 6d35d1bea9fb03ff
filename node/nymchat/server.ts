/**
 * The nymCHAT server: takes frames from clients, and sends replies and pushed messages. No frame can make it throw; any
 * thrown error is a fault of the node. See docs/protocol/nymchat.md, "A node as server".
 */

import type { SenderTag } from '../../client/mixnet/transport.js'
import { RecentEntries } from '../../proto/basics/recent-entries.js'
import { RefusedError } from '../../proto/errors.js'
import { nymchatFrameBytesMax } from '../../proto/limits.js'
import { type JsonObject, parseJsonObject } from '../../proto/nymchat/json.js'
import { tryDecodeUtf8 } from '../../proto/nymchat/text.js'
import { replyBlockExpiry } from '../mixnet/reply-block-expiry.js'
import { type ActionHandler, createAccountHandlers } from './accounts.js'
import { BlockLedger } from './block-ledger.js'
import { NymchatDelivery } from './delivery.js'
import { blocksPerSupplyMin } from './limits.js'
import { createNameDirectory } from './name-directory.js'
import type { NymchatDeps } from './ports.js'
import { createReplySender } from './replies.js'
import { createSendHandler } from './send-action.js'
import { createSenderQueues } from './sender-queues.js'
import { withVerificationCache } from './verification-cache.js'

export interface NymchatCounts {
  /** The number of frames that had a sender tag and were processed. */
  readonly frames: number
  readonly replies: number
  readonly dropped: {
    readonly anonymous: number
    readonly oversized: number
    /** Frames dropped because their queue was full, or the server was stopping. */
    readonly flooding: number
    /** Frames that were not a JSON object, or had an unknown action. */
    readonly unreadable: number
  }
}

export interface NymchatServer {
  readonly counts: NymchatCounts
  /**
   * Handles a frame whose first byte is not that of Rookery's protocol. Resolves when the reply and all resulting
   * pushes have been sent.
   */
  handle(frame: Uint8Array, senderTag: SenderTag | undefined): Promise<void>
  /** Delivers a name's waiting messages. Call this whenever a message was stored in its mailbox, from any source. */
  arrived(name: string): Promise<void>
  /** Whether the messages of any name are pushed to this sender tag. */
  hasRoute(senderTag: SenderTag): boolean
  /** Records that a sender has supplied reply blocks. See `TransportEvents.onReplyBlocksRenewed`. */
  recordRenewal(senderTag: SenderTag, endMs: number, count?: number): void
  /** Records that replies may have been dropped. See `TransportEvents.onRepliesLost`. */
  recordLoss(senderTag?: SenderTag): void
  /** Returns a name that is logged in under a sender tag. */
  nameOf(senderTag: SenderTag): string | undefined
  /** Forgets the sender tag that reaches a name. */
  deleteRouteTo(name: string): void
  /** Stops the server: further frames are dropped, and newly stored messages are not delivered. */
  stopTaking(): void
  /** Resolves when every accepted frame is answered, and no mailbox is being read any more. */
  settled(): Promise<void>
}

export function createNymchatServer(given: NymchatDeps): NymchatServer {
  const parts = { ...given, signatures: withVerificationCache(given.signatures) }
  const { timers, replyBlocksEndMs = replyBlockExpiry } = parts
  const ledgers = new RecentEntries<SenderTag, BlockLedger>(2 * parts.settings.routesMax)
  function ledgerOf(senderTag: SenderTag): BlockLedger {
    const ledger = ledgers.get(senderTag) ?? new BlockLedger()
    ledgers.set(senderTag, ledger)
    return ledger
  }
  const sendReply = createReplySender(parts, ledgerOf)
  const holders = createNameDirectory(parts.names)
  const delivery = new NymchatDelivery({
    ...parts,
    ledgerOf,
    holderOf: (name) => holders.of(name),
    push: (senderTag, content) =>
      sendReply(senderTag, { action: 'incomingMessage', context: 'chat', content }),
  })
  const handlers = new Map<unknown, ActionHandler>([
    ...Object.entries(createAccountHandlers(parts, holders)),
    ['send', createSendHandler(parts, holders, delivery)],
  ])
  const queues = createSenderQueues(parts.settings)
  const dropped = { anonymous: 0, oversized: 0, flooding: 0, unreadable: 0 }
  const counts = { frames: 0, replies: 0, dropped }
  let stopping = false

  /** Answers one frame. An unreadable frame gets no answer, as with the original server. */
  async function answerFrame(frame: Uint8Array, senderTag: SenderTag): Promise<void> {
    counts.frames += 1
    ledgerOf(senderTag).recordFrame(replyBlocksEndMs(timers.now()), timers.now())
    await delivery.confirmDeliveriesOnFrame(senderTag)
    const fields = tryParseJsonFrame(frame)
    const handler = handlers.get(fields?.get('action'))
    if (fields === undefined || handler === undefined) {
      dropped.unreadable += 1
      return
    }
    const { reply, reached } = await handler(fields, senderTag)
    counts.replies += 1
    await sendReply(senderTag, reply)
    if (reached === undefined) return
    delivery.setRouteToName(reached.name, reached.ownerKey, senderTag)
    await delivery.pushWaitingMessages(reached.name)
  }

  async function runAndReportFaults(work: () => Promise<void>): Promise<void> {
    try {
      await work()
    } catch (fault) {
      parts.onFault(fault)
    }
  }

  return {
    counts,
    async handle(frame, senderTag) {
      if (senderTag === undefined) dropped.anonymous += 1
      else if (frame.length > nymchatFrameBytesMax) dropped.oversized += 1
      else {
        const work = () => runAndReportFaults(() => answerFrame(frame, senderTag))
        const answered = stopping ? undefined : queues.enter(senderTag, frame.length, work)
        if (answered === undefined) dropped.flooding += 1
        await answered
      }
    },
    arrived: (name) => runAndReportFaults(() => delivery.pushWaitingMessages(name)),
    hasRoute: (senderTag) => delivery.nameOf(senderTag) !== undefined,
    recordRenewal(senderTag, endMs, count = blocksPerSupplyMin) {
      const nowMs = timers.now()
      ledgers.get(senderTag)?.recordSupply(count, Math.max(endMs, replyBlocksEndMs(nowMs)), nowMs)
      delivery.recordRenewal(senderTag, endMs)
    },
    recordLoss(senderTag) {
      if (senderTag === undefined) ledgers.clear()
      else ledgers.delete(senderTag)
      delivery.recordLoss(senderTag)
    },
    nameOf: (senderTag) => delivery.nameOf(senderTag),
    deleteRouteTo: (name) => delivery.deleteRouteTo(name),
    stopTaking() {
      stopping = true
      delivery.stop()
    },
    async settled() {
      await queues.settled()
      await delivery.waitForPushesInFlight()
    },
  }
}

function tryParseJsonFrame(frame: Uint8Array): JsonObject | undefined {
  const text = tryDecodeUtf8(frame)
  try {
    return text === undefined ? undefined : parseJsonObject(text)
  } catch (error) {
    if (error instanceof RefusedError) return undefined
    throw error
  }
}
