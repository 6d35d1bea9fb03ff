/**
 * The `conversations` commands: list, archive, mute, pin and delete conversations, and set the lifetime of their
 * messages.
 */
import { displayTitleOf } from '../../library/helpers.js'
import type { ConversationMarks } from '../../library/index.js'
import { UsageError } from '../../rpc/failures.js'
import type { HomeCalls } from '../../rpc/home-calls.js'
import type { ResultOf } from '../../rpc/server/methods.js'
import { shortKeyOf } from '../../tui/text/format-messages.js'
import { formatLifetime, parseLifetimeMs } from '../../tui/text/lifetime.js'
import { formatLabelValueTable } from '../../tui/text/table.js'
import type { CommandContext } from '../command-context.js'
import { askYesOrNo, canPrompt } from '../confirm.js'
import { type ExitCode, exitCodes } from '../exit-codes.js'
import { withHomeCalls } from '../home-calls.js'
import { addHomeOption } from '../suggested-commands.js'
import { selectedOrAllConversations } from './inbox.js'
import { normalizePeerName } from './option-hints.js'

/** Selects a conversation by exactly one of `name` and `group`. */
export interface ConversationSelector {
  readonly as: string | undefined
  readonly name: string | undefined
  readonly group: string | undefined
}

type Conversation = ResultOf<'conversations'>['conversations'][number]

export function listConversations(
  context: CommandContext,
  as: string | undefined,
): Promise<ExitCode> {
  return withHomeCalls(context, { as, isOfflineToo: true }, async ({ name, ask }) => {
    const { conversations } = await ask('conversations', {})
    const rankOf = ({ isArchived, isPinned }: Conversation) => (isArchived ? 2 : isPinned ? 0 : 1)
    const sorted = conversations.toSorted((a, b) => rankOf(a) - rankOf(b))
    const none = addHomeOption(
      'No conversations yet. Write to somebody: rookery send NAME TEXT',
      context.options.typedHome,
    )
    const rows: (readonly [string, string])[] = []
    for (const one of sorted.filter(({ continuedIn }) => continuedIn === undefined)) {
      const unread = sorted
        .filter(({ continuedIn }) => continuedIn === one.key)
        .reduce((sum, earlier) => sum + earlier.unread, one.unread)
      // If an older version has the home open, it does not support the `draft` request.
      const draft = await ask('draft', { conversation: one.key }).catch(() => undefined)
      rows.push([
        conversationLabelOf(one),
        describeConversationState({ ...one, unread }, draft?.text ?? ''),
      ])
    }
    context.print(
      { ok: true, name, conversations: sorted },
      rows.length === 0 ? [none] : formatLabelValueTable(rows),
    )
    return exitCodes.ok
  })
}

/**
 * Archives a conversation.
 * @param options With `stay`, it remains archived when new messages arrive.
 */
export function archiveConversation(
  context: CommandContext,
  options: ConversationSelector & { readonly stay: boolean },
): Promise<ExitCode> {
  return changeConversationAndPrint(context, options, async ({ ask }, { key: conversation }) => {
    const outcome = options.stay
      ? 'is archived, and stays archived when new messages arrive.'
      : 'is archived until a new message arrives.'
    return [await ask('archive', { conversation, stays: options.stay }), outcome]
  })
}

export function unarchiveConversation(
  context: CommandContext,
  options: ConversationSelector,
): Promise<ExitCode> {
  return changeConversationAndPrint(context, options, async ({ ask }, { key: conversation }) => {
    return [await ask('unarchive', { conversation }), 'is no longer archived.']
  })
}

/**
 * Mutes, unmutes, pins or unpins a conversation.
 * @param marks Either `isMuted` or `isPinned`, not both.
 */
export function setMutedOrPinned(
  context: CommandContext,
  options: ConversationSelector,
  marks: ConversationMarks,
): Promise<ExitCode> {
  return changeConversationAndPrint(context, options, async ({ ask }, { key: conversation }) => {
    const what = marks.isMuted === undefined ? 'pinned' : 'muted'
    const outcome = marks.isMuted || marks.isPinned ? `is ${what}.` : `is no longer ${what}.`
    return [await ask('mark', { conversation, ...marks }), outcome]
  })
}

/**
 * Sets how long new messages are kept before they disappear.
 * @param options `time` is the duration as the user typed it, such as `1d`.
 */
export function setMessageLifetime(
  context: CommandContext,
  options: ConversationSelector & { readonly time: string },
): Promise<ExitCode> {
  const lifetimeMs = parseLifetimeMs(options.time)
  return changeConversationAndPrint(context, options, async ({ ask }, { key: conversation }) => {
    const data = await ask('setLifetime', { conversation, lifetimeMs })
    if (lifetimeMs === 0) return [data, 'keeps new messages from now on.']
    context.feedback.show('Messages do not disappear for people with an older version of Rookery.')
    const after = formatLifetime(lifetimeMs)
    return [data, `deletes new messages ${after} after they are read.`]
  })
}

/**
 * Deletes a conversation, after a confirmation at a terminal.
 * @param options `yes` skips the confirmation.
 */
export function deleteConversation(
  context: CommandContext,
  options: ConversationSelector & { readonly yes: boolean },
): Promise<ExitCode> {
  return changeConversationAndPrint(context, options, async ({ ask }, found) => {
    if (!options.yes && canPrompt(context)) {
      for (const line of deletionWarningLines(found)) context.feedback.show(line)
      if (!(await askYesOrNo(context, `Delete the conversation '${displayTitleOf(found)}'`))) {
        throw new UsageError('Nothing was changed.')
      }
    }
    await ask('deleteConversation', { conversation: found.key })
    return [{ key: found.key }, 'is deleted.']
  })
}

function deletionWarningLines({ kind, key, standing }: Conversation): string[] {
  const isMember = kind === 'group' && standing === 'open'
  return [
    ...(isMember ? ['You will leave the group.'] : []),
    'This permanently deletes all messages and files of this conversation, here and on your other devices.',
    kind === 'group'
      ? 'The other members keep their copies.'
      : `'${key.slice(1)}' keeps a copy. A new message starts a new conversation.`,
  ]
}

/** Resolves the selected conversation, applies a change to it, and prints the outcome. */
function changeConversationAndPrint(
  context: CommandContext,
  { as, name, group }: ConversationSelector,
  change: (calls: HomeCalls, found: Conversation) => Promise<readonly [object, string]>,
): Promise<ExitCode> {
  if ((name === undefined) === (group === undefined)) {
    throw new UsageError('Missing conversation. Give a NAME or --group GROUP.')
  }
  if (name !== undefined) normalizePeerName(name)
  return withHomeCalls(context, { as, isOfflineToo: true }, async (calls) => {
    const [found] = await selectedOrAllConversations(calls, { name, group })
    if (found === undefined) throw new UsageError('Conversation not found.')
    const [data, outcome] = await change(calls, found)
    context.print({ ok: true, ...data }, [`The conversation '${displayTitleOf(found)}' ${outcome}`])
    return exitCodes.ok
  })
}

function conversationLabelOf(conversation: Conversation): string {
  const { kind, key } = conversation
  return kind === 'pair' ? key.slice(1) : `${displayTitleOf(conversation)} (${shortKeyOf(key)})`
}

function describeConversationState(conversation: Conversation, draft: string): string {
  const { standing, isAwaited, unread, isArchived, isMuted, isPinned, lifetimeMs } = conversation
  const standings = {
    open: '',
    request: 'message request',
    left: 'you left',
    removed: isAwaited ? 'this device is not in it yet' : 'you were removed',
  }
  const labels = [
    standings[standing],
    unread > 0 ? `${unread} new` : '',
    draft === '' ? '' : 'draft',
    isPinned ? 'pinned' : '',
    isMuted ? 'muted' : '',
    isArchived ? 'archived' : '',
    lifetimeMs > 0 ? `messages disappear after ${formatLifetime(lifetimeMs)}` : '',
  ]
  return labels.filter((fact) => fact !== '').join(', ')
}
