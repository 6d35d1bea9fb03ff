/** A home, wherever it is: on disk, in a browser or in memory. Backups are made of each, and into each. */
import type { KeyLabel, Keys, Memory } from '../core/ports.js'
import type { MessageMemory } from '../messaging/store/message-store.js'
import type { NymchatBackup } from './backup-content.js'
import type { Cipher } from './cipher.js'
import type { NymchatText } from './nymchat-memory.js'
import type { Vault } from './vault.js'

export interface HomeKeys extends Keys {
  /** For backups only. Undefined: it is not here. @throws HomeError `passphrase`, `damaged` */
  privateKey(publicKey: Uint8Array): Promise<Uint8Array | undefined>
  /** Keeps a key that was made elsewhere; once more changes nothing. @throws HomeError `passphrase` */
  keep(label: KeyLabel, privateKey: Uint8Array): Promise<void>
  /** For other secrets of the home. @throws HomeError `passphrase` */
  vault(): Promise<Vault>
}

export interface PortableHome {
  readonly keys: HomeKeys
  readonly memory: Memory
  readonly nymchatArchive: NymchatArchive
  /** Seals backups where this home is. */
  readonly cipher: Cipher
  /**
   * What a messenger of this name and device remembers.
   * @throws HomeError `passphrase`
   */
  messages(name: string, deviceKey: Uint8Array): Promise<MessageMemory>
  setting(key: string): string | undefined
  /** All or none are saved; durable when it returns, or resolves. */
  saveSettings(settings: Readonly<Record<string, string>>): void | Promise<void>
  /** What it takes on the disk, as far as that can be known. Absent: it is on none. */
  readonly storedBytes?: () => Promise<number | undefined>
}

/** A name at a nymCHAT server. */
export type NymchatName = Pick<NymchatBackup, 'server' | 'name'>

/**
 * Names at nymCHAT servers, as backups have them. A page cannot use such a name: it keeps what came with a backup, and gives
 * it to the next one.
 */
export interface NymchatArchive {
  accounts(): Promise<readonly NymchatBackup[]>
  /** Oldest first, read as they are asked for. */
  texts(name: NymchatName): AsyncIterable<NymchatText>
  putAccount(account: NymchatBackup): Promise<void>
  addTexts(name: NymchatName, texts: readonly NymchatText[]): Promise<void>
}
