/**
 * What has to be safe at once, as before a tab is closed: local storage is written while the page waits. It is sealed as the
 * home seals messages, and its names say nothing without the home's secret.
 */
import { base64 } from '@scure/base'
import { bytesToHex } from '../../../../proto/basics/bytes.js'
import type { Vault } from '../../../library/browser.js'

const prefix = 'rookery sealed '
/** The note that lists the names of all others, which nobody could find without. It is kept by itself. */
export const namesNote = 'names'

/** A note as it lies in the storage. */
export interface StoredNote {
  readonly name: string
  readonly number: number | undefined
  readonly key: string
}

export class SealedNotes {
  readonly #vault: Vault
  readonly #storage: Storage
  readonly #names: Set<string>

  constructor(vault: Vault, storage: Storage = localStorage) {
    this.#vault = vault
    this.#storage = storage
    this.#names = new Set(JSON.parse(this.read(namesNote) ?? '[]'))
  }

  /** @returns undefined where there is none, or it is damaged */
  read(name: string, number?: number): string | undefined {
    const sealed = this.#storage.getItem(this.keyOf(name, number))
    if (sealed === null) return undefined
    try {
      const content = this.#vault.unseal(base64.decode(sealed), labelOf(name))
      return content && new TextDecoder().decode(content)
    } catch {
      return undefined
    }
  }

  /** @returns whether there was room */
  write(name: string, text: string, number?: number): boolean {
    if (name !== namesNote && !this.#names.has(name)) {
      const names = [...this.#names, name]
      if (this.write(namesNote, JSON.stringify(names))) this.#names.add(name)
    }
    const sealed = this.#vault.seal(new TextEncoder().encode(text), labelOf(name))
    try {
      this.#storage.setItem(this.keyOf(name, number), base64.encode(sealed))
      return true
    } catch {
      return false
    }
  }

  remove(name: string, number?: number): void {
    this.#storage.removeItem(this.keyOf(name, number))
  }

  /** Of the notes with this name, rising. */
  numbers(name: string): readonly number[] {
    const begin = this.keyOf(name, undefined)
    return Object.keys(this.#storage)
      .filter((key) => key.startsWith(`${begin} `))
      .map((key) => Number(key.slice(begin.length + 1)))
      .sort((a, b) => a - b)
  }

  /** @param others names of notes that earlier versions may have written, which kept no list */
  all(others: readonly string[]): readonly StoredNote[] {
    const names = new Set([...this.#names, ...others, namesNote])
    return [...names].flatMap((name) =>
      [undefined, ...this.numbers(name)]
        .map((number) => ({ name, number, key: this.keyOf(name, number) }))
        .filter(({ key }) => this.#storage.getItem(key) !== null),
    )
  }

  keyOf(name: string, number: number | undefined): string {
    const key = sealedKey(bytesToHex(this.#vault.blind(`page ${name}`)))
    return number === undefined ? key : `${key} ${number}`
  }
}

/** Where a note is, by its blinded name. */
export function sealedKey(blinded: string): string {
  return prefix + blinded
}

function labelOf(name: string): string {
  return `rookery page ${name}`
}
