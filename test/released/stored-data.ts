/** Unpacks the data that a released version has stored. docs/data-formats.md describes the archives. */
import { execFileSync } from 'node:child_process'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import type { Test } from 'tap'
import { temporaryFolder } from '../client/local-federation.js'
import { repositoryFile } from '../support/vectors.js'

export const storedVersions = ['cc96a1a', '2cf1d87', 'f24a687', 'cc07c4f'] as const
export type StoredVersion = (typeof storedVersions)[number]

/** The versions whose archives also have files, profiles, polls and a search index. */
export const newerVersions: readonly StoredVersion[] = ['f24a687', 'cc07c4f']

export interface StoredData {
  /** Returns the path of a file or folder of the archive. */
  path(...parts: string[]): string
  /** Returns the content of a text file of the archive, without the final line break. */
  text(file: string): string
}

/**
 * Unpacks a copy that is removed at the end of the test. Its path is short enough for Unix sockets, unlike that of
 * `t.testdir`.
 */
export function unpack(t: Test, version: StoredVersion): StoredData {
  const folder = temporaryFolder('rookery-released-')
  t.teardown(folder.remove)
  const archive = fileURLToPath(repositoryFile(`test/fixtures/data-${version}.tar.gz`))
  // The archive goes through stdin, because GNU tar would take the drive in a Windows path for a host.
  execFileSync('tar', ['xzf', '-'], { input: readFileSync(archive), cwd: folder.path })
  const path = (...parts: string[]) => join(folder.path, ...parts)
  return { path, text: (file) => readFileSync(path(file), 'utf8').trim() }
}

/** Returns the texts of the long chat between paula and carol, sorted as strings: some of them crossed in transit. */
export function longChat(version: StoredVersion): string[] {
  const length = version === '2cf1d87' ? 301 : 61
  return Array.from({ length }, (_, index) => `Text ${index + 1} of many.`).sort()
}
