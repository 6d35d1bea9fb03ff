/** Pins the stored keys of a group's records, which released versions have written. */
import t from 'tap'
import * as records from '../../client/messaging/store/group-records.js'
import { createInMemoryMessageStore } from '../../client/messaging/store/store-in-memory.js'
import { TransactionRunner } from '../../client/messaging/store/transactions.js'

t.test('finds each kind of record under its released key', async (t) => {
  const kinds = [
    [records.handledRejoins, 'ab/02cd', '02cd'],
    [records.removedDevices, 'ab/removed/02cd', '02cd'],
    [records.resentUpdates, 'ab/caught-up/02cd', '02cd'],
    [records.keptUpdates, 'ab/update/0', 0],
    [records.adminsSince, 'ab/admins-since'],
    [records.falseAlarms, 'ab/false-alarm'],
    [records.refusedWelcomes, 'ab/refused-welcome'],
    [records.unansweredAbsences, 'ab/unconfirmed-absence'],
    [records.sentLeaveNotes, 'ab/left'],
  ] as const
  const store = createInMemoryMessageStore()
  await store.commit(
    kinds.map(([, key], atMs) => ({ table: 'returns', put: { key, shelf: 'ab', atMs } })),
  )
  const reading = await TransactionRunner.open(
    store,
    () => {},
    () => {},
  )
  t.strictSame(
    kinds.map(([kind, , id]) => kind.find(reading, 'ab', id)?.atMs),
    [...kinds.keys()],
  )
  t.strictSame(records.removedDevices.list(reading), [{ group: 'ab', id: '02cd', atMs: 1 }])
})
