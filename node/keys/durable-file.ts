/** Writes small files atomically and durably. */
import { closeSync, fsyncSync, linkSync, openSync, unlinkSync, writeSync } from 'node:fs'
import { dirname } from 'node:path'
import {
  fsyncDirectory,
  renameFile,
  retryWhileInUse,
  temporaryPathOf,
} from '../../client/platform/system/file-system.js'

/**
 * Writes a file atomically and durably. Only its owner can access it, unless `mode` says otherwise.
 * @param options.replace If false, throws `EEXIST` instead of replacing an existing file.
 */
export function writeDurably(
  path: string,
  content: Uint8Array | string,
  { replace, mode = 0o600 }: { readonly replace: boolean; readonly mode?: number },
): void {
  // Use a temporary file even for a new path: a crash must not leave half a key file, with which the node could not
  // start.
  const temporary = temporaryPathOf(path, '.new')
  const file = openSync(temporary, 'w', mode)
  try {
    const bytes = typeof content === 'string' ? Buffer.from(content) : content
    for (let written = 0; written < bytes.length;) written += writeSync(file, bytes, written)
    fsyncSync(file)
  } catch (error) {
    closeSync(file)
    unlinkSync(temporary)
    throw error
  }
  closeSync(file)
  if (replace) renameFile(temporary, path)
  else moveWithoutReplacing(temporary, path)
  fsyncDirectory(dirname(path))
}

/** Moves a file to a path that must not exist yet. A hard link fails if it does, whereas a rename would replace it. */
function moveWithoutReplacing(temporary: string, path: string): void {
  try {
    linkSync(temporary, path)
  } finally {
    retryWhileInUse(() => unlinkSync(temporary))
  }
}
