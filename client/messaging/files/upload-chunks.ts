/** Uploads the chunks of a file to a node that stores them for the recipient. */
import type { DedicatedLane } from '../../core/context.js'
import { ClientError } from '../../core/errors.js'
import { mostInformativeError, rethrowUnlessNextNodeHelps } from '../../core/requests/failures.js'
import { uploadChunksMax } from './limits.js'
import {
  askBlobStore,
  type Cancellation,
  findBlobStore,
  isTransientError,
  type RemoteBlobStore,
} from './remote-blob-store.js'

export interface ChunkUpload extends Cancellation {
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
export async function uploadChunks(client: DedicatedLane, file: ChunkUpload): Promise<void> {
  const failures: ClientError[] = []
  for (const node of file.nodes) {
    let hasAnswered = false
    try {
      const blobStore = await findBlobStore(client, node, file)
      if (blobStore === undefined) {
        failures.push(
          new ClientError('refused', 'The home nodes of this name do not support files.'),
        )
        continue
      }
      const state = await askBlobStore(
        blobStore,
        { kind: 'shelf-state', fileId: file.fileId },
        file,
      )
      hasAnswered = true
      return await uploadMissingChunks(blobStore, file, state.file?.isThere ?? [])
    } catch (error) {
      // This node may have some chunks already, so it gets the rest once it is reachable again.
      if (hasAnswered && isTransientError(error)) throw error
      failures.push(rethrowUnlessNextNodeHelps(error))
    }
  }
  throw failures.find(isTransientError) ?? mostInformativeError(failures)
}

async function uploadMissingChunks(
  blobStore: RemoteBlobStore,
  file: ChunkUpload,
  isStored: readonly boolean[],
): Promise<void> {
  const { name, fileId, pieces, onPieces } = file
  const missing = Array.from({ length: pieces }, (_, number) => number).filter(
    (number) => isStored[number] !== true,
  )
  let storedCount = pieces - missing.length
  onPieces(storedCount)
  const sendNext = async () => {
    for (let number = missing.shift(); number !== undefined; number = missing.shift()) {
      const piece = await file.piece(number)
      await askBlobStore(blobStore, { kind: 'shelve', name, fileId, number, pieces, piece }, file)
      storedCount += 1
      onPieces(storedCount)
    }
  }
  try {
    await Promise.all(Array.from({ length: uploadChunksMax }, sendNext))
  } finally {
    // After a failure, the other concurrent senders start no further chunk.
    missing.length = 0
  }
}
