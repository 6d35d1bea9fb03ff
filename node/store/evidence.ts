/**
 * Stores evidence against members. One piece of each kind for a member and epoch is enough as proof. See
 * docs/protocol/deciding.md, "Evidence".
 */
import type Database from 'better-sqlite3'
import { asPlainUint8Array } from '../../proto/basics/bytes.js'
import { decodeEvidence, type Evidence, encodeEvidence } from '../../proto/decisions/evidence.js'

export interface EvidenceStore {
  add(evidence: Evidence): void
  /** Returns all evidence, sorted by epoch and member. */
  all(): Evidence[]
}

export function createEvidenceStore(database: Database.Database): EvidenceStore {
  const add = database.prepare<[number, number, string, Uint8Array]>(
    'INSERT INTO evidence (epoch, member, kind, bytes) VALUES (?, ?, ?, ?) ON CONFLICT DO NOTHING',
  )
  const all = database.prepare<[], { bytes: Buffer }>(
    'SELECT bytes FROM evidence ORDER BY epoch, member, kind',
  )
  return {
    add(evidence) {
      const { epoch, member } = accusedMemberAndEpoch(evidence)
      add.run(epoch, member, evidence.kind, encodeEvidence(evidence))
    },
    all: () => all.all().map(({ bytes }) => decodeEvidence(asPlainUint8Array(bytes))),
  }
}

/** Returns the member that a verified piece of evidence exposes, and the epoch. */
function accusedMemberAndEpoch(evidence: Evidence): {
  readonly epoch: number
  readonly member: number
} {
  switch (evidence.kind) {
    case 'votes':
      return { epoch: evidence.first.vote.epoch, member: evidence.first.proof.member }
    case 'hidden-lock':
      return evidence.closing
    default:
      return evidence.first
  }
}
