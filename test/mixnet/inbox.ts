import type { Frame, TransportEvents, TransportState } from '../../client/mixnet/transport.js'

/** A generous timeout: it only determines how long a test takes to fail if the transport is broken. */
const patienceMs = 45_000

/** Collects the events of a transport, and lets a test wait for them. */
export class Inbox implements TransportEvents {
  readonly frames: Frame[] = []
  readonly states: TransportState[] = []
  readonly reasons: string[] = []
  readonly #watchers = new Set<() => void>()
  #answer: ((frame: Frame) => void) | undefined

  constructor(answer?: (frame: Frame) => void) {
    this.#answer = answer
  }

  answerWith(answer: (frame: Frame) => void): void {
    this.#answer = answer
  }

  onFrame(frame: Frame): void {
    this.frames.push(frame)
    this.#answer?.(frame)
    this.#tell()
  }

  /** Records a state change. A state that is reported again with another reason is not recorded twice. */
  onState(state: TransportState, reason?: string): void {
    if (reason !== undefined) this.reasons.push(reason)
    if (state !== (this.states.at(-1) ?? 'connecting')) this.states.push(state)
    this.#tell()
  }

  /** Resolves with the first matching frame, whether it has already arrived or arrives later. */
  frame(fits: (frame: Frame) => boolean, what: string): Promise<Frame> {
    return this.#until(() => this.frames.find(fits), what)
  }

  state(wanted: TransportState, from = 0): Promise<TransportState> {
    return this.#until(
      () => this.states.slice(from).find((state) => state === wanted),
      `state ${wanted}`,
    )
  }

  /** Resolves when the transport has reported a reason for waiting that matches the pattern. */
  reason(pattern: RegExp): Promise<string> {
    return this.#until(() => this.reasons.find((reason) => pattern.test(reason)), `${pattern}`)
  }

  async until(done: () => boolean, what: string): Promise<void> {
    await this.#until(() => done() || undefined, what)
  }

  #tell(): void {
    for (const watcher of [...this.#watchers]) watcher()
  }

  #until<T>(look: () => T | undefined, what: string): Promise<T> {
    return new Promise((resolve, reject) => {
      const timer = setTimeout(() => {
        this.#watchers.delete(check)
        reject(new Error(`waited ${patienceMs} ms in vain for: ${what}`))
      }, patienceMs)
      const check = () => {
        const found = look()
        if (found === undefined) return
        this.#watchers.delete(check)
        clearTimeout(timer)
        resolve(found)
      }
      this.#watchers.add(check)
      check()
    })
  }
}

export function sameBytes(left: Uint8Array, right: Uint8Array): boolean {
  return left.length === right.length && left.every((byte, index) => byte === right[index])
}

export function utf8(text: string): Uint8Array {
  return new TextEncoder().encode(text)
}
