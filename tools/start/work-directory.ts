/** The directory for a run's state: either one that the user chose, or a temporary one that is deleted afterwards. */
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join, relative, resolve } from 'node:path'
import process from 'node:process'

export interface WorkDirectory {
  readonly temporary: boolean
  readonly path: string
  /** Returns the path of an entry in the directory, as a user would type it. */
  shown(name: string): string
  /** Removes the directory if it is temporary. */
  leave(): void
}

/**
 * Opens a work directory.
 * @param directory its path, or undefined for a temporary one
 * @param parent the folder in which a temporary one is created
 */
export function openWorkDirectory(directory: string | undefined, parent = tmpdir()): WorkDirectory {
  const temporary = directory === undefined
  const root = temporary ? mkdtempSync(join(parent, 'rookery-')) : resolve(directory)
  const pathOf = (name: string): string => join(root, name)
  return {
    temporary,
    path: root,
    shown: (name) => {
      const short = relative(process.cwd(), pathOf(name))
      return short.startsWith('..') ? pathOf(name) : short || '.'
    },
    leave: () => {
      // Retries, because a child process that was just killed may still be writing.
      if (temporary) rmSync(root, { recursive: true, force: true, maxRetries: 5 })
    },
  }
}
