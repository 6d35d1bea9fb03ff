/**
 * Lets a command make requests to its home. They are the same requests that programs send to `rookery serve`. If
 * another process has the home open, that process answers them.
 */
import { ClientError, enoughFor, normalName, unlessAborted } from '../library/helpers.js'
import {
  type Home,
  type HomeOfActiveName,
  type HomeUse,
  inviteFor,
  mixnetFor,
  namesIn,
  openForCommand,
} from '../library/home.js'
import type { RookeryEvent } from '../library/index.js'
import { hereOrThere, needsHomeAlone, untilFree } from '../rpc/connection/home-elsewhere.js'
import type { RemoteCalls } from '../rpc/connection/remote-calls.js'
import type { HomeCalls } from '../rpc/home-calls.js'
import { activeNamesOf } from '../rpc/server/answering.js'
import { tellAsker } from '../rpc/server/asker.js'
import { followHome, type HomeEvent } from '../rpc/server/home-events.js'
import { type AnswerOf, type Method, requests } from '../rpc/server/methods.js'
import { nameMeant, unlistedError } from '../rpc/server/own-names.js'
import { changeWarning, warningOf } from '../tui/text/show-messages.js'
import { mixnetOf } from './mixnet.js'
import { inviteFaults, noteFailure } from './open-home.js'
import type { Running } from './running.js'

export interface CallsWanted {
  /** The user's name to act as. If undefined, the home must have exactly one name. */
  readonly as?: string | undefined
  /**
   * Whether the command also works if `as` is missing or is not a name of this home. It then runs without an active
   * name.
   */
  readonly isNameless?: boolean
  /** How much the command needs: messaging, name lookups, or only the local home. The default is `messages`. */
  readonly uses?: HomeUse
  /** Whether the command is still useful when the mixnet is unreachable. */
  readonly isOfflineToo?: boolean
  /** Whether the command only sends. It then logs in at its home nodes only if it has to fetch first. */
  readonly isWriting?: boolean
  /**
   * The name of a long-running command, such as `rookery chat`. If set, other processes can use the home through this
   * one.
   */
  readonly staysAs?: string
  /** Receives warnings, which would otherwise be printed on stderr. */
  readonly onWarning?: (sentence: string) => void
}

export async function withCalls<T>(
  running: Running,
  wanted: CallsWanted,
  work: (calls: HomeCalls) => Promise<T>,
): Promise<T> {
  // Refuse an invalid name before connecting.
  const as = wanted.as === undefined ? undefined : normalName(wanted.as)
  const asked = { ...wanted, as }
  try {
    return await hereOrThere(
      running,
      () => withOwn(running, asked, work),
      async (remote) => {
        const calls = callsThere(running, remote, asked)
        if (wanted.uses !== 'home') await warnOfOtherTrafficMode(running, remote, asked)
        return work(calls)
      },
    )
  } finally {
    running.feedback.done()
  }
}

/**
 * Selects the active name among the names of the home.
 * @returns Undefined if the command runs without one.
 * @throws UsageError
 */
function activeNameAmong(
  names: readonly string[],
  { as, isNameless = false }: CallsWanted,
): string | undefined {
  return isNameless ? names.find((name) => name === as) : nameMeant(names, as)
}

async function withOwn<T>(
  running: Running,
  wanted: CallsWanted,
  work: (calls: HomeCalls) => Promise<T>,
): Promise<T> {
  const opened = await untilFree(running, () => openHere(running, wanted))
  try {
    const calls = callsHere(running, opened)
    if (wanted.staysAs === undefined) return await work({ ...calls, isClosedAfter: true })
    return await sharing(running, wanted.staysAs, opened, () => work(calls))
  } catch (error) {
    noteFailure(error)
    throw error
  } finally {
    running.feedback.done()
    await opened.close()
  }
}

/** Runs `work` while other processes can use the open home and its connection through the home's socket. */
async function sharing<T>(
  running: Running,
  holder: string,
  opened: HomeOfActiveName,
  work: () => Promise<T>,
): Promise<T> {
  const { feedback, signal } = running
  feedback.doing('Opening the mailbox')
  await unlessAborted(opened.rookery.messenger(), signal)
  feedback.done()
  // Imported lazily, because most commands do not share the home.
  const { shareHome } = await import('./share-home.js')
  const shared = await shareHome(running, { holder, opened, activeName: opened.rookery.name })
  try {
    return await work()
  } finally {
    await shared.close()
  }
}

/** Creates the calls for a home that is open in this process. */
export function callsHere(
  { options, signal, feedback }: Pick<Running, 'options' | 'signal' | 'feedback'>,
  opened: Omit<HomeOfActiveName, 'client' | 'close'>,
): HomeCalls {
  const { rookery, connectMs } = opened
  const open = activeNamesOf(opened, rookery.name)
  return {
    name: rookery.name ?? '',
    isOnline: rookery.client !== undefined,
    isClosedAfter: false,
    connectMs,
    signal,
    async ask(method, { as, ...params }) {
      const { answer } = requests[method]
      const timed = { ...timeOf(method, options.timeoutMs), ...params }
      const call = { signal, tell: feedback.tell }
      return (await answer(timed, await open(as), call)) as AnswerOf<typeof method>
    },
    async follow(listener) {
      await followHome(rookery, listener)
    },
  }
}

function timeOf(method: Method, timeoutMs: number) {
  return 'timeoutMs' in requests[method].kinds ? { timeoutMs } : {}
}

function callsThere(
  { feedback, options: { timeoutMs } }: Running,
  remote: RemoteCalls,
  wanted: CallsWanted,
): HomeCalls {
  const { isOnline, signal } = remote
  if (remote.nymchat !== undefined && wanted.uses !== 'home') {
    throw needsHomeAlone('This command', remote)
  }
  if (!isOnline && wanted.uses !== 'home') {
    const sentence = `${remote.holder}, which uses this home, is offline.`
    if (!wanted.isOfflineToo) throw new ClientError('unreachable', sentence)
    feedback.show(offlineText(sentence, wanted))
  }
  const name = activeNameAmong(remote.names, wanted)
  const warn = warningsOf(feedback, wanted)
  return {
    name: name ?? '',
    isOnline,
    isClosedAfter: false,
    connectMs: 0,
    signal,
    async ask(method, params) {
      const said = { ...timeOf(method, timeoutMs), as: name, ...params }
      return (await remote.request(method, said)) as AnswerOf<typeof method>
    },
    follow: (listener) =>
      remote.follow(name, (event) => {
        const warning = warningIn(event)
        if (warning !== undefined) warn(warning)
        listener(event)
      }),
  }
}

/**
 * Warns if `--traffic` differs from the mode of the process that has the home open, because that process sends for the
 * command. An older version does not report its mode.
 */
async function warnOfOtherTrafficMode(
  { options: { traffic }, feedback }: Running,
  remote: RemoteCalls,
  wanted: CallsWanted,
): Promise<void> {
  if (traffic === undefined || !remote.isOnline) return
  const answer = await remote.request('traffic.show', {}).catch(() => ({}))
  const { mode = 'its own traffic mode' } = answer as AnswerOf<'traffic.show'>
  if (mode === traffic) return
  const warn = warningsOf(feedback, wanted)
  warn(`--traffic ${traffic} has no effect: ${remote.holder} has this home open, and uses ${mode}.`)
}

function openHere(running: Running, wanted: CallsWanted): Promise<HomeOfActiveName> {
  const { options, feedback, signal, passphrase, ways } = running
  const { isOfflineToo, isWriting = false, uses = 'messages', staysAs } = wanted
  const count = messagesCounted(running)
  const warn = warningsOf(feedback, wanted)
  return openForCommand({
    folder: options.home,
    passphrase,
    signal,
    ways,
    timeoutMs: options.timeoutMs,
    ...(options.receiptDelayMs !== undefined && { receiptDelayMs: options.receiptDelayMs }),
    async choose(home: Home) {
      const invite = inviteFor(home.setting('invite'), undefined, inviteFaults(home))
      // A command that stays offline needs no mixnet, so its mixnet options are ignored.
      const mixnet = mixnetOf(uses === 'home' ? {} : options, mixnetFor(home))
      const name = activeNameAmong(await namesIn(home), wanted)
      return { invite, mixnet, name }
    },
    uses,
    onConnecting: () => feedback.doing('Connecting to the mixnet'),
    onLeaving() {
      if (!signal.aborted) feedback.doing('Sending receipts and unsent messages')
    },
    isWriting,
    isStaying: staysAs !== undefined,
    unlisted: unlistedError,
    ...(isOfflineToo && {
      onOffline: (reason: ClientError) => feedback.show(offlineText(reason.message, wanted)),
    }),
    onEvent(event) {
      count(event)
      tell(running, warn, event)
    },
  })
}

function offlineText(sentence: string, { uses = 'messages' }: CallsWanted): string {
  return uses === 'messages'
    ? `${sentence} Your messages are saved and will be sent later.`
    : sentence
}

/** Returns an event listener that shows the number of messages fetched so far. */
function messagesCounted({ feedback }: Running): (event: RookeryEvent) => void {
  let messages = 0
  return ({ kind }) => {
    if (kind !== 'message') return
    messages += 1
    feedback.progress(`${messages} messages so far`)
  }
}

type Warn = (sentence: string) => void

function warningsOf({ show }: Running['feedback'], { onWarning }: CallsWanted): Warn {
  return onWarning ?? ((sentence) => show(`Warning: ${sentence}`))
}

function tell({ feedback }: Running, warn: Warn, event: RookeryEvent): void {
  if (event.kind === 'state-change') {
    // The envelopes of a group message are sent one by one, which takes a few seconds.
    const states = Object.values(event.message.deliveries ?? {})
    const left = states.filter(({ state }) => enoughFor.stored.some((one) => one === state))
    if (states.length > 1) feedback.progress(`${left.length} of ${states.length}`)
  }
  if (event.kind === 'warning' && event.code === 'not-listed') {
    // Print the suggested command on a line of its own.
    for (const line of event.sentence.split(/ (?=Until then,)/)) feedback.show(line)
    return
  }
  const warning = warningOf(event)
  if (warning === undefined) tellAsker(feedback, event)
  else warn(warning)
}

/** Returns the warning that the user must see at once for this event, if there is one. */
function warningIn({ kind, data }: HomeEvent): string | undefined {
  if (kind === 'warning') return data.sentence
  return kind === 'contact-changed' ? changeWarning(data) : undefined
}
