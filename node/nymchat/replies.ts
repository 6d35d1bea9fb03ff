/**
 * Signs and sends the server's replies. A signature covers only the content, and most contents recur, so signatures are
 * cached.
 */
import type { SenderTag } from '../../client/mixnet/transport.js'
import { serialiseServerReply, type UnsignedServerReply } from '../../proto/nymchat/frames.js'
import { signTextAsDerHex } from '../../proto/nymchat/signature.js'
import { RecentEntries } from '../limits/recent-entries.js'
import { cachedReplySignaturesMax } from './limits.js'
import type { NymchatDeps } from './ports.js'

/** Signs and sends a reply. Returns whether the transport accepted it. */
export type SendReply = (senderTag: SenderTag, reply: UnsignedServerReply) => Promise<boolean>

export function createReplySender({
  replyKey,
  reply,
}: Pick<NymchatDeps, 'replyKey' | 'reply'>): SendReply {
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

  return (senderTag, one) => reply(senderTag, serialiseServerReply(one, signReplyWithCache(one)))
}
