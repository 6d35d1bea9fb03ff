/** Lets long computations yield to the event loop, so that a page can render meanwhile. */

/** The time after which a computation yields. Verifying one ballot takes about 20 ms without a native library. */
const sliceMs = 30

/**
 * Returns a function to await between the steps of a computation. It yields to the event loop once a time slice is used
 * up.
 */
export function createEventLoopYielder(): () => Promise<void> {
  let sinceMs = performance.now()
  return async () => {
    if (performance.now() - sinceMs < sliceMs) return
    await new Promise((resolve) => setTimeout(resolve, 0))
    sinceMs = performance.now()
  }
}
