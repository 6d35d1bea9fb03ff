/**
 * Handles Shelve, TakePiece and ShelfState, which upload, download and query the chunks of files in a home node's blob
 * store. See docs/protocol/messages.md, "Files".
 *
 * Limits: `shelf.nameBytesPerSecond` for one name, and the blob store's quota, of which strangers get a part
 * (blobs/settings.ts). Chunks are sent only while the backlog of responses is short.
 *
 * Refusals:
 * - Shelve: `unknown-name`, `not-ready`, `not-home`, `rate-limited`, `malformed` (another file or chunk has its id and
 *   number), `oversized`, `mailbox-full`, `busy`, and `not-owner` for a suspended name.
 * - TakePiece: `stale`, `malformed`, `oversized`, `busy`.
 * - ShelfState: none.
 */
import { randomInt } from 'node:crypto'
import { RefusedError } from '../../proto/errors.js'
import { isFileFromStranger } from '../../proto/requests/contact-file-id.js'
import { notHomeError } from '../mailboxes/home-node.js'
import type { Handler } from './context.js'

/**
 * Returns the retry delay when the backlog is too long. It lets some responses leave, and is random to spread the
 * retries.
 */
const backlogRetryMs = () => randomInt(1_000, 3_000)

export const answerShelve: Handler<'shelve'> = async (deps, _request, body) => {
  const { messages, shelf, orders } = deps
  const { home } = messages
  orders.assertNotSuspended(body.name)
  if (!home.isHomeOf(home.registration(body.name))) {
    throw notHomeError('Files for this name are at its home nodes.')
  }
  const { name, fileId } = body
  const isByStranger = isFileFromStranger(fileId, name, home.contactTokensOf(name))
  try {
    return { kind: 'shelve', untilMs: await shelf.put({ ...body, isByStranger }) }
  } catch (error) {
    // A blocked contact still has the token. The name's devices replace it when they learn of the flood.
    const isFull = error instanceof RefusedError && error.code === 'mailbox-full'
    if (isFull && !isByStranger && shelf.isFullOfContacts(name)) home.markFlooded(name)
    throw error
  }
}

/** Returns one chunk of a file. Knowing the file's id is enough, so this node does not learn who downloads it. */
export const answerTakePiece: Handler<'take-piece'> = (
  { shelf },
  { entrance, senderTag },
  body,
) => {
  if (!entrance.backlog.hasRoomForLargeResponse(senderTag)) {
    throw new RefusedError(
      'busy',
      'The node is busy with messages. Ask again for this piece.',
      backlogRetryMs(),
    )
  }
  const chunk = shelf.take(body.fileId, body.number)
  if (chunk === undefined || chunk.length <= body.bytesMax)
    return { kind: 'take-piece', piece: chunk }
  throw new RefusedError('oversized', `The piece has ${chunk.length} bytes: ask for as many.`)
}

export const answerShelfState: Handler<'shelf-state'> = ({ shelf }, _request, { fileId }) => ({
  kind: 'shelf-state',
  file: shelf.state(fileId),
})
