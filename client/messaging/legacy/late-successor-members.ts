/**
 * Tells a member who could not be reached when a successor was created that she has missed our messages in it. She does not get
 * those messages: the group did not list her when they were written, and she may have been removed and invited again.
 */

import { hasKey, memberDevicesOf, memberNamesOf } from '../membership/group-states.js'
import { readerNamesOf } from '../membership/removed-senders.js'
import type { Member } from '../mls/group.js'
import { journalRowsMax } from '../runtime/limits.js'
import type { MessengerDeps } from '../runtime/messenger-deps.js'
import { encryptAndQueueContent } from '../send/outgoing-messages.js'
import type { GroupRow } from '../store/rows/group-rows.js'
import type { Transaction } from '../store/transactions.js'
import { readJournal } from '../streams/journal.js'
import { predecessorsOf } from './successor-chain.js'

/** Call this after a commit, while the conversation still has its former members of `before`. */
export async function noteGapsOfLateMembers(
  deps: MessengerDeps,
  transaction: Transaction,
  before: GroupRow,
  added: readonly Pick<Member, 'name' | 'deviceKey'>[],
): Promise<void> {
  if (added.length === 0) return
  const { key } = before
  const { formerMembers = [] } = transaction.find('conversations', key) ?? {}
  const known = [...memberNamesOf(before), ...formerMembers]
  const replaced = predecessorsOf(transaction, key).flatMap(
    (old) => transaction.find('groups', old.key) ?? [],
  )
  const late = added.filter(
    ({ name, deviceKey }) =>
      !known.includes(name) &&
      replaced.some(
        (old) =>
          readerNamesOf(transaction, old).includes(name) &&
          hasKey(memberDevicesOf(old, name), deviceKey),
      ),
  )
  if (late.length === 0) return
  const numbers = { first: 1, last: journalRowsMax }
  const written = await readJournal(
    transaction,
    key,
    deps.engine.deviceKey,
    numbers,
    journalRowsMax,
  )
  const group = transaction.find('groups', key)
  if (group === undefined || !written.some(({ target }) => target?.what === 'version')) return
  const note = { kind: 'history-note', note: 'messages-lost', text: '' } as const
  await encryptAndQueueContent(deps, transaction, group, note, {
    names: [...new Set(late.map(({ name }) => name))],
    isLasting: true,
  })
}
