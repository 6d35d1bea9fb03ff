/** The dependencies and retry logic that both sides of a history transfer share. */
import type { Context, DedicatedLane } from '../../core/context.js'
import { deadlineIn } from '../../core/deadlines.js'
import { ClientError } from '../../core/errors.js'
import type { Clock, RandomBytes } from '../../core/ports.js'
import { type Cancellation, isTransientError } from '../../messaging/files/remote-blob-store.js'
import type { Messenger } from '../../messaging/messenger.js'
import { errorMessageOf } from '../../messaging/runtime/messenger-deps.js'
import { jitteredBackoffMs } from '../../messaging/runtime/timings.js'
import type { MessageStore } from '../../messaging/store/message-store.js'
import type { TransferRow } from '../../messaging/store/rows/history-rows.js'
import {
  historyConnectTimeoutMs,
  historyNodesFullRetryMs,
  historyRetryFromMs,
  historyRetryMaxMs,
} from '../limits.js'
import { transferReasons } from './transfer-reasons.js'

export interface HistoryDeps {
  readonly name: string
  readonly messenger: Pick<Messenger, 'transfers' | 'onEvent'>
  readonly memory: MessageStore
  /** Undefined when offline. */
  readonly context: Context | undefined
  /** Returns the keys of a name's home nodes, with the preferred one first. */
  readonly homesOf: (name: string, ending: Cancellation) => Promise<readonly Uint8Array[]>
  readonly clock: Clock
  readonly random: RandomBytes
}

/** The handle through which the sending or receiving loop works on one transfer. */
export interface TransferTask {
  readonly parts: HistoryDeps
  readonly key: string
  /** Aborted when the transfer ends, and when the program shuts down. */
  readonly signal: AbortSignal
  /** Returns the transfer's currently stored row. */
  row(): TransferRow | undefined
  /** Sets the reason why the transfer is waiting, which the user sees. Undefined clears it. */
  waitFor(reason: string | undefined): void
  /**
   * Resolves after an event that may affect the transfer, or after `withinMs`.
   * @throws ClientError `aborted`
   */
  changed(withinMs: number): Promise<void>
}

/**
 * Opens an anonymous connection, which does not identify this user to nodes.
 * @throws ClientError
 */
export function openAnonymousClient({ parts: deps, signal }: TransferTask): Promise<DedicatedLane> {
  const { context, clock } = deps
  if (context !== undefined)
    return context.openFresh(deadlineIn(clock, historyConnectTimeoutMs, signal))
  throw new ClientError('unreachable', 'No node can be reached right now.')
}

/**
 * Waits after a failure until another attempt is worthwhile.
 * @param attempt The number of failures so far, from 1.
 * @throws The given error, if retrying cannot help.
 */
export async function waitBeforeRetry(work: TransferTask, error: unknown, attempt: number) {
  const { signal, parts: deps } = work
  if (!(error instanceof ClientError) || signal.aborted) throw error
  const isFull = error.code === 'refused' && error.details.refusal?.code === 'mailbox-full'
  if (isFull) {
    work.waitFor(transferReasons['nodes-full'])
    return work.changed(historyNodesFullRetryMs)
  }
  const isRetryable = ['memory', 'timeout'].includes(error.code) || isTransientError(error)
  if (!isRetryable) throw error
  work.waitFor(error.code === 'memory' ? transferReasons['disk-full'] : errorMessageOf(error))
  await work.changed(jitteredBackoffMs(attempt, historyRetryFromMs, historyRetryMaxMs, deps.random))
}
