/**
 * Migrates the read marks of homes from earlier versions. Those kept one encrypted mark per conversation in the
 * settings: every message before the position `floor` was read, and `shown` lists the read messages after it.
 */
import { base64url } from '@scure/base'
import { sha256 } from '../../../proto/signatures/sha256.js'
import {
  areNewsComplete,
  completeNews,
  newsRowOf,
} from '../../messaging/conversations/unread-messages.js'
import type { Change, MessageMemory } from '../../messaging/store/message-store.js'
import { rowsOf } from '../../messaging/store/row-pages.js'
import type { Place } from '../homes/storage-location.js'

interface FormerMark {
  readonly floor: number
  readonly shown: ReadonlySet<string>
}

/**
 * Converts the old marks to rows of unread messages (the table `news`). It must run before a messenger opens the store,
 * and does nothing once the migration is complete.
 * @param name The name whose messages the store holds.
 */
export async function takeOverMarks(
  place: Pick<Place, 'keys' | 'setting'>,
  name: string,
  memory: MessageMemory,
): Promise<void> {
  if (await areNewsComplete(memory)) return
  for (const { key } of await memory.all('conversations')) {
    const mark = await formerMark(place, name, key)
    const news: Change[] = []
    for await (const row of rowsOf(memory, 'history', key)) {
      if ((row.place ?? 0) < mark.floor) break
      const isNew = row.direction === 'in' && !mark.shown.has(shortOf(row.key))
      if (isNew) news.push({ table: 'news', put: newsRowOf(row) })
    }
    await memory.commit(news)
  }
  await memory.commit([completeNews])
}

async function formerMark(
  { keys, setting }: Pick<Place, 'keys' | 'setting'>,
  name: string,
  conversation: string,
): Promise<FormerMark> {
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
function shortOf(key: string): string {
  return base64url.encode(sha256(new TextEncoder().encode(key))).slice(0, 16)
}
