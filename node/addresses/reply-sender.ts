/**
 * Sends each reply from the address at which its request arrived, because the request's reply blocks work only there.
 */
import type { SenderTag } from '../../client/mixnet/transport.js'
import type { ReplyBlockExpiry } from '../mixnet/reply-block-expiry.js'
import type { RequestLoop } from '../mixnet/request-loop.js'
import { tagPrefixOf } from './mixnet-address.js'
import type { MixnetAddresses } from './mixnet-addresses.js'

export interface ReplySender extends Pick<RequestLoop, 'push' | 'send' | 'packets' | 'settled'> {
  readonly replyBlocksEndMs: ReplyBlockExpiry
  /** The number of replies that no transport could accept. */
  readonly unanswered: number
}

export function createReplySender(addresses: () => MixnetAddresses): ReplySender {
  const requestLoops = () => addresses().all.map(({ requestLoop }) => requestLoop)

  function requestLoopForSenderTag(senderTag: SenderTag): RequestLoop | undefined {
    const prefix = tagPrefixOf(senderTag)
    return addresses().all.find(({ tagPrefix }) => tagPrefix === prefix)?.requestLoop
  }

  return {
    push: (senderTag, bytes) => requestLoopForSenderTag(senderTag)?.push(senderTag, bytes),
    send: async (senderTag, bytes) =>
      (await requestLoopForSenderTag(senderTag)?.send(senderTag, bytes)) ?? false,
    packets: (nowMs) =>
      requestLoops()
        .map((requestLoop) => requestLoop.packets(nowMs))
        .reduce((all, one) => ({
          sent: all.sent + one.sent,
          received: all.received + one.received,
        })),
    settled: async () => {
      await Promise.all(requestLoops().map((requestLoop) => requestLoop.settled()))
    },
    // Any address will do: all are in the same network, whose mixes rotate their keys at the same time.
    replyBlocksEndMs: (receivedAtMs) =>
      addresses().announced.requestLoop.replyBlocksEndMs(receivedAtMs),
    get unanswered() {
      return requestLoops().reduce((all, { unanswered }) => all + unanswered, 0)
    },
  }
}
