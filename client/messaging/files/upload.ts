/** Brings the pieces of a file to a node that keeps them for their recipient. */
import type { FreshClient } from '../../core/context.js'
import { ClientError } from '../../core/errors.js'
import { expectOtherHomeHelps, worstOf } from '../../core/requests/failures.js'
import { uploadChunksMax } from './limits.js'
import { askShelf, type Ending, isPassing, type Shelf, shelfAt } from './shelf.js'

export interface Upload extends Ending {
  /** Whose room it takes. */
  readonly name: string
  /** Keys of nodes that may keep it, the best first. */
  readonly nodes: readonly Uint8Array[]
  readonly fileId: Uint8Array
  readonly pieces: number
  /** Sealed. */
  readonly piece: (number: number) => Promise<Uint8Array>
  /** Called with how many are there, at the beginning too. */
  readonly onPieces: (count: number) => void
}

/**
 * Sends what is missing at the first of the nodes that takes it. Whoever calls it again goes on where it was.
 * @throws ClientError: `isPassing` tells whether to try again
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
      // A node that has some of it gets the rest, when it can be reached again.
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
    // After a failure the others begin nothing more.
    missing.length = 0
  }
}
