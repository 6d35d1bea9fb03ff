/** Where a Rookery keeps what it must know again: a home on disk or in a browser, or one that is forgotten at the end. */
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

/** What is used of a `Home`. */
export interface Place extends PortableHome {
  /** Others may open it when this returns, or resolves. */
  close(): void | Promise<void>
}

/** @param cipher for backups of it */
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

/** What never leaves the memory of the process is not sealed. */
const openVault: Vault = {
  seal: (content) => content,
  unseal: (content) => content,
  blind: (text) => new TextEncoder().encode(text),
}
