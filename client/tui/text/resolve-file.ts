/** Finds the file in a conversation that the user refers to: by its number, by its name, or as the newest one. */
import { truncateMiddle } from '../../../proto/basics/truncate.js'
import { ClientError, sanitizeFileName } from '../../library/helpers.js'
import type { Message } from '../../library/index.js'
import { UsageError } from '../../rpc/failures.js'
import { type DescribedFile, formatFileLabel } from './format-message-parts.js'

interface FileMessage extends Pick<Message, 'id' | 'place' | 'sender' | 'direction'> {
  readonly file?: DescribedFile | undefined
}

/**
 * Reads the page of messages before a position in the history, oldest first. An empty page means that there are no
 * more.
 */
export type ReadPage<Of extends FileMessage> = (before: number) => Promise<readonly Of[]>

/** Options for choosing the newest file, if the user names none. */
export interface NewestFileOptions {
  /** Whether to fall back to a file that the user sent, if none was received. */
  readonly includesOwn?: boolean
  readonly isPicture?: boolean
}

/**
 * Matches a file number, which is a hex prefix of the message id. Input with fewer than four digits is treated as a
 * file name.
 */
const fileNumberPattern = /^[0-9a-f]{4,32}$/i

/**
 * Returns the message whose file matches the input.
 * @param input A file number or name. If undefined, the newest received file is chosen.
 * @throws ClientError `unknown-name` if no file matches, UsageError if several do
 */
export async function findMessageWithFile<Of extends FileMessage>(
  read: ReadPage<Of>,
  input: string | undefined,
  { includesOwn: isOwnToo = false, isPicture = false }: NewestFileOptions = {},
): Promise<Of> {
  const numbered: Of[] = []
  let named: Of | undefined
  const name = input?.normalize('NFC').toLowerCase()
  for await (const message of iterateFileMessages(read)) {
    if (name === undefined) {
      if (isPicture && !message.file?.type.startsWith('image/')) continue
      if (message.direction === 'in') return message
      if (isOwnToo) named ??= message
      continue
    }
    if (fileNumberPattern.test(name) && message.id.startsWith(name)) numbered.push(message)
    else if (sanitizeFileName(message.file?.name ?? '').toLowerCase() === name) named ??= message
    // For a number, search the whole history: a group member could give a file the same number as another one.
    if (named !== undefined && !fileNumberPattern.test(name)) break
  }
  const [match = named, ...others] = numbered
  if (match === undefined) throw fileNotFoundError(input)
  if (others.length === 0) return match
  const choices = numbered.map(({ id, sender, file }) => {
    return `${id} (${file === undefined ? '' : formatFileLabel(file)}, from ${sender})`
  })
  throw new UsageError(`'${input}' matches several files: ${choices.join(', ')}. Give more digits.`)
}

/** Yields the messages that have a file, newest first. */
async function* iterateFileMessages<Of extends FileMessage>(
  read: ReadPage<Of>,
): AsyncGenerator<Of, void, undefined> {
  let before = Number.MAX_SAFE_INTEGER
  for (;;) {
    const page = await read(before)
    yield* page.filter(({ file }) => file !== undefined).reverse()
    const [oldest] = page
    if (oldest === undefined) return
    before = oldest.place
  }
}

function fileNotFoundError(input: string | undefined): ClientError {
  const errorMessage =
    input === undefined
      ? 'There are no files in this conversation yet.'
      : `No file '${truncateMiddle(input)}' found. The chat shows the number of each file.`
  return new ClientError('unknown-name', errorMessage)
}
