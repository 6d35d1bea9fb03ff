/** A temporary folder for one measurement. It is also removed when the process is interrupted. */
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import process from 'node:process'

export interface TemporaryFolder {
  readonly path: string
  remove(): void
}

export function createTemporaryFolder(): TemporaryFolder {
  const path = mkdtempSync(join(tmpdir(), 'rookery-bench-'))
  const remove = (): void => {
    process.off('exit', remove)
    // Retries, because a child process that was just killed may still be writing.
    rmSync(path, { recursive: true, force: true, maxRetries: 5 })
  }
  process.once('exit', remove)
  return { path, remove }
}
