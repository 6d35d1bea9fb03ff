/** The commands for an account at a nymCHAT server. Each returns its exit code and throws on failure. */
import { hexToBytes } from '../../../proto/basics/bytes.js'
import { fingerprintOf } from '../../library/helpers.js'
import { UsageError } from '../../rpc/failures.js'
import { awaitIgnoringAbort } from '../../rpc/home-calls.js'
import { assertNymchatTextLength, parseNymchatName } from '../../rpc/nymchat/names.js'
import type { NymchatMessageData } from '../../rpc/nymchat/requests.js'
import { formatLabelValueTable } from '../../tui/text/table.js'
import { assertStoppedByUser } from '../command-context.js'
import { type ExitCode, exitCodes } from '../exit-codes.js'
import { addHomeOption } from '../suggested-commands.js'
import { untilAborted } from '../waiting.js'
import { type NymchatCalls, type NymchatCommandContext, withNymchatCalls } from './with-nymchat.js'

/** The number of messages that `inbox --all` shows. */
const allMax = 50

const directText = 'sent directly, without confirmation of delivery'

export async function registerNymchatName(
  context: NymchatCommandContext,
  nameInput: string,
): Promise<ExitCode> {
  const newName = parseNymchatName(nameInput)
  return withNymchatCalls(context, { newName }, async ({ ask }) => {
    context.feedback.doing('Registering')
    const { name, ownerKey, changed } = await ask('nymchat.register', {})
    context.feedback.done()
    const fingerprint = fingerprintOf(hexToBytes(ownerKey))
    const data = { ok: true, server: context.server, name, fingerprint, changed }
    context.print(data, [
      ...formatLabelValueTable([
        ['name', name],
        ['owner key', fingerprint],
        ['server', context.server],
      ]),
      changed ? 'Registered.' : 'You already have this name.',
    ])
    return exitCodes.ok
  })
}

export function runLoginCommand(context: NymchatCommandContext, stay: boolean): Promise<ExitCode> {
  const staysAs = stay ? 'rookery --nymchat login --stay' : undefined
  return withNymchatCalls(context, { staysAs }, async (calls) => {
    await logInToServer(context, calls)
    if (stay) {
      await printUnreadAndArrivingMessages(context, calls)
      return exitCodes.ok
    }
    await fetchNewMessages(context, calls)
    const unread = (await calls.ask('nymchat.texts', { isNew: true })).texts.length
    context.print({ ok: true, server: context.server, name: calls.name, unread }, [
      unread === 0
        ? 'No new messages.'
        : addHomeOption(
            `${unread} unread. To read them: rookery --nymchat ADDRESS inbox`,
            context.options.typedHome,
          ),
    ])
    await acknowledgeMessages(context, calls)
    return exitCodes.ok
  })
}

export function lookUpAndPrintOwnerKey(
  context: NymchatCommandContext,
  nameInput: string,
): Promise<ExitCode> {
  const name = parseNymchatName(nameInput)
  return withNymchatCalls(context, {}, async ({ ask }) => {
    context.feedback.doing('Asking the server')
    const { ownerKey } = await ask('nymchat.lookup', { name })
    context.feedback.done()
    const { server } = context
    if (ownerKey === undefined) {
      context.print({ ok: false, status: 'absent', verified: false, name, server }, [
        `'${name}' is not registered at this server.`,
      ])
      return exitCodes.notFound
    }
    const shown = { ownerKey, fingerprint: fingerprintOf(hexToBytes(ownerKey)) }
    context.print({ ok: true, status: 'held', verified: false, name, server, ...shown }, [
      ...formatLabelValueTable([
        ['name', name],
        ['owner key', shown.fingerprint],
        ['verified', 'no, the server could lie. Compare the key with its owner.'],
      ]),
    ])
    return exitCodes.ok
  })
}

export async function runSendCommand(
  context: NymchatCommandContext,
  nameInput: string,
  words: readonly string[],
  isDirect: boolean,
): Promise<ExitCode> {
  const to = parseNymchatName(nameInput)
  const isPiped = words.length === 1 && words[0] === '-'
  const text = (isPiped ? await context.terminal.readAll() : words.join(' ')).replace(/\n+$/, '')
  if (text.trim() === '') {
    throw new UsageError('Missing text. Use: send NAME TEXT…, or - to read it from stdin')
  }
  assertNymchatTextLength(text)
  return withNymchatCalls(context, {}, async ({ ask }) => {
    context.feedback.doing('Sending')
    const sent = await ask('nymchat.send', { to, text, isDirect })
    context.feedback.done()
    context.print({ ok: true, ...messageJsonOf(sent) }, [
      isDirect ? directText : 'accepted by the server',
    ])
    return exitCodes.ok
  })
}

export async function runInboxCommand(
  context: NymchatCommandContext,
  nameInput: string | undefined,
  all: boolean,
): Promise<ExitCode> {
  const nameFilter = nameInput === undefined ? {} : { name: parseNymchatName(nameInput) }
  return withNymchatCalls(context, {}, async (calls) => {
    await logInToServer(context, calls)
    await fetchNewMessages(context, calls)
    const { ask, name } = calls
    const filter = all ? { limit: allMax } : { isNew: true }
    const { texts } = await ask('nymchat.texts', { ...nameFilter, ...filter })
    const { server } = context
    const none = all ? 'No messages yet.' : 'No new messages.'
    context.print(
      { ok: true, server, name, messages: texts.map(messageJsonOf) },
      texts.length === 0 ? [none] : texts.flatMap((one) => formatMessageLines(one, name)),
    )
    await context.terminal.written()
    await ask('nymchat.markRead', { places: texts.map(({ place }) => place) })
    await acknowledgeMessages(context, calls)
    return exitCodes.ok
  })
}

export async function logInToServer(
  { feedback }: NymchatCommandContext,
  { ask }: NymchatCalls,
): Promise<void> {
  feedback.doing('Logging in')
  await ask('nymchat.login', {})
  feedback.done()
}

async function fetchNewMessages(
  { feedback }: NymchatCommandContext,
  { ask }: NymchatCalls,
): Promise<void> {
  feedback.doing('Fetching')
  await ask('nymchat.fetch', {})
  feedback.done()
}

/**
 * Acknowledges the fetched messages. A server that stores messages counts them as delivered if it hears from the client
 * about ten seconds after it sent them.
 */
async function acknowledgeMessages(
  { feedback, signal }: NymchatCommandContext,
  { ask }: NymchatCalls,
): Promise<void> {
  feedback.doing('Confirming the messages')
  const { isConfirmed } = await ask('nymchat.confirm', {})
  feedback.done()
  if (isConfirmed || signal.aborted) return
  feedback.show(
    'Could not confirm the messages. The server will send them again; they will not be shown twice.',
  )
}

/** Prints the unread messages, and then new ones as they arrive, until Ctrl-C. */
async function printUnreadAndArrivingMessages(
  context: NymchatCommandContext,
  calls: NymchatCalls,
): Promise<void> {
  const { ask, follow, name, signal } = calls
  let tail = Promise.resolve()
  /** The position of the last printed message. It filters out messages that are reported twice. */
  let lastPosition = 0
  const show = (text: NymchatMessageData) => {
    if (text.place <= lastPosition || signal.aborted) return
    lastPosition = text.place
    context.print({ event: 'message', ...messageJsonOf(text) }, formatMessageLines(text, name))
    tail = tail.then(async () => {
      await context.terminal.written()
      await ask('nymchat.markRead', { places: [text.place] })
    })
    // A failure is thrown when `tail` is awaited below.
    tail.catch(() => {})
  }
  const early: NymchatMessageData[] = []
  let onText = (text: NymchatMessageData): void => void early.push(text)
  await follow((text) => onText(text))
  const { texts } = await ask('nymchat.texts', { isNew: true })
  for (const text of [...texts, ...early]) show(text)
  onText = show
  context.feedback.show('Online. Press Ctrl-C to stop.')
  await untilAborted(signal)
  await awaitIgnoringAbort(tail)
  assertStoppedByUser({ signal })
}

/** Returns the fields of a message that `--json` prints. */
function messageJsonOf({
  place,
  isNew,
  isDirect,
  isVerified,
  outcome,
  ...text
}: NymchatMessageData) {
  const isOwn = text.direction === 'out'
  return { ...text, ...(isOwn ? { outcome: outcome ?? 'unknown' } : { isDirect, isVerified }) }
}

function formatMessageLines(one: NymchatMessageData, own: string): string[] {
  const { peer, direction, text, isVerified } = one
  const who = direction === 'in' ? peer : `${own} to ${peer}`
  const state =
    direction === 'in' ? (isVerified ? '' : '  (not verified)') : `  (${describeSendOutcome(one)})`
  const lines = text.split('\n').map((line, i) => (i === 0 ? `${who}: ${line}` : `  ${line}`))
  return lines.map((line, i) => (i === lines.length - 1 ? line + state : line))
}

/**
 * Describes the state of a sent message. nymCHAT has no delivery receipts, so the state ends at the server's answer.
 */
export function describeSendOutcome({ outcome, isDirect }: NymchatMessageData): string {
  return outcome ?? (isDirect ? directText : 'maybe sent: the server did not answer')
}
