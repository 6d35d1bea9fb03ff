/**
 * The storage in which a Rookery keeps its keys, settings and messages: a home on disk, a home in a browser, or memory.
 */
import { bytesToHex } from '../../../proto/basics/bytes.js'
import { createInMemoryStore } from '../../core/store-in-memory.js'
import type { MessageStore } from '../../messaging/store/message-store.js'
import { createInMemoryMessageStore } from '../../messaging/store/store-in-memory.js'
import type { NymchatBackup } from '../../store/backup-content.js'
import type { Cipher } from '../../store/cipher.js'
import type { NymchatText } from '../../store/nymchat-store.js'
import type { NymchatArchive, PortableHome } from '../../store/portable-home.js'
import { portableCipher } from '../../store/portable-sealing.js'
import type { Vault } from '../../store/vault.js'
import { createKeyStore } from './key-store.js'

/** The part of a `Home` that a Rookery uses. Properties that hold one are named `place`. */
export interface HomeStorage extends PortableHome {
  /** Closes the storage. Another process or page can open it once this has returned or resolved. */
  close(): void | Promise<void>
}

/**
 * Creates a storage that keeps everything in memory, and loses it when the program ends.
 * @param cipher Encrypts backups of the storage.
 */
export function createInMemoryStorage(cipher: Cipher = portableCipher): HomeStorage {
  const messageStores = new Map<string, MessageStore>()
  const settings = new Map<string, string>()
  return {
    cipher,
    keys: createKeyStore(plaintextVault, [], async () => {}),
    memory: createInMemoryStore(),
    nymchatArchive: createInMemoryNymchatArchive(),
    async messages(name, deviceKey) {
      const account = `${name} ${bytesToHex(deviceKey)}`
      const memory = messageStores.get(account) ?? createInMemoryMessageStore()
      messageStores.set(account, memory)
      return memory
    },
    setting: (key) => settings.get(key),
    saveSettings(changed) {
      for (const [key, value] of Object.entries(changed)) settings.set(key, value)
    },
    close: () => settings.clear(),
  }
}

function createInMemoryNymchatArchive(): NymchatArchive {
  const accounts: NymchatBackup[] = []
  const texts = new Map<string, NymchatText[]>()
  return {
    accounts: async () => accounts,
    async *texts({ server, name }) {
      yield* texts.get(`${name} ${server}`) ?? []
    },
    async putAccount(account) {
      accounts.push(account)
    },
    async addTexts({ server, name }, added) {
      const key = `${name} ${server}`
      texts.set(key, [...(texts.get(key) ?? []), ...added])
    },
  }
}

/** A vault that does not encrypt, for data that never leaves the memory of the process. */
const plaintextVault: Vault = {
  seal: (content) => content,
  unseal: (content) => content,
  blind: (text) => new TextEncoder().encode(text),
}
