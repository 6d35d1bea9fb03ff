/**
 * Preserves numeric JSON-RPC ids exactly. Programs may use nanosecond timestamps or random 64-bit ids, but a JavaScript
 * number has only 53 bits. `JSON.parse` provides the source text of each number (ECMA-262, "JSON.parse source text
 * access"), and `JSON.rawJSON` writes it back.
 */

interface ParseContext {
  /** The source text of the value. Only primitive values have one. */
  readonly source?: string
}

/** The parts of the JSON API that TypeScript 5.9 does not declare yet. */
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
  /**
   * Returns the id of a message in this line as raw JSON, exactly as it was received. Returns undefined if the id is
   * not a number.
   */
  idOf(message: object): object | undefined
}

/**
 * Parses a line of JSON, and records the source text of its numeric ids.
 * @throws SyntaxError
 */
export function parseJsonKeepingExactIds(line: string): ParsedLine {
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
