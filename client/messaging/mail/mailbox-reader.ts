/** Fetches envelopes from one home node page by page, and collects and sends their acknowledgements. */
import { bytesToHex, hexToBytes } from '../../../proto/basics/bytes.js'
import { acknowledgedMax } from '../../../proto/limits.js'
import type { WaitingMessage } from '../../../proto/requests/messages.js'
import type { RequestBody } from '../../../proto/requests/requests.js'
import type { Deadline } from '../../core/deadlines.js'
import { misbehaviour } from '../../core/errors.js'
import type { AnswerTo } from '../../core/nodes/verified-answers.js'
import type { IncomingEnvelopes } from './incoming-envelopes.js'
import type { ReceivedEnvelope } from './mail.js'
import type { QueuePosition } from './queue-position.js'
import { acknowledgementsMax, firstPageBytes, laterPageBytes, pagesMax } from './timings.js'

type Fetch = Extract<RequestBody, { kind: 'fetch' }>

export interface MailboxReaderDeps {
  readonly incoming: IncomingEnvelopes
  readonly position: QueuePosition | undefined
  readonly arrivalFloorMs: () => number
  /** Sends a Fetch. `check` throws if the answer is invalid. */
  readonly fetch: (
    request: Fetch,
    check: (answer: AnswerTo<Fetch>, node: string) => void,
    isFirstPage: boolean,
  ) => Promise<AnswerTo<Fetch>>
  /** Sends an Acknowledge, and returns how many envelopes the node still holds. */
  readonly acknowledge: (
    messageIds: readonly Uint8Array[],
    deadline: Deadline | undefined,
  ) => Promise<number>
  /** Called with `true` when further acknowledgements are due at once, and with `false` when none are due. */
  readonly onAcknowledgementsDue: (areDue: boolean) => void
  /** Called when the node holds an envelope whose push was lost. */
  readonly onMissedPush: () => void
}

export interface FetchResult {
  readonly taken: number
  readonly rejected: number
  /** Whether the page limit ended the round before the mailbox was empty. */
  readonly isMore: boolean
}

export class MailboxReader {
  /** The number of envelopes that the node holds for us, according to its last answer. */
  waiting = 0
  readonly #deps: MailboxReaderDeps
  readonly #acknowledgements = new Set<string>()
  /**
   * The ids (hex) of pushed envelopes that the next fetch should return, each with a callback for the case that it does
   * not.
   */
  readonly #expected = new Map<string, () => void>()
  /** Whether a new envelope was accepted since the last acknowledgement. */
  #isNew = false

  constructor(deps: MailboxReaderDeps) {
    this.#deps = deps
  }

  get pendingAcknowledgements(): number {
    return this.#acknowledgements.size
  }

  /** Calls `onMissing` if the next fetch does not return this envelope. */
  expectInNextFetch(messageId: Uint8Array, onMissing: () => void): void {
    if (this.#expected.size >= acknowledgementsMax) onMissing()
    else this.#expected.set(bytesToHex(messageId), onMissing)
  }

  /** Reports expected envelopes as missing, by default all of them. */
  reportMissing(ids: readonly string[] = [...this.#expected.keys()]): void {
    for (const id of ids) {
      this.#expected.get(id)?.()
      this.#expected.delete(id)
    }
  }

  queueAcknowledgement(messageId: Uint8Array, isNew: boolean): void {
    this.#isNew ||= isNew
    if (this.#acknowledgements.size >= acknowledgementsMax) return
    this.#acknowledgements.add(bytesToHex(messageId))
  }

  /**
   * Fetches the envelopes in the mailbox, and acknowledges them.
   * @param isEmpty Whether the login has just reported an empty mailbox. No Fetch is sent then.
   */
  async fetchAndAcknowledge(isEmpty: boolean): Promise<FetchResult> {
    const expected = [...this.#expected.keys()]
    const result = isEmpty ? { taken: 0, rejected: 0, isMore: false } : await this.#fetchPages()
    this.reportMissing(expected)
    if (!result.isMore) this.waiting = 0
    while (this.#acknowledgements.size > 0) await this.acknowledgeBatch()
    return result
  }

  async #fetchPages(): Promise<FetchResult> {
    let after = 0
    let isMore = true
    const counts = { taken: 0, rejected: 0 }
    for (let page = 0; isMore && page < pagesMax; page++) {
      const bytesMax = page === 0 ? firstPageBytes : laterPageBytes
      const { messages, more } = await this.#deps.fetch(
        { kind: 'fetch', after, bytesMax },
        (answer, node) => expectPageAdvances(answer.messages, answer.more, after, node),
        page === 0,
      )
      for (const message of messages) {
        this.#expected.delete(bytesToHex(message.messageId))
        this.#deps.position?.recordFetched(message.place)
        const outcome = await this.#deps.incoming.take(
          toReceivedEnvelope(message, this.#deps.arrivalFloorMs()),
        )
        if (outcome !== 'known') counts[outcome] += 1
        if (outcome !== 'rejected')
          this.queueAcknowledgement(message.messageId, outcome === 'taken')
      }
      after = messages.at(-1)?.place ?? after
      isMore = more
      while (this.#acknowledgements.size >= acknowledgedMax) await this.acknowledgeBatch()
    }
    return { ...counts, isMore }
  }

  /** Sends as many acknowledgements as fit into one request. */
  async acknowledgeBatch(deadline?: Deadline): Promise<void> {
    const { acknowledge, onAcknowledgementsDue, onMissedPush } = this.#deps
    const batch = [...this.#acknowledgements].slice(0, acknowledgedMax)
    const isNew = this.#isNew
    this.#isNew = false
    onAcknowledgementsDue(false)
    if (batch.length === 0) return
    await this.#deps.position?.save()
    this.waiting = await acknowledge(batch.map(hexToBytes), deadline)
    for (const id of batch) this.#acknowledgements.delete(id)
    if (this.#acknowledgements.size > 0) onAcknowledgementsDue(true)
    // The count is believed only after a new envelope. Otherwise a node could keep us fetching for ever.
    else if (this.waiting > 0 && isNew) onMissedPush()
  }
}

function expectPageAdvances(
  messages: readonly WaitingMessage[],
  more: boolean,
  after: number,
  node: string,
): void {
  const [first] = messages
  if (first !== undefined && first.place <= after) {
    throw misbehaviour(node, 'answer', 'it gives envelopes from before the place asked for.')
  }
  if (more && first === undefined) {
    throw misbehaviour(node, 'answer', 'it promises more envelopes and gives none.')
  }
}

function toReceivedEnvelope(
  { messageId, envelope, storedAtMs }: WaitingMessage,
  floorMs: number,
): ReceivedEnvelope {
  return { messageId, envelope, storedAtMs: Math.max(storedAtMs, floorMs) }
}
