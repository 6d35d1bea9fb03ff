/**
 * The control messages of a history transfer between two devices of one name. The transferred messages themselves
 * travel in files.
 */
import type * as wire from '../../../proto/wire.js'
import { type AttachedFile, readAttachedFile, writeAttachedFile } from './attached-file.js'
import { expectMessageId, malformedError } from './read-fields.js'

interface HistoryStep {
  readonly kind: 'history'
  /** The id of the transfer: 16 random bytes, new for each transfer. */
  readonly transfer: Uint8Array
}

/** One part of a history transfer: a file of messages that is stored at a node. */
export interface HistoryPart {
  /** The number of the part, counted from 1. */
  readonly number: number
  readonly file: AttachedFile
  /** The number of messages in this part and all earlier ones. */
  readonly messages: number
  /** The estimated number of messages in the whole transfer. */
  readonly allMessages: number
  readonly isLast: boolean
}

export type HistoryContent =
  | (HistoryStep & { readonly step: 'part' } & HistoryPart)
  /** Confirms that the receiving device has imported the part with this number. */
  | (HistoryStep & { readonly step: 'taken'; readonly number: number })
  /** Cancels the transfer. Either device may send this. */
  | (HistoryStep & { readonly step: 'stopped' })

const steps = [undefined, 'part', 'taken', 'stopped'] as const

export function writeHistoryStep(content: HistoryContent): wire.HistoryContent.$Properties {
  const { transfer, step } = content
  const common = { transfer, step: steps.indexOf(step) }
  if (content.step === 'stopped') return common
  if (content.step === 'taken') return { ...common, number: content.number }
  const { number, file, messages, allMessages, isLast } = content
  return {
    ...common,
    number,
    file: writeAttachedFile(file),
    ...(messages > 0 && { messages }),
    ...(allMessages > 0 && { allMessages }),
    ...(isLast && { isLast }),
  }
}

export function readHistoryStep(message: wire.HistoryContent.$Properties): HistoryContent {
  const { number = 0, file, messages, allMessages, isLast } = message
  const step = steps[message.step ?? 0]
  const common = {
    kind: 'history',
    transfer: expectMessageId(message.transfer, 'Transfer'),
  } as const
  const isNumbered = step === 'part' || step === 'taken'
  if (step === undefined || isNumbered !== Boolean(number) || (step === 'part') !== Boolean(file)) {
    throw malformedError('History: of no known step.')
  }
  if (step === 'stopped') return { ...common, step }
  if (step === 'taken') return { ...common, step, number: number ?? 0 }
  return {
    ...common,
    step,
    number: number ?? 0,
    file: readAttachedFile(file ?? {}),
    messages: messages ?? 0,
    allMessages: allMessages ?? 0,
    isLast: isLast ?? false,
  }
}
