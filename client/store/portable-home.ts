/**
 * The interface that homes on disk, in a browser and in memory have in common. Each can be backed up and restored
 * through it.
 */
import type { KeyLabel, Keys, Memory } from '../core/ports.js'
import type { MessageStore } from '../messaging/store/message-store.js'
import type { NymchatBackup } from './backup-content.js'
import type { Cipher } from './cipher.js'
import type { NymchatText } from './nymchat-store.js'
import type { Vault } from './vault.js'

export interface HomeKeys extends Keys {
  /**
   * Returns a raw private key, or undefined if the home does not have it. Use it only for backups and device tags.
   * @throws HomeError `passphrase`, `damaged`
   */
  privateKey(publicKey: Uint8Array): Promise<Uint8Array | undefined>
  /**
   * Imports a key that was created elsewhere. Importing it again changes nothing.
   * @throws HomeError `passphrase`
   */
  keep(label: KeyLabel, privateKey: Uint8Array): Promise<void>
  /**
   * Returns the vault that encrypts the home's other secrets.
   * @throws HomeError `passphrase`
   */
  vault(): Promise<Vault>
}

export interface PortableHome {
  readonly keys: HomeKeys
  readonly memory: Memory
  readonly nymchatArchive: NymchatArchive
  /** The cipher for backups on this home's platform. */
  readonly cipher: Cipher
  /**
   * Returns the message store of a name and device.
   * @throws HomeError `passphrase`
   */
  messages(name: string, deviceKey: Uint8Array): Promise<MessageStore>
  setting(key: string): string | undefined
  /** Saves the settings atomically. They are durable when the call returns or resolves. */
  saveSettings(settings: Readonly<Record<string, string>>): void | Promise<void>
  /** Returns the disk space that the home uses, if it is known. A home in memory lacks this function. */
  readonly storedBytes?: () => Promise<number | undefined>
  /** Throws HomeError `damaged` if damage to the storage could make a backup incomplete. */
  checkIntegrity?(): void
}

/** Identifies an account at a nymCHAT server. */
export type NymchatName = Pick<NymchatBackup, 'server' | 'name'>

/**
 * The nymCHAT accounts of a home, in the form that backups use. A browser cannot use such accounts: it only keeps those
 * that a backup contained, and includes them in the next backup.
 */
export interface NymchatArchive {
  accounts(): Promise<readonly NymchatBackup[]>
  /** Yields the messages of an account, oldest first, and reads them lazily. */
  texts(name: NymchatName): AsyncIterable<NymchatText>
  putAccount(account: NymchatBackup): Promise<void>
  addTexts(name: NymchatName, texts: readonly NymchatText[]): Promise<void>
}
