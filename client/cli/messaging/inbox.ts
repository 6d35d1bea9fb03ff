/** The `inbox` command: fetches messages, and shows the unread ones or the recent history. */

import { ClientError, inputLimits } from '../../library/helpers.js'
import { toReportableFailure, UsageError } from '../../rpc/failures.js'
import type { HomeCalls } from '../../rpc/home-calls.js'
import type { ResultOf } from '../../rpc/server/methods.js'
import { shortFileIdOf } from '../../tui/text/format-message-parts.js'
import {
  formatConversationHeading,
  formatMessageLines,
  shortKeyOf,
} from '../../tui/text/format-messages.js'
import { resolveGroup } from '../../tui/text/resolve-group.js'
import { explainOwnSuspension, type SuspensionData } from '../../tui/text/suspension-lines.js'
import type { CommandContext } from '../command-context.js'
import { type ExitCode, exitCodes } from '../exit-codes.js'
import { withHomeCalls } from '../home-calls.js'
import { deliveryCheckMsMax, markReadBatchMax } from '../limits.js'
import { addHomeOption } from '../suggested-commands.js'
import { waitAtMost } from '../waiting.js'
import { fetchFromAllHomeNodes } from './fetch-all.js'
import { findGroupOptionHint, normalizePeerName } from './option-hints.js'
import { replaceHomeNodeAdvice } from './reachability.js'
import { printUnreadAndArrivingMessages } from './watch-messages.js'

export interface InboxOptions {
  readonly as: string | undefined
  readonly name: string | undefined
  readonly group: string | undefined
  /** Whether to include messages that were already read, and the user's own. */
  readonly all: boolean
  readonly limit: number | undefined
  /** Whether to keep printing new messages until Ctrl-C. */
  readonly watch: boolean
}

type Conversation = ResultOf<'conversations'>['conversations'][number]
type Message = ResultOf<'history'>['messages'][number]

const allLimitDefault = 50

export function runInboxCommand(context: CommandContext, options: InboxOptions): Promise<ExitCode> {
  if (options.name !== undefined && options.group !== undefined) {
    throw new UsageError('Give a name or --group, not both.')
  }
  if (options.name !== undefined) normalizePeerName(options.name)
  const { as } = options
  if (options.watch) return watchInbox(context, options)
  return withHomeCalls(context, { as, isOfflineToo: true }, async (calls) => {
    const { exitCode, suspension } = await tryFetchNewMessages(context, calls)
    await printMessagesOfConversations(
      context,
      calls,
      await selectedOrAllConversations(calls, options),
      options,
      suspension,
    )
    return exitCode
  })
}

function watchInbox(context: CommandContext, options: InboxOptions): Promise<ExitCode> {
  const wanted = { as: options.as, staysAs: 'rookery inbox --watch' }
  return withHomeCalls(context, wanted, async (calls) => {
    const { suspension } = await tryFetchNewMessages(context, calls)
    const chosen = await selectedOrAllConversations(calls, options)
    if (options.all) await printMessagesOfConversations(context, calls, chosen, options)
    const isOne = options.name !== undefined || options.group !== undefined
    await printUnreadAndArrivingMessages(
      context,
      calls,
      isOne ? chosen[0]?.key : undefined,
      suspension,
    )
    return exitCodes.ok
  })
}

interface FetchOutcome {
  readonly exitCode: ExitCode
  /** Set if nothing was fetched because the user's name is suspended. */
  readonly suspension?: SuspensionData
}

/** Fetches new messages. If no home node could be asked, the stored messages can still be shown. */
async function tryFetchNewMessages(
  context: CommandContext,
  calls: HomeCalls,
): Promise<FetchOutcome> {
  const { feedback } = context
  const notFetched = { exitCode: exitCodes.timeout }
  if (!calls.isOnline) return notFetched
  try {
    const homes = await fetchFromAllHomeNodes(context, calls)
    const { length } = homes.filter(({ state }) => state !== 'live')
    if (length > 0) {
      const warning = `${length} of ${homes.length} home nodes did not answer. Messages stored there will arrive later.`
      feedback.show(warning)
      feedback.show(replaceHomeNodeAdvice)
    }
  } catch (error) {
    feedback.done()
    const failure = toReportableFailure(error)
    if (failure?.code === 'suspended') {
      const suspension = failure.details?.suspension as SuspensionData
      for (const line of await explainOwnSuspension(calls, suspension)) feedback.show(line)
      return { exitCode: exitCodes.failed, suspension }
    }
    if (failure?.code === 'not-owner') {
      // This device is not in the registration, as after restoring a backup.
      feedback.show(failure.message)
      feedback.show('Until then, you can read the messages on this device.')
      return notFetched
    }
    if (failure === undefined || !['timeout', 'unreachable'].includes(failure.code)) throw error
    feedback.show(`No home node of '${calls.name}' answers. Showing only messages on this device.`)
    feedback.show(replaceHomeNodeAdvice)
    return notFetched
  }
  // Ask the user's other devices to sync. If that fails, the stored messages can still be shown.
  await calls.ask('attend', {}).catch(() => {})
  return { exitCode: exitCodes.ok }
}

/**
 * Returns the conversation that the name or group selects, or all conversations if neither is given. A group is
 * followed by those that it continues.
 * @throws ClientError `unknown-name`, UsageError
 */
export async function selectedOrAllConversations(
  { ask, name: ownName }: HomeCalls,
  { name, group }: Pick<InboxOptions, 'name' | 'group'>,
): Promise<readonly Conversation[]> {
  const { conversations } = await ask('conversations', {})
  if (group !== undefined) {
    const found = resolveGroup(
      conversations.filter(({ kind }) => kind === 'group'),
      group,
    )
    return [found, ...conversations.filter(({ continuedIn }) => continuedIn === found.key)]
  }
  if (name === undefined) return conversations
  const other = normalizePeerName(name)
  const conversation = conversations.find(({ key }) => key === `@${other}`)
  if (conversation !== undefined) return [conversation]
  const notes = conversations.filter(({ isNotes }) => isNotes && other === ownName)
  if (notes.length > 0)
    return notes.sort((a, b) => Number(b.standing === 'open') - Number(a.standing === 'open'))
  const hint = await findGroupOptionHint({ ask }, name)
  throw new ClientError(
    'unknown-name',
    `There is no conversation with '${other}' yet.${hint ? ` ${hint}` : ''}`,
  )
}

async function printMessagesOfConversations(
  context: CommandContext,
  calls: HomeCalls,
  chosen: readonly Conversation[],
  { all, limit }: InboxOptions,
  suspension?: SuspensionData,
): Promise<void> {
  if (all && calls.isOnline) await refreshDeliveryStates(context, calls, chosen)
  const shown: (PrintedConversation & { readonly left: number })[] = []
  for (const conversation of chosen) {
    const { key, unread, continuedIn } = conversation
    // The history of a successor includes this group's.
    if (all && chosen.some((one) => one.key === continuedIn)) continue
    const messages = all
      ? await readLatestMessages(calls, key, limit ?? allLimitDefault)
      : await readUnreadMessages(calls, key, Math.min(unread, limit ?? unread))
    const left = all || limit === undefined ? 0 : unread - messages.length
    if (messages.length > 0) shown.push({ conversation, messages, left })
  }
  const data = {
    ok: true,
    name: calls.name,
    ...(suspension && { suspension }),
    conversations: shown.map(({ conversation: { unread, ...conversation }, messages, left }) => ({
      ...conversation,
      left,
      messages: messages.map(({ place, ...message }) => message),
    })),
  }
  const blocks = shown.map(({ conversation, messages, left }) => [
    formatConversationHeading(conversation),
    ...messages.flatMap(formatInboxMessage).map((line) => `  ${line}`),
    ...(left > 0 ? [`  … and ${left} more`] : []),
  ])
  const none = all
    ? 'No messages yet.'
    : addHomeOption(
        'No new messages. To see earlier ones, run: rookery inbox --all',
        context.options.typedHome,
      )
  const lines = blocks.flatMap((block, i) => (i === 0 ? block : ['', ...block]))
  context.print(data, lines.length === 0 ? [none] : lines)
  if (!context.options.json) showSaveHint(context, shown)
  await context.terminal.written()
  await markIncomingMessagesRead(
    calls,
    shown.flatMap(({ messages }) => messages),
  )
}

interface PrintedConversation {
  readonly conversation: Conversation
  readonly messages: readonly Message[]
}

/** Shows the command that would save the last received file among the printed messages. */
function showSaveHint({ feedback }: CommandContext, shown: readonly PrintedConversation[]): void {
  const files = shown.flatMap(({ conversation, messages }) =>
    messages.flatMap((message) =>
      message.file !== undefined && message.direction === 'in' ? { conversation, message } : [],
    ),
  )
  const last = files.at(-1)
  if (last === undefined) return
  const { key, kind } = last.conversation
  const from = kind === 'pair' ? key.slice(1) : `--group ${shortKeyOf(key)}`
  feedback.show(`To save a file, for example: rookery save ${from} ${shortFileIdOf(last.message)}`)
}

function formatInboxMessage(message: Message): string[] {
  return formatMessageLines({ ...message, arrivedAtMs: Date.parse(message.arrivedAt) })
}

async function markIncomingMessagesRead(
  { ask }: HomeCalls,
  messages: readonly Message[],
): Promise<void> {
  const keys = messages.filter(({ direction }) => direction === 'in').map(({ key }) => key)
  for (let first = 0; first < keys.length; first += markReadBatchMax) {
    await ask('markRead', { keys: keys.slice(first, first + markReadBatchMax) })
  }
}

/**
 * Refreshes the delivery states of sent messages. The wait is limited, so that a recipient's unresponsive home node
 * does not block the output.
 */
async function refreshDeliveryStates(
  { feedback, signal }: CommandContext,
  { ask }: HomeCalls,
  conversations: readonly Conversation[],
): Promise<void> {
  feedback.doing('Checking whether your messages were delivered')
  const checks = conversations.map(({ key }) => ask('checkDeliveries', { conversation: key }))
  await waitAtMost(Promise.all(checks), deliveryCheckMsMax, signal)
  feedback.done()
}

/** Returns the newest messages of a conversation, oldest first. */
async function readLatestMessages(
  { ask }: HomeCalls,
  conversation: string,
  wanted: number,
): Promise<readonly Message[]> {
  const found: Message[] = []
  let before = Number.MAX_SAFE_INTEGER
  while (found.length < wanted) {
    const limit = Math.min(inputLimits.historyPageMax, wanted - found.length)
    const { messages } = await ask('history', { conversation, before, limit })
    found.unshift(...messages)
    const [oldest] = messages
    if (oldest === undefined) break
    before = oldest.place
  }
  return found
}

/** Returns the unread messages of a conversation, oldest first. */
async function readUnreadMessages(
  { ask }: HomeCalls,
  conversation: string,
  wanted: number,
): Promise<readonly Message[]> {
  const found: Message[] = []
  while (found.length < wanted) {
    const limit = Math.min(inputLimits.historyPageMax, wanted - found.length)
    const last = found.at(-1)
    const after = last === undefined ? {} : { after: last.place }
    const { messages } = await ask('newMessages', { conversation, limit, ...after })
    if (messages.length === 0) break
    found.push(...messages)
  }
  return found
}
