/** Checks a database without changing it. The node may be writing to it meanwhile. */
import type Database from 'better-sqlite3'
import { openSqlite } from '../../client/platform/sqlite/sqlite.js'
import { withSignatureCache } from '../../cluster/signature-cache.js'
import { asPlainUint8Array, equalBytes } from '../../proto/basics/bytes.js'
import type { ManifestChain } from '../../proto/members/manifest.js'
import { decodeCertificate, openCertificate } from '../../proto/names/certificate.js'
import type { DataPaths } from '../keys/data-directory.js'
import { nodeSignatures } from '../keys/signatures.js'
import { verifyStoredChain } from '../membership/federation.js'
import { StoreFault } from '../store/fault.js'
import { schemaVersion } from '../store/migrations.js'
import { openNameStore } from '../store/store.js'
import { isMarkedIncomplete, lastVoteInStore, readLastVote } from './sole-member.js'

/** How much to read: only the beginning, every page, or also every certificate with its signatures. */
export type CheckDepth = 'header' | 'pages' | 'content'

/** Work that yields wherever its caller may pause or cancel it. */
export type Steps<Result> = Generator<void, Result>

export interface CertificateRow {
  readonly rowid: number
  readonly name: string
  readonly sequence: number
  readonly slot: Uint8Array
  readonly id: Uint8Array
  readonly bytes: Uint8Array
  readonly stored_at_ms: number
}

/** Each step reads in a transaction of its own, because a long one would make the node's log grow. */
const certificatesPerStep = 200

/** @throws StoreFault or SqliteError if the database is damaged */
export function checkDatabase(path: string, depth: CheckDepth): void {
  const database = openSqlite(path, { readonly: true })
  try {
    checkPages(database, depth)
  } finally {
    database.close()
  }
}

function checkPages(database: Database.Database, depth: CheckDepth): void {
  database.prepare('SELECT count(*) FROM sqlite_schema').get()
  if (depth === 'header') return
  // Unlike quick_check, this compares indexes with their tables. A name that its index lacks would look free.
  const verdict = String(database.pragma('integrity_check(1)', { simple: true }))
  if (verdict !== 'ok') throw new StoreFault(verdict.split('\n').at(-1))
}

/** @throws An error for which `isDataError` is true if the names are damaged */
export function* checkNames(paths: DataPaths, depth: CheckDepth): Steps<void> {
  // A running node writes this record after the database, so it must be read first.
  const recorded = readLastVote(paths)
  const database = openSqlite(paths.store, { readonly: true })
  try {
    checkPages(database, depth)
    const version = Number(database.pragma('user_version', { simple: true }))
    if (version > schemaVersion) return
    // Later rows may need a manifest that arrives after the chain is read.
    const lastRow = lastCertificateRowOf(database)
    const store = openNameStore(paths.store, { readonly: true })
    try {
      const chain = verifyStoredChain(store.manifests(), nodeSignatures)
      const stored =
        recorded && !isMarkedIncomplete(paths.store) ? lastVoteInStore(store) : undefined
      if (
        recorded &&
        stored?.manifest === recorded.manifest &&
        stored.batchNumber < recorded.batchNumber
      ) {
        throw new StoreFault(
          'it lacks the newest votes: it is an older copy, or names.sqlite-wal was lost or damaged',
        )
      }
      if (depth !== 'content') return
      if (version === schemaVersion) {
        store.evidence()
        store.vouchers()
        store.undecidedSlots()
        store.epochCloses(chain.length - 2)
      }
      yield* checkCertificates(database, chain, lastRow)
    } finally {
      store.close()
    }
  } finally {
    database.close()
  }
}

export function lastCertificateRowOf(database: Database.Database): number {
  return Number(database.prepare('SELECT max(rowid) FROM certificates').pluck().get())
}

/** SQLite has no checksums, so only the signatures reveal a changed bit inside a row. */
function* checkCertificates(
  database: Database.Database,
  chain: ManifestChain,
  lastRow: number,
): Steps<void> {
  const signatures = withSignatureCache(nodeSignatures)
  const select = database.prepare<[number, number], CertificateRow>(
    `SELECT rowid, * FROM certificates WHERE rowid > ? AND rowid <= ? ORDER BY rowid LIMIT ${certificatesPerStep}`,
  )
  for (let after = 0; after < lastRow;) {
    if (after > 0) yield
    const rows = select.all(after, lastRow)
    for (const row of rows) {
      const certificate = decodeCertificate(asPlainUint8Array(row.bytes))
      const { name, sequence, slot, id } = openCertificate(
        certificate,
        chain,
        signatures,
      ).registration
      if (
        name !== row.name ||
        sequence !== row.sequence ||
        !equalBytes(slot, row.slot) ||
        !equalBytes(id, row.id)
      ) {
        throw new StoreFault('a certificate differs from its entry in the index')
      }
    }
    after = rows.at(-1)?.rowid ?? lastRow
  }
}
