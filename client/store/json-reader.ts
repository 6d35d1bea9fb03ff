/**
 * Reads and validates the members of one JSON object. A missing or mistyped member causes a RangeError that names it.
 */
export class JsonReader {
  readonly #members: Readonly<Record<string, unknown>>
  readonly #path: string

  constructor(value: unknown, where: string) {
    if (!isObject(value)) throw new RangeError(`${where} is no object.`)
    this.#members = value
    this.#path = where
  }

  has(name: string): boolean {
    return this.#ownMemberValue(name) !== undefined
  }

  memberNames(): string[] {
    return Object.keys(this.#members)
  }

  text(name: string): string {
    return this.#requireValidMember(name, 'text', (value) => typeof value === 'string')
  }

  requireInteger(name: string, min = -Infinity, max = Infinity): number {
    const value = this.#requireValidMember<number>(name, 'whole number', Number.isSafeInteger)
    if (value < min || value > max) throw new RangeError(`${this.#path}.${name} is out of range.`)
    return value
  }

  requireBoolean(name: string): boolean {
    return this.#requireValidMember(name, 'truth value', (value) => typeof value === 'boolean')
  }

  bytes(name: string, length?: number): Uint8Array {
    const value = this.#requireValidMember<Uint8Array>(name, 'bytes', isBytes)
    if (value.length !== (length ?? value.length))
      throw new RangeError(`${this.#path}.${name} does not have ${length} bytes.`)
    return value
  }

  requireOneOf<Word extends string>(name: string, words: readonly Word[]): Word {
    return this.#requireValidMember(name, 'known word', (value) =>
      words.some((word) => word === value),
    )
  }

  requireBytesList(name: string): Uint8Array[] {
    return this.#requireValidMember(name, 'list of bytes', (value) => isListOf(value, isBytes))
  }

  requireStringList(name: string): string[] {
    const isText = (one: unknown) => typeof one === 'string'
    return this.#requireValidMember(name, 'list of texts', (value) => isListOf(value, isText))
  }

  nestedReader(name: string): JsonReader {
    return new JsonReader(this.#ownMemberValue(name), `${this.#path}.${name}`)
  }

  list<Read>(name: string, read: (item: JsonReader) => Read): Read[] {
    const items = this.#requireValidMember<unknown[]>(name, 'list', Array.isArray)
    return items.map((item, i) => read(new JsonReader(item, `${this.#path}.${name}[${i}]`)))
  }

  readIfPresent<Read>(name: string, read: (self: JsonReader) => Read): Read | undefined {
    return this.#ownMemberValue(name) === undefined ? undefined : read(this)
  }

  #requireValidMember<Value>(
    name: string,
    what: string,
    isValid: (value: unknown) => boolean,
  ): Value {
    const value = this.#ownMemberValue(name)
    if (isValid(value)) return value as Value
    throw new RangeError(`${this.#path}.${name} is no ${what}.`)
  }

  #ownMemberValue(name: string): unknown {
    return Object.hasOwn(this.#members, name) ? this.#members[name] : undefined
  }
}

function isObject(value: unknown): value is Record<string, unknown> {
  return typeof value === 'object' && value !== null && !Array.isArray(value) && !isBytes(value)
}

function isBytes(value: unknown): boolean {
  return value instanceof Uint8Array
}

function isListOf(value: unknown, isValid: (one: unknown) => boolean): boolean {
  return Array.isArray(value) && value.every(isValid)
}
