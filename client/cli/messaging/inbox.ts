/** The `inbox` command: fetches messages, and shows the unread ones or the recent history. */
import { ClientError, historyPageMax, normalName } from '../../library/helpers.js'
import { failureOf, UsageError } from '../../rpc/failures.js'
import type { HomeCalls } from '../../rpc/home-calls.js'
import type { AnswerOf } from '../../rpc/server/methods.js'
import { fileNumber } from '../../tui/text/message-words.js'
import { headingOf, messageLines, shortKeyOf } from '../../tui/text/show-messages.js'
import { type ExitCode, exitCodes } from '../exit-codes.js'
import { withCalls } from '../home-calls.js'
import { forHome } from '../next-steps.js'
import type { Running } from '../running.js'
import { waitAtMost } from '../waiting.js'
import { showArrivals } from './arrivals.js'
import { groupMeant } from './conversations.js'
import { fetchAll } from './fetch-all.js'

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

type Conversation = AnswerOf<'conversations'>['conversations'][number]
type Message = AnswerOf<'history'>['messages'][number]

const allLimitDefault = 50
const askingMsMax = 10_000
/** The maximum number of messages in one `markRead` request. */
const markedMax = 1_000

export function inbox(running: Running, options: InboxOptions): Promise<ExitCode> {
  if (options.name !== undefined && options.group !== undefined) {
    throw new UsageError('Give a name or --group, not both.')
  }
  if (options.name !== undefined) normalName(options.name)
  const { as } = options
  if (options.watch) return watch(running, options)
  return withCalls(running, { as, isOfflineToo: true }, async (calls) => {
    const isFetched = await fetchNow(running, calls)
    await show(running, calls, await conversationsMeant(calls, options), options)
    return isFetched ? exitCodes.ok : exitCodes.timeout
  })
}

function watch(running: Running, options: InboxOptions): Promise<ExitCode> {
  const wanted = { as: options.as, staysAs: 'rookery inbox --watch' }
  return withCalls(running, wanted, async (calls) => {
    await fetchNow(running, calls)
    const chosen = await conversationsMeant(calls, options)
    if (options.all) await show(running, calls, chosen, options)
    const isOne = options.name !== undefined || options.group !== undefined
    await showArrivals(running, calls, isOne ? chosen[0]?.key : undefined)
    return exitCodes.ok
  })
}

/**
 * Fetches new messages.
 * @returns False if no home node could be asked. The stored messages can still be shown.
 */
async function fetchNow(running: Running, calls: HomeCalls): Promise<boolean> {
  const { feedback } = running
  if (!calls.isOnline) return false
  try {
    const homes = await fetchAll(running, calls)
    const { length } = homes.filter(({ state }) => state !== 'live')
    if (length > 0) {
      const sentence = `${length} of ${homes.length} home nodes did not answer. Messages stored there will arrive later.`
      feedback.show(sentence)
    }
  } catch (error) {
    feedback.done()
    const failure = failureOf(error)
    if (failure?.code === 'not-owner') {
      // This device is not in the registration, as after restoring a backup.
      feedback.show(failure.message)
      feedback.show('Until then, you can read the messages on this device.')
      return false
    }
    if (failure === undefined || !['timeout', 'unreachable'].includes(failure.code)) throw error
    feedback.show(`No home node of '${calls.name}' answers. Showing only messages on this device.`)
    return false
  }
  // Ask the user's other devices to sync. If that fails, the stored messages can still be shown.
  await calls.ask('attend', {}).catch(() => {})
  return true
}

/**
 * Returns the conversation that the name or group selects, or all conversations if neither is given.
 * @throws ClientError `unknown-name`, UsageError
 */
export async function conversationsMeant(
  { ask }: HomeCalls,
  { name, group }: Pick<InboxOptions, 'name' | 'group'>,
): Promise<readonly Conversation[]> {
  const { conversations } = await ask('conversations', {})
  if (group !== undefined) {
    return [
      groupMeant(
        conversations.filter(({ kind }) => kind === 'group'),
        group,
      ),
    ]
  }
  if (name === undefined) return conversations
  const other = normalName(name)
  const conversation = conversations.find(({ key }) => key === `@${other}`)
  if (conversation !== undefined) return [conversation]
  throw new ClientError('unknown-name', `There is no conversation with '${other}' yet.`)
}

async function show(
  running: Running,
  calls: HomeCalls,
  chosen: readonly Conversation[],
  { all, limit }: InboxOptions,
): Promise<void> {
  if (all && calls.isOnline) await askAfterTexts(running, calls, chosen)
  const shown: (Shown & { readonly left: number })[] = []
  for (const conversation of chosen) {
    const { key, unread } = conversation
    const messages = all
      ? await lastOf(calls, key, limit ?? allLimitDefault)
      : await newOf(calls, key, Math.min(unread, limit ?? unread))
    const left = all || limit === undefined ? 0 : unread - messages.length
    if (messages.length > 0) shown.push({ conversation, messages, left })
  }
  const data = {
    ok: true,
    name: calls.name,
    conversations: shown.map(({ conversation: { unread, ...conversation }, messages, left }) => ({
      ...conversation,
      left,
      messages: messages.map(({ place, ...message }) => message),
    })),
  }
  const blocks = shown.map(({ conversation, messages, left }) => [
    headingOf(conversation),
    ...messages.flatMap(linesOf).map((line) => `  ${line}`),
    ...(left > 0 ? [`  … and ${left} more`] : []),
  ])
  const none = all
    ? 'No messages yet.'
    : forHome(
        'No new messages. To see earlier ones, run: rookery inbox --all',
        running.options.typedHome,
      )
  const lines = blocks.flatMap((block, i) => (i === 0 ? block : ['', ...block]))
  running.print(data, lines.length === 0 ? [none] : lines)
  if (!running.options.json) sayHowToSave(running, shown)
  await running.terminal.written()
  await markRead(
    calls,
    shown.flatMap(({ messages }) => messages),
  )
}

interface Shown {
  readonly conversation: Conversation
  readonly messages: readonly Message[]
}

/** Shows the command that would save the last received file among the printed messages. */
function sayHowToSave({ feedback }: Running, shown: readonly Shown[]): void {
  const files = shown.flatMap(({ conversation, messages }) =>
    messages.flatMap((message) =>
      message.file !== undefined && message.direction === 'in' ? { conversation, message } : [],
    ),
  )
  const last = files.at(-1)
  if (last === undefined) return
  const { key, kind } = last.conversation
  const from = kind === 'pair' ? key.slice(1) : `--group ${shortKeyOf(key)}`
  feedback.show(`To save a file, for example: rookery save ${from} ${fileNumber(last.message)}`)
}

function linesOf(message: Message): string[] {
  return messageLines({ ...message, arrivedAtMs: Date.parse(message.arrivedAt) })
}

async function markRead({ ask }: HomeCalls, messages: readonly Message[]): Promise<void> {
  const keys = messages.filter(({ direction }) => direction === 'in').map(({ key }) => key)
  for (let first = 0; first < keys.length; first += markedMax) {
    await ask('markRead', { keys: keys.slice(first, first + markedMax) })
  }
}

/**
 * Refreshes the delivery states of sent messages. The wait is limited, so that a recipient's unresponsive home node
 * does not block the output.
 */
async function askAfterTexts(
  { feedback, signal }: Running,
  { ask }: HomeCalls,
  conversations: readonly Conversation[],
): Promise<void> {
  feedback.doing('Checking whether your messages were delivered')
  const asked = conversations.map(({ key }) => ask('checkDeliveries', { conversation: key }))
  await waitAtMost(Promise.all(asked), askingMsMax, signal)
  feedback.done()
}

/** Returns the newest messages of a conversation, oldest first. */
async function lastOf(
  { ask }: HomeCalls,
  conversation: string,
  wanted: number,
): Promise<readonly Message[]> {
  const found: Message[] = []
  let before = Number.MAX_SAFE_INTEGER
  while (found.length < wanted) {
    const limit = Math.min(historyPageMax, wanted - found.length)
    const { messages } = await ask('history', { conversation, before, limit })
    found.unshift(...messages)
    const [oldest] = messages
    if (oldest === undefined) break
    before = oldest.place
  }
  return found
}

/** Returns the unread messages of a conversation, oldest first. */
async function newOf(
  { ask }: HomeCalls,
  conversation: string,
  wanted: number,
): Promise<readonly Message[]> {
  const found: Message[] = []
  while (found.length < wanted) {
    const limit = Math.min(historyPageMax, wanted - found.length)
    const last = found.at(-1)
    const after = last === undefined ? {} : { after: last.place }
    const { messages } = await ask('newMessages', { conversation, limit, ...after })
    if (messages.length === 0) break
    found.push(...messages)
  }
  return found
}
