/** The `chat` command: shows one conversation in a full-screen terminal view until the user quits. */
import { ClientError, HomeError } from '../../library/helpers.js'
import { toReportableFailure, UsageError } from '../../rpc/failures.js'
import type { HomeCalls } from '../../rpc/home-calls.js'
import { openConversationView } from '../../tui/conversation-view.js'
import { createMessageCommands } from '../../tui/message-commands.js'
import { runChatAndReturnUnsentText } from '../../tui/terminal/open-chat.js'
import { resolveGroup } from '../../tui/text/resolve-group.js'
import { assertStoppedByUser, type CommandContext } from '../command-context.js'
import { type ExitCode, exitCodes } from '../exit-codes.js'
import { withHomeCalls } from '../home-calls.js'
import { findLookAlikeWarning } from '../look-alikes.js'
import { findGroupOptionHint, normalizePeerName } from './option-hints.js'

export interface ChatOptions {
  readonly as: string | undefined
  /** The peer's name. It is undefined if `group` is given. */
  readonly name: string | undefined
  readonly group: string | undefined
}

export async function runInteractiveChat(
  context: CommandContext,
  options: ChatOptions,
): Promise<ExitCode> {
  const { screen } = context.terminal
  if (screen === undefined) {
    throw new UsageError(
      'rookery chat needs a terminal. In scripts, use rookery send and rookery inbox.',
    )
  }
  if (context.options.json) {
    throw new UsageError(
      'The chat does not support --json. In scripts, use rookery send and rookery inbox.',
    )
  }
  if (options.name !== undefined) normalizePeerName(options.name)
  const warnings = createWarningBuffer()
  const needs = {
    as: options.as,
    isOfflineToo: true,
    staysAs: 'rookery chat',
    onWarning: warnings.add,
  }
  return withHomeCalls(context, needs, async (calls) => {
    const { ask, signal } = calls
    const conversation = await resolveConversationKey(context, calls, options)
    const chatTarget = { conversation, folder: context.terminal.folder }
    const view = await openConversationView(calls, conversation, (user) =>
      createMessageCommands(calls, chatTarget, user),
    )
    // The title bar shows the connection state, so only warnings are passed to the view.
    const stopDiversion = context.feedback.redirect((line) => {
      if (line.startsWith('Warning')) view.showWarning(line)
    })
    const lookAlikeWarning = await findLookAlikeWarning(calls, conversation)
    if (lookAlikeWarning !== undefined) view.showWarning(lookAlikeWarning)
    warnings.tellTo((warning) => view.showWarning(warning))
    let typed = ''
    try {
      typed = await runChatAndReturnUnsentText({
        port: view.port,
        firstText: (await ask('draft', { conversation })).text,
        sentenceOf: (error) => toReportableFailure(error)?.message,
        noteActivity: () => ask('traffic.noteActivity', {}),
        signal,
        ...screen,
      })
    } finally {
      stopDiversion()
    }
    if (signal.reason instanceof HomeError) {
      // The process that had the home open has exited, so the draft cannot be saved.
      if (typed !== '') context.feedback.show(`Not sent: ${typed}`)
    } else {
      await view.close()
      await ask('saveDraft', { conversation, text: typed })
    }
    assertStoppedByUser({ signal })
    return exitCodes.ok
  })
}

/** Creates a buffer for warnings that occur before the chat screen exists, so that they can be shown on it later. */
function createWarningBuffer() {
  const early: string[] = []
  let emit = (warning: string) => {
    early.push(warning)
  }
  return {
    add: (warning: string) => emit(warning),
    tellTo(listener: (warning: string) => void) {
      emit = listener
      for (const warning of early.splice(0)) listener(warning)
    },
  }
}

/**
 * Resolves the name or group to a conversation key. A name without a conversation is looked up first, if the home is
 * online.
 * @throws ClientError `unknown-name`, UsageError
 */
async function resolveConversationKey(
  { feedback }: CommandContext,
  { ask, name: own, isOnline }: HomeCalls,
  { name, group }: ChatOptions,
): Promise<string> {
  if (group !== undefined) return resolveGroup((await ask('groups.list', {})).groups, group).key
  const peer = normalizePeerName(name ?? '')
  if (peer === own) return (await ask('groups.notes', {})).key
  const hint = await findGroupOptionHint({ ask }, name ?? peer)
  if (hint) feedback.show(hint)
  const key = `@${peer}`
  const { conversations } = await ask('conversations', {})
  if (conversations.some((one) => one.key === key) || !isOnline) return key
  feedback.doing('Looking up the name')
  const { status } = await ask('lookup', { name: peer })
  feedback.done()
  if (status === 'held' || status === 'pending') return key
  throw new ClientError('unknown-name', `'${peer}' is not registered.`)
}
