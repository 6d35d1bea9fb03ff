/** Tracks the frames that the gateway has yet to answer, to detect a connection that has died without notice. */
import { retryDelayMs } from '../../proto/basics/exponential-delay.js'
import { gatewaySilenceMsMax, gatewaySilenceMsMin } from './settings.js'

/** Silence is counted in ticks, so that the time in which this thread was busy or suspended does not count. */
const tickMs = 250
/** Each timeout within this time doubles the next one, in case the line is only very slow. */
const timeoutMemoryMs = 600_000

export class PendingAnswers {
  readonly #silenceMs: number
  readonly #onSilence: () => void
  readonly #pending: (() => void)[][] = []
  #timer: ReturnType<typeof setInterval> | undefined
  #silentMs = 0
  #isSuspect = false
  #timeoutsAtMs: number[] = []

  constructor(silenceMs: number, onSilence: () => void) {
    this.#silenceMs = silenceMs
    this.#onSilence = onSilence
  }

  /** @param onSettled Called when the frame is answered, or the connection is lost. */
  add(onSettled: () => void): void {
    this.#pending.push([onSettled])
    this.#timer ??= setInterval(() => this.#tick(), tickMs)
  }

  afterAll(onSettled: () => void): void {
    if (this.#pending.length === 0) onSettled()
    else this.#pending.at(-1)?.push(onSettled)
  }

  /** Adds a frame that checks a connection which has probably died, and therefore has the shortest timeout. */
  addCheck(): void {
    this.#isSuspect = true
    this.add(() => {})
  }

  /** Records an incoming frame of any kind, which shows that the connection is alive. */
  recordFrame(): void {
    this.#silentMs = 0
    this.#isSuspect = false
  }

  settleOldest(): void {
    for (const onSettled of this.#pending.shift() ?? []) onSettled()
    if (this.#pending.length === 0) this.settleAll()
  }

  settleAll(): void {
    clearInterval(this.#timer)
    this.#timer = undefined
    this.recordFrame()
    for (const onSettled of this.#pending.splice(0).flat()) onSettled()
  }

  #tick(): void {
    const nowMs = performance.now()
    this.#silentMs += tickMs
    this.#timeoutsAtMs = this.#timeoutsAtMs.filter((atMs) => nowMs - atMs < timeoutMemoryMs)
    const delays = { firstMs: this.#silenceMs, longestMs: gatewaySilenceMsMax }
    const timeoutMs = this.#isSuspect
      ? gatewaySilenceMsMin
      : retryDelayMs(this.#timeoutsAtMs.length, delays)
    if (this.#silentMs < timeoutMs) return
    if (!this.#isSuspect) this.#timeoutsAtMs.push(nowMs)
    this.settleAll()
    this.#onSilence()
  }
}
