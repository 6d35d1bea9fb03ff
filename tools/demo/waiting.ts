/** Polling helpers for conditions that no event announces. */
import { setTimeout as pause } from 'node:timers/promises'
import type { Rookery } from '../../client/library/index.js'
import type { StoryOptions } from './run-story.js'

/** The timeout of each wait. It allows for a slow machine; anything that takes longer is not going to happen. */
const timeoutMs = 120_000
const pollIntervalMs = 100

type JsonObject = Readonly<Record<string, unknown>>

/**
 * Waits until the status of every node satisfies `condition`.
 * @throws Error on timeout
 */
export function waitForAllNodeStatuses(
  { cluster }: Pick<StoryOptions, 'cluster'>,
  what: string,
  condition: (status: JsonObject) => boolean,
): Promise<void> {
  return pollUntil(what, async () => {
    const { nodes } = await cluster.overview()
    return nodes.every(({ status }) => status !== undefined && condition(status))
  })
}

/**
 * Polls `condition` until it returns true.
 * @throws Error on timeout, with `what` in its message
 */
export async function pollUntil(what: string, condition: () => Promise<boolean>): Promise<void> {
  const endMs = performance.now() + timeoutMs
  while (!(await condition())) {
    if (performance.now() > endMs) throw new Error(`Timed out waiting until ${what}.`)
    await pause(pollIntervalMs)
  }
}

/**
 * Waits until a conversation has a message with this text.
 * @throws Error on timeout
 */
export function waitForMessage(reader: Rookery, conversation: string, text: string): Promise<void> {
  return pollUntil(`'${text}' comes`, async () => {
    const chats = await reader.conversations()
    if (!chats.some(({ key }) => key === conversation)) return false
    return (await reader.history(conversation)).some((one) => one.text === text)
  })
}
