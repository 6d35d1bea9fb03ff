/** Migrates the read marks of homes from earlier versions. Only those homes load the code that reads them. */
import {
  isUnreadIndexComplete,
  unreadIndexCompleteMarker,
} from '../../messaging/conversations/unread-messages.js'
import type { MessageStore } from '../../messaging/store/message-store.js'
import type { HomeStorage } from '../homes/storage-location.js'

/**
 * Converts the old marks to rows of unread messages (the table `news`). It must run before a messenger opens the store,
 * and does nothing once the migration is complete.
 * @param name The name whose messages the store holds.
 */
export async function migrateReadMarks(
  storage: Pick<HomeStorage, 'keys' | 'setting'>,
  name: string,
  memory: MessageStore,
): Promise<void> {
  if (await isUnreadIndexComplete(memory)) return
  for (const { key } of await memory.all('conversations')) {
    const { unreadRowsFromLegacyMark } = await import('./legacy-read-marks.js')
    await memory.commit(await unreadRowsFromLegacyMark(storage, name, memory, key))
  }
  await memory.commit([unreadIndexCompleteMarker])
}
