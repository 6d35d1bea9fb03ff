/** The sending and receiving side of one lane of an SDK carrier. Nodes see other sender tags for each lane. */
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

/** Messages handed to the worker and not yet accepted: enough to hide the way there and back. */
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
      // The bytes are copied, so that no larger buffer that they are a view of crosses with them.
      (id, job) =>
        post({ kind: 'job', lane, id, job: { ...job, bytes: new Uint8Array(job.bytes) } }),
    )
  }

  get state(): CarrierState {
    return this.#state
  }

  /** The last reported reason why the carrier is not connected. */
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

  /** Follows the state of the connection. `error` goes to all sends once that state is `closed` or `failed`. */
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

  /** The thread is gone. What it had not accepted is handed to the next one, except replies: a new client has no SURBs for them. */
  forgetThread(): void {
    this.#tags.clear()
    this.#outbox.takeBack()
    this.#outbox.refuseWaiting(({ kind }) => kind === 'reply', unknownTag())
  }
}

/** Only addresses that are no curve points get here; their form was checked before. */
function refusal(reason: string): CarrierError {
  if (/recipient|address/i.test(reason)) {
    return new CarrierError('invalid-address', `the Nym client refuses this address: ${reason}`)
  }
  return new CarrierError('failed', `the Nym client refused the message: ${reason}`)
}
