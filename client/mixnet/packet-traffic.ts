/** The time without a new outgoing packet after which all accepted messages are assumed to have left. */
const quietMs = 60
/**
 * The idle time after which a client has nothing left to do. It would have retransmitted an unacknowledged packet after
 * about 1.5 s.
 */
const idleMs = 4_000
const pollIntervalMs = 10

/** Counts a client's outgoing packets and incoming acks, to determine when the client can be stopped. */
export class PacketTraffic {
  #sent = 0
  #waiting = 0
  #acks = 0
  #lastSentAt = Number.NEGATIVE_INFINITY

  countPacketQueued(): void {
    this.#sent += 1
    this.#waiting += 1
  }

  countPacketSent(): void {
    this.#waiting -= 1
    this.#lastSentAt = performance.now()
  }

  /**
   * Counts an ack, up to the number of packets that have left. The limit is needed because the main lane also receives
   * the late acks of closed lanes.
   */
  countAck(): void {
    this.#acks = Math.min(this.#acks + 1, this.#sent - this.#waiting)
  }

  /** Resolves when all packets are acknowledged and no new ones leave, or after `graceMs` at the latest. */
  async waitUntilAllAcked(graceMs: number): Promise<void> {
    const since = performance.now()
    if (this.#waiting === 0 && since - this.#lastSentAt > idleMs) return
    while (performance.now() < since + graceMs) {
      const quietFor = performance.now() - Math.max(this.#lastSentAt, since)
      if (quietFor >= quietMs && this.#acks >= this.#sent) return
      await new Promise((resolve) => setTimeout(resolve, pollIntervalMs))
    }
  }
}
