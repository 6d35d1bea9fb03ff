/**
 * Copies a home in this browser and encrypts the copy with a new passphrase. The old passphrase opens nothing in the
 * copy.
 */

import { nymClientDatabaseName } from '../../mixnet/browser-messages.js'
import { createDatabaseWithContent, readDatabase } from '../../mixnet/indexed-db-content.js'
import { HomeError } from '../../store/errors.js'
import type { Vault } from '../../store/vault.js'
import type { HomeStorage } from '../homes/storage-location.js'
import type { BrowserHomeOptions } from './browser-home.js'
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

/** The options of `copyHomeUnderNewKey`. */
export interface CopyHomeOptions {
  /** The original, which must be closed. */
  readonly from: BrowserHomeOptions
  /** The copy, which must not exist yet. */
  readonly to: BrowserHomeOptions
  /** Reports the share of the messages that have been copied, from 0 to 1. */
  readonly onProgress?: ((share: number) => void) | undefined
  /** Runs when the copy is complete and no other tab can open either home. Switch to the copy here. */
  readonly onCopied: (copied: CopiedHome) => Promise<void>
}

/** The vaults and conversation keys with which a client re-encrypts its own data for the copy of a home. */
export interface CopiedHome {
  readonly fromVault: Vault
  readonly toVault: Vault
  /** The keys of all conversations, and `@name` for every name that the home has looked up. A key may occur twice. */
  readonly conversations: readonly string[]
}

/** Implements the function of this name in `lazy-copy-home.ts`, and throws the same errors. */
export async function copyHomeUnderNewKey(options: CopyHomeOptions): Promise<void> {
  const { onProgress = () => {}, onCopied } = options
  const from = { name: options.from.home, passphrase: options.from.passphrase }
  const to = {
    name: options.to.home,
    passphrase: options.to.passphrase,
    scryptCost: options.to.scryptCost,
  }
  const releases = [await acquireHomeWebLock(from.name)]
  try {
    releases.push(await acquireHomeWebLock(to.name))
    const former = await openHomeDatabase(from)
    try {
      await makeHomeDatabase(to, (copy) => copyAndReencryptRows(former, copy, onProgress))
      await copyMixnetIdentity(from, to)
      const copy = await openHomeDatabase(to)
      try {
        const original = await createPageStorage(former)
        const verified = await openVerifiedCopy(former, copy)
        await onCopied({
          fromVault: await original.keys.vault(),
          toVault: await verified.keys.vault(),
          conversations: await listConversationKeys(former.database, original),
        })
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

/** Returns the `conversations` of a `CopiedHome`. */
async function listConversationKeys(
  database: PageDatabase,
  storage: HomeStorage,
): Promise<readonly string[]> {
  const names = await runReadRequest(database, 'certificates', (store) => store.getAllKeys())
  const keys = (names as string[]).map((name) => `@${name}`)
  for (const { name, publicKey } of await storage.keys.list()) {
    const rows = await (await storage.messages(name, publicKey)).all('conversations')
    keys.push(...rows.map(({ key }) => key))
  }
  return keys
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
  const identity = await readDatabase(indexedDB, nymClientDatabaseName(nymClientIdOf(from.name)))
  if (identity === undefined) return
  await createDatabaseWithContent(indexedDB, {
    ...identity,
    name: nymClientDatabaseName(nymClientIdOf(to.name)),
  })
}
