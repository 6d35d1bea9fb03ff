/** Validates the arguments of a messenger's methods before anything is done with them. */
import { hexToBytes } from '../../proto/basics/bytes.js'
import { RefusedError } from '../../proto/errors.js'
import { messageIdBytes, systemMessageLengthMax } from '../../proto/limits.js'
import { parseTypedName } from '../../proto/names/names.js'
import { ClientError } from '../core/errors.js'
import type { MessageInput } from './actions/send-message.js'
import type { AttachedFile } from './content/attached-file.js'
import { encodeContent } from './content/content.js'
import { isSingleEmoji, qualifyEmoji } from './content/emoji.js'
import { type AlbumPart, expectAlbumPart } from './content/message-presentation.js'
import { sanitizeFileName } from './content/safe-file-name.js'
import { expectSendable } from './content/sendable-text.js'
import { expectShowableText } from './content/showable.js'
import type { Upload } from './store/rows/history-rows.js'

/**
 * Returns the normal form of a name that the user has typed.
 * @throws ClientError `invalid-name`
 */
export function normalizeTypedName(name: string): string {
  return asClientError('invalid-name', () => parseTypedName(name))
}

/** The options of an outgoing message as callers pass them, with ids in hex. */
interface MessageInputOptions {
  readonly replyTo?: string | undefined
  readonly id?: string | undefined
  readonly file?: AttachedFile | undefined
  readonly upload?: Upload | undefined
  readonly isForwarded?: boolean | undefined
  readonly album?: AlbumPart | undefined
}

/**
 * Validates an outgoing message, and converts its ids to bytes.
 * @throws ClientError `invalid-input`
 */
export function expectMessageInput(
  text: string,
  { replyTo, id, file, upload, isForwarded, album }: MessageInputOptions,
): MessageInput {
  if (text !== '' || file === undefined) expectSendable(text)
  const bytesOf = (hex: string | undefined) =>
    hex === undefined ? undefined : asClientError('invalid-input', () => hexToBytes(hex))
  const written: MessageInput = {
    text,
    replyTo: bytesOf(replyTo),
    id: bytesOf(id),
    file,
    upload,
    ...(isForwarded && { isForwarded }),
    ...(album && { album: expectAlbumInput(album, file !== undefined) }),
  }
  const content = {
    kind: 'text',
    id: written.id ?? new Uint8Array(messageIdBytes),
    text,
    sentAtMs: 0,
    ...(written.replyTo && { replyTo: written.replyTo }),
    ...(file && { file: { ...file, name: sanitizeFileName(file.name) } }),
  } as const
  asClientError('invalid-input', () => encodeContent(content))
  return written
}

/**
 * Validates the position of an outgoing message in an album, and converts its id to bytes.
 * @throws ClientError `invalid-input`
 */
export function expectAlbumInput(album: AlbumPart, hasFile: boolean): AlbumPart<Uint8Array> {
  return asClientError('invalid-input', () =>
    expectAlbumPart({ ...album, id: hexToBytes(album.id ?? '') }, hasFile),
  )
}

/**
 * Returns the reaction in its fully qualified form if it is a single emoji or empty.
 * @throws ClientError `invalid-input`
 */
export function expectSingleEmojiOrEmpty(emoji: string): string {
  const qualified = qualifyEmoji(emoji)
  if (emoji === '' || isSingleEmoji(qualified)) return qualified
  throw new ClientError('invalid-input', 'A reaction must be one emoji, or empty to remove it.')
}

/**
 * Returns the reason for recreating a group if it is one short line of showable text.
 * @throws ClientError `invalid-input`
 */
export function expectRecreationReason(reason: string): string {
  return asClientError('invalid-input', () =>
    expectShowableText(reason, systemMessageLengthMax, 'line', 'Reason'),
  )
}

function asClientError<Result>(code: 'invalid-name' | 'invalid-input', run: () => Result): Result {
  try {
    return run()
  } catch (cause) {
    // Only invalid hex and invalid content are input errors.
    if (!(cause instanceof RefusedError || cause instanceof RangeError)) throw cause
    throw new ClientError(code, cause.message, {}, { cause })
  }
}
