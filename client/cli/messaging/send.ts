/** The `send` command: sends a message or files, and prints the delivery state. */
import {
  deliveryStateReasonOf,
  expectSendable,
  statesEndingWait,
  toShowable,
} from '../../library/helpers.js'
import { UsageError } from '../../rpc/failures.js'
import { formatFileLabel, formatUploadState } from '../../tui/text/format-message-parts.js'
import { formatDeliveryPerRecipient, formatDeliveryState } from '../../tui/text/format-messages.js'
import { resolveGroup } from '../../tui/text/resolve-group.js'
import type { CommandContext } from '../command-context.js'
import { type ExitCode, exitCodes } from '../exit-codes.js'
import { withHomeCalls } from '../home-calls.js'
import { warnAboutLookAlikes } from '../look-alikes.js'
import { findGroupOptionHint, hintAtFileOption, normalizePeerName } from './option-hints.js'
import { assertCaptionLength, resolveFilesToSend, type SentFile, sendFiles } from './send-files.js'

export const waitChoices = ['stored', 'delivered'] as const
export type WaitFor = (typeof waitChoices)[number]

export interface SendOptions {
  readonly as: string | undefined
  readonly group: string | undefined
  /**
   * The positional arguments: the recipient, unless `group` is given, and then the words of the message or `-` for
   * stdin.
   */
  readonly words: readonly string[]
  readonly wait: WaitFor
  /** The paths of the files, as typed. With a file, the text is optional. */
  readonly file?: readonly string[] | undefined
  /** Whether to keep the metadata of pictures, such as the location where they were taken. */
  readonly keepDetails?: boolean
  readonly original?: boolean
}

export async function runSendCommand(
  context: CommandContext,
  options: SendOptions,
): Promise<ExitCode> {
  const { group: groupInput, words, wait, as, keepDetails = false, original = false } = options
  const name = groupInput === undefined ? words[0] : undefined
  const rest = groupInput === undefined ? words.slice(1) : words
  if (groupInput === undefined && name === undefined) {
    throw new UsageError('Missing recipient. Use: rookery send NAME TEXT…, or --group GROUP')
  }
  const to = name === undefined ? undefined : normalizePeerName(name)
  const paths = resolveFilesToSend(context, options.file ?? [], rest)
  const text = await readMessageText(context, rest, { isNeeded: paths.length === 0 })
  if (paths.length > 0) assertCaptionLength(text)
  else hintAtFileOption(context, rest)
  const needs = { as, isOfflineToo: true, isWriting: true }
  return withHomeCalls(context, needs, async (calls) => {
    const { ask } = calls
    if (to !== undefined && to !== calls.name) {
      const hint = await findGroupOptionHint(calls, name ?? to)
      if (hint) context.feedback.show(hint)
      await warnAboutLookAlikes(context, calls, to)
      context.feedback.doing('Sending')
      if (paths.length === 0)
        return printDeliveryStates(context, [await ask('send', { to, text, wait })], wait)
      const files = { paths, text, wait, keepDetails, original, to: { name: to } }
      return printDeliveryStates(context, await sendFiles(context, calls, files), wait)
    }
    const { key: group } =
      to !== undefined
        ? await ask('groups.notes', {})
        : resolveGroup((await ask('groups.list', {})).groups, groupInput ?? '')
    if (to !== undefined) context.feedback.show('This goes to your notes to self.')
    context.feedback.doing('Sending')
    if (paths.length === 0) {
      return printDeliveryStates(context, [await ask('groups.send', { group, text, wait })], wait)
    }
    const files = { paths, text, wait, keepDetails, original, to: { group } }
    return printDeliveryStates(context, await sendFiles(context, calls, files), wait)
  })
}

/**
 * Returns the text of the message, from the arguments or from stdin.
 * @throws UsageError if a required text is empty, ClientError `invalid-input` if it is too long
 */
async function readMessageText(
  { terminal }: CommandContext,
  words: readonly string[],
  { isNeeded }: { readonly isNeeded: boolean },
): Promise<string> {
  const isPiped = words.length === 1 && words[0] === '-'
  const written = isPiped ? await terminal.readAll() : words.join(' ')
  const text = toShowable(written, 'paragraphs').replace(/\n+$/, '')
  if (text.trim() === '') {
    if (!isNeeded) return ''
    throw new UsageError('Missing text. Use: rookery send NAME TEXT…, or - to read it from stdin')
  }
  expectSendable(text)
  return text
}

/**
 * Prints the delivery states and returns the exit code.
 * @param all The one text message, or a message for each file.
 */
export function printDeliveryStates(
  context: CommandContext,
  all: readonly SentFile[],
  wait: WaitFor,
): ExitCode {
  context.feedback.done()
  const exitCode = mostSeriousExitCode(all.map((sent) => exitCodeOfDelivery(sent, wait)))
  const [first] = all
  const result = all.length === 1 ? first : { messages: all }
  context.print(
    { ok: exitCode === exitCodes.ok, ...result },
    all.flatMap(all.length === 1 ? formatDeliveryOutcome : formatOutcomeWithFileLabel),
  )
  if (exitCode === exitCodes.waiting) {
    context.feedback.show(
      all.every((sent) => deliveryStateReasonOf(sent) === undefined)
        ? 'Not sent yet. It will be sent the next time you connect, for example with: rookery login'
        : 'Not sent yet. Rookery tries again each time you connect, for up to 14 days, for example with: rookery login',
    )
  }
  if (exitCode === exitCodes.timeout) {
    context.feedback.show(
      all.some(({ upload }) => upload?.state === 'waiting')
        ? 'The file is not completely uploaded yet. To continue, run: rookery login'
        : `Sent, but not ${wait} yet. To check, run: rookery inbox`,
    )
  }
  return context.signal.aborted ? exitCodes.interrupted : exitCode
}

function formatDeliveryOutcome(sent: SentFile): string[] {
  const { state = 'waiting', deliveries = {}, upload } = sent
  const isGroup = Object.keys(deliveries).length > 1
  // If the message itself is still waiting, so is its file, and the upload state would add nothing.
  const uploadState = state === 'waiting' ? undefined : formatUploadState(upload)
  return [
    [formatDeliveryState(sent) ?? state, uploadState].filter((one) => one !== undefined).join(', '),
    ...(isGroup ? formatDeliveryPerRecipient(deliveries).map((line) => `  ${line}`) : []),
  ]
}

function formatOutcomeWithFileLabel(sent: SentFile): string[] {
  const [outcome = '', ...others] = formatDeliveryOutcome(sent)
  return [
    `${sent.file === undefined ? '' : `${formatFileLabel(sent.file)}: `}${outcome}`,
    ...others,
  ]
}

function exitCodeOfDelivery({ state = 'waiting', upload }: SentFile, wait: WaitFor): ExitCode {
  if (state === 'waiting') return exitCodes.waiting
  if (state === 'held' && wait === 'delivered') return exitCodes.waiting
  if (state === 'failed' || state === 'expired' || upload?.state === 'failed') {
    return exitCodes.failed
  }
  const hasReachedState =
    upload === undefined && statesEndingWait[wait].some((one) => one === state)
  return hasReachedState ? exitCodes.ok : exitCodes.timeout
}

/** Returns the most serious of the exit codes of several messages. */
function mostSeriousExitCode(codes: readonly ExitCode[]): ExitCode {
  const { failed, waiting, timeout, ok } = exitCodes
  return [failed, waiting, timeout].find((code) => codes.includes(code)) ?? ok
}
