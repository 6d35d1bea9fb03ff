/** Shows the progress of file uploads and downloads while a command waits for them. */
import { setTimeout as pause } from 'node:timers/promises'
import { toReportableFailure } from '../../rpc/failures.js'
import type { HomeCalls } from '../../rpc/home-calls.js'
import { type FileTransfer, formatFileProgress } from '../../tui/text/format-message-parts.js'
import type { CommandContext } from '../command-context.js'

const pollIntervalMs = 500

/**
 * Returns the running and queued file transfers in one direction. The list is empty if an older version has the home
 * open, because it does not report transfers.
 */
async function listFileTransfers(
  { ask }: HomeCalls,
  direction: FileTransfer['direction'],
): Promise<readonly FileTransfer[]> {
  try {
    const { files } = await ask('filesUnderWay', {})
    return files.filter((one) => one.direction === direction)
  } catch (error) {
    if (toReportableFailure(error) === undefined) throw error
    return []
  }
}

/** Runs `work`, and meanwhile shows the progress of the file transfers in one direction. */
export async function withFileProgress<Done>(
  { feedback }: CommandContext,
  calls: HomeCalls,
  direction: FileTransfer['direction'],
  work: () => Promise<Done>,
): Promise<Done> {
  const finished = new AbortController()
  const poll = async () => {
    while (!finished.signal.aborted) {
      const files = await listFileTransfers(calls, direction)
      if (files.length > 0 && !finished.signal.aborted) feedback.progress(formatFileProgress(files))
      await pause(pollIntervalMs, undefined, { signal: finished.signal }).catch(() => undefined)
    }
  }
  const polling = poll()
  try {
    return await work()
  } finally {
    finished.abort()
    await polling
  }
}

/** Waits until all uploads have finished, or until they have made no progress for the command's timeout. */
export async function waitForUploads(context: CommandContext, calls: HomeCalls): Promise<void> {
  const { signal, options, feedback } = context
  let [lastSnapshot, sinceMs] = ['', performance.now()]
  while (!signal.aborted) {
    const files = await listFileTransfers(calls, 'up')
    // An upload with a `reason` has just failed and is retried later, so do not wait for it.
    if (files.every(({ reason }) => reason !== undefined)) return
    feedback.progress(formatFileProgress(files))
    const snapshot = files.map(({ message, doneBytes }) => `${message} ${doneBytes}`).join()
    if (snapshot !== lastSnapshot) [lastSnapshot, sinceMs] = [snapshot, performance.now()]
    else if (performance.now() - sinceMs > options.timeoutMs) return
    await pause(pollIntervalMs, undefined, { signal }).catch(() => undefined)
  }
}
