/** Supports `-` for stdin or stdout in place of a file name, by passing the data through a temporary file. */
import { createReadStream, createWriteStream } from 'node:fs'
import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { pipeline } from 'node:stream/promises'
import { pipeToStdout } from './stdout.js'

/**
 * Writes to a file, or to stdout if `file` is `-`.
 * @param write Creates the file at the given path. Its result is returned once all output has been written.
 * @throws OutputError
 */
export function writeFileOrStdout<Result>(
  file: string,
  write: (path: string) => Promise<Result>,
): Promise<Result> {
  if (file !== '-') return write(file)
  return withTemporaryFile(async (path) => {
    const result = await write(path)
    await pipeToStdout(createReadStream(path))
    return result
  })
}

export function readFileOrStdin<Result>(
  file: string,
  read: (path: string) => Promise<Result>,
): Promise<Result> {
  if (file !== '-') return read(file)
  return withTemporaryFile(async (path) => {
    await pipeline(process.stdin, createWriteStream(path, { mode: 0o600 }))
    return read(path)
  })
}

/** Calls `use` with the path of a temporary file that does not exist yet, and deletes the file afterwards. */
export async function withTemporaryFile<Result>(
  use: (path: string) => Promise<Result>,
): Promise<Result> {
  const folder = await mkdtemp(join(tmpdir(), 'rookery-'))
  try {
    return await use(join(folder, 'content'))
  } finally {
    await rm(folder, { recursive: true, force: true })
  }
}
