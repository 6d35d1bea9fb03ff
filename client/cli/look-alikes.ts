/**
 * Warns about a name that could be mistaken for a contact, before the user first writes to it or adds it to a group.
 */
import { ClientError } from '../library/helpers.js'
import type { HomeCalls } from '../rpc/home-calls.js'
import { canAsk, confirm } from './confirm.js'
import type { Running } from './running.js'

/**
 * Returns a warning if the peer of a direct conversation has a name that looks like a contact's, and otherwise
 * undefined.
 */
export async function likenessIn(
  { ask }: Pick<HomeCalls, 'ask'>,
  conversation: string,
): Promise<string | undefined> {
  if (!conversation.startsWith('@')) return undefined
  const name = conversation.slice(1)
  const [meant] = (await ask('contacts.lookAlikes', { name })).names
  return meant && `'${name}' looks like your contact '${meant}', but is a different name.`
}

const actions = {
  write: { question: 'Write to', refusal: 'Nothing was sent.' },
  invite: { question: 'Invite', refusal: 'Nobody was invited.' },
} as const

/**
 * Asks for confirmation at a terminal if the name looks like a contact's. A script gets a warning and continues.
 * @throws ClientError `aborted` if the user declines
 */
export async function heedLookAlikes(
  running: Running,
  calls: HomeCalls,
  name: string,
  action: 'write' | 'invite' = 'write',
): Promise<void> {
  const likeness = await likenessIn(calls, `@${name}`)
  if (likeness === undefined) return
  if (running.options.json || !canAsk(running)) return running.feedback.show(`Warning: ${likeness}`)
  const { question, refusal } = actions[action]
  if (await confirm(running, `${likeness} ${question} '${name}'`)) return
  throw new ClientError('aborted', refusal)
}
