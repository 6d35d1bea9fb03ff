/**
 * Signs and sends the server's replies. A signature covers only the content, and most contents recur, so signatures are
 * cached.
 */

import type { SenderTag } from '../../client/mixnet/transport.js'
import { RecentEntries } from '../../proto/basics/recent-entries.js'
import { serialiseServerReply, type UnsignedServerReply } from '../../proto/nymchat/frames.js'
import { signTextAsDerHex } from '../../proto/nymchat/signature.js'
import { countReplyPackets } from '../../proto/requests/reply-packets.js'
import type { BlockLedger, ReplyOutcome } from './block-ledger.js'
import { cachedReplySignaturesMax } from './limits.js'
import type { NymchatDeps } from './ports.js'

export interface SentReply {
  readonly packets: number
  readonly outcome: ReplyOutcome
}

/** Signs and sends a reply. Returns undefined if the transport did not accept it. */
export type SendReply = (
  senderTag: SenderTag,
  reply: UnsignedServerReply,
) => Promise<SentReply | undefined>

export function createReplySender(
  { replyKey, reply, timers }: Pick<NymchatDeps, 'replyKey' | 'reply' | 'timers'>,
  ledgerOf: (senderTag: SenderTag) => BlockLedger,
): SendReply {
  const cache = new RecentEntries<string, string>(cachedReplySignaturesMax)

  function signReplyWithCache({ action, content }: UnsignedServerReply): string {
    if (action === 'challenge' || action === 'incomingMessage')
      return signTextAsDerHex(replyKey, content)
    const known = cache.get(content)
    if (known !== undefined) return known
    const signature = signTextAsDerHex(replyKey, content)
    cache.set(content, signature)
    return signature
  }

  return async (senderTag, one) => {
    const text = serialiseServerReply(one, signReplyWithCache(one))
    if (!(await reply(senderTag, text))) return undefined
    const packets = countReplyPackets(Buffer.byteLength(text))
    return { packets, outcome: ledgerOf(senderTag).recordReply(packets, timers.now()) }
  }
}
