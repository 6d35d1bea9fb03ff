/** The unvalidated fields of a client's text frame. */
export type RequestFields = Readonly<Record<string, unknown>>

/** A text frame cannot be parsed. The gateway sends this message to the client, after a prefix of its own. */
export class RequestError extends Error {
  override readonly name = 'RequestError'
}

/**
 * Checks that all the named fields are present.
 * @throws RequestError for the first missing one
 */
export function requireFields(fields: RequestFields, names: readonly string[]): void {
  const missing = names.find((name) => fields[name] === undefined)
  if (missing !== undefined) throw new RequestError(`missing field \`${missing}\``)
}

/**
 * Returns a field that holds a number from 0 to 255.
 * @throws RequestError
 */
export function readUint8Field(fields: RequestFields, name: string, fallback?: number): number {
  const value = fields[name] === undefined ? fallback : fields[name]
  if (value === undefined) throw new RequestError(`missing field \`${name}\``)
  if (!isByte(value)) throw new RequestError(`${name} is not a number from 0 to 255`)
  return value
}

/**
 * Returns a field that holds an array of bytes, optionally of a fixed length.
 * @throws RequestError
 */
export function readByteArrayField(fields: RequestFields, name: string, length?: number): Buffer {
  requireFields(fields, [name])
  const value = fields[name]
  if (!Array.isArray(value) || !value.every(isByte)) {
    throw new RequestError(`${name} is not an array of bytes`)
  }
  if (length !== undefined && value.length !== length) {
    throw new RequestError(`${name} has ${value.length} bytes, not ${length}`)
  }
  return Buffer.from(value)
}

/**
 * Returns the decoded bytes of a base64 field.
 * @throws RequestError
 */
export function decodeBase64Field(fields: RequestFields, name: string): Buffer {
  const value = fields[name]
  if (typeof value !== 'string' || !/^[A-Za-z0-9+/]*={0,2}$/.test(value)) {
    throw new RequestError(`${name} is not base64`)
  }
  return Buffer.from(value, 'base64')
}

function isByte(value: unknown): value is number {
  return typeof value === 'number' && Number.isInteger(value) && value >= 0 && value <= 255
}
