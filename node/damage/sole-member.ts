/**
 * Keeps the only member of a federation from voting with fewer names than it has given away. A member among several
 * asks the others after a restart. The only member has nobody to ask, so it counts its votes and certificates in a
 * second file, `last-vote.json`. That reveals a lost write-ahead log or an older copy of the database, and tells a repair
 * whether it has found every certificate.
 */
import { closeSync, constants, fdatasyncSync, openSync, writeSync } from 'node:fs'
import { crc32 } from 'node:zlib'
import { openSqlite } from '../../client/platform/sqlite/sqlite.js'
import { bytesToHex, equalBytes } from '../../proto/basics/bytes.js'
import type { CertifiedManifest } from '../../proto/members/manifest.js'
import type { DataPaths } from '../keys/data-directory.js'
import { hasTable } from '../store/migrations.js'
import type { NameStore } from '../store/store.js'
import { readFields } from './records.js'

export interface LastVote {
  /** The id of the epoch's manifest in hex. The counts say nothing about any other epoch. */
  readonly manifest: string
  readonly batchNumber: number
  readonly certificates: number
}

/** The record is padded to this length, and overwritten in place. It fits one sector, which a disk writes whole. */
const recordBytes = 256

export function isSoleMember(chain: readonly CertifiedManifest[], nodeKey: Uint8Array): boolean {
  return chain.at(-1)?.manifest.members.every((one) => equalBytes(one.nodeKey, nodeKey)) ?? false
}

export function lastVoteInStore(store: NameStore): LastVote | undefined {
  const manifest = store.manifests().at(-1)?.manifest
  return (
    manifest && {
      manifest: bytesToHex(manifest.id),
      batchNumber: store.batchNumber(manifest.epoch, 0)?.number ?? 0,
      certificates: store.counts().certificates,
    }
  )
}

export function readLastVote(paths: DataPaths): LastVote | undefined {
  const { vote, checksum } = readFields(paths.lastVote)
  return vote !== undefined && crc32(JSON.stringify(vote)) === checksum
    ? (vote as LastVote)
    : undefined
}

/** Returns a function to call after each commit of certificates, before their owners get an answer. */
export function createLastVoteWriter(
  paths: DataPaths,
  store: NameStore,
  nodeKey: Uint8Array,
): () => void {
  let written = ''
  return () => {
    if (!isSoleMember(store.manifests(), nodeKey)) return
    const vote = lastVoteInStore(store)
    const text = JSON.stringify(vote)
    if (text === written) return
    const file = openSync(paths.lastVote, constants.O_WRONLY | constants.O_CREAT, 0o600)
    try {
      writeSync(file, JSON.stringify({ vote, checksum: crc32(text) }).padEnd(recordBytes))
      fdatasyncSync(file)
    } finally {
      closeSync(file)
    }
    written = text
  }
}

/**
 * Marks a database that may lack names, so that no repair gives its node a voting key. The mark is an empty table: it
 * travels with the names through backups, and ends with the new database of a recovery.
 */
export function markIncomplete(store: string): void {
  const database = openSqlite(store, { fileMustExist: true })
  try {
    database.exec('CREATE TABLE IF NOT EXISTS incomplete (unused INTEGER) STRICT')
  } finally {
    database.close()
  }
}

export function isMarkedIncomplete(store: string): boolean {
  const database = openSqlite(store, { readonly: true })
  try {
    return hasTable(database, 'incomplete')
  } finally {
    database.close()
  }
}
