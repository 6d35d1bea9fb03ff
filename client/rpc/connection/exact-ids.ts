/**
 * Ids as they were written: programs count in nanoseconds or draw 64 bits, and a number of JavaScript has 53.
 * `JSON.parse` gives the source of each number (ECMA-262, "JSON.parse source text access"), and `JSON.rawJSON` writes it.
 */

interface ParseContext {
  /** Of numbers, texts, true, false and null. */
  readonly source?: string
}

/** TypeScript 5.9 does not know these yet. */
interface ExactJson {
  parse(
    text: string,
    revive: (this: object, key: string, value: unknown, context: ParseContext) => unknown,
  ): unknown
  rawJSON(text: string): object
}

const exactJson = JSON as unknown as ExactJson

export interface ParsedLine {
  readonly content: unknown
  /** The id of a message in it, to be written as it came; undefined: it is no number. */
  idOf(message: object): object | undefined
}

/** @throws SyntaxError */
export function parseLine(line: string): ParsedLine {
  const ids = new WeakMap<object, string>()
  const content = exactJson.parse(line, function revive(key, value, { source }) {
    if (key === 'id' && typeof value === 'number' && source !== undefined) ids.set(this, source)
    return value
  })
  return {
    content,
    idOf(message) {
      const source = ids.get(message)
      return source === undefined ? undefined : exactJson.rawJSON(source)
    },
  }
}
