/**
 * A simulated clock for the timers of a test process. It advances while the process has nothing to do, and stands still
 * while it computes or waits for the processor. A timeout therefore expires because no answer is coming, and not because
 * the machine is busy.
 *
 * No timer fires earlier than a real one would, so sockets and child processes keep working. `Date` stays real, because
 * other processes and threads compare it with theirs.
 */
import { syncBuiltinESMExports } from 'node:module'
import { performance } from 'node:perf_hooks'
import process from 'node:process'
import timerPromises from 'node:timers/promises'
import { countFinishedCrypto, countPendingCrypto } from './pending-crypto.js'

/** The most time that passes between two checks for work. A stall of any length costs one step. */
const stepMs = 10
/** The time that a busy turn of the event loop takes. Without it, a loop that polls for a timer would never end. */
const turnMs = 0.1
/** More turns than this within one step mean that sockets are exchanging data. */
const idleTurnsMax = 8

const { setTimeout: setRealTimeout, clearTimeout: clearRealTimeout } = globalThis
const realNowMs = performance.now.bind(performance)
const countTurns = (): number => performance.nodeTiming.uvMetricsInfo.loopCount

/** The pending timers, in the order in which they fire. */
const queue: SimulatedTimer[] = []
let nowMs = realNowMs()
let nextStep: { readonly timer: NodeJS.Timeout; readonly untilMs: number } | undefined

/** Implements the methods of a `Timeout` of Node.js. */
class SimulatedTimer {
  readonly #delayMs: number
  readonly #callback: () => void
  readonly #kind: 'timeout' | 'interval'
  #hasRef = true
  #isClosed = false
  atMs = 0
  realAtMs = 0

  constructor(kind: 'timeout' | 'interval', delayMs: number | undefined, callback: () => void) {
    // Node.js also replaces a delay that is out of range with 1.
    this.#delayMs = Number(delayMs) >= 1 && Number(delayMs) < 2 ** 31 ? Number(delayMs) : 1
    this.#callback = callback
    this.#kind = kind
    this.refresh()
  }

  fire(): void {
    if (this.#kind === 'interval') this.refresh()
    else this.#dequeue()
    this.#callback()
  }

  refresh(): this {
    if (this.#isClosed) return this
    this.#dequeue()
    this.atMs = nowMs + this.#delayMs
    this.realAtMs = realNowMs() + this.#delayMs
    queue.splice(queue.findLastIndex(({ atMs }) => atMs <= this.atMs) + 1, 0, this)
    scheduleStep()
    return this
  }

  close(): this {
    this.#isClosed = true
    this.#dequeue()
    return this
  }

  ref(): this {
    this.#hasRef = true
    scheduleStep()
    return this
  }

  unref(): this {
    this.#hasRef = false
    return this
  }

  hasRef(): boolean {
    return this.#hasRef
  }

  #dequeue(): void {
    const index = queue.indexOf(this)
    if (index !== -1) queue.splice(index, 1)
  }
}

function scheduleStep(): void {
  const untilMs = Math.min(nowMs + stepMs, queue[0]?.atMs ?? Number.POSITIVE_INFINITY)
  if (nextStep === undefined || untilMs < nextStep.untilMs) {
    clearRealTimeout(nextStep?.timer)
    const delayMs = Math.max(1, Math.round(untilMs - nowMs))
    nextStep = {
      untilMs,
      timer: setRealTimeout(step, delayMs, untilMs, countTurns(), countFinishedCrypto()),
    }
  }
  if (queue.some((timer) => timer.hasRef())) nextStep.timer.ref()
  else nextStep.timer.unref()
}

function step(untilMs: number, turnsBefore: number, finishedBefore: number): void {
  nextStep = undefined
  const turns = countTurns() - turnsBefore
  const isBusy =
    turns > idleTurnsMax ||
    countPendingCrypto() > 0 ||
    process
      .getActiveResourcesInfo()
      .some((kind) => kind === 'Immediate' || kind.startsWith('FSReq'))
  // While the process only waits for another thread, the turns are those of this clock, and grow with the machine's load.
  const isWaiting =
    turns <= idleTurnsMax && countPendingCrypto() > 0 && countFinishedCrypto() === finishedBefore
  if (!isWaiting) nowMs = isBusy ? Math.min(untilMs, nowMs + turns * turnMs) : untilMs
  fireDueTimers()
}

/** Fires the timers that are due. As in Node.js, the promises that one of them resolves run before the next fires. */
function fireDueTimers(): void {
  const [timer] = queue
  if (timer === undefined || timer.atMs > nowMs || timer.realAtMs > realNowMs() + 1) {
    scheduleStep()
    return
  }
  queueMicrotask(() => process.nextTick(fireDueTimers))
  timer.fire()
}

function timerFunction(kind: 'timeout' | 'interval') {
  return (callback: (...args: unknown[]) => void, delayMs?: number, ...args: unknown[]) =>
    new SimulatedTimer(kind, delayMs, () => callback(...args))
}

function clearTimer(timer: SimulatedTimer | NodeJS.Timeout | undefined): void {
  if (timer instanceof SimulatedTimer) timer.close()
  else clearRealTimeout(timer)
}

const { setTimeout: realSleep } = timerPromises

function sleep(
  delayMs?: number,
  value?: unknown,
  options: { signal?: AbortSignal; ref?: boolean } = {},
): Promise<unknown> {
  const { signal, ref = true } = options
  return new Promise((resolve) => {
    const finish = (): void => {
      timer.close()
      signal?.removeEventListener('abort', finish)
      // The real function rejects at once, with the error that callers expect.
      resolve(signal?.aborted ? realSleep(0, value, options) : value)
    }
    const timer = new SimulatedTimer('timeout', delayMs, finish)
    if (!ref) timer.unref()
    if (signal?.aborted) finish()
    else signal?.addEventListener('abort', finish)
  })
}

function timeoutSignal(delayMs: number): AbortSignal {
  const controller = new AbortController()
  const abort = (): void =>
    controller.abort(new DOMException('The operation was aborted due to timeout', 'TimeoutError'))
  new SimulatedTimer('timeout', delayMs, abort).unref()
  return controller.signal
}

/** Replaces the timers and `performance.now` for the rest of this process's life. */
export function installIdleClock(): void {
  Object.assign(globalThis, {
    setTimeout: timerFunction('timeout'),
    setInterval: timerFunction('interval'),
    clearTimeout: clearTimer,
    clearInterval: clearTimer,
  })
  Object.assign(timerPromises, { setTimeout: sleep })
  syncBuiltinESMExports()
  AbortSignal.timeout = timeoutSignal
  Object.getPrototypeOf(performance).now = (): number => nowMs
  scheduleStep()
}
