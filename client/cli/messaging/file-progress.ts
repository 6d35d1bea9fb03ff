/** Shows the progress of file uploads and downloads while a command waits for them. */
import { setTimeout as pause } from 'node:timers/promises'
import { failureOf } from '../../rpc/failures.js'
import type { HomeCalls } from '../../rpc/home-calls.js'
import { type Moving, progressWords } from '../../tui/text/message-words.js'
import type { Running } from '../running.js'

const lookEveryMs = 500

/**
 * Returns the running and queued file transfers in one direction. The list is empty if an older version has the home
 * open, because it does not report transfers.
 */
async function filesMoving(
  { ask }: HomeCalls,
  direction: Moving['direction'],
): Promise<readonly Moving[]> {
  try {
    const { files } = await ask('filesUnderWay', {})
    return files.filter((one) => one.direction === direction)
  } catch (error) {
    if (failureOf(error) === undefined) throw error
    return []
  }
}

/** Runs `work`, and meanwhile shows the progress of the file transfers in one direction. */
export async function withFileProgress<Done>(
  { feedback }: Running,
  calls: HomeCalls,
  direction: Moving['direction'],
  work: () => Promise<Done>,
): Promise<Done> {
  const over = new AbortController()
  const look = async () => {
    while (!over.signal.aborted) {
      const files = await filesMoving(calls, direction)
      if (files.length > 0 && !over.signal.aborted) feedback.progress(progressWords(files))
      await pause(lookEveryMs, undefined, { signal: over.signal }).catch(() => undefined)
    }
  }
  const looking = look()
  try {
    return await work()
  } finally {
    over.abort()
    await looking
  }
}

/** Waits until all uploads have finished, or until they have made no progress for the command's timeout. */
export async function untilFilesLeft(running: Running, calls: HomeCalls): Promise<void> {
  const { signal, options, feedback } = running
  let [moved, sinceMs] = ['', performance.now()]
  while (!signal.aborted) {
    const files = await filesMoving(calls, 'up')
    // An upload with a `reason` has just failed and is retried later, so do not wait for it.
    if (files.every(({ reason }) => reason !== undefined)) return
    feedback.progress(progressWords(files))
    const now = files.map(({ message, doneBytes }) => `${message} ${doneBytes}`).join()
    if (now !== moved) [moved, sinceMs] = [now, performance.now()]
    else if (performance.now() - sinceMs > options.timeoutMs) return
    await pause(lookEveryMs, undefined, { signal }).catch(() => undefined)
  }
}
