/**
 * A home in a browser. It stores the same data as a home on disk, in IndexedDB, and only one page at a time can open
 * it.
 */

import { equalBytes } from '../../../proto/basics/bytes.js'
import {
  decodeCertifiedManifest,
  encodeCertifiedManifest,
} from '../../../proto/members/manifest.js'
import { decodePresence, encodePresence } from '../../../proto/members/presence.js'
import {
  type Certificate,
  decodeCertificate,
  encodeCertificate,
} from '../../../proto/names/certificate.js'
import {
  decodeSignedRegistration,
  encodeSignedRegistration,
} from '../../../proto/names/registration.js'
import type { CheckpointMemory, CheckpointRecord } from '../../core/names/checkpoint-memory.js'
import type { Memory, StoredNameOrder } from '../../core/ports.js'
import { portableCipher } from '../../store/portable-sealing.js'
import { createKeyStore, type SealedKeyEntry } from '../homes/key-store.js'
import type { HomeStorage } from '../homes/storage-location.js'
import {
  type CertificateRow,
  type KeyValueRow,
  type PageDatabase,
  runReadRequest,
  runWriteTransaction,
} from './database.js'
import {
  acquireHomeWebLock,
  type HomeDatabase,
  makeHomeDatabase,
  openHomeDatabase,
  type PageHomeOptions,
  readMetadataValue,
  settingPrefix,
} from './home-database.js'
import { lazyNymchatArchive } from './lazy-nymchat-archive.js'
import { accountIdOf, createPageMessageStore } from './message-store.js'

export { homeDatabaseName, type PageHomeOptions } from './home-database.js'

/**
 * Locks and opens a home, and creates it if it does not exist.
 * @throws HomeError `locked` (another page has it open), `passphrase`, `damaged`
 */
export async function openPageHome(options: PageHomeOptions): Promise<HomeStorage> {
  const release = await acquireHomeWebLock(options.name)
  let home: HomeDatabase | undefined
  try {
    home = await openHomeDatabase(options)
    return await createPageStorage(home, release)
  } catch (error) {
    home?.database.close()
    await release()
    throw error
  }
}

/**
 * Creates a home atomically, so that an interruption leaves no partial home behind.
 * @param fill Writes the content of the new home, which is closed afterwards.
 * @throws HomeError `exists`, `locked`, `passphrase`
 */
export async function createPageHomeAtomically<Made>(
  options: PageHomeOptions,
  fill: (storage: HomeStorage) => Promise<Made>,
): Promise<Made> {
  const release = await acquireHomeWebLock(options.name)
  try {
    return await makeHomeDatabase(options, async (home) => fill(await createPageStorage(home)))
  } finally {
    await release()
  }
}

/**
 * Builds the storage interface on an open database.
 * @param release Releases the home's lock when the storage is closed.
 */
export async function createPageStorage(
  { database, vault }: HomeDatabase,
  release: () => Promise<void> = async () => {},
): Promise<HomeStorage> {
  const keys = await runReadRequest<SealedKeyEntry[]>(database, 'keys', (store) => store.getAll())
  const facts = await runReadRequest<KeyValueRow[]>(database, 'facts', (store) => store.getAll())
  const settings = new Map(
    facts.flatMap(({ name, content }) => {
      return name.startsWith(settingPrefix) ? [[name.slice(settingPrefix.length), content]] : []
    }) as [string, string][],
  )
  return {
    cipher: portableCipher,
    keys: createKeyStore(vault, keys, (key) =>
      runWriteTransaction(database, 'keys', (store) => store.add(key)),
    ),
    memory: createDirectoryStore(database),
    nymchatArchive: lazyNymchatArchive(database, vault),
    async messages(name, deviceKey) {
      return createPageMessageStore(database, vault, accountIdOf(name, deviceKey))
    },
    setting: (key) => settings.get(key),
    async saveSettings(given) {
      // Write only the settings that differ. Usually none do, so a full disk does not prevent connecting.
      const changed = Object.fromEntries(
        Object.entries(given).filter(([key, value]) => settings.get(key) !== value),
      )
      if (Object.keys(changed).length === 0) return
      await runWriteTransaction(database, 'facts', (store) => {
        for (const [key, content] of Object.entries(changed)) {
          store.put({ name: settingPrefix + key, content })
        }
      })
      for (const [key, value] of Object.entries(changed)) settings.set(key, value)
    },
    storedBytes: async () => (await navigator.storage?.estimate())?.usage,
    close() {
      // IndexedDB finishes the running transactions before it closes the connection.
      database.close()
      return release()
    },
  }
}

interface StoredInvitation {
  readonly code: string
  readonly shown: readonly Uint8Array[]
}

function createDirectoryStore(database: PageDatabase): Memory & CheckpointMemory {
  const load = async <Content>(name: string) =>
    (await readMetadataValue(database, name)) as Content | undefined
  const save = (name: string, content: unknown) =>
    runWriteTransaction(database, 'facts', (store) => store.put({ name, content }))
  /** Stores `next` for a name, or deletes its row if that is undefined, in one transaction with the check. */
  const writeCertificateIf = (
    { registration: { name } }: Certificate,
    next: Certificate | undefined,
    isAllowed: (known: CertificateRow | undefined) => boolean,
  ) =>
    runWriteTransaction(database, 'certificates', (store) => {
      const known: IDBRequest<CertificateRow | undefined> = store.get(name)
      known.onsuccess = () => {
        if (!isAllowed(known.result)) return
        if (next === undefined) store.delete(name)
        else
          store.put({
            name,
            sequence: next.registration.sequence,
            content: encodeCertificate(next),
          })
      }
    })
  return {
    loadManifests: async () =>
      ((await load<Uint8Array[]>('manifests')) ?? []).map(decodeCertifiedManifest),
    saveManifests: (chain) => save('manifests', chain.map(encodeCertifiedManifest)),
    loadNodes: async () => ((await load<Uint8Array[]>('nodes')) ?? []).map(decodePresence),
    saveNodes: (nodes) => save('nodes', nodes.map(encodePresence)),
    async loadCertificate(name) {
      const row = await runReadRequest<CertificateRow | undefined>(
        database,
        'certificates',
        (store) => store.get(name),
      )
      return row && decodeCertificate(row.content)
    },
    saveCertificate: (certificate) =>
      writeCertificateIf(
        certificate,
        certificate,
        (known) => known === undefined || known.sequence < certificate.registration.sequence,
      ),
    replaceCertificate: (pinned, next) =>
      writeCertificateIf(
        pinned,
        next,
        (known) => known !== undefined && equalBytes(known.content, encodeCertificate(pinned)),
      ),
    loadNameOrders: async () => (await load<StoredNameOrder[]>('name orders')) ?? [],
    saveNameOrders: (orders) => save('name orders', orders),
    loadCheckpointRecord: () => load<CheckpointRecord>('checkpoints'),
    saveCheckpointRecord: (record) => save('checkpoints', record),
    async loadDraft(name) {
      const bytes = await load<Uint8Array>(`draft ${name}`)
      return bytes && decodeSignedRegistration(bytes)
    },
    saveDraft: (draft) => save(`draft ${draft.name}`, encodeSignedRegistration(draft)),
    dropDraft: (name) =>
      runWriteTransaction(database, 'facts', (store) => store.delete(`draft ${name}`)),
    async loadInvitation() {
      const invitation = await load<StoredInvitation>('invitation')
      return (
        invitation && {
          code: invitation.code,
          shown: invitation.shown.map(decodeSignedRegistration),
        }
      )
    },
    async saveInvitation(invitation) {
      if (invitation === undefined) {
        await runWriteTransaction(database, 'facts', (store) => store.delete('invitation'))
        return
      }
      const fact: StoredInvitation = {
        code: invitation.code,
        shown: invitation.shown.map(encodeSignedRegistration),
      }
      await save('invitation', fact)
    },
  }
}
