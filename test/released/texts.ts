import type { Rookery } from '../../client/library/index.js'
import { until } from '../support/until.js'

/** Returns the texts of a conversation, oldest first and without system messages. */
export async function textsIn(rookery: Rookery, conversation: string): Promise<string[]> {
  const history = await rookery.history(conversation, { limit: 200 })
  return history.filter(({ kind }) => kind === 'text').map(({ text }) => text)
}

export async function untilReceived(
  rookery: Rookery,
  conversation: string,
  text: string,
): Promise<void> {
  await rookery.login()
  await until(async () => (await textsIn(rookery, conversation)).includes(text))
}
