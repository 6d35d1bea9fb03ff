/** Periodic maintenance of the mailboxes, in steps of a few milliseconds. */

import type { CommitSlots } from './commit-slots.js'
import type { MailboxDatabase } from './database.js'
import type { DeviceQueues } from './device-queues.js'
import { type FinishedMessages, type MessageRow, messageColumns } from './finished-messages.js'
import type { KeyPackages } from './key-packages.js'
import { monthMs } from './message-traces.js'
import { sweepDroppedMax, sweepExpiredMax, sweepNamesMax, sweepPackagesMax } from './settings.js'

export interface SweeperDeps {
  readonly database: MailboxDatabase
  readonly finished: FinishedMessages
  readonly places: Pick<CommitSlots, 'forgetDue'>
  readonly queues: Pick<DeviceQueues, 'empty'>
  readonly packages: Pick<KeyPackages, 'removeExpired'>
  readonly devicesOf: (name: string) => readonly Uint8Array[] | undefined
  readonly dropUnlistedDevices: (name: string, devices: readonly Uint8Array[]) => void
}

export interface Sweeper {
  /** Does one step of maintenance, and returns whether there is more to do. */
  step(nowMs: number, dateMs: number): Promise<boolean>
}

export function createSweeper(deps: SweeperDeps): Sweeper {
  const { database, finished, places, queues, packages, devicesOf, dropUnlistedDevices } = deps
  const { sql } = database
  const due = sql.prepare<[number, number], MessageRow>(
    `SELECT ${messageColumns} FROM messages WHERE expires_at_ms <= ?
     ORDER BY expires_at_ms LIMIT ?`,
  )
  const isDue = sql.prepare<[number, number, number, number], { due: number }>(
    `SELECT EXISTS (SELECT 1 FROM messages WHERE expires_at_ms <= ?)
       OR EXISTS (SELECT 1 FROM at_rest WHERE forget_at_ms <= ?)
       OR EXISTS (SELECT 1 FROM places WHERE month <= ?)
       OR EXISTS (SELECT 1 FROM queues WHERE device IS NULL)
       OR EXISTS (SELECT 1 FROM key_packages
                  WHERE expires_at_ms IS NOT NULL AND expires_at_ms <= ?) AS due`,
  )
  const namesAfter = sql.prepare<[string, string, string, string, number], { name: string }>(
    `SELECT name FROM queues WHERE name > ? UNION SELECT name FROM key_packages WHERE name > ?
     UNION SELECT name FROM contact_words WHERE name > ?
     UNION SELECT name FROM record_sets WHERE name > ? ORDER BY name LIMIT ?`,
  )
  /**
   * The last name that was checked against its registration since the node started. Undefined once all were checked.
   */
  let reconciledUpTo: string | undefined = ''

  function deleteExpiredBatch(nowMs: number, dateMs: number): boolean {
    const expired = due.all(nowMs, sweepExpiredMax)
    for (const row of expired) finished.expire(row)
    const forgotten = Math.max(
      finished.forgetDue(nowMs, sweepExpiredMax),
      places.forgetDue(nowMs, sweepExpiredMax),
    )
    const emptied = queues.empty(sweepDroppedMax)
    const old = packages.removeExpired(dateMs, sweepPackagesMax)
    const isMore = expired.length === sweepExpiredMax || forgotten === sweepExpiredMax
    return isMore || emptied >= sweepDroppedMax || old === sweepPackagesMax
  }

  /**
   * Drops the data of unlisted devices for a batch of names. This covers registrations that were certified while the
   * node was down, or just before a crash. Returns the last name of the batch, or undefined at the end.
   */
  function dropUnlistedDevicesBatch(after: string): string | undefined {
    const names = namesAfter.all(after, after, after, after, sweepNamesMax).map(({ name }) => name)
    for (const name of names) {
      const devices = devicesOf(name)
      if (devices !== undefined) dropUnlistedDevices(name, devices)
    }
    return names.length < sweepNamesMax ? undefined : names.at(-1)
  }

  return {
    async step(nowMs, dateMs) {
      const after = reconciledUpTo
      if (after !== undefined) {
        reconciledUpTo = await database.write(() => dropUnlistedDevicesBatch(after))
        return true
      }
      const month = Math.floor(nowMs / monthMs)
      const found = isDue.get(nowMs, nowMs, month, dateMs)?.due === 1
      if (found && (await database.write(() => deleteExpiredBatch(nowMs, dateMs)))) return true
      return database.reclaimSpaceOneStep()
    },
  }
}
