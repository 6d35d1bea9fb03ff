/**
 * Reads the read marks of homes from earlier versions. Those kept one encrypted mark per conversation in the
 * settings: every message before the position `floor` was read, and `shown` lists the read messages after it.
 */
import { base64url } from '@scure/base'
import { sha256 } from '../../../proto/signatures/sha256.js'
import { unreadRowOf } from '../../messaging/conversations/unread-messages.js'
import type { MessageStore, RowChange } from '../../messaging/store/message-store.js'
import { iteratePartitionDescending } from '../../messaging/store/row-pages.js'
import type { HomeStorage } from '../homes/storage-location.js'

interface LegacyReadMark {
  readonly floor: number
  readonly shown: ReadonlySet<string>
}

/** Returns the rows for the messages of a conversation that its old mark leaves unread. */
export async function unreadRowsFromLegacyMark(
  storage: Pick<HomeStorage, 'keys' | 'setting'>,
  name: string,
  memory: MessageStore,
  key: string,
): Promise<RowChange[]> {
  const mark = await loadLegacyMark(storage, name, key)
  const unreadChanges: RowChange[] = []
  for await (const row of iteratePartitionDescending(memory, 'history', key)) {
    if ((row.place ?? 0) < mark.floor) break
    const isUnread = row.direction === 'in' && !mark.shown.has(legacyMessageHashOf(row.key))
    if (isUnread) unreadChanges.push({ table: 'news', put: unreadRowOf(row) })
  }
  return unreadChanges
}

async function loadLegacyMark(
  { keys, setting }: Pick<HomeStorage, 'keys' | 'setting'>,
  name: string,
  conversation: string,
): Promise<LegacyReadMark> {
  const vault = await keys.vault()
  const label = `shown ${name} ${conversation}`
  const sealed = setting(`shown ${base64url.encode(vault.blind(label))}`)
  const content = sealed && vault.unseal(base64url.decode(sealed), label)
  // An unreadable mark counts as no mark, so all messages of the conversation become unread.
  if (!content) return { floor: 0, shown: new Set() }
  const { floor, shown } = JSON.parse(new TextDecoder().decode(content))
  return { floor, shown: new Set(shown) }
}

/**
 * Returns the short hash by which old marks identify a message. Its 96 bits are enough that no other message with the
 * same hash can be found.
 */
function legacyMessageHashOf(key: string): string {
  return base64url.encode(sha256(new TextEncoder().encode(key))).slice(0, 16)
}
