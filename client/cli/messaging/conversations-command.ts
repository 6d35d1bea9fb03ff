/**
 * The `conversations` commands: list, archive, mute, pin and delete conversations, and set the lifetime of their
 * messages.
 */
import { normalName, titleOf } from '../../library/helpers.js'
import type { ConversationMarks } from '../../library/index.js'
import { UsageError } from '../../rpc/failures.js'
import type { HomeCalls } from '../../rpc/home-calls.js'
import type { AnswerOf } from '../../rpc/server/methods.js'
import { shortKeyOf } from '../../tui/text/show-messages.js'
import { table } from '../../tui/text/table.js'
import { lifetimeText, typedLifetimeMs } from '../../tui/text/typed-lifetime.js'
import { canAsk, confirm } from '../confirm.js'
import { type ExitCode, exitCodes } from '../exit-codes.js'
import { withCalls } from '../home-calls.js'
import { forHome } from '../next-steps.js'
import type { Running } from '../running.js'
import { conversationsMeant } from './inbox.js'

/** Selects a conversation by exactly one of `name` and `group`. */
export interface MeantConversation {
  readonly as: string | undefined
  readonly name: string | undefined
  readonly group: string | undefined
}

type Conversation = AnswerOf<'conversations'>['conversations'][number]

export function listConversations(running: Running, as: string | undefined): Promise<ExitCode> {
  return withCalls(running, { as, isOfflineToo: true }, async ({ name, ask }) => {
    const { conversations } = await ask('conversations', {})
    const rankOf = ({ isArchived, isPinned }: Conversation) => (isArchived ? 2 : isPinned ? 0 : 1)
    const sorted = conversations.toSorted((a, b) => rankOf(a) - rankOf(b))
    const none = forHome(
      'No conversations yet. Write to somebody: rookery send NAME TEXT',
      running.options.typedHome,
    )
    const rows: (readonly [string, string])[] = []
    for (const one of sorted) {
      // If an older version has the home open, it does not support the `draft` request.
      const draft = await ask('draft', { conversation: one.key }).catch(() => undefined)
      rows.push([nameOf(one), factsOf(one, draft?.text ?? '')])
    }
    running.print(
      { ok: true, name, conversations: sorted },
      rows.length === 0 ? [none] : table(rows),
    )
    return exitCodes.ok
  })
}

/**
 * Archives a conversation.
 * @param options With `stay`, it remains archived when new messages arrive.
 */
export function archiveConversation(
  running: Running,
  options: MeantConversation & { readonly stay: boolean },
): Promise<ExitCode> {
  return changed(running, options, async ({ ask }, { key: conversation }) => {
    const sentence = options.stay
      ? 'is archived, and stays archived when new messages arrive.'
      : 'is archived until a new message arrives.'
    return [await ask('archive', { conversation, stays: options.stay }), sentence]
  })
}

export function unarchiveConversation(
  running: Running,
  options: MeantConversation,
): Promise<ExitCode> {
  return changed(running, options, async ({ ask }, { key: conversation }) => {
    return [await ask('unarchive', { conversation }), 'is no longer archived.']
  })
}

/**
 * Mutes, unmutes, pins or unpins a conversation.
 * @param marks Either `isMuted` or `isPinned`, not both.
 */
export function markConversation(
  running: Running,
  options: MeantConversation,
  marks: ConversationMarks,
): Promise<ExitCode> {
  return changed(running, options, async ({ ask }, { key: conversation }) => {
    const what = marks.isMuted === undefined ? 'pinned' : 'muted'
    const sentence = marks.isMuted || marks.isPinned ? `is ${what}.` : `is no longer ${what}.`
    return [await ask('mark', { conversation, ...marks }), sentence]
  })
}

/**
 * Sets how long new messages are kept before they disappear.
 * @param options `time` is the duration as the user typed it, such as `1d`.
 */
export function setLifetime(
  running: Running,
  options: MeantConversation & { readonly time: string },
): Promise<ExitCode> {
  const lifetimeMs = typedLifetimeMs(options.time)
  return changed(running, options, async ({ ask }, { key: conversation }) => {
    const data = await ask('setLifetime', { conversation, lifetimeMs })
    if (lifetimeMs === 0) return [data, 'keeps new messages from now on.']
    running.feedback.show('Messages do not disappear for people with an older version of Rookery.')
    const after = lifetimeText(lifetimeMs)
    return [data, `deletes new messages ${after} after they are read.`]
  })
}

/**
 * Deletes a conversation, after a confirmation at a terminal.
 * @param options `yes` skips the confirmation.
 */
export function deleteConversation(
  running: Running,
  options: MeantConversation & { readonly yes: boolean },
): Promise<ExitCode> {
  return changed(running, options, async ({ ask }, found) => {
    if (!options.yes && canAsk(running)) {
      for (const line of whatGoes(found)) running.feedback.show(line)
      if (!(await confirm(running, `Delete the conversation '${titleOf(found)}'`))) {
        throw new UsageError('Nothing was changed.')
      }
    }
    await ask('deleteConversation', { conversation: found.key })
    return [{ key: found.key }, 'is deleted.']
  })
}

function whatGoes({ kind, key, standing }: Conversation): string[] {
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
function changed(
  running: Running,
  { as, name, group }: MeantConversation,
  change: (calls: HomeCalls, found: Conversation) => Promise<readonly [object, string]>,
): Promise<ExitCode> {
  if ((name === undefined) === (group === undefined)) {
    throw new UsageError('Missing conversation. Give a NAME or --group GROUP.')
  }
  if (name !== undefined) normalName(name)
  return withCalls(running, { as, isOfflineToo: true }, async (calls) => {
    const [found] = await conversationsMeant(calls, { name, group })
    if (found === undefined) throw new UsageError('Conversation not found.')
    const [data, sentence] = await change(calls, found)
    running.print({ ok: true, ...data }, [`The conversation '${titleOf(found)}' ${sentence}`])
    return exitCodes.ok
  })
}

function nameOf(conversation: Conversation): string {
  const { kind, key } = conversation
  return kind === 'pair' ? key.slice(1) : `${titleOf(conversation)} (${shortKeyOf(key)})`
}

function factsOf(conversation: Conversation, draft: string): string {
  const { standing, isAwaited, unread, isArchived, isMuted, isPinned, lifetimeMs } = conversation
  const standings = {
    open: '',
    request: 'message request',
    left: 'you left',
    removed: isAwaited ? 'this device is not in it yet' : 'you were removed',
  }
  const facts = [
    standings[standing],
    unread > 0 ? `${unread} new` : '',
    draft === '' ? '' : 'draft',
    isPinned ? 'pinned' : '',
    isMuted ? 'muted' : '',
    isArchived ? 'archived' : '',
    lifetimeMs > 0 ? `messages disappear after ${lifetimeText(lifetimeMs)}` : '',
  ]
  return facts.filter((fact) => fact !== '').join(', ')
}
