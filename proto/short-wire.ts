/**
 * A small table-driven protobuf codec. The build of the chat page uses such tables in place of the generated code,
 * which runs faster but takes ten times as long to load (tools/short-messages.mjs).
 */
import { decodeText, encodeText } from './basics/utf8.js'

/**
 * A field's type: a scalar, or the codec of a nested message. `uint64` loses precision beyond 2^53, which
 * `expectSafeInteger` refuses.
 */
type Type = 'bytes' | 'string' | 'bool' | 'uint32' | 'uint64' | ShortMessage

interface ProtobufFieldSpec {
  readonly number: number
  readonly name: string
  readonly type: Type
  readonly isRepeated?: boolean
  /**
   * The name of the field's `oneof`. A message has at most one field of each `oneof`, and it is written even if it is
   * zero or empty.
   */
  readonly choice?: string
}

interface ShortMessage {
  encode(message: Content, writer?: ShortWriter): ShortWriter
  decode(bytes: Uint8Array): Content
}

type Content = Record<string, unknown>

export const field = (number: number, name: string, type: Type): ProtobufFieldSpec => ({
  number,
  name,
  type,
})

export const repeated = (number: number, name: string, type: Type): ProtobufFieldSpec => ({
  number,
  name,
  type,
  isRepeated: true,
})

export const oneOf = (
  choice: string,
  number: number,
  name: string,
  type: Type,
): ProtobufFieldSpec => ({
  number,
  name,
  type,
  choice,
})

/**
 * Creates the codec for a message type.
 * @param list Returns the fields, sorted by number. It is called on first use, because message types refer to each
 *   other.
 */
export function message(list: () => readonly ProtobufFieldSpec[]): ShortMessage {
  let known: readonly ProtobufFieldSpec[] | undefined
  const fields = () => {
    known ??= list()
    return known
  }
  return {
    encode: (content, writer = new ShortWriter()) => writer.writeMessage(fields(), content),
    decode: (bytes) => new ShortReader(bytes).readMessage(fields()),
  }
}

const [varint, eightBytes, delimited, fourBytes] = [0, 1, 2, 5]

const isNumber = (type: Type) => type === 'uint32' || type === 'uint64' || type === 'bool'

/** Returns the default value of a field that is not set. */
function defaultValueOf({ type, isRepeated, choice }: ProtobufFieldSpec): unknown {
  if (isRepeated) return []
  if (choice !== undefined || typeof type === 'object') return null
  if (type === 'bytes') return new Uint8Array()
  return type === 'string' ? '' : type === 'bool' ? false : 0
}

class ShortWriter {
  #bytes = new Uint8Array(1_024)
  #length = 0

  /**
   * Returns the written bytes.
   * @param shared If true, the result is a view that is valid only until the next `reset`.
   */
  finish(shared?: boolean): Uint8Array {
    const written = this.#bytes.subarray(0, this.#length)
    return shared ? written : written.slice()
  }

  reset(): this {
    this.#length = 0
    return this
  }

  writeMessage(fields: readonly ProtobufFieldSpec[], content: Content): this {
    for (const field of fields) {
      const value = content[field.name]
      if (value !== undefined && value !== null) this.#writeField(field, value)
    }
    return this
  }

  #writeField({ number, type, isRepeated, choice }: ProtobufFieldSpec, value: unknown): void {
    const tag = number * 8 + (isNumber(type) && !isRepeated ? varint : delimited)
    if (!isRepeated) {
      const isEmpty = !value || (value as Uint8Array).length === 0
      if (isEmpty && choice === undefined && typeof type !== 'object') return
      this.#writeVarint(tag)
      this.#writeValue(type, value)
      return
    }
    const values = value as readonly unknown[]
    if (isNumber(type) && values.length > 0) {
      this.#writeVarint(tag)
      this.#withLengthPrefix(() => {
        for (const one of values) this.#writeValue(type, one)
      })
    } else {
      for (const one of values) {
        this.#writeVarint(tag)
        this.#writeValue(type, one)
      }
    }
  }

  #writeValue(type: Type, value: unknown): void {
    if (typeof type === 'object') this.#withLengthPrefix(() => type.encode(value as Content, this))
    else if (type === 'bytes') this.#writeLengthPrefixed(value as Uint8Array)
    else if (type === 'string') this.#writeLengthPrefixed(encodeText(value as string))
    else this.#writeVarint(Number(value))
  }

  #writeLengthPrefixed(bytes: Uint8Array): void {
    this.#writeVarint(bytes.length)
    this.#ensureCapacity(bytes.length)
    this.#bytes.set(bytes, this.#length)
    this.#length += bytes.length
  }

  /** Calls `write`, then inserts the length of its output before that output. */
  #withLengthPrefix(write: () => void): void {
    const start = this.#length
    write()
    const end = this.#length
    this.#writeVarint(end - start)
    const prefix = this.#bytes.slice(end, this.#length)
    this.#bytes.copyWithin(start + prefix.length, start, end)
    this.#bytes.set(prefix, start)
  }

  #writeVarint(value: number): void {
    this.#ensureCapacity(10)
    let rest = value
    for (; rest >= 128; rest = Math.floor(rest / 128)) {
      this.#bytes[this.#length++] = (rest % 128) + 128
    }
    this.#bytes[this.#length++] = rest
  }

  #ensureCapacity(count: number): void {
    const needed = this.#length + count
    if (needed <= this.#bytes.length) return
    const larger = new Uint8Array(Math.max(needed, 2 * this.#bytes.length))
    larger.set(this.#bytes)
    this.#bytes = larger
  }
}

const truncatedError = () => new RangeError('A message that ends too early')

class ShortReader {
  readonly #bytes: Uint8Array
  #at = 0

  constructor(bytes: Uint8Array) {
    this.#bytes = bytes
  }

  /**
   * Decodes a message, skipping unknown fields.
   * @throws Error if the bytes are not a valid message.
   */
  readMessage(fields: readonly ProtobufFieldSpec[]): Content {
    const content: Content = {}
    for (const field of fields) content[field.name] = defaultValueOf(field)
    while (this.#at < this.#bytes.length) {
      const tag = this.#readVarint()
      const field = fields.find((one) => one.number === Math.floor(tag / 8))
      const kind = tag % 8
      if (field === undefined || kind !== (this.#isVarint(field) ? varint : delimited)) {
        this.#skipFieldOfWireType(kind)
      } else {
        this.#readFieldInto(field, fields, content)
      }
    }
    return content
  }

  #isVarint({ type, isRepeated }: ProtobufFieldSpec): boolean {
    return isNumber(type) && !isRepeated
  }

  #readFieldInto(
    field: ProtobufFieldSpec,
    fields: readonly ProtobufFieldSpec[],
    content: Content,
  ): void {
    const { name, type, isRepeated, choice } = field
    if (isRepeated) {
      const values = content[name] as unknown[]
      if (!isNumber(type)) return void values.push(this.#readValue(type))
      const packed = new ShortReader(this.#readBytes(this.#readVarint()))
      while (packed.#at < packed.#bytes.length) values.push(packed.#readValue(type))
      return
    }
    const others = choice === undefined ? [] : fields.filter((one) => one.choice === choice)
    for (const other of others) content[other.name] = null
    content[name] = this.#readValue(type)
  }

  #readValue(type: Type): unknown {
    if (type === 'uint64') return this.#readVarint()
    if (type === 'uint32') return this.#readVarint() >>> 0
    if (type === 'bool') return this.#readVarint() !== 0
    const bytes = this.#readBytes(this.#readVarint())
    if (type === 'bytes') return bytes
    return type === 'string' ? decodeText(bytes) : type.decode(bytes)
  }

  #readVarint(): number {
    let value = 0
    for (let scale = 1; scale < 2 ** 70; scale *= 128) {
      const byte = this.#bytes[this.#at++]
      if (byte === undefined) throw truncatedError()
      value += (byte % 128) * scale
      if (byte < 128) return value
    }
    throw new RangeError('A number of more than ten bytes')
  }

  #readBytes(length: number): Uint8Array {
    const end = this.#at + length
    if (end > this.#bytes.length) throw truncatedError()
    const taken = this.#bytes.subarray(this.#at, end)
    this.#at = end
    return taken
  }

  #skipFieldOfWireType(kind: number): void {
    if (kind === varint) this.#readVarint()
    else if (kind === eightBytes) this.#readBytes(8)
    else if (kind === delimited) this.#readBytes(this.#readVarint())
    else if (kind === fourBytes) this.#readBytes(4)
    else throw new RangeError('A group, or no kind of field')
  }
}
