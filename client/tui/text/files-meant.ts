/** Finds the file in a conversation that the user refers to: by its number, by its name, or as the newest one. */
import { brief } from '../../../proto/basics/brief.js'
import { ClientError, harmlessFileName } from '../../library/helpers.js'
import type { Message } from '../../library/index.js'
import { UsageError } from '../../rpc/failures.js'
import { type DescribedFile, fileWords } from './message-words.js'

interface Said extends Pick<Message, 'id' | 'place' | 'sender' | 'direction'> {
  readonly file?: DescribedFile | undefined
}

/**
 * Reads the page of messages before a position in the history, oldest first. An empty page means that there are no
 * more.
 */
export type ReadPage<Of extends Said> = (before: number) => Promise<readonly Of[]>

/** Options for choosing the newest file, if the user names none. */
export interface Newest {
  /** Whether to fall back to a file that the user sent, if none was received. */
  readonly isOwnToo?: boolean
  readonly isPicture?: boolean
}

/**
 * Matches a file number, which is a hex prefix of the message id. Input with fewer than four digits is treated as a
 * file name.
 */
const isNumber = /^[0-9a-f]{4,32}$/i

/**
 * Returns the message whose file matches the input.
 * @param input A file number or name. If undefined, the newest received file is chosen.
 * @throws ClientError `unknown-name` if no file matches, UsageError if several do
 */
export async function fileMeant<Of extends Said>(
  read: ReadPage<Of>,
  asked: string | undefined,
  { isOwnToo = false, isPicture = false }: Newest = {},
): Promise<Of> {
  const numbered: Of[] = []
  let named: Of | undefined
  const name = asked?.normalize('NFC').toLowerCase()
  for await (const message of filesIn(read)) {
    if (name === undefined) {
      if (isPicture && !message.file?.type.startsWith('image/')) continue
      if (message.direction === 'in') return message
      if (isOwnToo) named ??= message
      continue
    }
    if (isNumber.test(name) && message.id.startsWith(name)) numbered.push(message)
    else if (harmlessFileName(message.file?.name ?? '').toLowerCase() === name) named ??= message
    // For a number, search the whole history: a group member could give a file the same number as another one.
    if (named !== undefined && !isNumber.test(name)) break
  }
  const [one = named, ...others] = numbered
  if (one === undefined) throw notThere(asked)
  if (others.length === 0) return one
  const choices = numbered.map(({ id, sender, file }) => {
    return `${id} (${file === undefined ? '' : fileWords(file)}, from ${sender})`
  })
  throw new UsageError(`'${asked}' matches several files: ${choices.join(', ')}. Give more digits.`)
}

/** Yields the messages that have a file, newest first. */
async function* filesIn<Of extends Said>(read: ReadPage<Of>): AsyncGenerator<Of, void, undefined> {
  let before = Number.MAX_SAFE_INTEGER
  for (;;) {
    const page = await read(before)
    yield* page.filter(({ file }) => file !== undefined).reverse()
    const [oldest] = page
    if (oldest === undefined) return
    before = oldest.place
  }
}

function notThere(asked: string | undefined): ClientError {
  const sentence =
    asked === undefined
      ? 'There are no files in this conversation yet.'
      : `No file '${brief(asked)}' found. The chat shows the number of each file.`
  return new ClientError('unknown-name', sentence)
}
