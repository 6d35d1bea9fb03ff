/** `-` instead of a file: what is read or written as a whole lies in a temporary one meanwhile. */
import { createReadStream, createWriteStream } from 'node:fs'
import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { pipeline } from 'node:stream/promises'
import { pipeToStdout } from './stdout.js'

/**
 * @param write makes the file; what it gives is given when all is there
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

/** @param use gets the path of a file that is not there yet; it is gone afterwards */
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
