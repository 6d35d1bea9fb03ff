/** What both sides need while old messages go from one device of ours to another. */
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
  /** Undefined: nobody can be reached. */
  readonly context: Context | undefined
  /** Keys of the home nodes of a name, the best first. */
  readonly homesOf: (name: string, ending: Ending) => Promise<readonly Uint8Array[]>
  readonly clock: Clock
  readonly random: RandomBytes
}

/** One transfer, while this device works on it. */
export interface TransferWork {
  readonly parts: HistoryParts
  readonly key: string
  /** Aborted when it is over, and when the program ends. */
  readonly signal: AbortSignal
  /** As it is saved now. */
  row(): TransferRow | undefined
  /** Shows what it waits for; undefined: for nothing. */
  waitFor(reason: string | undefined): void
  /** Resolves when something has changed that may matter, or after so long. @throws ClientError `aborted` */
  changed(withinMs: number): Promise<void>
}

const openingMs = 60_000
const repeatFromMs = 2_000
const repeatMaxMs = 600_000
const noRoomMs = 1_800_000

/** Says nothing of who we are. @throws ClientError */
export function openFresh({ parts, signal }: TransferWork): Promise<FreshClient> {
  const { context, clock } = parts
  if (context !== undefined) return context.openFresh(deadlineIn(clock, openingMs, signal))
  throw new ClientError('unreachable', 'No node can be reached right now.')
}

/**
 * After something has failed: waits until it is worth another attempt.
 * @param attempt how often it has failed, from 1
 * @throws the error itself when no attempt helps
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
