/**
 * Copies a home in this browser and encrypts the copy with a new passphrase. The old passphrase opens nothing in the
 * copy.
 */
import { nymClientDatabaseName } from '../../mixnet/browser-messages.js'
import { createDatabaseWithContent, readDatabase } from '../../mixnet/indexed-db-content.js'
import { HomeError } from '../../store/errors.js'
import type { HomeStorage } from '../homes/storage-location.js'
import {
  type CertificateRow,
  type KeyValueRow,
  type MessageRow,
  type PageDatabase,
  runReadRequest,
  runWriteTransaction,
} from './database.js'
import { createPageStorage } from './home.js'
import {
  acquireHomeWebLock,
  databaseOwnRowKeys,
  type HomeDatabase,
  makeHomeDatabase,
  openHomeDatabase,
  type PageHomeOptions,
} from './home-database.js'
import { accountIdOf, createMessageReencryptor, type RowCopier } from './message-store.js'
import { createNymchatReencryptor } from './nymchat-archive.js'
import { nymClientIdOf } from './transports.js'

/** The number of rows that are written in one transaction. */
const pageRows = 200

export interface CopyHomeOptions {
  readonly from: PageHomeOptions
  /** The new home, which must not exist yet. */
  readonly to: PageHomeOptions
  /** Called with the fraction of the messages that have been copied, from 0 to 1. */
  readonly onProgress?: ((share: number) => void) | undefined
  /**
   * Called with both homes while no other page can open either. It decides which of them is used from then on.
   * @param names The names whose certificates the home has stored.
   */
  readonly adopt: (
    former: HomeStorage,
    copy: HomeStorage,
    names: readonly string[],
  ) => Promise<void>
}

/**
 * Copies a whole home, opens the copy and passes both to `adopt`. The original is kept.
 * @throws HomeError `locked` (another page has one of them open), `passphrase`, `damaged`, `exists`; the browser's
 *   error if its storage is full
 */
export async function copyPageHome({
  from,
  to,
  onProgress = () => {},
  adopt,
}: CopyHomeOptions): Promise<void> {
  const releases = [await acquireHomeWebLock(from.name)]
  try {
    releases.push(await acquireHomeWebLock(to.name))
    const former = await openHomeDatabase(from)
    try {
      await makeHomeDatabase(to, (copy) => copyAndReencryptRows(former, copy, onProgress))
      await copyMixnetIdentity(from, to)
      const copy = await openHomeDatabase(to)
      try {
        const names = await runReadRequest(former.database, 'certificates', (store) =>
          store.getAllKeys(),
        )
        await adopt(
          await createPageStorage(former),
          await openVerifiedCopy(former, copy),
          names as string[],
        )
      } finally {
        copy.database.close()
      }
    } finally {
      former.database.close()
    }
  } finally {
    for (const release of releases) await release()
  }
}

/**
 * Opens the copy as a storage, after checking that it has all rows and keys of the original.
 * @throws HomeError `damaged` if anything is missing
 */
async function openVerifiedCopy(former: HomeDatabase, copy: HomeDatabase): Promise<HomeStorage> {
  const storage = await createPageStorage(copy)
  const countIn = ({ database }: HomeDatabase) =>
    runReadRequest(database, 'messages', (store) => store.count())
  if ((await countIn(former)) !== (await countIn(copy))) throw incompleteCopyError()
  const formerKeys = await (await createPageStorage(former)).keys.list()
  for (const { publicKey } of formerKeys) {
    if ((await storage.keys.privateKey(publicKey)) === undefined) throw incompleteCopyError()
  }
  return storage
}

async function copyAndReencryptRows(
  former: HomeDatabase,
  copy: HomeDatabase,
  onProgress: (share: number) => void,
): Promise<void> {
  const facts = await runReadRequest<KeyValueRow[]>(former.database, 'facts', (store) =>
    store.getAll(),
  )
  const copiedFacts = facts.filter(({ name }) => !databaseOwnRowKeys.includes(name))
  await runWriteTransaction(copy.database, 'facts', (store) => {
    for (const fact of copiedFacts) store.put(fact)
  })
  for await (const rows of readCertificatesInBatches(former.database)) {
    await runWriteTransaction(copy.database, 'certificates', (store) => {
      for (const row of rows) store.put(row)
    })
  }
  const { keys } = await createPageStorage(former)
  const { keys: copiedKeys } = await createPageStorage(copy)
  const all = await keys.list()
  for (const { name, purpose, publicKey } of all) {
    const key = await keys.privateKey(publicKey)
    if (key !== undefined) await copiedKeys.keep({ name, purpose }, key)
  }
  const accounts = all.map(({ name, publicKey }) => accountIdOf(name, publicKey))
  const copiers = [
    createMessageReencryptor(former.vault, copy.vault, accounts),
    await createNymchatReencryptor(former.database, former.vault, copy.vault),
  ]
  const count = await runReadRequest(former.database, 'messages', (store) => store.count())
  let copied = 0
  for await (const rows of readMessageRowsInBatches(former.database)) {
    const sealed = rows.map((row) => reencryptRow(row, copiers))
    await runWriteTransaction(copy.database, 'messages', (store) => {
      for (const row of sealed) store.put(row)
    })
    copied += rows.length
    onProgress(copied / count)
  }
}

function reencryptRow(row: MessageRow, copiers: readonly RowCopier[]): MessageRow {
  for (const copier of copiers) {
    const copy = copier(row)
    if (copy !== undefined) return copy
  }
  throw incompleteCopyError()
}

function incompleteCopyError(): HomeError {
  return new HomeError('damaged', 'Something in this home cannot be copied. It stays as it is.')
}

function readMessageRowsInBatches(database: PageDatabase): AsyncGenerator<readonly MessageRow[]> {
  return readStoreInBatches<MessageRow>(database, 'messages', ({ space, key }) => [space, key])
}

function readCertificatesInBatches(
  database: PageDatabase,
): AsyncGenerator<readonly CertificateRow[]> {
  return readStoreInBatches<CertificateRow>(database, 'certificates', ({ name }) => name)
}

async function* readStoreInBatches<Row>(
  database: PageDatabase,
  store: 'messages' | 'certificates',
  keyOf: (row: Row) => IDBValidKey,
): AsyncGenerator<readonly Row[]> {
  let rest: IDBKeyRange | undefined
  for (;;) {
    const rows = await runReadRequest<Row[]>(database, store, (rows) => rows.getAll(rest, pageRows))
    const last = rows.at(-1)
    if (last === undefined) return
    yield rows
    rest = IDBKeyRange.lowerBound(keyOf(last), true)
  }
}

/** Copies the Nym client's identity, so that the new home keeps the mixnet address. */
async function copyMixnetIdentity(from: PageHomeOptions, to: PageHomeOptions): Promise<void> {
  const { factory = indexedDB } = from
  const identity = await readDatabase(factory, nymClientDatabaseName(nymClientIdOf(from.name)))
  if (identity === undefined) return
  await createDatabaseWithContent(factory, {
    ...identity,
    name: nymClientDatabaseName(nymClientIdOf(to.name)),
  })
}
