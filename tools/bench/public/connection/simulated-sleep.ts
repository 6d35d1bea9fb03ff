/** Simulates sleep: suspends the worker threads, and lets the wall clock of all threads jump ahead. */
import { syncBuiltinESMExports } from 'node:module'
import { setTimeout as sleep } from 'node:timers/promises'
import threads, { type WorkerOptions } from 'node:worker_threads'

const key = 'rookery-simulated-sleep'
/** The offset of the date in milliseconds, and 1 while the threads are asleep. */
const shared =
  (threads.getEnvironmentData(key) as Int32Array | undefined) ??
  new Int32Array(new SharedArrayBuffer(8))
const [offset, asleep] = [0, 1]
threads.setEnvironmentData(key, shared)
const channel = new threads.BroadcastChannel(key).unref()
channel.onmessage = (): void => void Atomics.wait(shared, asleep, 1)

const realNow = Date.now
Date.now = (): number => realNow() + Atomics.load(shared, offset)
globalThis.Date = new Proxy(Date, {
  construct: (real, given) => Reflect.construct(real, given.length > 0 ? given : [Date.now()]),
})

threads.Worker = class extends threads.Worker {
  constructor(file: string | URL, options?: WorkerOptions) {
    super(file, { ...options, execArgv: ['--import', import.meta.url] })
  }
}
syncBuiltinESMExports()

/** Suspends the worker threads that exist now, and moves the date ahead. Returns the function that wakes them. */
export async function fallAsleep(ms: number): Promise<() => void> {
  Atomics.store(shared, asleep, 1)
  channel.postMessage(undefined)
  await sleep(500)
  Atomics.add(shared, offset, ms)
  return () => {
    Atomics.store(shared, asleep, 0)
    Atomics.notify(shared, asleep)
  }
}
