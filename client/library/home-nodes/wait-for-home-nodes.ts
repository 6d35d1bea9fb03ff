/** Waits for the login at the home nodes to finish. */

import { throwIfAborted } from '../../core/deadlines.js'
import { ClientError } from '../../core/errors.js'
import type { HomeState } from '../../messaging/mail/mail.js'
import type { Messenger } from '../../messaging/messenger.js'
import { type WaitLimits, waitForCondition } from '../messenger/wait-for-condition.js'

/**
 * Waits until each home node has either failed or become ready, or until the timeout. A node is ready when this device
 * is logged in and has uploaded its key packages, so that others can start conversations with it.
 * @throws ClientError `aborted`
 */
export async function waitForHomeNodes(
  messenger: Pick<Messenger, 'homes' | 'onEvent'>,
  limits: WaitLimits,
): Promise<readonly HomeState[]> {
  await waitForCondition(
    messenger,
    limits,
    () => areHomeNodesReadyOrFailed(messenger.homes) || undefined,
  )
  for (const signal of limits.signals) throwIfAborted(signal)
  return messenger.homes
}

/** Whether an error that follows a successful registration is temporary: the registration stands, and the rest is done later. */
export function isTemporaryError(error: unknown): boolean {
  return error instanceof ClientError && !['aborted', 'closed', 'memory'].includes(error.code)
}

function areHomeNodesReadyOrFailed(homes: readonly HomeState[]): boolean {
  return homes.every(({ state, isSupplied }) => {
    return state === 'live' ? isSupplied === true : state !== 'connecting'
  })
}
