/**
 * The storage in which a Rookery keeps its keys, settings and messages: a home on disk, a home in a browser, or memory.
 */
import { bytesToHex } from '../../../proto/basics/bytes.js'
import { forgetfulMemory } from '../../core/store-in-memory.js'
import type { MessageMemory } from '../../messaging/store/message-store.js'
import { forgetfulMessageMemory } from '../../messaging/store/store-in-memory.js'
import type { NymchatBackup } from '../../store/backup-content.js'
import type { Cipher } from '../../store/cipher.js'
import type { NymchatText } from '../../store/nymchat-memory.js'
import type { NymchatArchive, PortableHome } from '../../store/portable-home.js'
import { portableCipher } from '../../store/portable-sealing.js'
import type { Vault } from '../../store/vault.js'
import { keptKeys } from './kept-keys.js'

/** The part of a `Home` that a Rookery uses. Properties that hold one are named `place`. */
export interface Place extends PortableHome {
  /** Closes the storage. Another process or page can open it once this has returned or resolved. */
  close(): void | Promise<void>
}

/**
 * Creates a storage that keeps everything in memory, and loses it when the program ends.
 * @param cipher Encrypts backups of the storage.
 */
export function forgetfulPlace(cipher: Cipher = portableCipher): Place {
  const memories = new Map<string, MessageMemory>()
  const settings = new Map<string, string>()
  return {
    cipher,
    keys: keptKeys(openVault, [], async () => {}),
    memory: forgetfulMemory(),
    nymchatArchive: forgetfulArchive(),
    async messages(name, deviceKey) {
      const account = `${name} ${bytesToHex(deviceKey)}`
      const memory = memories.get(account) ?? forgetfulMessageMemory()
      memories.set(account, memory)
      return memory
    },
    setting: (key) => settings.get(key),
    saveSettings(changed) {
      for (const [key, value] of Object.entries(changed)) settings.set(key, value)
    },
    close: () => settings.clear(),
  }
}

function forgetfulArchive(): NymchatArchive {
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
const openVault: Vault = {
  seal: (content) => content,
  unseal: (content) => content,
  blind: (text) => new TextEncoder().encode(text),
}
