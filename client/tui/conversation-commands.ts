/** The chat's slash commands for a whole conversation: block, mute, pin, archive, delete, set the timer, and answer join requests. */

import { normalizeName } from '../library/helpers.js'
import { UsageError } from '../rpc/failures.js'
import type { HomeCalls } from '../rpc/home-calls.js'
import { runFederationCommand } from './federation-command.js'
import type { Command } from './message-commands.js'
import type { SubmitResult } from './terminal/chat-port.js'
import { parseLifetimeMs } from './text/lifetime.js'

export const conversationHelp = `/mute, /unmute, /pin, /unpin, /archive, /delete-chat  for this conversation; /block, /unblock  a person
/let-in NAME, /turn-away NAME  somebody who asks to join this group; /federation  review a recovery of the federation
/dismiss-warnings  end the warnings about changes of your name`

/**
 * The result of a command: a notice to show, or an instruction for the screen, such as to quit because the conversation
 * was archived.
 */
export type CommandOutcome = string | { readonly wish: SubmitResult }

/**
 * Runs a slash command.
 * @returns Undefined if it is not one of these commands.
 * @throws Any error of the command
 */
export function runConversationCommand(
  { ask }: HomeCalls,
  conversation: string,
  { word, argument, rest }: Command,
): Promise<CommandOutcome> | undefined {
  const isDirect = conversation.startsWith('@')
  const targetName = () => {
    if (argument !== undefined) return normalizeName(argument)
    if (isDirect) return conversation.slice(1)
    throw new UsageError(`Add a name, for example: ${word} bob`)
  }
  const joinRequestParams = () => {
    if (isDirect) throw new UsageError(`${word} works in groups.`)
    return { group: conversation, name: targetName() }
  }
  const commands: Readonly<Record<string, () => Promise<CommandOutcome>>> = {
    async '/block'() {
      const { name } = await ask('contacts.block', { name: targetName() })
      return `You blocked '${name}'. To undo this, type /unblock ${name}`
    },
    async '/unblock'() {
      const { name } = await ask('contacts.unblock', { name: targetName() })
      return `You unblocked '${name}'.`
    },
    '/mute': () => ask('mark', { conversation, isMuted: true }).then(() => 'Muted.'),
    '/unmute': () => ask('mark', { conversation, isMuted: false }).then(() => 'Unmuted.'),
    '/pin': () => ask('mark', { conversation, isPinned: true }).then(() => 'Pinned.'),
    '/unpin': () => ask('mark', { conversation, isPinned: false }).then(() => 'Unpinned.'),
    '/archive': () => ask('archive', { conversation }).then(() => ({ wish: 'quit' })),
    async '/delete-chat'() {
      if (argument !== 'yes') {
        const leaving = isDirect ? '' : ' You will leave the group.'
        return `This deletes all messages and files of this conversation, here and on your other devices.${leaving} To confirm, type /delete-chat yes`
      }
      await ask('deleteConversation', { conversation })
      return { wish: 'quit' }
    },
    async '/lifetime'() {
      const lifetimeMs = parseLifetimeMs(argument ?? '')
      await ask('setLifetime', { conversation, lifetimeMs })
      // No confirmation is needed, because a system message shows the change.
      if (lifetimeMs === 0) return { wish: 'stay' }
      return 'Messages do not disappear for people with an older version of Rookery.'
    },
    '/federation': () => runFederationCommand({ ask }, rest),
    async '/dismiss-warnings'() {
      const { warnings } = await ask('nameWarnings.list', {})
      for (const { id } of warnings) await ask('nameWarnings.dismiss', { id })
      return warnings.length === 0
        ? 'There are no warnings about your names.'
        : 'The warnings about changes of your name will not be shown again.'
    },
    async '/let-in'() {
      const params = joinRequestParams()
      await ask('groups.letIn', params)
      return `You added ${params.name}.`
    },
    async '/turn-away'() {
      const params = joinRequestParams()
      await ask('groups.turnAway', params)
      return `You declined the request from ${params.name}.`
    },
  }
  return commands[word]?.()
}
