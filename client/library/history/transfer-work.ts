/** The dependencies and retry logic that both sides of a history transfer share. */
import type { Context, FreshClient } from '../../core/context.js'
import { ClientError } from '../../core/errors.js'
import type { Clock, RandomBytes } from '../../core/ports.js'
import { deadlineIn } from '../../core/waiting.js'
import { type Ending, isPassing } from '../../messaging/files/shelf.js'
import type { Messenger } from '../../messaging/messenger.js'
import { sentenceOf } from '../../messaging/runtime/messenger-parts.js'
import { backoffMs } from '../../messaging/runtime/timings.js'
import type { MessageMemory, TransferRow } from '../../messaging/store/message-store.js'
import { troubles } from './troubles.js'

export interface HistoryParts {
  readonly name: string
  readonly messenger: Pick<Messenger, 'transfers' | 'onEvent'>
  readonly memory: MessageMemory
  /** Undefined when offline. */
  readonly context: Context | undefined
  /** Returns the keys of a name's home nodes, with the preferred one first. */
  readonly homesOf: (name: string, ending: Ending) => Promise<readonly Uint8Array[]>
  readonly clock: Clock
  readonly random: RandomBytes
}

/** The handle through which the sending or receiving loop works on one transfer. */
export interface TransferWork {
  readonly parts: HistoryParts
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

const openingMs = 60_000
const repeatFromMs = 2_000
const repeatMaxMs = 600_000
const noRoomMs = 1_800_000

/**
 * Opens an anonymous connection, which does not identify this user to nodes.
 * @throws ClientError
 */
export function openFresh({ parts, signal }: TransferWork): Promise<FreshClient> {
  const { context, clock } = parts
  if (context !== undefined) return context.openFresh(deadlineIn(clock, openingMs, signal))
  throw new ClientError('unreachable', 'No node can be reached right now.')
}

/**
 * Waits after a failure until another attempt is worthwhile.
 * @param attempt The number of failures so far, from 1.
 * @throws The given error, if retrying cannot help.
 */
export async function waitAfter(work: TransferWork, error: unknown, attempt: number) {
  const { signal, parts } = work
  if (!(error instanceof ClientError) || signal.aborted) throw error
  const isFull = error.code === 'refused' && error.details.refusal?.code === 'mailbox-full'
  if (isFull) {
    work.waitFor(troubles['nodes-full'])
    return work.changed(noRoomMs)
  }
  const isOfUse = ['memory', 'timeout'].includes(error.code) || isPassing(error)
  if (!isOfUse) throw error
  work.waitFor(error.code === 'memory' ? troubles['disk-full'] : sentenceOf(error))
  await work.changed(backoffMs(attempt, repeatFromMs, repeatMaxMs, parts.random))
}
