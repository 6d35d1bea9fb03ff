/**
 * Stores a name's opened polls, ballots and passes. It merges the stores of all device keys that this home has had for
 * the name.
 */
import { ClientError } from '../../core/errors.js'
import {
  type MessageStore,
  NothingSavedError,
  type RowChange,
  type Tables,
} from '../../messaging/store/message-store.js'
import type { PassRow, PollDraftRow, PollRow } from '../../messaging/store/rows/poll-rows.js'
import { createInMemoryMessageStore } from '../../messaging/store/store-in-memory.js'
import type { HomeStorage } from '../homes/storage-location.js'

export interface PollRows {
  polls(): Promise<readonly PollRow[]>
  passes(): Promise<readonly PassRow[]>
  /**
   * Returns the stored draft of an unfinished poll or service.
   * @param key A key from `draftRowKeyOf`.
   */
  draft(key: string): Promise<PollDraftRow | undefined>
  /**
   * Saves changes to the store of the newest device key, and applies removals to the older stores too.
   * @throws ClientError `memory` if the disk is full
   */
  commit(changes: readonly RowChange[]): Promise<void>
}

/**
 * Opens the poll rows of a name.
 * @param name If undefined, the rows are kept only in memory.
 * @throws HomeError `passphrase`, `damaged`
 */
export async function openPollRows(
  { keys, messages }: Pick<HomeStorage, 'keys' | 'messages'>,
  name: string | undefined,
): Promise<PollRows> {
  const own = (await keys.list()).filter((entry) => entry.name === name)
  const stores = await Promise.all(own.map((entry) => messages(entry.name, entry.publicKey)))
  return mergeDevicePollStores(stores.length > 0 ? stores : [createInMemoryMessageStore()])
}

/**
 * Merges the stores of several device keys.
 * @param stores Oldest first. A row in a later store overrides the same row in an earlier one.
 */
function mergeDevicePollStores(stores: readonly MessageStore[]): PollRows {
  const allOf = async <Name extends 'polls' | 'passes'>(table: Name): Promise<Tables[Name][]> => {
    const all = await Promise.all(stores.map((one) => one.all(table)))
    return [...new Map(all.flat().map((row) => [row.key, row])).values()]
  }
  return {
    polls: () => allOf('polls'),
    passes: () => allOf('passes'),
    async draft(key) {
      return stores.at(-1)?.get('pollDrafts', key)
    },
    async commit(changes) {
      try {
        await stores.at(-1)?.commit(changes)
        const removed = changes.filter((change) => 'remove' in change)
        if (removed.length === 0) return
        for (const earlier of stores.slice(0, -1)) await earlier.commit(removed)
      } catch (cause) {
        if (!(cause instanceof NothingSavedError)) throw cause
        const errorMessage =
          'There is no free space to save your ballot. Free some space and try again.'
        throw new ClientError('memory', errorMessage, {}, { cause })
      }
    },
  }
}
