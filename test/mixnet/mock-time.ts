import { mock } from 'node:test'
import type { Test } from 'tap'

/** Mocks the timers and both clocks until the test ends. Returns the function that lets time pass. */
export function mockTime(t: Test, stepMs = 10): (ms: number) => void {
  mock.timers.enable({ apis: ['setTimeout', 'setInterval', 'Date'] })
  // A mocked method would record each of its many calls.
  performance.now = () => Date.now()
  t.teardown(() => {
    Reflect.deleteProperty(performance, 'now')
    mock.reset()
  })
  return (ms) => {
    for (let passed = 0; passed < ms; passed += stepMs) mock.timers.tick(stepMs)
  }
}

/** Like `mockTime`, but lets promises settle after each step. */
export function mockAsyncTime(t: Test, stepMs: number): (ms: number) => Promise<void> {
  const pass = mockTime(t, stepMs)
  return async (ms) => {
    await new Promise(setImmediate)
    for (let passed = 0; passed < ms; passed += stepMs) {
      pass(stepMs)
      await new Promise(setImmediate)
    }
  }
}
