/** A callback that receives occasional progress messages during long operations. */
export type OnProgress = (text: string) => void

const mebibyte = 2 ** 20
/** The number of bytes between progress messages, so that only work that takes several seconds reports any. */
const stepBytes = 256 * mebibyte

/**
 * Creates a function that takes the bytes done and the total, and calls `onProgress` once per `stepBytes`.
 * @param label The text that precedes the numbers.
 */
export function createProgressReporter(
  label: string,
  onProgress: OnProgress,
): (done: number, total: number) => void {
  let reportedSteps = 0
  return (done, total) => {
    const steps = Math.floor(done / stepBytes)
    if (steps <= reportedSteps) return
    reportedSteps = steps
    onProgress(`${label} ${Math.round(done / mebibyte)} of ${Math.round(total / mebibyte)} MiB`)
  }
}
