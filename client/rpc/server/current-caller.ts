/**
 * Tracks which caller a piece of asynchronous work belongs to. Several callers share one library instance, and each
 * should receive only the progress of its own requests.
 */
import { AsyncLocalStorage } from 'node:async_hooks'
import type { RookeryEvent } from '../../library/index.js'
import { progressUpdateOf } from '../progress.js'
import type { MethodCallContext } from './define-method.js'

const currentCaller = new AsyncLocalStorage<MethodCallContext>()

export function runForCaller<T>(caller: MethodCallContext, work: () => Promise<T>): Promise<T> {
  return currentCaller.run(caller, work)
}

/**
 * Sends an event as a progress update to the caller of the current request.
 * @param feedback This process's own output, which gets the update if there is no such caller.
 */
export function reportProgressToCaller(
  feedback: Pick<MethodCallContext, 'tell'>,
  event: RookeryEvent,
): void {
  const caller = currentCaller.getStore()
  const isConnected = caller !== undefined && !caller.signal.aborted
  ;(isConnected ? caller : feedback).tell(progressUpdateOf(event))
}
