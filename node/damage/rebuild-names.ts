/**
 * Rebuilds the names of a federation's only member from the readable rows of its database and from a backup. The member
 * may go on voting only if the result has as many certificates as it has ever stored.
 */
import { statSync } from 'node:fs'
import type Database from 'better-sqlite3'
import { openSqlite } from '../../client/platform/sqlite/sqlite.js'
import type { WrittenCertificate } from '../../cluster/ports.js'
import { withSignatureCache } from '../../cluster/signature-cache.js'
import { asPlainUint8Array, bytesToHex } from '../../proto/basics/bytes.js'
import { countWithNoun } from '../../proto/basics/count-with-noun.js'
import {
  firstValidEpochOf,
  type ManifestChain,
  newestManifestOf,
} from '../../proto/members/manifest.js'
import { decodeCertificate, openCertificate } from '../../proto/names/certificate.js'
import type { DataPaths } from '../keys/data-directory.js'
import { nodeSignatures } from '../keys/signatures.js'
import { createStoreAtomically } from '../membership/new-data-directory.js'
import { type NameStore, openNameStore } from '../store/store.js'
import { type CertificateRow, lastCertificateRowOf } from './check-database.js'
import {
  hasContent,
  noWrites,
  readEvidenceAndVouchers,
  tryReadStore,
  unlessDamaged,
} from './old-store.js'
import { isMarkedIncomplete, type LastVote, lastVoteInStore, readLastVote } from './sole-member.js'

const transactionCertificatesMax = 5_000

/**
 * Builds the new database in `target`.
 * @returns The reason why the result may lack names, or undefined if it is complete.
 */
export function rebuildNames(
  { paths, backup, target }: Readonly<Record<'paths' | 'backup' | 'target', DataPaths>>,
  chain: ManifestChain,
): string | undefined {
  const { epoch, id } = newestManifestOf(chain).manifest
  const sources = [paths.store, backup.store].filter(hasContent)
  const last = lastKnownVote(paths, bytesToHex(id))
  createStoreAtomically(target, chain, readEvidenceAndVouchers(paths.store))
  const isSettled =
    sources.some((source) => copyEpochCloses(source, target.store, epoch)) ||
    epoch === firstValidEpochOf(chain)
  const store = openNameStore(target.store)
  try {
    for (const source of sources) copyCertificates(source, store, chain, last?.certificates ?? 0)
    if (
      last === undefined ||
      sources.some((source) => unlessDamaged(() => isMarkedIncomplete(source)))
    ) {
      return 'It is unknown how many registrations this node has certified.'
    }
    const batchNumbers = [{ epoch, member: 0, number: last.batchNumber, vote: undefined }]
    store.commit({ ...noWrites, batchNumbers }, () => undefined)
    const missing = last.certificates - store.counts().certificates
    if (missing > 0)
      return `${countWithNoun(missing, 'registration is', 'registrations are')} neither readable nor in the backup.`
    return isSettled
      ? undefined
      : `The change to epoch ${epoch} is neither readable nor in the backup.`
  } finally {
    store.close()
  }
}

/** The database is ahead of the record after an import, or if an older version has run since. */
function lastKnownVote(paths: DataPaths, manifest: string): LastVote | undefined {
  const known = [readLastVote(paths), tryReadStore(paths.store, lastVoteInStore)].flatMap((one) =>
    one?.manifest === manifest ? one : [],
  )
  if (known.length === 0) return undefined
  return {
    manifest,
    batchNumber: Math.max(...known.map((one) => one.batchNumber)),
    certificates: Math.max(...known.map((one) => one.certificates)),
  }
}

function withReadableDatabase<Result>(
  path: string,
  use: (database: Database.Database) => Result,
): Result | undefined {
  const database = unlessDamaged(() => openSqlite(path, { readonly: true }))
  try {
    return database && use(database)
  } finally {
    database?.close()
  }
}

/** Copies the epoch closes by which the source has settled in this epoch, and returns whether it has them. */
function copyEpochCloses(source: string, target: string, epoch: number): boolean {
  const isSettled = (store: NameStore) =>
    store.epochCloses(epoch - 1) && store.settledEpoch() === epoch
  if (!tryReadStore(source, isSettled)) return false
  const to = openSqlite(target)
  const copy = to.transaction((from: Database.Database) => {
    for (const table of ['settled', 'closings', 'closing_parts']) {
      for (const row of from.prepare<[], unknown[]>(`SELECT * FROM ${table}`).raw().iterate()) {
        to.prepare(`INSERT INTO ${table} VALUES (${row.map(() => '?').join()})`).run(row)
      }
    }
    return true
  })
  try {
    return withReadableDatabase(source, (from) => unlessDamaged(() => copy(from))) ?? false
  } finally {
    to.close()
  }
}

/** Reads each row by its number, because a scan would end at the first damaged page. */
function copyCertificates(
  source: string,
  store: NameStore,
  chain: ManifestChain,
  expected: number,
): void {
  const signatures = withSignatureCache(nodeSignatures)
  // No row is this short, so the file's size limits a row number that is itself damaged.
  const rowsMax = Math.max(expected, statSync(source).size / 100)
  withReadableDatabase(source, (database) => {
    const select = unlessDamaged(() =>
      database.prepare<[number], CertificateRow>('SELECT * FROM certificates WHERE rowid = ?'),
    )
    const lastRow = Math.min(
      rowsMax,
      Math.max(expected, unlessDamaged(() => lastCertificateRowOf(database)) ?? rowsMax),
    )
    const found: WrittenCertificate[] = []
    const flush = () =>
      store.commit({ ...noWrites, certificates: found.splice(0) }, () => undefined)
    for (let number = 1; number <= lastRow; number++) {
      unlessDamaged(() => {
        const row = select?.get(number)
        if (!(row?.bytes instanceof Uint8Array) || !Number.isSafeInteger(row.stored_at_ms)) return
        const certificate = decodeCertificate(asPlainUint8Array(row.bytes))
        if (store.certifiedIdOfSlot(certificate.registration.slot) !== undefined) return
        found.push({
          certificate: openCertificate(certificate, chain, signatures),
          storedAtMs: row.stored_at_ms,
        })
      })
      if (found.length === transactionCertificatesMax) flush()
    }
    flush()
  })
}
