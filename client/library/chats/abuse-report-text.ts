/** Writes a report of abuse as the text of one ordinary message, which every client can show. */
import { showTime } from '../../../proto/basics/show-time.js'
import { textLengthMax } from '../../../proto/limits.js'
import type { Message } from '../../messaging/events.js'

export type ReportedMessage = Pick<
  Message,
  'conversation' | 'arrivedAtMs' | 'text' | 'file' | 'edited'
>

const separator = '\n\n'
const shortenedMark = '\n[shortened]'

/**
 * Returns the text of a report. If it would exceed `textLengthMax`, the longest messages are shortened. The text is in
 * English, because the reporter's device does not know the operators' language.
 */
export function abuseReportText(
  name: string,
  messages: readonly ReportedMessage[],
  comment: string,
): string {
  const head = [
    `Report about '${name}'`,
    "The reporter's device wrote this text. It does not prove who wrote the quoted messages.",
    ...(comment === '' ? [] : [`Comment: ${comment}`]),
  ].join('\n')
  const blocks = messages.map(describeMessage)
  const space = textLengthMax - head.length - blocks.length * separator.length
  const limit = largestLimitThatFits(blocks, space)
  return [head, ...blocks.map((block) => shorten(block, limit))].join(separator)
}

/** Includes earlier versions, because a sender may edit a message after it has been read. */
function describeMessage(message: ReportedMessage): string {
  const { conversation, arrivedAtMs, text, file, edited } = message
  const where = conversation.startsWith('@') ? 'directly' : 'in a group'
  const attachment = file && `, with a file that is not attached: ${JSON.stringify(file.name)}`
  return [
    `Received ${where} at ${showTime(arrivedAtMs)}${attachment ?? ''}`,
    ...quote(text),
    ...(edited?.earlier ?? []).flatMap((version) => ['Before an edit:', ...quote(version.text)]),
  ].join('\n')
}

/** Marks every line as a quotation, so that the reported person cannot write lines that look like the report's own. */
function quote(text: string): string[] {
  return text === '' ? [] : text.split(/\r\n|[\n\r\v\f\u0085\u2028\u2029]/).map((one) => `> ${one}`)
}

/** Returns the length to which the blocks must be cut to fit into `space`. Short ones leave their share to the others. */
function largestLimitThatFits(blocks: readonly string[], space: number): number {
  const lengths = blocks.map(({ length }) => length).sort((a, b) => a - b)
  let left = space
  for (const [i, length] of lengths.entries()) {
    const share = Math.floor(left / (lengths.length - i))
    if (length > share) return share
    left -= length
  }
  return space
}

function shorten(block: string, limit: number): string {
  if (block.length <= limit) return block
  // The cut must not leave half of a surrogate pair, which cannot be sent.
  return block.slice(0, limit - shortenedMark.length).replace(/\p{Surrogate}$/u, '') + shortenedMark
}
