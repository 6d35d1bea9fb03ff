import type { Test } from 'tap'

/** Replaces a global variable until the test ends. On the root test, it lasts until the file ends. */
export function replaceGlobal(t: Pick<Test, 'teardown'>, name: string, value: unknown): void {
  const original = Object.getOwnPropertyDescriptor(globalThis, name)
  Object.defineProperty(globalThis, name, { value, configurable: true })
  t.teardown(() => {
    if (original === undefined) Reflect.deleteProperty(globalThis, name)
    else Object.defineProperty(globalThis, name, original)
  })
}
