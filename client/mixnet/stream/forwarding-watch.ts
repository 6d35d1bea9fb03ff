/**
 * Detects a gateway that accepts packets but does not forward them. Missing acks only raise the suspicion, because the
 * recipient's gateway may be down. Probes, which are packets to our own address, decide.
 */
import { retryDelayMs } from '../../../proto/basics/exponential-delay.js'

/** The time without an ack before the first probe. */
const suspicionMs = 10_000
const probeTimeoutMsMin = 3_000
const lostProbesMax = 4
/** A gateway has also failed if this many connections in a row end without an ack for their packets. */
const lostConnectionsMax = 3
const probeIntervalMsMax = 20_000

export interface ForwardingWatchDeps {
  readonly ackTimeoutMs: number
  /** Sends a probe. `recordProbeSent` must be called once it has left. */
  readonly sendProbe: () => void
  /** Called when the probes are no longer needed. */
  readonly stopProbing: () => void
  /** Called with false after each lost probe that confirms the failure, and with true when an ack ends it. */
  readonly onVerdict: (isForwarding: boolean) => void
}

export class ForwardingWatch {
  readonly #deps: ForwardingWatchDeps
  /** Set from the first packet after an ack until the next ack. */
  #timer: ReturnType<typeof setTimeout> | undefined
  #probes = 0
  #lostConnections = 0
  #hasFailed = false

  constructor(deps: ForwardingWatchDeps) {
    this.#deps = deps
  }

  recordPacketSent(): void {
    this.#timer ??= setTimeout(() => this.#probe(), suspicionMs)
  }

  recordProbeSent(): void {
    if (this.#probes === 0) return
    const firstMs = Math.max(probeTimeoutMsMin, this.#deps.ackTimeoutMs)
    const delays = { firstMs, longestMs: Math.max(firstMs, probeIntervalMsMax) }
    clearTimeout(this.#timer)
    this.#timer = setTimeout(
      () => this.#probe(),
      retryDelayMs(Math.max(0, this.#probes - lostProbesMax), delays),
    )
  }

  recordAck(): void {
    this.#lostConnections = 0
    this.#reset()
    if (!this.#hasFailed) return
    this.#hasFailed = false
    this.#deps.onVerdict(true)
  }

  /** The probes start anew with each connection. An earlier failure stands until one of them returns. */
  setLinkUp(isUp: boolean): void {
    if (!isUp && this.#timer !== undefined && ++this.#lostConnections >= lostConnectionsMax)
      this.#fail()
    this.#reset()
    if (isUp && this.#hasFailed) this.#timer = setTimeout(() => this.#probe())
  }

  #probe(): void {
    if (this.#probes >= lostProbesMax) this.#fail()
    this.#probes += 1
    this.#deps.sendProbe()
  }

  #fail(): void {
    this.#hasFailed = true
    this.#deps.onVerdict(false)
  }

  #reset(): void {
    clearTimeout(this.#timer)
    this.#timer = undefined
    if (this.#probes > 0) this.#deps.stopProbing()
    this.#probes = 0
  }
}
