/**
 * Importing this module starts to count the pending calls of WebCrypto and scrypt. They finish on other threads, at
 * unpredictable times, so simulated clocks must wait for them.
 */
import nodeCrypto from 'node:crypto'
import { syncBuiltinESMExports } from 'node:module'

let pending = 0
let finished = 0
const waiting: (() => void)[] = []

export function countPendingCrypto(): number {
  return pending
}

export function countFinishedCrypto(): number {
  return finished
}

/** Resolves when no call is pending. Polling instead would take the processor from the threads. */
export async function untilCryptoIsDone(): Promise<void> {
  if (pending > 0) await new Promise<void>((resolve) => waiting.push(resolve))
}

function onFinished(): void {
  pending--
  finished++
  if (pending === 0) for (const resolve of waiting.splice(0)) resolve()
}

const subtle = Object.getPrototypeOf(globalThis.crypto.subtle)
for (const name of Object.getOwnPropertyNames(subtle)) {
  const method = Object.getOwnPropertyDescriptor(subtle, name)?.value
  if (typeof method !== 'function' || name === 'constructor') continue
  subtle[name] = function (this: unknown, ...args: unknown[]): Promise<unknown> {
    const result: Promise<unknown> = method.apply(this, args)
    pending++
    result.then(onFinished, onFinished)
    return result
  }
}

const { scrypt } = nodeCrypto
Object.assign(nodeCrypto, {
  scrypt(...args: unknown[]): void {
    const callback = args.pop() as (...outcome: unknown[]) => void
    const done = (...outcome: unknown[]): void => {
      onFinished()
      callback(...outcome)
    }
    Reflect.apply(scrypt, nodeCrypto, [...args, done])
    pending++
  },
})
syncBuiltinESMExports()
