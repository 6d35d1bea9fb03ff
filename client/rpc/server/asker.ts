/**
 * Tracks which caller a piece of asynchronous work belongs to. Several callers share one library instance, and each
 * should receive only the progress of its own requests.
 */
import { AsyncLocalStorage } from 'node:async_hooks'
import type { RookeryEvent } from '../../library/index.js'
import { toldOf } from '../progress.js'
import type { Call } from './request.js'

const asking = new AsyncLocalStorage<Call>()

export function askedBy<T>(asker: Call, work: () => Promise<T>): Promise<T> {
  return asking.run(asker, work)
}

/**
 * Sends an event as a progress update to the caller of the current request.
 * @param feedback This process's own output, which gets the update if there is no such caller.
 */
export function tellAsker(feedback: Pick<Call, 'tell'>, event: RookeryEvent): void {
  const asker = asking.getStore()
  const isThere = asker !== undefined && !asker.signal.aborted
  ;(isThere ? asker : feedback).tell(toldOf(event))
}
