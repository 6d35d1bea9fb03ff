/**
 * Implements sending and receiving for one lane of an SDK transport, on the caller's thread. Nodes see different sender
 * tags for each lane.
 */

import { checkMessageSize, checkSendArguments, unknownTagError } from './checks.js'
import { KnownTags } from './known-tags.js'
import { Outbox } from './outbox.js'
import { laneWindowMax } from './settings.js'
import type { LaneJob } from './stream/lane.js'
import {
  CarrierError,
  type SenderTag,
  type SendOptions,
  type ServerTransport,
  type TransportEvents,
  type TransportState,
} from './transport.js'
import type { LaneEvent, ToWorker } from './worker-messages.js'

export interface TransportLaneParts {
  readonly id: number
  readonly events: TransportEvents
  readonly post: (message: ToWorker) => void
  readonly waitMsMax: number
  readonly messageBytesMax: number
}

export class TransportLane implements Pick<ServerTransport, 'state' | 'send' | 'reply'> {
  readonly #deps: TransportLaneParts
  readonly #tags = new KnownTags()
  readonly #outbox: Outbox<LaneJob>
  #state: TransportState = 'connecting'
  #reason: string | undefined

  constructor(deps: TransportLaneParts) {
    const { id: lane, post, waitMsMax } = deps
    this.#deps = deps
    this.#outbox = new Outbox(
      {
        windowMax: laneWindowMax,
        waitMsMax,
        attemptsMax: 2,
        onWithdrawn: (id) => post({ kind: 'withdraw', lane, id }),
      },
      // Copy the bytes, or posting a view would clone its whole underlying buffer.
      (id, job) =>
        post({ kind: 'job', lane, id, job: { ...job, bytes: new Uint8Array(job.bytes) } }),
    )
  }

  get state(): TransportState {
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
    checkSendArguments(address, bytes, replySurbs, this.#deps.messageBytesMax)
    const { isBulk = false, isBackground = false, signal } = options
    await this.#outbox.submitAndAwaitAcceptance(
      { kind: 'send', address, bytes, replySurbs, isBulk, isBackground },
      signal,
    )
  }

  async reply(senderTag: SenderTag, bytes: Uint8Array): Promise<void> {
    checkMessageSize(bytes, this.#deps.messageBytesMax)
    if (!this.#tags.has(senderTag) && !this.isOver) throw unknownTagError()
    await this.#outbox.submitAndAwaitAcceptance({ kind: 'reply', senderTag, bytes })
  }

  handleLaneEvent(event: LaneEvent): void {
    if (event.kind === 'accepted') this.#outbox.resolveInFlight(event.id)
    else if (event.kind === 'refused')
      this.#outbox.rejectInFlight(event.id, toSendError(event.reason))
    else if (!this.isOver) {
      const { bytes, senderTag } = event
      this.#deps.events.onFrame(
        senderTag === undefined ? { bytes } : { bytes, senderTag: this.#tags.remember(senderTag) },
      )
    }
  }

  /**
   * Updates the connection state. With `closed` or `failed`, pass the `error` with which all pending and later sends
   * are rejected.
   */
  setState(state: TransportState, reason?: string, error?: CarrierError): void {
    if (this.#state === 'closed') return
    if (this.#state !== state || (reason !== undefined && this.#reason !== reason)) {
      this.#state = state
      this.#reason = reason
      this.#deps.events.onState?.(state, reason)
    }
    if (error !== undefined) this.#outbox.closeAndRejectAll(error)
    else if (state === 'connected') this.#outbox.resumeSending()
    else this.#outbox.pauseSending(reason)
  }

  /**
   * Handles the loss of the worker thread. Messages that it had not accepted go to the next thread. Replies are
   * rejected, because a new client has no reply blocks for them.
   */
  handleThreadLoss(): void {
    this.#tags.clear()
    this.#outbox.requeueInFlight()
    this.#outbox.rejectMatchingWaitingJobs(({ kind }) => kind === 'reply', unknownTagError())
  }
}

/**
 * Converts the Nym client's refusal of a message into an error. The format of the address was checked earlier, so an
 * address is refused here only if its keys are not curve points.
 */
function toSendError(reason: string): CarrierError {
  if (/recipient|address/i.test(reason)) {
    return new CarrierError('invalid-address', `the Nym client refuses this address: ${reason}`)
  }
  return new CarrierError('failed', `the Nym client refused the message: ${reason}`)
}
