/**
 * Shelve, TakePiece and ShelfState: files that wait at a home node. docs/protocol/messages.md, "Files"
 *
 * Limits: `shelf.nameBytesPerSecond` for one name, and the room of the shelf, of which strangers get a part
 * (blobs/settings.ts); pieces are given only while few answers wait for the mixnet.
 * Refusals: Shelve `unknown-name`, `not-ready`, `not-home`, `rate-limited`, `malformed` (another file or piece has its
 * place), `oversized`, `mailbox-full`, `busy`; TakePiece `stale`, `malformed`, `oversized`, `busy`; ShelfState none.
 */
import { randomInt } from 'node:crypto'
import { RefusedError } from '../../proto/errors.js'
import { isFileOfStranger } from '../../proto/requests/contact-file-id.js'
import { notHome } from '../mailboxes/home-node.js'
import type { Handler } from './context.js'

/** Some answers have left by then; and those who are refused together do not all come back together. */
const crowdedRetryMs = () => randomInt(1_000, 3_000)

export const answerShelve: Handler<'shelve'> = async ({ messages, shelf }, _asked, body) => {
  const { home } = messages
  if (!home.isHomeOf(home.registration(body.name))) {
    throw notHome('Files for this name are at its home nodes.')
  }
  const { name, fileId } = body
  const isByStranger = isFileOfStranger(fileId, name, home.wordsOf(name))
  try {
    return { kind: 'shelve', untilMs: await shelf.put({ ...body, isByStranger }) }
  } catch (error) {
    // A blocked contact still has the token. The name's devices replace it when they learn of the flood.
    const isFull = error instanceof RefusedError && error.code === 'mailbox-full'
    if (isFull && !isByStranger && shelf.isFullOfContacts(name)) home.markFlooded(name)
    throw error
  }
}

/** Whoever knows the id may ask: this node does not learn who that is. */
export const answerTakePiece: Handler<'take-piece'> = ({ shelf }, { entrance }, body) => {
  if (!entrance.backlog.admitsPiece()) {
    throw new RefusedError(
      'busy',
      'The node is busy with messages. Ask again for this piece.',
      crowdedRetryMs(),
    )
  }
  const piece = shelf.take(body.fileId, body.number)
  if (piece === undefined || piece.length <= body.bytesMax) return { kind: 'take-piece', piece }
  throw new RefusedError('oversized', `The piece has ${piece.length} bytes: ask for as many.`)
}

export const answerShelfState: Handler<'shelf-state'> = ({ shelf }, _asked, { fileId }) => ({
  kind: 'shelf-state',
  file: shelf.state(fileId),
})
