/**
 * Takes over what homes of earlier versions know of messages that were shown: a mark for each conversation, sealed in the
 * home's settings, which tells what was shown behind a place. Everything before that place was.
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

/** Before a messenger has the memory open. Does nothing the next time. @param name whose messages */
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
  // What cannot be read is as good as none: everything is shown again.
  if (!content) return { floor: 0, shown: new Set() }
  const { floor, shown } = JSON.parse(new TextDecoder().decode(content))
  return { floor, shown: new Set(shown) }
}

/** As many bits as nobody finds another message for. */
function shortOf(key: string): string {
  return base64url.encode(sha256(new TextEncoder().encode(key))).slice(0, 16)
}
