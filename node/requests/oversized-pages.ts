/**
 * Remembers the Fetch requests whose answer was larger than the device expected, as the Welcome to a large group is.
 * Such an answer waits in the transport for more reply blocks, and the device retransmits its request meanwhile.
 * Answering each repeat would multiply the blocks that the device has to supply.
 */
import type { SenderTag } from '../../client/mixnet/transport.js'
import { equalBytes } from '../../proto/basics/bytes.js'
import { RecentEntries } from '../../proto/basics/recent-entries.js'
import type { RequestBody, ResponseBody } from '../../proto/requests/requests.js'
import type { RequestContext } from './context.js'

/** The time in which an idle device supplies the reply blocks for the largest envelope. */
const underWayMs = 45_000
const sendersMax = 4_096

type Attempt = Pick<RequestContext, 'senderTag' | 'requestId' | 'nowMs'>

export class OversizedPages {
  readonly #latest = new RecentEntries<SenderTag, Attempt>(sendersMax)

  recordAnswer(attempt: Attempt, request: RequestBody, answer: ResponseBody): void {
    if (request.kind !== 'fetch' || answer.kind !== 'fetch') return
    if (answer.messages.some(({ envelope }) => envelope.length > request.bytesMax))
      this.#latest.set(attempt.senderTag, attempt)
  }

  /** Whether the request repeats one whose oversized answer is probably still on its way. */
  isUnderWay({ senderTag, requestId, nowMs }: Attempt): boolean {
    const first = this.#latest.get(senderTag)
    return (
      first !== undefined &&
      equalBytes(first.requestId, requestId) &&
      Math.abs(nowMs - first.nowMs) < underWayMs
    )
  }
}
