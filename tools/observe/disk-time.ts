/**
 * Stops the simulated clock during disk operations. Their real duration does not depend on the seed, so it would make
 * runs irreproducible.
 */
import fs from 'node:fs'
import promises from 'node:fs/promises'
import { syncBuiltinESMExports } from 'node:module'
import type { SimulatedTime } from '../year/simulated-time.js'

/** The `fs` functions to patch: those that file streams call, and the others that `rookery save` uses. */
const callbackFunctions = ['open', 'read', 'write', 'writev', 'close'] as const
const promiseFunctions = ['stat', 'link', 'rm', 'copyFile'] as const

type FsFunction = (...args: unknown[]) => unknown

export function pauseClockDuringDiskIo({ awaiting }: Pick<SimulatedTime, 'awaiting'>): void {
  for (const name of callbackFunctions) {
    const original = fs[name] as FsFunction
    Object.assign(fs, {
      [name](...args: unknown[]) {
        const done = args.pop() as FsFunction
        void awaiting(
          () =>
            new Promise<void>((resolve) => {
              original(...args, (...outcome: unknown[]) => {
                resolve()
                done(...outcome)
              })
            }),
        )
      },
    })
  }
  for (const name of promiseFunctions) {
    const original = promises[name] as (...args: unknown[]) => Promise<unknown>
    Object.assign(promises, { [name]: (...args: unknown[]) => awaiting(() => original(...args)) })
  }
  syncBuiltinESMExports()
}
