/** Which file of a conversation somebody means: by its number, its name, or as the newest one. */
import { brief } from '../../../proto/basics/brief.js'
import { ClientError, harmlessFileName } from '../../library/helpers.js'
import type { Message } from '../../library/index.js'
import { UsageError } from '../../rpc/failures.js'
import { type DescribedFile, fileWords } from './message-words.js'

interface Said extends Pick<Message, 'id' | 'place' | 'sender' | 'direction'> {
  readonly file?: DescribedFile | undefined
}

/** What was said before a place, oldest first; nothing: that was all. */
export type ReadPage<Of extends Said> = (before: number) => Promise<readonly Of[]>

/** Which one is meant where none is named. */
export interface Newest {
  /** One that we have sent, if none came. */
  readonly isOwnToo?: boolean
  readonly isPicture?: boolean
}

/** Of a number: fewer digits may be a name. */
const isNumber = /^[0-9a-f]{4,32}$/i

/**
 * @param asked undefined: the newest that came
 * @throws ClientError `unknown-name`, UsageError when several are meant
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
    // Whoever is in a group can give a file the number of another one.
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

/** The newest first. */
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
