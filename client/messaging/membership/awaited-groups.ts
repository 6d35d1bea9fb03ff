/** The state of a group that a new device knows from a history transfer or a backup, until a member adds the device. */
import type { ConversationRow, Standing } from '../store/rows/conversation-rows.js'

export const awaitedGroup = { standing: 'removed', isAwaited: true } as const

/**
 * Returns the user's membership of a conversation as our other devices see it: a group that has yet to add this device
 * counts as `open`.
 */
export function membershipSeenByOwnDevices({
  standing,
  isAwaited,
}: Pick<ConversationRow, 'standing' | 'isAwaited'>): Standing {
  return isAwaited && standing === 'removed' ? 'open' : standing
}
