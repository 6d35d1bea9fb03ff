/**
 * Migrates the lists of pinned and muted chats from local storage, where older pages kept them, to the home database.
 */
import type { Rookery } from '../../../library/browser.js'
import type { EncryptedLocalStorage } from './encrypted-local-storage.js'

const marksByEntry = [
  ['pinned chats', { isPinned: true }],
  ['muted chats', { isMuted: true }],
] as const

/**
 * Applies the old lists to the conversations, then deletes the lists.
 * @throws ClientError `memory` if saving fails. The lists then remain for the next attempt.
 */
export async function migrateChatMarks(
  localEntries: EncryptedLocalStorage,
  rookery: Rookery,
): Promise<void> {
  for (const [name, marks] of marksByEntry) {
    const note = localEntries.read(name)
    if (note === undefined) continue
    const keys: readonly string[] = JSON.parse(note)
    for (const { key } of await rookery.conversations()) {
      if (keys.includes(key)) await rookery.mark(key, marks)
    }
    localEntries.remove(name)
  }
}
