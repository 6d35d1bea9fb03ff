/**
 * Stops the simulated clock during disk operations. Their real duration does not depend on the seed, so it would make
 * runs irreproducible.
 */
import fs from 'node:fs'
import promises from 'node:fs/promises'
import { syncBuiltinESMExports } from 'node:module'
import type { SimulatedTime } from '../year/simulated-time.js'

/** The `fs` functions to patch: those that file streams call, and the others that `rookery save` uses. */
const withCallback = ['open', 'read', 'write', 'writev', 'close'] as const
const withPromise = ['stat', 'link', 'rm', 'copyFile'] as const

type Work = (...given: unknown[]) => unknown

export function waitForDisks({ awaiting }: Pick<SimulatedTime, 'awaiting'>): void {
  for (const name of withCallback) {
    const work = fs[name] as Work
    Object.assign(fs, {
      [name](...given: unknown[]) {
        const done = given.pop() as Work
        void awaiting(
          () =>
            new Promise<void>((resolve) => {
              work(...given, (...outcome: unknown[]) => {
                resolve()
                done(...outcome)
              })
            }),
        )
      },
    })
  }
  for (const name of withPromise) {
    const work = promises[name] as (...given: unknown[]) => Promise<unknown>
    Object.assign(promises, { [name]: (...given: unknown[]) => awaiting(() => work(...given)) })
  }
  syncBuiltinESMExports()
}
