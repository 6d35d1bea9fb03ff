/** Changes of groups, which the home of the group's creator puts in order, and so takes or refuses later. */
import { ClientError } from '../../core/errors.js'
import type { Conversation } from '../../messaging/events.js'
import type { Messenger } from '../../messaging/messenger.js'
import { type Until, waitingFor } from '../messenger/waiting-for.js'

type IsDone = (group: Conversation) => boolean

/**
 * Asks for a change, and waits until the group shows it.
 * @param change gives how the group looks then
 * @returns false: the time was up, or a signal fired, and it goes on
 * @throws ClientError `refused`, and what `change` throws
 */
export async function changeGroup(
  messenger: Pick<Messenger, 'onEvent' | 'conversation' | 'currentGroup'>,
  key: string,
  until: Until,
  change: () => Promise<IsDone>,
): Promise<boolean> {
  let refusal: string | undefined
  const stop = messenger.onEvent((event) => {
    if (event.kind !== 'warning' || event.conversation !== messenger.currentGroup(key)) return
    if (event.code === 'not-changed') refusal = event.sentence
  })
  try {
    const isDone = await change()
    const outcome = await waitingFor(messenger, until, () => {
      const group = messenger.conversation(messenger.currentGroup(key))
      if (group !== undefined && isDone(group)) return 'done'
      return refusal === undefined ? undefined : 'refused'
    })
    if (outcome === 'refused') throw new ClientError('refused', refusal ?? 'Not changed.')
    return outcome === 'done'
  } finally {
    stop()
  }
}
