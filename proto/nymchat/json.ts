/**
 * JSON as Python reads and writes it (docs/protocol/nymchat.md, "Frames"). The signature inside a message covers
 * Python's serialisation of a parsed object, so member order, the digits of numbers and escapes must survive a round
 * trip. `JSON.parse` cannot be used: it reorders members whose names look like numbers, and it rounds numbers.
 */
import { RefusedError } from '../errors.js'
import { nymchatDepthMax, nymchatFrameBytesMax, nymchatValuesMax } from '../limits.js'

/** A JSON number, kept exactly as it was written. */
export interface JsonNumber {
  readonly digits: string
}

/**
 * A JSON object with its members in order of appearance. A repeated member has its last value, at the position of its
 * first occurrence.
 */
export type JsonObject = ReadonlyMap<string, JsonValue>

export type JsonValue = null | boolean | string | JsonNumber | readonly JsonValue[] | JsonObject

/**
 * Parses one JSON text. As in Python, strings may contain lone surrogates, so use `utf8Of` to convert them to bytes.
 * NaN and Infinity, which Python accepts, are refused.
 * @throws RefusedError `oversized` or `malformed`, the latter also if the text is nested deeper than `nymchatDepthMax`
 *   or has more than `nymchatValuesMax` values.
 */
export function parseJson(text: string): JsonValue {
  if (text.length > nymchatFrameBytesMax) {
    throw new RefusedError('oversized', `A text has at most ${nymchatFrameBytesMax} characters.`)
  }
  const reader: JsonParserState = { text, at: 0, values: 0 }
  const value = readValue(reader, 0)
  skipSpace(reader)
  if (reader.at < text.length) throw malformedJsonError(reader)
  return value
}

/**
 * Parses a JSON object.
 * @throws RefusedError as `parseJson` does, and `malformed` for any other JSON value.
 */
export function parseJsonObject(text: string): JsonObject {
  const value = parseJson(text)
  if (isJsonObject(value)) return value
  throw new RefusedError('malformed', 'This JSON text is no object.')
}

export function isJsonObject(value: JsonValue | undefined): value is JsonObject {
  return value instanceof Map
}

/** Whether Python's `not value` would be true: the value is absent, null, false, zero or empty. */
export function isFalsyInPython(value: JsonValue | undefined): boolean {
  if (value === undefined || value === null || value === false || value === '') return true
  if (value === true || typeof value === 'string') return false
  if (isJsonObject(value)) return value.size === 0
  if ('digits' in value) return Number(value.digits) === 0
  return value.length === 0
}

export function jsonObject(members: { readonly [name: string]: JsonValue }): JsonObject {
  return new Map(Object.entries(members))
}

/**
 * Serialises like Python's `json.dumps` with its defaults: ASCII only, `", "` and `": "` as separators, and members in
 * order.
 */
export function stringifyLikePython(value: JsonValue): string {
  if (value === null) return 'null'
  if (typeof value === 'boolean') return value ? 'true' : 'false'
  if (typeof value === 'string') return quoteStringLikePython(value)
  if (isJsonObject(value)) {
    const members = [...value].map(
      ([name, one]) => `${quoteStringLikePython(name)}: ${stringifyLikePython(one)}`,
    )
    return `{${members.join(', ')}}`
  }
  if ('digits' in value) return value.digits
  return `[${value.map(stringifyLikePython).join(', ')}]`
}

const shortEscapes = new Map([
  ['"', '\\"'],
  ['\\', '\\\\'],
  ['\n', '\\n'],
  ['\r', '\\r'],
  ['\t', '\\t'],
  ['\f', '\\f'],
  ['\b', '\\b'],
])

function quoteStringLikePython(text: string): string {
  const escaped = text.replace(/[^ !#-[\]-~]/g, (unit) => {
    const short = shortEscapes.get(unit)
    return short ?? `\\u${unit.charCodeAt(0).toString(16).padStart(4, '0')}`
  })
  return `"${escaped}"`
}

interface JsonParserState {
  readonly text: string
  at: number
  values: number
}

function malformedJsonError({ at }: JsonParserState): RefusedError {
  return new RefusedError('malformed', `This is no JSON text: see character ${at}.`)
}

function readValue(reader: JsonParserState, depth: number): JsonValue {
  reader.values += 1
  if (depth > nymchatDepthMax || reader.values > nymchatValuesMax) throw malformedJsonError(reader)
  skipSpace(reader)
  switch (reader.text[reader.at]) {
    case '{':
      return readObject(reader, depth)
    case '[':
      return readArray(reader, depth)
    case '"':
      return readString(reader)
    case 't':
      return readLiteral(reader, 'true', true)
    case 'f':
      return readLiteral(reader, 'false', false)
    case 'n':
      return readLiteral(reader, 'null', null)
    default:
      return readNumber(reader)
  }
}

function readObject(reader: JsonParserState, depth: number): JsonObject {
  const members = new Map<string, JsonValue>()
  reader.at += 1
  if (consumeIfNext(reader, '}')) return members
  do {
    skipSpace(reader)
    if (reader.text[reader.at] !== '"') throw malformedJsonError(reader)
    const name = readString(reader)
    if (!consumeIfNext(reader, ':')) throw malformedJsonError(reader)
    members.set(name, readValue(reader, depth + 1))
  } while (consumeIfNext(reader, ','))
  if (consumeIfNext(reader, '}')) return members
  throw malformedJsonError(reader)
}

function readArray(reader: JsonParserState, depth: number): JsonValue[] {
  const items: JsonValue[] = []
  reader.at += 1
  if (consumeIfNext(reader, ']')) return items
  do items.push(readValue(reader, depth + 1))
  while (consumeIfNext(reader, ','))
  if (consumeIfNext(reader, ']')) return items
  throw malformedJsonError(reader)
}

/** Skips whitespace, then consumes `character` if it comes next. Returns whether it did. */
function consumeIfNext(reader: JsonParserState, character: string): boolean {
  skipSpace(reader)
  if (reader.text[reader.at] !== character) return false
  reader.at += 1
  return true
}

function skipSpace(reader: JsonParserState): void {
  for (;;) {
    const character = reader.text[reader.at]
    if (character !== ' ' && character !== '\n' && character !== '\r' && character !== '\t') return
    reader.at += 1
  }
}

function readLiteral<Value>(reader: JsonParserState, word: string, value: Value): Value {
  if (!reader.text.startsWith(word, reader.at)) throw malformedJsonError(reader)
  reader.at += word.length
  return value
}

const numberPattern = /-?(?:0|[1-9][0-9]*)(?:\.[0-9]+)?(?:[eE][+-]?[0-9]+)?/y

function readNumber(reader: JsonParserState): JsonNumber {
  numberPattern.lastIndex = reader.at
  const digits = numberPattern.exec(reader.text)?.[0]
  if (digits === undefined) throw malformedJsonError(reader)
  reader.at += digits.length
  return { digits }
}

const escapes = new Map([
  ['"', '"'],
  ['\\', '\\'],
  ['/', '/'],
  ['n', '\n'],
  ['r', '\r'],
  ['t', '\t'],
  ['f', '\f'],
  ['b', '\b'],
])

function readString(reader: JsonParserState): string {
  const { text } = reader
  let read = ''
  reader.at += 1
  for (let from = reader.at; ;) {
    const code = text.charCodeAt(reader.at)
    if (code === quoteCode) {
      read += text.slice(from, reader.at)
      reader.at += 1
      return read
    }
    // Past the end of the text the code is NaN, which also fails this comparison.
    if (!(code >= spaceCode)) throw malformedJsonError(reader)
    if (code === backslashCode) {
      read += text.slice(from, reader.at) + readEscape(reader)
      from = reader.at
    } else reader.at += 1
  }
}

const quoteCode = 0x22
const backslashCode = 0x5c
const spaceCode = 0x20

function readEscape(reader: JsonParserState): string {
  const letter = reader.text[reader.at + 1] ?? ''
  if (letter === 'u') {
    const hex = reader.text.slice(reader.at + 2, reader.at + 6)
    if (!/^[0-9a-fA-F]{4}$/.test(hex)) throw malformedJsonError(reader)
    reader.at += 6
    return String.fromCharCode(Number.parseInt(hex, 16))
  }
  const character = escapes.get(letter)
  if (character === undefined) throw malformedJsonError(reader)
  reader.at += 2
  return character
}
