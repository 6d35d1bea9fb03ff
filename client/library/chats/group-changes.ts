/**
 * Waits for the outcome of a group change. A home node of the group's creator orders the changes, so a change is
 * accepted or refused some time after it was requested.
 */
import { ClientError } from '../../core/errors.js'
import type { Conversation } from '../../messaging/events.js'
import type { Messenger } from '../../messaging/messenger.js'
import { type WaitLimits, waitForCondition } from '../messenger/wait-for-condition.js'

type IsChangeApplied = (group: Conversation) => boolean

/**
 * Requests a change, and waits until the group reflects it.
 * @param change Requests the change, and returns a predicate that is true once the group reflects it.
 * @returns False if the timeout passed or a signal was aborted first. The change then continues in the background.
 * @throws ClientError `refused`, and the errors of `change`
 */
export async function changeGroupAndWait(
  messenger: Pick<Messenger, 'onEvent' | 'conversation' | 'currentGroup'>,
  key: string,
  limits: WaitLimits,
  change: () => Promise<IsChangeApplied>,
): Promise<boolean> {
  let refusal: string | undefined
  const unsubscribe = messenger.onEvent((event) => {
    if (event.kind !== 'warning' || event.conversation !== messenger.currentGroup(key)) return
    if (event.code === 'not-changed') refusal = event.sentence
  })
  try {
    const isDone = await change()
    const outcome = await waitForCondition(messenger, limits, () => {
      const group = messenger.conversation(messenger.currentGroup(key))
      if (group !== undefined && isDone(group)) return 'done'
      return refusal === undefined ? undefined : 'refused'
    })
    if (outcome === 'refused') throw new ClientError('refused', refusal ?? 'Not changed.')
    return outcome === 'done'
  } finally {
    unsubscribe()
  }
}
