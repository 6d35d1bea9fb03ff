/** The commands for an account at a nymCHAT server. Each returns its exit code and throws on failure. */
import { hexToBytes } from '../../../proto/basics/bytes.js'
import { fingerprintOf } from '../../library/helpers.js'
import { UsageError } from '../../rpc/failures.js'
import { untilDone } from '../../rpc/home-calls.js'
import { expectFittingServer, nameAtServer } from '../../rpc/nymchat/names.js'
import type { TextData } from '../../rpc/nymchat/requests.js'
import { table } from '../../tui/text/table.js'
import { type ExitCode, exitCodes } from '../exit-codes.js'
import { forHome } from '../next-steps.js'
import { expectStoppedByUser } from '../running.js'
import { untilAborted } from '../waiting.js'
import { type NymchatCalls, type NymchatRunning, withNymchat } from './with-nymchat.js'

/** The number of messages that `inbox --all` shows. */
const allMax = 50

const directText = 'sent directly, without confirmation of delivery'

export async function register(running: NymchatRunning, asked: string): Promise<ExitCode> {
  const newName = nameAtServer(asked)
  return withNymchat(running, { newName }, async ({ ask }) => {
    running.feedback.doing('Registering')
    const { name, ownerKey, changed } = await ask('nymchat.register', {})
    running.feedback.done()
    const fingerprint = fingerprintOf(hexToBytes(ownerKey))
    const data = { ok: true, server: running.server, name, fingerprint, changed }
    running.print(data, [
      ...table([
        ['name', name],
        ['owner key', fingerprint],
        ['server', running.server],
      ]),
      changed ? 'Registered.' : 'You already have this name.',
    ])
    return exitCodes.ok
  })
}

export function login(running: NymchatRunning, stay: boolean): Promise<ExitCode> {
  const staysAs = stay ? 'rookery --nymchat login --stay' : undefined
  return withNymchat(running, { staysAs }, async (calls) => {
    await logIn(running, calls)
    if (stay) {
      await showArrivals(running, calls)
      return exitCodes.ok
    }
    await fetchAll(running, calls)
    const unread = (await calls.ask('nymchat.texts', { isNew: true })).texts.length
    running.print({ ok: true, server: running.server, name: calls.name, unread }, [
      unread === 0
        ? 'No new messages.'
        : forHome(
            `${unread} unread. To read them: rookery --nymchat ADDRESS inbox`,
            running.options.typedHome,
          ),
    ])
    await confirm(running, calls)
    return exitCodes.ok
  })
}

export function lookUp(running: NymchatRunning, asked: string): Promise<ExitCode> {
  const name = nameAtServer(asked)
  return withNymchat(running, {}, async ({ ask }) => {
    running.feedback.doing('Asking the server')
    const { ownerKey } = await ask('nymchat.lookup', { name })
    running.feedback.done()
    const { server } = running
    if (ownerKey === undefined) {
      running.print({ ok: false, status: 'absent', verified: false, name, server }, [
        `'${name}' is not registered at this server.`,
      ])
      return exitCodes.notFound
    }
    const shown = { ownerKey, fingerprint: fingerprintOf(hexToBytes(ownerKey)) }
    running.print({ ok: true, status: 'held', verified: false, name, server, ...shown }, [
      ...table([
        ['name', name],
        ['owner key', shown.fingerprint],
        ['verified', 'no, the server could lie. Compare the key with its owner.'],
      ]),
    ])
    return exitCodes.ok
  })
}

export async function send(
  running: NymchatRunning,
  asked: string,
  words: readonly string[],
  isDirect: boolean,
): Promise<ExitCode> {
  const to = nameAtServer(asked)
  const isPiped = words.length === 1 && words[0] === '-'
  const text = (isPiped ? await running.terminal.readAll() : words.join(' ')).replace(/\n+$/, '')
  if (text.trim() === '') {
    throw new UsageError('Missing text. Use: send NAME TEXT…, or - to read it from stdin')
  }
  expectFittingServer(text)
  return withNymchat(running, {}, async ({ ask }) => {
    running.feedback.doing('Sending')
    const sent = await ask('nymchat.send', { to, text, isDirect })
    running.feedback.done()
    running.print({ ok: true, ...shownData(sent) }, [
      isDirect ? directText : 'accepted by the server',
    ])
    return exitCodes.ok
  })
}

export async function inbox(
  running: NymchatRunning,
  asked: string | undefined,
  all: boolean,
): Promise<ExitCode> {
  const of = asked === undefined ? {} : { name: nameAtServer(asked) }
  return withNymchat(running, {}, async (calls) => {
    await logIn(running, calls)
    await fetchAll(running, calls)
    const { ask, name } = calls
    const wanted = all ? { limit: allMax } : { isNew: true }
    const { texts } = await ask('nymchat.texts', { ...of, ...wanted })
    const { server } = running
    const none = all ? 'No messages yet.' : 'No new messages.'
    running.print(
      { ok: true, server, name, messages: texts.map(shownData) },
      texts.length === 0 ? [none] : texts.flatMap((one) => textLines(one, name)),
    )
    await running.terminal.written()
    await ask('nymchat.markRead', { places: texts.map(({ place }) => place) })
    await confirm(running, calls)
    return exitCodes.ok
  })
}

export async function logIn({ feedback }: NymchatRunning, { ask }: NymchatCalls): Promise<void> {
  feedback.doing('Logging in')
  await ask('nymchat.login', {})
  feedback.done()
}

async function fetchAll({ feedback }: NymchatRunning, { ask }: NymchatCalls): Promise<void> {
  feedback.doing('Fetching')
  await ask('nymchat.fetch', {})
  feedback.done()
}

/**
 * Acknowledges the fetched messages. A server that stores messages counts them as delivered if it hears from the client
 * about ten seconds after it sent them.
 */
async function confirm({ feedback, signal }: NymchatRunning, { ask }: NymchatCalls): Promise<void> {
  feedback.doing('Confirming the messages')
  const { isConfirmed } = await ask('nymchat.confirm', {})
  feedback.done()
  if (isConfirmed || signal.aborted) return
  feedback.show(
    'Could not confirm the messages. The server will send them again; they will not be shown twice.',
  )
}

/** Prints the unread messages, and then new ones as they arrive, until Ctrl-C. */
async function showArrivals(running: NymchatRunning, calls: NymchatCalls): Promise<void> {
  const { ask, follow, name, signal } = calls
  let tail = Promise.resolve()
  /** The position of the last printed message. It filters out messages that are reported twice. */
  let last = 0
  const show = (text: TextData) => {
    if (text.place <= last || signal.aborted) return
    last = text.place
    running.print({ event: 'message', ...shownData(text) }, textLines(text, name))
    tail = tail.then(async () => {
      await running.terminal.written()
      await ask('nymchat.markRead', { places: [text.place] })
    })
    // A failure is thrown when `tail` is awaited below.
    tail.catch(() => {})
  }
  const early: TextData[] = []
  let hear = (text: TextData): void => void early.push(text)
  await follow((text) => hear(text))
  const { texts } = await ask('nymchat.texts', { isNew: true })
  for (const text of [...texts, ...early]) show(text)
  hear = show
  running.feedback.show('Online. Press Ctrl-C to stop.')
  await untilAborted(signal)
  await untilDone(tail)
  expectStoppedByUser({ signal })
}

/** Returns the fields of a message that `--json` prints. */
function shownData({ place, isNew, isDirect, isVerified, outcome, ...text }: TextData) {
  const isOwn = text.direction === 'out'
  return { ...text, ...(isOwn ? { outcome: outcome ?? 'unknown' } : { isDirect, isVerified }) }
}

function textLines(one: TextData, own: string): string[] {
  const { peer, direction, text, isVerified } = one
  const who = direction === 'in' ? peer : `${own} to ${peer}`
  const state =
    direction === 'in' ? (isVerified ? '' : '  (not verified)') : `  (${outcomeText(one)})`
  const lines = text.split('\n').map((line, i) => (i === 0 ? `${who}: ${line}` : `  ${line}`))
  return lines.map((line, i) => (i === lines.length - 1 ? line + state : line))
}

/**
 * Describes the state of a sent message. nymCHAT has no delivery receipts, so the state ends at the server's answer.
 */
export function outcomeText({ outcome, isDirect }: TextData): string {
  return outcome ?? (isDirect ? directText : 'maybe sent: the server did not answer')
}
