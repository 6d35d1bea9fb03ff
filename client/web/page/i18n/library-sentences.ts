/** The library and the nodes give their reasons in English. A language says them in its own words by a table. */

/** By the English sentence, in which `{}` stands for any name or number. In a translation `$1` stands for the first of these. */
export type Sentences = Readonly<Record<string, string>>

/** Undefined: the table does not have it. */
export function reworded(sentence: string, table: Sentences): string | undefined {
  for (const [english, said] of Object.entries(table)) {
    const literals = english.split('{}')
    // This runs while messages are drawn: most entries need no pattern.
    if (!literals.every((part) => sentence.includes(part))) continue
    const parts = literals.map((part) => part.replace(/[^\w\s]/g, '\\$&'))
    const pattern = new RegExp(`^${parts.join('(.*?)')}$`)
    if (pattern.test(sentence)) return sentence.replace(pattern, said)
  }
  return undefined
}
