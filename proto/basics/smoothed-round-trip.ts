const meanGain = 1 / 8
const deviationGain = 1 / 4
const deviations = 4

/** Estimates a round-trip time and its variation, as in RFC 6298 and RFC 9002. */
export class SmoothedRoundTrip {
  #meanMs: number | undefined
  #deviationMs = 0

  /** The time within which nearly every response arrives, or 0 before the first sample. */
  get timeoutMs(): number {
    return (this.#meanMs ?? 0) + deviations * this.#deviationMs
  }

  addSample(ms: number): void {
    if (this.#meanMs === undefined) {
      this.#meanMs = ms
      this.#deviationMs = ms / 2
      return
    }
    this.#deviationMs += deviationGain * (Math.abs(this.#meanMs - ms) - this.#deviationMs)
    this.#meanMs += meanGain * (ms - this.#meanMs)
  }
}
