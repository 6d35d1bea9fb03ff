/** Translates the English error messages of the library and the nodes by means of a table. */

/**
 * Maps an English error message to its translation. In the message, `{}` matches any name or number. In the
 * translation, `$1` stands for the first such match.
 */
export type Sentences = Readonly<Record<string, string>>

/** Returns the translation of an error message, or undefined if the table has none. */
export function reworded(sentence: string, table: Sentences): string | undefined {
  for (const [english, said] of Object.entries(table)) {
    const literals = english.split('{}')
    // This runs while messages are rendered, so a cheap test rules out most entries before a pattern is compiled.
    if (!literals.every((part) => sentence.includes(part))) continue
    const parts = literals.map((part) => part.replace(/[^\w\s]/g, '\\$&'))
    const pattern = new RegExp(`^${parts.join('(.*?)')}$`)
    if (pattern.test(sentence)) return sentence.replace(pattern, said)
  }
  return undefined
}
