/** The conditions between a gateway and each of its clients. A fault may change them at any time. */
export interface AccessConditions {
  /**
   * The round-trip time. All of it is applied to incoming messages, which gives the same total for each request and
   * response, and for each packet from client to client.
   */
  readonly accessMs: number
  /** The speed of each client's uplink in kbit/s, or 0 for no limit. */
  uplinkKbits: number
}

/** Simulates one client's uplink: a queue without a size limit, followed by a constant delay. */
export class AccessLine {
  readonly #conditions: AccessConditions
  readonly #queue: { readonly dueMs: number; readonly deliver: () => void }[] = []
  #freeAtMs = 0
  #timer: NodeJS.Timeout | undefined

  constructor(conditions: AccessConditions) {
    this.#conditions = conditions
  }

  /** Calls `deliver` when a frame of this size has crossed the line. Frames keep their order. */
  carry(bytes: number, deliver: () => void): void {
    const { accessMs, uplinkKbits } = this.#conditions
    const transmissionMs = uplinkKbits > 0 ? (8 * bytes) / uplinkKbits : 0
    this.#freeAtMs = Math.max(this.#freeAtMs, performance.now()) + transmissionMs
    this.#queue.push({ dueMs: this.#freeAtMs + accessMs, deliver })
    if (this.#timer === undefined) this.#deliverDueFrames()
  }

  #deliverDueFrames(): void {
    this.#timer = undefined
    for (let first = this.#queue[0]; first !== undefined; first = this.#queue[0]) {
      const waitMs = first.dueMs - performance.now()
      if (waitMs > 0) {
        this.#timer = setTimeout(() => this.#deliverDueFrames(), Math.ceil(waitMs)).unref()
        return
      }
      this.#queue.shift()
      first.deliver()
    }
  }
}
