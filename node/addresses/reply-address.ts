/**
 * Sends each reply from the address at which its request arrived, because the request's reply blocks work only there.
 */
import type { SenderTag } from '../../client/mixnet/carrier.js'
import type { ReplyBlocksEnd } from '../mixnet/reply-blocks.js'
import type { RequestLoop } from '../mixnet/request-loop.js'
import { tagPrefixOf } from './mixnet-address.js'
import type { MixnetAddresses } from './mixnet-addresses.js'

export interface WayBack extends Pick<RequestLoop, 'push' | 'send' | 'packets' | 'settled'> {
  readonly replyBlocksEndMs: ReplyBlocksEnd
  /** The number of replies that no transport could accept. */
  readonly unanswered: number
}

export function createWayBack(addresses: () => MixnetAddresses): WayBack {
  const sides = () => addresses().all.map(({ side }) => side)

  function sideOf(senderTag: SenderTag): RequestLoop | undefined {
    const prefix = tagPrefixOf(senderTag)
    return addresses().all.find(({ tagPrefix }) => tagPrefix === prefix)?.side
  }

  return {
    push: (senderTag, bytes) => sideOf(senderTag)?.push(senderTag, bytes),
    send: async (senderTag, bytes) => (await sideOf(senderTag)?.send(senderTag, bytes)) ?? false,
    packets: (nowMs) =>
      sides()
        .map((side) => side.packets(nowMs))
        .reduce((all, one) => ({
          sent: all.sent + one.sent,
          received: all.received + one.received,
        })),
    settled: async () => {
      await Promise.all(sides().map((side) => side.settled()))
    },
    // Any address will do: all are in the same network, whose mixes rotate their keys at the same time.
    replyBlocksEndMs: (cameMs) => addresses().announced.side.replyBlocksEndMs(cameMs),
    get unanswered() {
      return sides().reduce((all, { unanswered }) => all + unanswered, 0)
    },
  }
}
