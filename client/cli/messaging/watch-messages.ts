/** Prints messages as they arrive, until Ctrl-C. */

import { displayTitleOf } from '../../library/helpers.js'
import { awaitIgnoringAbort, type HomeCalls } from '../../rpc/home-calls.js'
import type { HomeEvent } from '../../rpc/server/home-events.js'
import type { ResultOf } from '../../rpc/server/methods.js'
import { formatMessageLines } from '../../tui/text/format-messages.js'
import { type SuspensionData, watchOwnSuspension } from '../../tui/text/suspension-lines.js'
import { assertStoppedByUser, type CommandContext } from '../command-context.js'
import { watchPageMax } from '../limits.js'
import type { Terminal } from '../terminal.js'
import { untilAborted } from '../waiting.js'

/** The part of a command's context that printing needs. */
export interface PrintContext extends Pick<CommandContext, 'feedback' | 'print'> {
  readonly terminal: Pick<Terminal, 'written'>
}

type Message = ResultOf<'newMessages'>['messages'][number]
type Conversation = Extract<HomeEvent, { readonly kind: 'group-changed' }>['data']

/**
 * Prints the unread messages, and then new ones as they arrive. With `--json`, each message is one object.
 * @param only The key of the only conversation to print. If undefined, all are printed.
 * @param suspension The suspension of the user's name, if the command has explained it already.
 */
export async function printUnreadAndArrivingMessages(
  { feedback, print, terminal }: PrintContext,
  { ask, follow, signal, name }: Pick<HomeCalls, 'ask' | 'follow' | 'signal' | 'name'>,
  only?: string,
  suspension?: SuspensionData,
): Promise<void> {
  const showLines = (lines: readonly string[]) => {
    for (const line of lines) feedback.show(line)
  }
  const onHomeStates = watchOwnSuspension({ ask, name }, showLines, suspension)
  const isSelected = (conversation: string) => only === undefined || conversation === only
  const groups = new Map<string, Conversation>()
  let tail = Promise.resolve()
  /** The keys of the unread messages that were already printed. An event may report some of them again. */
  const printedKeys = new Set<string>()
  const show = async (messages: readonly Message[]) => {
    for (const message of messages) {
      const { place, ...data } = message
      print(
        { event: 'message', ...data },
        formatMessageWithGroupTitle(message, groups.get(message.conversation)),
      )
    }
    await terminal.written()
    await ask('markRead', { keys: messages.map(({ key }) => key) })
  }
  const showUnread = async (conversation: string) => {
    for (;;) {
      const { messages } = await ask('newMessages', { conversation, limit: watchPageMax })
      if (messages.length === 0 || signal.aborted) return
      for (const { key } of messages) printedKeys.add(key)
      await show(messages)
    }
  }
  const enqueue = (work: () => Promise<void>) => {
    tail = tail.then(work)
    // A failure is thrown when `tail` is awaited below.
    tail.catch(() => {})
  }
  await follow(({ kind, data }) => {
    if (kind === 'group-changed') groups.set(data.key, data)
    if (kind === 'home-state') enqueue(() => onHomeStates(data.homes))
    if (kind !== 'message' || data.direction !== 'in' || signal.aborted) return
    // Print the message even if another command has marked it as read in the meantime.
    if (isSelected(data.conversation)) {
      enqueue(async () => (printedKeys.delete(data.key) ? undefined : show([data])))
    }
  })
  for (const conversation of (await ask('conversations', {})).conversations) {
    const { key, kind, unread } = conversation
    if (kind === 'group') groups.set(key, conversation)
    if (isSelected(key) && unread > 0) enqueue(() => showUnread(key))
  }
  feedback.show(
    `${suspension ? 'Waiting for the suspension to end' : 'Online'}. Press Ctrl-C to stop.`,
  )
  await untilAborted(signal)
  await awaitIgnoringAbort(tail)
  assertStoppedByUser({ signal })
}

function formatMessageWithGroupTitle(message: Message, group: Conversation | undefined): string[] {
  const title = group === undefined ? '' : `[${displayTitleOf(group)}] `
  const lines = formatMessageLines({ ...message, arrivedAtMs: Date.parse(message.arrivedAt) })
  return lines.map((line, i) => (i === 0 ? title + line : line))
}
