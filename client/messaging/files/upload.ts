/** Uploads the chunks of a file to a node that stores them for the recipient. */
import type { FreshClient } from '../../core/context.js'
import { ClientError } from '../../core/errors.js'
import { expectOtherHomeHelps, worstOf } from '../../core/requests/failures.js'
import { uploadChunksMax } from './limits.js'
import { askShelf, type Ending, isPassing, type Shelf, shelfAt } from './shelf.js'

export interface Upload extends Ending {
  /** The name whose quota the file uses. */
  readonly name: string
  /** The keys of the nodes that may store the file, in order of preference. */
  readonly nodes: readonly Uint8Array[]
  readonly fileId: Uint8Array
  readonly pieces: number
  /** Returns the encrypted chunk with this number. */
  readonly piece: (number: number) => Promise<Uint8Array>
  /** Called with the number of chunks that the node has: once at the start, and after each chunk. */
  readonly onPieces: (count: number) => void
}

/**
 * Uploads the missing chunks to the first node that accepts the file. Calling it again resumes the upload.
 * @throws ClientError; `isTransientError` tells whether to try again
 */
export async function upload(client: FreshClient, file: Upload): Promise<void> {
  const failures: ClientError[] = []
  for (const node of file.nodes) {
    let hasAnswered = false
    try {
      const shelf = await shelfAt(client, node, file)
      if (shelf === undefined) {
        failures.push(
          new ClientError('refused', 'The home nodes of this name do not support files.'),
        )
        continue
      }
      const state = await askShelf(shelf, { kind: 'shelf-state', fileId: file.fileId }, file)
      hasAnswered = true
      return await sendMissing(shelf, file, state.file?.isThere ?? [])
    } catch (error) {
      // This node may have some chunks already, so it gets the rest once it is reachable again.
      if (hasAnswered && isPassing(error)) throw error
      failures.push(expectOtherHomeHelps(error))
    }
  }
  throw failures.find(isPassing) ?? worstOf(failures)
}

async function sendMissing(shelf: Shelf, file: Upload, isThere: readonly boolean[]): Promise<void> {
  const { name, fileId, pieces, onPieces } = file
  const missing = Array.from({ length: pieces }, (_, number) => number).filter(
    (number) => isThere[number] !== true,
  )
  let there = pieces - missing.length
  onPieces(there)
  const sendNext = async () => {
    for (let number = missing.shift(); number !== undefined; number = missing.shift()) {
      const piece = await file.piece(number)
      await askShelf(shelf, { kind: 'shelve', name, fileId, number, pieces, piece }, file)
      there += 1
      onPieces(there)
    }
  }
  try {
    await Promise.all(Array.from({ length: uploadChunksMax }, sendNext))
  } finally {
    // After a failure, the other concurrent senders start no further chunk.
    missing.length = 0
  }
}
