/** The `chat` command: shows one conversation in a full-screen terminal view until the user quits. */
import { ClientError, HomeError, normalName } from '../../library/helpers.js'
import { failureOf, UsageError } from '../../rpc/failures.js'
import type { HomeCalls } from '../../rpc/home-calls.js'
import { openConversationView } from '../../tui/conversation-view.js'
import { messageTools } from '../../tui/message-tools.js'
import { openChat } from '../../tui/terminal/open-chat.js'
import { type ExitCode, exitCodes } from '../exit-codes.js'
import { withCalls } from '../home-calls.js'
import { likenessIn } from '../look-alikes.js'
import { expectStoppedByUser, type Running } from '../running.js'
import { groupMeant } from './conversations.js'

export interface ChatOptions {
  readonly as: string | undefined
  /** The peer's name. It is undefined if `group` is given. */
  readonly name: string | undefined
  readonly group: string | undefined
}

export async function chat(running: Running, options: ChatOptions): Promise<ExitCode> {
  const { screen } = running.terminal
  if (screen === undefined) {
    throw new UsageError(
      'rookery chat needs a terminal. In scripts, use rookery send and rookery inbox.',
    )
  }
  if (running.options.json) {
    throw new UsageError(
      'The chat does not support --json. In scripts, use rookery send and rookery inbox.',
    )
  }
  if (options.name !== undefined) normalName(options.name)
  const warnings = createWarnings()
  const wanted = {
    as: options.as,
    isOfflineToo: true,
    staysAs: 'rookery chat',
    onWarning: warnings.add,
  }
  return withCalls(running, wanted, async (calls) => {
    const { ask, signal } = calls
    const conversation = await conversationKey(running, calls, options)
    const place = { conversation, folder: running.terminal.folder }
    const view = await openConversationView(calls, conversation, (user) =>
      messageTools(calls, place, user),
    )
    // The title bar shows the connection state, so only warnings are passed to the view.
    const stopDiversion = running.feedback.divert((line) => {
      if (line.startsWith('Warning')) view.warn(line)
    })
    const likeness = await likenessIn(calls, conversation)
    if (likeness !== undefined) view.warn(likeness)
    warnings.tellTo((sentence) => view.warn(sentence))
    let typed = ''
    try {
      typed = await openChat({
        port: view.port,
        firstText: (await ask('draft', { conversation })).text,
        sentenceOf: (error) => failureOf(error)?.message,
        noteActivity: () => ask('traffic.noteActivity', {}),
        signal,
        ...screen,
      })
    } finally {
      stopDiversion()
    }
    if (signal.reason instanceof HomeError) {
      // The process that had the home open has exited, so the draft cannot be saved.
      if (typed !== '') running.feedback.show(`Not sent: ${typed}`)
    } else {
      await view.close()
      await ask('saveDraft', { conversation, text: typed })
    }
    expectStoppedByUser({ signal })
    return exitCodes.ok
  })
}

/** Creates a buffer for warnings that occur before the chat screen exists, so that they can be shown on it later. */
function createWarnings() {
  const early: string[] = []
  let tell = (sentence: string) => {
    early.push(sentence)
  }
  return {
    add: (sentence: string) => tell(sentence),
    tellTo(listener: (sentence: string) => void) {
      tell = listener
      for (const sentence of early.splice(0)) listener(sentence)
    },
  }
}

/**
 * Resolves the name or group to a conversation key. A name without a conversation is looked up first, if the home is
 * online.
 * @throws ClientError `unknown-name`, UsageError
 */
async function conversationKey(
  { feedback }: Running,
  { ask, name: own, isOnline }: HomeCalls,
  { name, group }: ChatOptions,
): Promise<string> {
  if (group !== undefined) return groupMeant((await ask('groups.list', {})).groups, group).key
  const peer = normalName(name ?? '')
  if (peer === own) throw new UsageError('This is your own name.')
  const key = `@${peer}`
  const { conversations } = await ask('conversations', {})
  if (conversations.some((one) => one.key === key) || !isOnline) return key
  feedback.doing('Looking up the name')
  const { status } = await ask('lookup', { name: peer })
  feedback.done()
  if (status === 'held' || status === 'pending') return key
  throw new ClientError('unknown-name', `'${peer}' is not registered.`)
}
