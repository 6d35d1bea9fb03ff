/** Migrates the records in which 0.3.0 kept the last title and join link that this device had sent. */
import { sentSettings } from '../store/group-records.js'
import type { Transaction } from '../store/transactions.js'
import { streamsRowOf, updateStreamsRow } from '../streams/streams.js'

/** Moves the records to `ownChanges`, so that a change from before the upgrade is still repeated for devices that lack it. */
export function migrateSentSettings(transaction: Transaction): void {
  for (const { group, id, atMs } of sentSettings.list(transaction)) {
    const epoch = sentSettings.find(transaction, group, id)?.epoch
    const conversation = transaction.find('groups', group)?.conversation
    sentSettings.remove(transaction, group, id)
    if (conversation === undefined || epoch === undefined) continue
    const setting = id === 'renamed' ? 'rename' : 'manage'
    const { ownChanges } = streamsRowOf(transaction, conversation)
    updateStreamsRow(transaction, conversation, {
      ownChanges: { [setting]: { atMs, epoch }, ...ownChanges },
    })
  }
}
