/**
 * Adapts text for older clients, which refuse a whole message, or a group, that contains a single tab or invisible
 * character.
 */
import { textLengthMax } from '../../../proto/limits.js'
import type { Content } from '../content/content.js'

/** The invisible characters that older clients refuse: all except the two zero-width joiners. */
const refusedByOlderClients = /(?![\u200c\u200d])\p{Cf}/gu
const tabColumns = 4

export function adaptContentForOlderClients(content: Content): Content {
  return 'text' in content ? { ...content, text: adaptTextForOlderClients(content.text) } : content
}

export function adaptTextForOlderClients(original: string): string {
  const plain = original.replace(refusedByOlderClients, '')
  const indented = plain.replaceAll('\t', ' '.repeat(tabColumns))
  const text = indented.length <= textLengthMax ? indented : plain.replaceAll('\t', ' ')
  // Older clients refuse an empty text, so a text that had only such characters becomes a replacement character.
  return text === '' && original !== '' ? '\ufffd' : text
}
