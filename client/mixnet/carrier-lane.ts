/**
 * Implements sending and receiving for one lane of an SDK transport, on the caller's thread. Nodes see different sender
 * tags for each lane.
 */
import {
  type Answerer,
  CarrierError,
  type CarrierEvents,
  type CarrierState,
  type SenderTag,
  type SendOptions,
} from './carrier.js'
import { checkSend, checkSize, unknownTag } from './checks.js'
import { KnownTags } from './known-tags.js'
import type { LaneNews, ToWorker } from './nym-wasm-messages.js'
import { Outbox } from './outbox.js'
import type { LaneJob } from './stream/lane.js'

export interface CarrierLaneParts {
  readonly id: number
  readonly events: CarrierEvents
  readonly post: (message: ToWorker) => void
  readonly waitMsMax: number
  readonly messageBytesMax: number
}

/**
 * The maximum number of messages that the worker has received but not yet accepted. It is enough to hide the latency
 * between the threads.
 */
const windowMax = 32

export class CarrierLane implements Pick<Answerer, 'state' | 'send' | 'reply'> {
  readonly #parts: CarrierLaneParts
  readonly #tags = new KnownTags()
  readonly #outbox: Outbox<LaneJob>
  #state: CarrierState = 'connecting'
  #reason: string | undefined

  constructor(parts: CarrierLaneParts) {
    const { id: lane, post, waitMsMax } = parts
    this.#parts = parts
    this.#outbox = new Outbox(
      {
        windowMax,
        waitMsMax,
        attemptsMax: 2,
        onWithdrawn: (id) => post({ kind: 'withdraw', lane, id }),
      },
      // Copy the bytes, or posting a view would clone its whole underlying buffer.
      (id, job) =>
        post({ kind: 'job', lane, id, job: { ...job, bytes: new Uint8Array(job.bytes) } }),
    )
  }

  get state(): CarrierState {
    return this.#state
  }

  /** The last reported reason why the transport is not connected. */
  get reason(): string | undefined {
    return this.#reason
  }

  get isOver(): boolean {
    return this.#state === 'closed' || this.#state === 'failed'
  }

  async send(
    address: string,
    bytes: Uint8Array,
    replySurbs: number,
    options: SendOptions = {},
  ): Promise<void> {
    checkSend(address, bytes, replySurbs, this.#parts.messageBytesMax)
    const { isBulk = false, signal } = options
    await this.#outbox.submit({ kind: 'send', address, bytes, replySurbs, isBulk }, signal)
  }

  async reply(senderTag: SenderTag, bytes: Uint8Array): Promise<void> {
    checkSize(bytes, this.#parts.messageBytesMax)
    if (!this.#tags.has(senderTag) && !this.isOver) throw unknownTag()
    await this.#outbox.submit({ kind: 'reply', senderTag, bytes })
  }

  receive(news: LaneNews): void {
    if (news.kind === 'accepted') this.#outbox.accepted(news.id)
    else if (news.kind === 'refused') this.#outbox.refused(news.id, refusal(news.reason))
    else if (!this.isOver) {
      const { bytes, senderTag } = news
      this.#parts.events.onFrame(
        senderTag === undefined ? { bytes } : { bytes, senderTag: this.#tags.remember(senderTag) },
      )
    }
  }

  /**
   * Updates the connection state. With `closed` or `failed`, pass the `error` with which all pending and later sends
   * are rejected.
   */
  setState(state: CarrierState, reason?: string, error?: CarrierError): void {
    if (this.#state === 'closed') return
    if (this.#state !== state || (reason !== undefined && this.#reason !== reason)) {
      this.#state = state
      this.#reason = reason
      this.#parts.events.onState?.(state, reason)
    }
    if (error !== undefined) this.#outbox.end(error)
    else if (state === 'connected') this.#outbox.openGate()
    else this.#outbox.shutGate(reason)
  }

  /**
   * Handles the loss of the worker thread. Messages that it had not accepted go to the next thread. Replies are
   * rejected, because a new client has no reply blocks for them.
   */
  forgetThread(): void {
    this.#tags.clear()
    this.#outbox.takeBack()
    this.#outbox.refuseWaiting(({ kind }) => kind === 'reply', unknownTag())
  }
}

/**
 * Converts the Nym client's refusal of a message into an error. The format of the address was checked earlier, so an
 * address is refused here only if its keys are not curve points.
 */
function refusal(reason: string): CarrierError {
  if (/recipient|address/i.test(reason)) {
    return new CarrierError('invalid-address', `the Nym client refuses this address: ${reason}`)
  }
  return new CarrierError('failed', `the Nym client refused the message: ${reason}`)
}
