/** Groups that a new device knows from another one or from a backup, before a member has let it in. */
import type { ConversationRow, Standing } from '../store/message-store.js'

export const awaitedGroup = { standing: 'removed', isAwaited: true } as const

/** How the user stands to a conversation, whatever this device does. */
export function standingElsewhere({
  standing,
  isAwaited,
}: Pick<ConversationRow, 'standing' | 'isAwaited'>): Standing {
  return isAwaited && standing === 'removed' ? 'open' : standing
}
