/**
 * Warns about a name that could be mistaken for a contact, before the user first writes to it or adds it to a group.
 */
import { ClientError } from '../library/helpers.js'
import type { HomeCalls } from '../rpc/home-calls.js'
import type { CommandContext } from './command-context.js'
import { askYesOrNo, canPrompt } from './confirm.js'

/**
 * Returns a warning if the peer of a direct conversation has a name that looks like a contact's, and otherwise
 * undefined.
 */
export async function findLookAlikeWarning(
  { ask }: Pick<HomeCalls, 'ask'>,
  conversation: string,
): Promise<string | undefined> {
  if (!conversation.startsWith('@')) return undefined
  const name = conversation.slice(1)
  const [similarContact] = (await ask('contacts.lookAlikes', { name })).names
  return (
    similarContact &&
    `'${name}' looks like your contact '${similarContact}', but is a different name.`
  )
}

const actions = {
  write: { question: 'Write to', refusal: 'Nothing was sent.' },
  invite: { question: 'Invite', refusal: 'Nobody was invited.' },
} as const

/**
 * Asks for confirmation at a terminal if the name looks like a contact's. In a script or with `--yes`, it only warns.
 * @throws ClientError `aborted` if the user declines
 */
export async function warnAboutLookAlikes(
  context: CommandContext,
  calls: HomeCalls,
  name: string,
  action: 'write' | 'invite' = 'write',
): Promise<void> {
  const warning = await findLookAlikeWarning(calls, `@${name}`)
  if (warning === undefined) return
  if (context.options.json || context.options.yes || !canPrompt(context))
    return context.feedback.show(`Warning: ${warning}`)
  const { question, refusal } = actions[action]
  if (await askYesOrNo(context, `${warning} ${question} '${name}'`)) return
  throw new ClientError('aborted', refusal)
}
