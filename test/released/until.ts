import { setTimeout as sleep } from 'node:timers/promises'
import type { Rookery } from '../../client/library/index.js'

/** Polls until the condition holds. If it never does, the timeout of the test reports the failure. */
export async function until(condition: () => boolean | Promise<boolean>): Promise<void> {
  while (!(await condition())) await sleep(100)
}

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
