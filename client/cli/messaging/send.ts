/** The `send` command: sends a message or files, and prints the delivery state. */
import { enoughFor, expectSendable, normalName, reasonOf, showable } from '../../library/helpers.js'
import { UsageError } from '../../rpc/failures.js'
import { fileWords, uploadWords } from '../../tui/text/message-words.js'
import { deliveryLines, stateText } from '../../tui/text/show-messages.js'
import { type ExitCode, exitCodes } from '../exit-codes.js'
import { withCalls } from '../home-calls.js'
import { heedLookAlikes } from '../look-alikes.js'
import type { Running } from '../running.js'
import { groupMeant } from './conversations.js'
import { expectWordsBesideFile, filesToSend, type SentFile, sendFiles } from './send-files.js'

export const waitWords = ['stored', 'delivered'] as const
export type WaitFor = (typeof waitWords)[number]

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

export async function send(running: Running, options: SendOptions): Promise<ExitCode> {
  const { group: asked, words, wait, as, keepDetails = false, original = false } = options
  const name = asked === undefined ? words[0] : undefined
  const rest = asked === undefined ? words.slice(1) : words
  if (asked === undefined && name === undefined) {
    throw new UsageError('Missing recipient. Use: rookery send NAME TEXT…, or --group GROUP')
  }
  const to = name === undefined ? undefined : normalName(name)
  const paths = filesToSend(running, options.file ?? [], rest)
  const text = await textOf(running, rest, { isNeeded: paths.length === 0 })
  if (paths.length > 0) expectWordsBesideFile(text)
  const wanted = { as, isOfflineToo: true, isWriting: true }
  return withCalls(running, wanted, async (calls) => {
    const { ask } = calls
    if (to !== undefined) {
      await heedLookAlikes(running, calls, to)
      running.feedback.doing('Sending')
      if (paths.length === 0) return report(running, [await ask('send', { to, text, wait })], wait)
      const files = { paths, text, wait, keepDetails, original, to: { name: to } }
      return report(running, await sendFiles(running, calls, files), wait)
    }
    const { key: group } = groupMeant((await ask('groups.list', {})).groups, asked ?? '')
    running.feedback.doing('Sending')
    if (paths.length === 0) {
      return report(running, [await ask('groups.send', { group, text, wait })], wait)
    }
    const files = { paths, text, wait, keepDetails, original, to: { group } }
    return report(running, await sendFiles(running, calls, files), wait)
  })
}

/**
 * Returns the text of the message, from the arguments or from stdin.
 * @throws UsageError if a required text is empty, ClientError `invalid-input` if it is too long
 */
async function textOf(
  { terminal }: Running,
  words: readonly string[],
  { isNeeded }: { readonly isNeeded: boolean },
): Promise<string> {
  const isPiped = words.length === 1 && words[0] === '-'
  const written = isPiped ? await terminal.readAll() : words.join(' ')
  const text = showable(written, 'paragraphs').replace(/\n+$/, '')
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
function report(running: Running, all: readonly SentFile[], wait: WaitFor): ExitCode {
  running.feedback.done()
  const exitCode = worstOf(all.map((sent) => exitCodeOf(sent, wait)))
  const [first] = all
  const said = all.length === 1 ? first : { messages: all }
  running.print(
    { ok: exitCode === exitCodes.ok, ...said },
    all.flatMap(all.length === 1 ? outcomeLines : fileLines),
  )
  if (exitCode === exitCodes.waiting) {
    running.feedback.show(
      all.every((sent) => reasonOf(sent) === undefined)
        ? 'Not sent yet. It will be sent the next time you connect, for example with: rookery login'
        : 'Not sent yet. Rookery tries again each time you connect, for up to 14 days, for example with: rookery login',
    )
  }
  if (exitCode === exitCodes.timeout) {
    running.feedback.show(
      all.some(({ upload }) => upload?.state === 'waiting')
        ? 'The file is not completely uploaded yet. To continue, run: rookery login'
        : `Sent, but not ${wait} yet. To check, run: rookery inbox`,
    )
  }
  return running.signal.aborted ? exitCodes.interrupted : exitCode
}

function outcomeLines(sent: SentFile): string[] {
  const { state = 'waiting', deliveries = {}, upload } = sent
  const isGroup = Object.keys(deliveries).length > 1
  // If the message itself is still waiting, so is its file, and the upload state would add nothing.
  const ofFile = state === 'waiting' ? undefined : uploadWords(upload)
  return [
    [stateText(sent) ?? state, ofFile].filter((one) => one !== undefined).join(', '),
    ...(isGroup ? deliveryLines(deliveries).map((line) => `  ${line}`) : []),
  ]
}

function fileLines(sent: SentFile): string[] {
  const [outcome = '', ...others] = outcomeLines(sent)
  return [`${sent.file === undefined ? '' : `${fileWords(sent.file)}: `}${outcome}`, ...others]
}

function exitCodeOf({ state = 'waiting', upload }: SentFile, wait: WaitFor): ExitCode {
  if (state === 'waiting') return exitCodes.waiting
  if (state === 'held' && wait === 'delivered') return exitCodes.waiting
  if (state === 'failed' || state === 'expired' || upload?.state === 'failed') {
    return exitCodes.failed
  }
  const isEnough = upload === undefined && enoughFor[wait].some((one) => one === state)
  return isEnough ? exitCodes.ok : exitCodes.timeout
}

/** Returns the most serious of the exit codes of several messages. */
function worstOf(codes: readonly ExitCode[]): ExitCode {
  const { failed, waiting, timeout, ok } = exitCodes
  return [failed, waiting, timeout].find((code) => codes.includes(code)) ?? ok
}
