/**
 * Lets a command make requests to its home. They are the same requests that programs send to `rookery serve`. If
 * another process has the home open, that process answers them.
 */
import {
  ClientError,
  normalizeName,
  parseEnteredInvite,
  statesEndingWait,
  unlessAborted,
} from '../library/helpers.js'
import {
  givenOrStoredInvite,
  type Home,
  type HomeUse,
  type HomeWithRookery,
  listNamesWithKeys,
  openForCommand,
} from '../library/home.js'
import type { RookeryEvent } from '../library/index.js'
import {
  exclusiveAccessError,
  openWhenUnlocked,
  runLocallyOrRemotely,
} from '../rpc/connection/locked-home.js'
import type { RemoteCalls } from '../rpc/connection/remote-calls.js'
import type { HomeCalls } from '../rpc/home-calls.js'
import { reportProgressToCaller } from '../rpc/server/current-caller.js'
import { type HomeEvent, subscribeToHome } from '../rpc/server/home-events.js'
import { type Method, type ResultOf, requests } from '../rpc/server/methods.js'
import { deviceNotListedError, selectOwnName } from '../rpc/server/own-names.js'
import { createContextOpener } from '../rpc/server/register-methods.js'
import { keyChangeWarningOf, urgentWarningOfEvent } from '../tui/text/format-messages.js'
import type { CommandContext } from './command-context.js'
import { mergeMixnetConfiguration, savedMixnetConfigOf } from './mixnet.js'
import { createInviteErrors, recordErrorForProblemReport } from './open-home.js'
import { createNoticePrinter, type NoticePrinter } from './standing-notices.js'
import { askingForWords } from './typed-words.js'

export interface HomeCallsOptions {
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
  /** Whether the command downloads files, and so holds back receipts. */
  readonly isDownloading?: boolean
  /**
   * The name of a long-running command, such as `rookery chat`. If set, other processes can use the home through this
   * one.
   */
  readonly staysAs?: string
  /** A new invite to connect with, since the stored one may list only nodes that are lost. It is not saved. */
  readonly invite?: string | undefined
  /** Receives warnings, which would otherwise be printed on stderr. */
  readonly onWarning?: (sentence: string) => void
}

export async function withHomeCalls<T>(
  context: CommandContext,
  needs: HomeCallsOptions,
  command: (calls: HomeCalls) => Promise<T>,
): Promise<T> {
  // A long-running command uses the terminal itself.
  const work = (calls: HomeCalls) =>
    command(needs.staysAs === undefined ? withWordsOnDemand(context, calls) : calls)
  // Refuse an invalid name before connecting.
  const as = needs.as === undefined ? undefined : normalizeName(needs.as)
  const asked = { ...needs, as }
  try {
    return await runLocallyOrRemotely(
      context,
      () => withLocalHome(context, asked, work),
      async (remote) => {
        const notices = createNoticePrinter(context, createWarningReporter(context.feedback, needs))
        const calls = createRemoteCalls(context, remote, asked, notices)
        if (needs.uses !== 'home') {
          await warnOfOtherTrafficMode(context, remote, asked)
          await notices.printStanding(calls)
        }
        return work(calls)
      },
    )
  } finally {
    context.feedback.done()
  }
}

/** The requests that need the owner key, and keep it. `paper-key.ts` handles those that replace it. */
const ownerMethods: readonly Method[] = [
  'register',
  'retire',
  'devices.add',
  'devices.remove',
  'homeNodes.add',
  'homeNodes.remove',
  'homeNodes.move',
  'federationRecovery.repeatChanges',
]

/** Returns calls that ask the user for the 24 words, once per command, if the home lacks the owner key. */
function withWordsOnDemand(context: CommandContext, calls: HomeCalls): HomeCalls {
  const sheets: string[] = []
  return {
    ...calls,
    ask(method, params) {
      if (!ownerMethods.includes(method)) return calls.ask(method, params)
      return askingForWords(context, sheets, (words) => calls.ask(method, { ...params, ...words }))
    },
  }
}

/**
 * Selects the active name among the names of the home.
 * @returns Undefined if the command runs without one.
 * @throws UsageError
 */
function selectActiveName(
  names: readonly string[],
  { as, isNameless = false }: HomeCallsOptions,
): string | undefined {
  return isNameless ? names.find((name) => name === as) : selectOwnName(names, as)
}

async function withLocalHome<T>(
  context: CommandContext,
  needs: HomeCallsOptions,
  work: (calls: HomeCalls) => Promise<T>,
): Promise<T> {
  const opened = await openWhenUnlocked(context, () => openLocalHome(context, needs))
  try {
    const calls = createLocalCalls(context, opened)
    if (needs.staysAs === undefined) return await work({ ...calls, isClosedAfter: true })
    return await whileSharingHome(context, needs.staysAs, opened, () => work(calls))
  } catch (error) {
    recordErrorForProblemReport(error)
    throw error
  } finally {
    context.feedback.done()
    await opened.close()
  }
}

/** Runs `work` while other processes can use the open home and its connection through the home's socket. */
async function whileSharingHome<T>(
  context: CommandContext,
  holder: string,
  opened: HomeWithRookery,
  work: () => Promise<T>,
): Promise<T> {
  const { feedback, signal } = context
  feedback.doing('Opening the mailbox')
  await unlessAborted(opened.rookery.messenger(), signal)
  feedback.done()
  // Imported lazily, because most commands do not share the home.
  const { serveHomeToOtherProcesses } = await import('./share-home.js')
  const shared = await serveHomeToOtherProcesses(context, {
    holder,
    opened,
    activeName: opened.rookery.name,
  })
  try {
    return await work()
  } finally {
    await shared.close()
  }
}

/** Creates the calls for a home that is open in this process. */
export function createLocalCalls(
  { options, signal, feedback }: Pick<CommandContext, 'options' | 'signal' | 'feedback'>,
  opened: Omit<HomeWithRookery, 'client' | 'close'>,
): HomeCalls {
  const { rookery, connectMs } = opened
  const open = createContextOpener(opened, rookery.name)
  return {
    name: rookery.name ?? '',
    isOnline: rookery.client !== undefined,
    isClosedAfter: false,
    connectMs,
    signal,
    async ask(method, { as, ...params }) {
      const { answer } = requests[method]
      const timed = { ...timeoutParameterIfAccepted(method, options.timeoutMs), ...params }
      const call = { signal, tell: feedback.tell }
      return (await answer(timed, await open(as), call)) as ResultOf<typeof method>
    },
    async follow(listener) {
      await subscribeToHome(rookery, listener)
    },
  }
}

function timeoutParameterIfAccepted(method: Method, timeoutMs: number) {
  return 'timeoutMs' in requests[method].kinds ? { timeoutMs } : {}
}

function createRemoteCalls(
  { feedback, options: { timeoutMs } }: CommandContext,
  remote: RemoteCalls,
  needs: HomeCallsOptions,
  notices: NoticePrinter,
): HomeCalls {
  const { isOnline, signal } = remote
  if (remote.nymchat !== undefined && needs.uses !== 'home') {
    throw exclusiveAccessError('This command', remote)
  }
  if (!isOnline && needs.uses !== 'home') {
    const sentence = `${remote.holder}, which uses this home, is offline.`
    if (!needs.isOfflineToo) throw new ClientError('unreachable', sentence)
    feedback.show(appendSentLaterHint(sentence, needs))
  }
  const name = selectActiveName(remote.names, needs)
  const warn = createWarningReporter(feedback, needs)
  return {
    name: name ?? '',
    isOnline,
    isClosedAfter: false,
    connectMs: 0,
    signal,
    async ask(method, params) {
      const fullParams = { ...timeoutParameterIfAccepted(method, timeoutMs), as: name, ...params }
      return (await remote.request(method, fullParams)) as ResultOf<typeof method>
    },
    follow: (listener) =>
      remote.follow(name, (event) => {
        const warning = warningOfHomeEvent(event)
        if (warning !== undefined) warn(warning)
        notices.onHomeEvent(event)
        listener(event)
      }),
  }
}

/**
 * Warns if `--traffic` differs from the mode of the process that has the home open, because that process sends for the
 * command. An older version does not report its mode.
 */
async function warnOfOtherTrafficMode(
  { options: { traffic }, feedback }: CommandContext,
  remote: RemoteCalls,
  needs: HomeCallsOptions,
): Promise<void> {
  if (traffic === undefined || !remote.isOnline) return
  const answer = await remote.request('traffic.show', {}).catch(() => ({}))
  const { mode = 'its own traffic mode' } = answer as ResultOf<'traffic.show'>
  if (mode === traffic) return
  const warn = createWarningReporter(feedback, needs)
  warn(`--traffic ${traffic} has no effect: ${remote.holder} has this home open, and uses ${mode}.`)
}

function openLocalHome(context: CommandContext, needs: HomeCallsOptions): Promise<HomeWithRookery> {
  const { options, feedback, signal, passphrase, ways } = context
  const {
    isOfflineToo,
    isWriting = false,
    isDownloading = false,
    uses = 'messages',
    staysAs,
  } = needs
  const count = createMessageCounter(context)
  const warn = createWarningReporter(feedback, needs)
  const notices = createNoticePrinter(context, warn)
  return openForCommand({
    folder: options.home,
    passphrase,
    signal,
    transports: ways,
    timeoutMs: options.timeoutMs,
    ...(options.receiptDelayMs !== undefined && { receiptDelayMs: options.receiptDelayMs }),
    async choose(home: Home) {
      const invite = givenOrStoredInvite(
        home.setting('invite'),
        needs.invite === undefined ? undefined : parseEnteredInvite(needs.invite),
        createInviteErrors(home),
      )
      // A command that stays offline needs no mixnet, so its mixnet options are ignored.
      const mixnet = mergeMixnetConfiguration(
        uses === 'home' ? {} : options,
        savedMixnetConfigOf(home),
      )
      const name = selectActiveName(await listNamesWithKeys(home), needs)
      return { invite, mixnet, name }
    },
    uses,
    onConnecting: () => feedback.doing('Connecting to the mixnet'),
    onLeaving() {
      if (!signal.aborted) feedback.doing('Sending receipts and unsent messages')
    },
    isWriting,
    isDownloading,
    isStaying: staysAs !== undefined,
    notListedError: deviceNotListedError,
    ...(isOfflineToo && {
      onOffline: (reason: ClientError) => feedback.show(appendSentLaterHint(reason.message, needs)),
    }),
    onEvent(event) {
      count(event)
      notices.onEvent(event)
      showEventFeedback(context, warn, event)
    },
  })
}

function appendSentLaterHint(sentence: string, { uses = 'messages' }: HomeCallsOptions): string {
  return uses === 'messages'
    ? `${sentence} Your messages are saved and will be sent later.`
    : sentence
}

/** Returns an event listener that shows the number of messages fetched so far. */
function createMessageCounter({ feedback }: CommandContext): (event: RookeryEvent) => void {
  let messages = 0
  return ({ kind }) => {
    if (kind !== 'message') return
    messages += 1
    feedback.progress(`${messages} messages so far`)
  }
}

type Warn = (sentence: string) => void

function createWarningReporter(
  { show }: CommandContext['feedback'],
  { onWarning }: HomeCallsOptions,
): Warn {
  return onWarning ?? ((sentence) => show(`Warning: ${sentence}`))
}

function showEventFeedback({ feedback }: CommandContext, warn: Warn, event: RookeryEvent): void {
  if (event.kind === 'state-change') {
    // The envelopes of a group message are sent one by one, which takes a few seconds.
    const states = Object.values(event.message.deliveries ?? {})
    const left = states.filter(({ state }) => statesEndingWait.stored.some((one) => one === state))
    if (states.length > 1) feedback.progress(`${left.length} of ${states.length}`)
  }
  if (event.kind === 'warning' && event.code === 'not-listed') {
    // Print the suggested command on a line of its own.
    for (const line of event.sentence.split(/ (?=Until then,)/)) feedback.show(line)
    return
  }
  const warning = urgentWarningOfEvent(event)
  if (warning === undefined) reportProgressToCaller(feedback, event)
  else warn(warning)
}

/** Returns the warning that the user must see at once for this event, if there is one. */
function warningOfHomeEvent({ kind, data }: HomeEvent): string | undefined {
  // The notice printer shows the warnings about own names.
  if (kind === 'warning') return data.code === 'name-warning' ? undefined : data.sentence
  return kind === 'contact-changed' ? keyChangeWarningOf(data) : undefined
}
