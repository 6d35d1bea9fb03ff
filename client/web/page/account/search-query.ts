/** The minimum query of message search. The rest of the search loads on demand. */

/**
 * Returns whether a query is long enough. A single letter would match nearly every message, but a single CJK character
 * or emoji can be a word.
 */
export function isQueryLongEnough(query: string): boolean {
  const [first, ...more] = query.trim()
  return first !== undefined && (more.length > 0 || singleCharacterWord.test(first))
}

const singleCharacterWord =
  /[\p{Script=Han}\p{Script=Hiragana}\p{Script=Katakana}\p{Script=Hangul}\p{Extended_Pictographic}]/u
