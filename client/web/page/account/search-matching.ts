/** The matching rules of message search: text normalization, and keeping results up to date. */
import type { Message, RookeryEvent } from '../../../library/browser.js'
import { messagesRemovedBy } from './removed-messages.js'

/**
 * Matches the combining marks that people often omit: accents, and the vowels of Hebrew and Arabic. Other marks are
 * kept because they form a different letter, as in ぱ or й and in most Indian scripts.
 */
const optionalMarks =
  /(?<!\p{Script=Cyrillic})[\u0300-\u036f]|(?<=[ЕеҐґ])[\u0300-\u036f]|[\u0591-\u05c7\u064b-\u065f\u0670]/gu

const ascii = /^\p{ASCII}*$/u

/** Normalizes text for comparison, so that letter case and accents are ignored. */
export function foldForSearch(text: string): string {
  if (ascii.test(text)) return text.toLowerCase()
  const plain = text.normalize('NFKD').replace(optionalMarks, '')
  // Converting to upper case first turns ß into ss. The final sigma is then mapped to the ordinary σ.
  return plain.toUpperCase().toLowerCase().replaceAll('ς', 'σ').normalize('NFC')
}

/** Returns the normalized text in which a query is looked for: that of a message, and the name of its file. */
export function searchableTextOf(text: string, fileName: string | undefined): string {
  return foldForSearch(fileName ? `${text}\n${fileName}` : text)
}

/** Returns the words that a message must all contain to be found. */
export function splitQueryIntoWords(query: string): string[] {
  return foldForSearch(query)
    .split(/\s+/)
    .filter((word) => word !== '')
}

/** Updates search results: drops messages that are gone or no longer match, and shows edited ones as they are now. */
export function applyEventToResults(
  results: readonly Message[],
  event: RookeryEvent,
  query: string,
): readonly Message[] {
  const removed = messagesRemovedBy(event)
  if (removed !== undefined) {
    return results.filter(({ conversation, key }) => {
      return removed.key === undefined ? conversation !== removed.conversation : key !== removed.key
    })
  }
  if (event.kind !== 'message-changed') return results
  const { message } = event
  const isMatch = splitQueryIntoWords(query).every((word) =>
    searchableTextOf(message.text, message.file?.name).includes(word),
  )
  return results.flatMap((one) => (one.key !== message.key ? [one] : isMatch ? [message] : []))
}
