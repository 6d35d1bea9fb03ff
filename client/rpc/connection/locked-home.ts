/**
 * Handles a home that another process has open: the command either waits until the home is free, or sends its requests
 * to that process.
 */

import { setTimeout as pause } from 'node:timers/promises'
import { ClientError, HomeError } from '../../library/helpers.js'
import { defaultHome } from '../../library/home.js'
import { withDiskErrors } from '../../platform/files/disk-errors.js'
import { HomeElsewhere } from '../failures.js'
import { lockedHomeRetryIntervalMs } from '../limits.js'
import type { ProgressOutput } from '../progress.js'
import { connectIfListening, homeSocketPath } from './home-socket.js'
import type { RemoteCalls, RemoteHomeInfo } from './remote-calls.js'

/** The part of a command's context that is needed to wait for the home. */
interface WaitContext {
  readonly options: { readonly home?: string | undefined; readonly timeoutMs: number }
  readonly feedback: ProgressOutput
  readonly signal: AbortSignal
}

/**
 * Opens the home, and retries until the timeout while a short-lived command has it locked.
 * @throws HomeElsewhere if the other process offers a socket; HomeError, ClientError `aborted`
 */
export async function openWhenUnlocked<Opened>(
  { options, feedback, signal }: WaitContext,
  open: () => Promise<Opened>,
): Promise<Opened> {
  const folder = options.home ?? defaultHome()
  const untilMs = performance.now() + options.timeoutMs
  for (let hasNotified = false; ; hasNotified = true) {
    try {
      return await open()
    } catch (error) {
      if (!(error instanceof HomeError) || error.code !== 'locked') throw error
      const socket = await connectIfListening(homeSocketPath(folder))
      if (socket !== undefined) throw new HomeElsewhere(socket)
      if (performance.now() > untilMs) throw error
    }
    if (!hasNotified) feedback.show('Another command uses this home. Waiting for it to finish.')
    await pause(lockedHomeRetryIntervalMs)
    if (signal.aborted) throw new ClientError('aborted', 'Stopped.')
  }
}

/**
 * Runs `local` with the home open in this process. If another process has it open, it runs `viaRemote` against that
 * process instead.
 * @throws HomeElsewhere if that process is an older version, which accepts only whole command lines
 */
export async function runLocallyOrRemotely<T>(
  waitContext: WaitContext,
  local: () => Promise<T>,
  viaRemote: (remote: RemoteCalls) => Promise<T>,
): Promise<T> {
  const folder = waitContext.options.home ?? defaultHome()
  for (;;) {
    try {
      return await withDiskErrors(folder, local)
    } catch (error) {
      if (!(error instanceof HomeElsewhere)) throw error
      // Imported lazily, because most commands open the home themselves.
      const { openRemoteCalls } = await import('./remote-calls.js')
      const remote = await openRemoteCalls(error.socket, waitContext)
      if (remote !== undefined) {
        try {
          return await viaRemote(remote)
        } finally {
          remote.close()
        }
      }
    }
    const socket = await connectIfListening(homeSocketPath(folder))
    if (socket !== undefined) throw new HomeElsewhere(socket)
  }
}

/**
 * Returns the error for a command that needs exclusive access while another process has the home open.
 * @param what The command, such as `rookery init`.
 */
export function exclusiveAccessError(
  what: string,
  { holder, process }: Pick<RemoteHomeInfo, 'holder' | 'process'>,
): HomeError {
  const errorMessage = `${what} needs the home to itself, and ${holder} (process ${process}) has it open. Stop that process first.`
  return new HomeError('locked', errorMessage)
}
