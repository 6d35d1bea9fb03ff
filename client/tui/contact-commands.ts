/** The chat's slash commands about people: safety numbers, changed keys, message requests, contacts and members. */

import { normalizeName } from '../library/helpers.js'
import { UsageError } from '../rpc/failures.js'
import type { HomeCalls } from '../rpc/home-calls.js'
import type { CommandOutcome } from './conversation-commands.js'
import type { Command } from './message-commands.js'
import { formatMemberList, splitSafetyNumber } from './text/format-messages.js'

/**
 * Runs a slash command.
 * @returns Undefined if it is not one of these commands.
 * @throws Any error of the command
 */
export function runContactCommand(
  { ask }: HomeCalls,
  conversation: string,
  { word, argument }: Command,
): Promise<CommandOutcome> | undefined {
  const isDirect = conversation.startsWith('@')
  const targetName = () => {
    if (argument !== undefined) return normalizeName(argument)
    if (isDirect) return conversation.slice(1)
    throw new UsageError(`Add a name, for example: ${word} bob`)
  }
  const loadConversation = async () =>
    (await ask('conversations', {})).conversations.find(({ key }) => key === conversation)
  const isMessageRequest = async () => (await loadConversation())?.standing === 'request'
  const answerMessageRequest = (answer: 'accept' | 'dismiss') =>
    isDirect
      ? ask(`contacts.${answer}`, { name: conversation.slice(1) })
      : ask(`groups.${answer}`, { group: conversation })
  const commands: Readonly<Record<string, () => Promise<CommandOutcome>>> = {
    async '/safety'() {
      const name = targetName()
      const { safetyNumber } = await ask('contacts.show', { name })
      const advice = `Compare this number with '${name}' in person or in a call. It must be the same for both of you.`
      return [advice, ...splitSafetyNumber(safetyNumber)].join('\n')
    },
    async '/accept'() {
      if (argument === undefined && (await isMessageRequest())) {
        await answerMessageRequest('accept')
        return 'Message request accepted.'
      }
      const name = targetName()
      const { contacts } = await ask('contacts.list', {})
      const contact = contacts.find((one) => one.name === name)
      if (contact?.state !== 'changed') return `There is nothing to accept from '${name}'.`
      await ask('contacts.accept', { name })
      return `You now trust the new key of '${name}'.`
    },
    async '/dismiss'() {
      if (!(await isMessageRequest())) {
        throw new UsageError('This is not a message request. To close the chat, type /quit.')
      }
      await answerMessageRequest('dismiss')
      return { wish: 'quit' }
    },
    async '/contacts'() {
      const { contacts } = await ask('contacts.list', {})
      const names = contacts.map(({ name, state }) => {
        return state === 'changed' ? `${name} (key changed)` : name
      })
      return names.length === 0 ? 'No contacts yet.' : `Contacts: ${names.sort().join(', ')}`
    },
    async '/members'() {
      const found = await loadConversation()
      if (found === undefined) return 'This conversation has no messages yet.'
      const { creator, roles, standing } = found
      const admins =
        roles === undefined || standing === 'left' || standing === 'removed'
          ? ''
          : ` Admins: ${roles.admins.join(', ')}.`
      return `Members: ${formatMemberList(found)}. Created by ${creator}.${admins}`
    },
  }
  return commands[word]?.()
}
