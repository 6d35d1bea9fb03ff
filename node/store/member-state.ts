/**
 * The state that a member stores besides certificates and manifests, so that it never contradicts itself: batch
 * numbers, undecided slots, epoch closes, the epoch in which it has settled, the checkpoint that seals earlier epochs,
 * and evidence.
 */

import type Database from 'better-sqlite3'
import type { BatchNumber } from '../../cluster/ports.js'
import { asPlainUint8Array } from '../../proto/basics/bytes.js'
import {
  type Checkpoint,
  decodeCheckpoint,
  encodeCheckpoint,
} from '../../proto/checkpoints/checkpoint.js'
import { EpochCloseStore } from './epoch-closes.js'
import { createEvidenceStore, type EvidenceStore } from './evidence.js'
import { hasTable } from './migrations.js'
import { decodeProvenVote, encodeProvenVote } from './records.js'
import { createUndecidedSlots, type OwnMembership, type UndecidedSlots } from './undecided-slots.js'
import { createVoucherStore, type VoucherStore } from './vouchers.js'

export interface MemberState {
  readonly slots: UndecidedSlots
  readonly closings: EpochCloseStore
  readonly evidence: EvidenceStore
  readonly vouchers: VoucherStore
  batchNumber(epoch: number, member: number): BatchNumber | undefined
  /** Stores a batch number if it is higher than the known one. */
  raiseBatchNumber(number: BatchNumber): void
  settled(): number
  settle(epoch: number): void
  seal(): Checkpoint | undefined
  setSeal(checkpoint: Checkpoint): void
}

/** This table is created on first use and not by a migration, so that older versions can still open the store. */
const sealTable = `CREATE TABLE IF NOT EXISTS seal (
  only INTEGER PRIMARY KEY CHECK (only = 0),
  checkpoint BLOB NOT NULL
) STRICT`

/**
 * Prepares the stores of a member's state.
 * @param membershipIn Returns this node's membership of an epoch. It throws a StoreFault if that epoch's manifest is
 *   not stored.
 */
export function createMemberState(
  database: Database.Database,
  membershipIn: (epoch: number) => OwnMembership,
): MemberState {
  const batchNumber = database.prepare<[number, number], { number: number; vote: Buffer | null }>(
    'SELECT number, vote FROM batch_numbers WHERE epoch = ? AND member = ?',
  )
  const raise = database.prepare<[number, number, number, Uint8Array | null]>(
    `INSERT INTO batch_numbers (epoch, member, number, vote) VALUES (?, ?, ?, ?)
     ON CONFLICT DO UPDATE SET number = excluded.number, vote = excluded.vote
     WHERE excluded.number > number`,
  )
  const settled = database.prepare<[], { epoch: number }>('SELECT epoch FROM settled')
  const settle = database.prepare<[number]>(
    `INSERT INTO settled (only, epoch) VALUES (0, ?)
     ON CONFLICT DO UPDATE SET epoch = max(epoch, excluded.epoch)`,
  )
  return {
    slots: createUndecidedSlots(database, membershipIn),
    closings: new EpochCloseStore(database, settled.get()?.epoch ?? 0),
    evidence: createEvidenceStore(database),
    vouchers: createVoucherStore(database),
    batchNumber(epoch, member) {
      const row = batchNumber.get(epoch, member)
      if (row === undefined) return undefined
      const vote = row.vote === null ? undefined : decodeProvenVote(row.vote)
      return { epoch, member, number: row.number, vote }
    },
    raiseBatchNumber({ epoch, member, number, vote }) {
      raise.run(epoch, member, number, vote === undefined ? null : encodeProvenVote(vote))
    },
    settled: () => settled.get()?.epoch ?? 0,
    settle: (epoch) => settle.run(epoch),
    seal() {
      if (!hasTable(database, 'seal')) return undefined
      const bytes = database.prepare<[], Buffer>('SELECT checkpoint FROM seal').pluck().get()
      return bytes && decodeCheckpoint(asPlainUint8Array(bytes))
    },
    setSeal(checkpoint) {
      database.exec(sealTable)
      database
        .prepare('INSERT OR REPLACE INTO seal VALUES (0, ?)')
        .run(encodeCheckpoint(checkpoint))
    },
  }
}
