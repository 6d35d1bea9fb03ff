/** How people compare words, what is enough to look for, and which results remain valid. */
import type { Message, RookeryEvent } from '../../../library/browser.js'
import { goneBy } from './gone-messages.js'

/** Whether it is enough to search for: one letter is in every text, and one sign may be a word. */
export function isSearchable(typed: string): boolean {
  const [first, ...more] = typed.trim()
  return first !== undefined && (more.length > 0 || sign.test(first))
}

const sign =
  /[\p{Script=Han}\p{Script=Hiragana}\p{Script=Katakana}\p{Script=Hangul}\p{Extended_Pictographic}]/u

/**
 * Marks that people leave out: accents, and the vowels of Hebrew and Arabic. Others make another letter, as in ぱ or й, and in
 * most scripts of India.
 */
const optionalMarks =
  /(?<!\p{Script=Cyrillic})[\u0300-\u036f]|(?<=[ЕеҐґ])[\u0300-\u036f]|[\u0591-\u05c7\u064b-\u065f\u0670]/gu

const ascii = /^\p{ASCII}*$/u

/** As people compare words: whatever their letter case and accents. */
export function folded(text: string): string {
  if (ascii.test(text)) return text.toLowerCase()
  const plain = text.normalize('NFKD').replace(optionalMarks, '')
  // By way of capitals: ß is ss then, and the σ at the end of a word is σ.
  return plain.toUpperCase().toLowerCase().replaceAll('ς', 'σ').normalize('NFC')
}

/** Returns the words that a message must all contain to be found. */
export function searchWords(typed: string): string[] {
  return folded(typed)
    .split(/\s+/)
    .filter((word) => word !== '')
}

/** Updates search results: drops messages that are gone or no longer match, and shows edited ones as they are now. */
export function resultsAfter(
  results: readonly Message[],
  event: RookeryEvent,
  typed: string,
): readonly Message[] {
  const gone = goneBy(event)
  if (gone !== undefined) {
    return results.filter(({ conversation, key }) => {
      return gone.key === undefined ? conversation !== gone.conversation : key !== gone.key
    })
  }
  if (event.kind !== 'message-changed') return results
  const { message } = event
  const isMatch = searchWords(typed).every((word) => folded(message.text).includes(word))
  return results.flatMap((one) => (one.key !== message.key ? [one] : isMatch ? [message] : []))
}
