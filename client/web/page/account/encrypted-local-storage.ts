/**
 * Encrypted entries in local storage, for data that must be saved at once, such as just before a tab closes: local
 * storage is written synchronously. Values are encrypted like the messages in the home database, and names are blinded,
 * so that they reveal nothing without the home's secret.
 */
import { base64 } from '@scure/base'
import { bytesToHex } from '../../../../proto/basics/bytes.js'
import type { Vault } from '../../../library/browser.js'

const prefix = 'rookery sealed '
/**
 * The entry that lists the names of all other entries, which cannot be recovered from their blinded keys. `write`
 * maintains it.
 */
export const indexEntryName = 'names'

/** Identifies an entry, and gives its key in local storage. */
export interface LocalEntry {
  readonly name: string
  readonly number: number | undefined
  readonly key: string
}

export class EncryptedLocalStorage {
  readonly #vault: Vault
  readonly #storage: Storage
  readonly #names: Set<string>

  constructor(vault: Vault, storage: Storage = localStorage) {
    this.#vault = vault
    this.#storage = storage
    this.#names = new Set(JSON.parse(this.read(indexEntryName) ?? '[]'))
  }

  /** Returns the decrypted entry, or undefined if it is missing or damaged. */
  read(name: string, number?: number): string | undefined {
    const sealed = this.#storage.getItem(this.blindedStorageKeyOf(name, number))
    if (sealed === null) return undefined
    try {
      const content = this.#vault.unseal(base64.decode(sealed), sealingLabelOf(name))
      return content && new TextDecoder().decode(content)
    } catch {
      return undefined
    }
  }

  /** Encrypts and stores an entry. Returns false if local storage is full. */
  tryWrite(name: string, text: string, number?: number): boolean {
    if (name !== indexEntryName && !this.#names.has(name)) {
      const names = [...this.#names, name]
      if (this.tryWrite(indexEntryName, JSON.stringify(names))) this.#names.add(name)
    }
    const sealed = this.#vault.seal(new TextEncoder().encode(text), sealingLabelOf(name))
    try {
      this.#storage.setItem(this.blindedStorageKeyOf(name, number), base64.encode(sealed))
      return true
    } catch {
      return false
    }
  }

  remove(name: string, number?: number): void {
    this.#storage.removeItem(this.blindedStorageKeyOf(name, number))
  }

  /** Returns the numbers of all entries with this name, in ascending order. */
  listEntryNumbers(name: string): readonly number[] {
    const baseKey = this.blindedStorageKeyOf(name, undefined)
    return Object.keys(this.#storage)
      .filter((key) => key.startsWith(`${baseKey} `))
      .map((key) => Number(key.slice(baseKey.length + 1)))
      .sort((a, b) => a - b)
  }

  /**
   * Lists all stored entries.
   * @param others Further names to look for, because older versions kept no list of names.
   */
  listStoredEntries(others: readonly string[]): readonly LocalEntry[] {
    const names = new Set([...this.#names, ...others, indexEntryName])
    return [...names].flatMap((name) =>
      [undefined, ...this.listEntryNumbers(name)]
        .map((number) => ({ name, number, key: this.blindedStorageKeyOf(name, number) }))
        .filter(({ key }) => this.#storage.getItem(key) !== null),
    )
  }

  blindedStorageKeyOf(name: string, number: number | undefined): string {
    const key = localStorageKeyOf(bytesToHex(this.#vault.blind(`page ${name}`)))
    return number === undefined ? key : `${key} ${number}`
  }
}

/** Returns the local storage key for a blinded entry name. */
export function localStorageKeyOf(blinded: string): string {
  return prefix + blinded
}

function sealingLabelOf(name: string): string {
  return `rookery page ${name}`
}
