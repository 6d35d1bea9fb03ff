/**
 * Notifies logged-in devices of new messages. A notification is only a hint: the mailbox is authoritative. If the
 * session is short of reply blocks, the hint carries no envelope, and no further hint follows while the device has not
 * fetched. The next Fetch delivers those messages.
 */
import type { SenderTag } from '../../client/mixnet/transport.js'
import type { RelayedMessage } from '../../proto/requests/relay.js'
import { countReplyPackets } from '../../proto/requests/reply-packets.js'
import type { ResponseBody } from '../../proto/requests/requests.js'
import type { QueuedMessageArrival } from '../mailboxes/store-message.js'
import type { ReplyRoutes } from '../mixnet/reply-routes.js'

/** The number of reply blocks reserved for responses to the device's next requests. */
const reservedReplyBlocks = 4
/** The size of an `arrived` push beyond its envelope. */
const overheadBytes = 64

export interface ArrivalHints {
  /** Notifies the devices in `arrivals` that are logged in. Call this right after the message was stored. */
  hint(message: RelayedMessage, arrivals: readonly QueuedMessageArrival[]): void
}

export interface ArrivalHintsDeps {
  readonly routes: Pick<ReplyRoutes, 'tagOf' | 'session' | 'hint' | 'isHinted'>
  /** Sends an unsolicited response to a sender tag, and counts its packets against the reply blocks at once. */
  readonly push: (senderTag: SenderTag, body: ResponseBody) => void
  /** Returns the system clock's time. */
  readonly clock: () => number
}

export function createArrivalHints({ routes, push, clock }: ArrivalHintsDeps): ArrivalHints {
  function pushMessageOrFetchHint(message: RelayedMessage, arrival: QueuedMessageArrival): void {
    const { device, place, waiting } = arrival
    const nowMs = clock()
    const senderTag = routes.tagOf(message.recipient, device, nowMs)
    if (senderTag === undefined || routes.isHinted(senderTag, nowMs)) return
    const { messageId, envelope } = message
    const packets = countReplyPackets(envelope.length + overheadBytes)
    const budget = routes.session(senderTag, nowMs)?.budget ?? 0
    if (packets + reservedReplyBlocks <= budget) {
      const pushed = { place, messageId, envelope, storedAtMs: nowMs }
      push(senderTag, { kind: 'arrived', message: pushed, waiting })
      return
    }
    routes.hint(senderTag, nowMs)
    push(senderTag, { kind: 'arrived', waiting })
  }

  return {
    hint(message, arrivals) {
      for (const arrival of arrivals) pushMessageOrFetchHint(message, arrival)
    },
  }
}
