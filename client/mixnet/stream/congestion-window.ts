/**
 * Limits the packets on the line to the gateway, which answers each packet in order. TCP loses nothing, so congestion
 * shows as delay. The window starts and grows as in RFC 9002, and shrinks with the queuing delay as in LEDBAT (RFC
 * 6817). See docs/protocol/nym.md, "Congestion control".
 */

const userWindow = { min: 4, initial: 10 }
/** The gateway's answers to a node wait behind incoming requests. With a small window, a flood would stop its responses. */
const nodeWindow = { min: 128, initial: 128 }
/** The longest time that a packet should wait on the line behind our own packets. */
const queuingMsMax = 500
/** After a pause of this length, the line may have changed, so the window starts small again. */
const idleMs = 1_000
/** The share of a slow line that a paced stream may use. */
const lineShare = 0.75
const slotMsMax = 2_000

export class CongestionWindow {
  readonly #nowMs: () => number
  /** The unanswered packets, each with the number of packets that were in flight once it was sent. */
  readonly #inFlight: { readonly sentAtMs: number; readonly position: number }[] = []
  readonly #limits: typeof userWindow
  #window: number
  /** The round trip of a packet that waits behind none of ours. */
  #baseMs = Number.POSITIVE_INFINITY
  /** An upper bound of the time that the line needs for one packet, or 0 if it has never been congested. */
  #packetMs = 0
  #answeredAtMs = 0

  constructor(nowMs: () => number, isUser = true) {
    this.#limits = isUser ? userWindow : nodeWindow
    this.#window = this.#limits.initial
    this.#nowMs = nowMs
  }

  get isFull(): boolean {
    return this.#inFlight.length >= this.#window
  }

  /** The shortest mean time between slots that leaves room on the line for other programs. */
  get slotMsMin(): number {
    return Math.min(slotMsMax, this.#packetMs / lineShare)
  }

  recordSent(): void {
    const sentAtMs = this.#nowMs()
    if (this.#inFlight.length === 0 && sentAtMs - this.#answeredAtMs > idleMs)
      this.#window = Math.min(this.#window, this.#limits.initial)
    this.#inFlight.push({ sentAtMs, position: this.#inFlight.length + 1 })
  }

  /** Records the gateway's answer to the oldest packet in flight. */
  recordAnswered(): void {
    const packet = this.#inFlight.shift()
    if (packet === undefined) return
    const { sentAtMs, position } = packet
    this.#answeredAtMs = this.#nowMs()
    const roundTripMs = Math.max(1, this.#answeredAtMs - sentAtMs)
    this.#baseMs = position === 1 ? roundTripMs : Math.min(this.#baseMs, roundTripMs)
    const fittingPackets = (position * (this.#baseMs + queuingMsMax)) / roundTripMs
    const packetMs = roundTripMs / Math.max(1, position - 1)
    if (fittingPackets >= position) {
      this.#window = Math.max(this.#window, Math.min(fittingPackets, 2 * position))
      this.#packetMs = Math.min(this.#packetMs, packetMs)
    } else {
      this.#window = Math.max(this.#limits.min, Math.min(this.#window, fittingPackets))
      this.#packetMs = packetMs
    }
  }
}
