/**
 * Exact (canonical) protobuf decoding: each value has one valid encoding. A message is refused unless it encodes again
 * to the bytes that it was read from. That rules out unknown or repeated fields, fields out of order, padded varints,
 * explicit defaults, invalid UTF-8 and trailing bytes, so a statement can never have two hashes.
 */
import type protobuf from 'protobufjs/minimal.js'
import { asPlainUint8Array, compareBytes, equalBytes } from './basics/bytes.js'
import { RefusedError } from './errors.js'
import { hashBytes, multiaddrLengthMax, multiaddrsMax, timeMsMax } from './limits.js'

/** The part of a generated message class that encoding needs. */
interface EncodableMessageType<Properties> {
  encode(message: Properties, writer?: protobuf.Writer): protobuf.Writer
}

/** The part of a generated message class that encoding and decoding need. */
export interface MessageType<Message> {
  encode(message: NoInfer<Message>, writer?: protobuf.Writer): protobuf.Writer
  decode(bytes: Uint8Array): Message
}

/** A reusable writer, because creating one costs as much as encoding a message. Undefined while it is in use. */
let idleWriter: protobuf.Writer | undefined

/** A writer that has grown beyond this size is not reused. */
const reusedWriterBytesMax = 65_536

/** Encodes a message into a writer. The caller returns the writer with `releaseWriterForReuse` once it has used the bytes. */
function encodeIntoPooledWriter<Properties>(
  type: EncodableMessageType<Properties>,
  message: NoInfer<Properties>,
): protobuf.Writer {
  const writer = idleWriter
  // If encoding throws, the partly filled writer is discarded.
  idleWriter = undefined
  return type.encode(message, writer)
}

function releaseWriterForReuse(writer: protobuf.Writer, written: Uint8Array): void {
  if (written.length <= reusedWriterBytesMax) idleWriter = writer.reset()
}

/**
 * Decodes a message and refuses any encoding but the canonical one. Byte fields of the result are views of `bytes`.
 * @param what Names the message in error messages.
 * @throws RefusedError `oversized` or `malformed`
 */
export function decodeCanonical<Message>(
  type: MessageType<Message>,
  bytes: Uint8Array,
  bytesMax: number,
  what: string,
): Message {
  if (bytes.length > bytesMax) {
    throw new RefusedError('oversized', `${what}: ${bytes.length} bytes, at most ${bytesMax}.`)
  }
  const read = asPlainUint8Array(bytes)
  let message: Message
  let isExact: boolean
  try {
    message = type.decode(read)
    const writer = encodeIntoPooledWriter(type, message)
    const reencoded = writer.finish(true)
    isExact = equalBytes(reencoded, read)
    releaseWriterForReuse(writer, reencoded)
  } catch {
    throw new RefusedError('malformed', `${what}: not a protobuf message of its kind.`)
  }
  if (!isExact) throw new RefusedError('malformed', `${what}: not in its one exact encoding.`)
  return message
}

export function encode<Properties>(
  type: EncodableMessageType<Properties>,
  message: NoInfer<Properties>,
): Uint8Array {
  const writer = encodeIntoPooledWriter(type, message)
  const bytes = writer.finish()
  releaseWriterForReuse(writer, bytes)
  return bytes
}

/**
 * Returns the bytes if they have the given length.
 * @throws RefusedError `malformed` otherwise.
 */
export function expectLength(bytes: Uint8Array, length: number, what: string): Uint8Array {
  if (bytes.length === length) return bytes
  throw new RefusedError('malformed', `${what}: ${bytes.length} bytes instead of ${length}.`)
}

/**
 * Returns a required nested message.
 * @throws RefusedError `malformed` if it is missing.
 */
export function expectPresent<Message>(
  message: Message | null | undefined,
  what: string,
): NonNullable<Message> {
  if (message !== null && message !== undefined) return message
  throw new RefusedError('malformed', `${what}: missing.`)
}

/**
 * Returns the value of a 64-bit field.
 * @throws RefusedError `malformed` from 2^53 on, where numbers lose precision.
 */
export function expectSafeInteger(value: number | null | undefined, what: string): number {
  const number = value ?? 0
  if (Number.isSafeInteger(number)) return number
  throw new RefusedError('malformed', `${what}: more than 2^53.`)
}

/**
 * Returns a time in milliseconds since 1970.
 * @throws RefusedError `malformed` if a Date cannot represent it.
 */
export function expectTimestampMs(value: number | null | undefined, what: string): number {
  const timeMs = expectSafeInteger(value, what)
  if (timeMs <= timeMsMax) return timeMs
  throw new RefusedError('malformed', `${what}: later than any date.`)
}

/**
 * Validates an address or version string, which may be shown in a terminal.
 * @throws RefusedError `malformed` if it is too long, or is not printable ASCII.
 */
export function expectPrintableLine(text: string, lengthMax: number, what: string): string {
  if (text.length > lengthMax) {
    throw new RefusedError('malformed', `${what}: ${text.length} characters, at most ${lengthMax}.`)
  }
  if (!/^[\x20-\x7e]*$/.test(text)) {
    throw new RefusedError('malformed', `${what}: characters that are not visible ASCII.`)
  }
  return text
}

/**
 * Validates a list of multiaddrs.
 * @throws RefusedError `malformed` if there are too many, or one fails `expectPrintableLine`.
 */
export function expectMultiaddrs(texts: readonly string[]): readonly string[] {
  if (texts.length > multiaddrsMax) {
    throw new RefusedError('malformed', `${texts.length} multiaddrs, at most ${multiaddrsMax}.`)
  }
  return texts.map((text) => expectPrintableLine(text, multiaddrLengthMax, 'Multiaddr'))
}

/**
 * Validates a Merkle path.
 * @throws RefusedError `malformed` unless it has at most `lengthMax` hashes of 32 bytes each.
 */
export function expectMerklePath(
  path: readonly Uint8Array[] | null | undefined,
  lengthMax: number,
  what: string,
): readonly Uint8Array[] {
  const hashes = path ?? []
  if (hashes.length > lengthMax) {
    throw new RefusedError('malformed', `${what}: ${hashes.length} hashes, at most ${lengthMax}.`)
  }
  for (const hash of hashes) expectLength(hash, hashBytes, what)
  return hashes
}

/**
 * Checks that the keys of a list are strictly ascending, which also rules out duplicates.
 * @throws RefusedError `malformed` if they are not, or if there are more than `countMax` items.
 */
export function expectStrictlyAscending<Item>(
  items: readonly Item[],
  keyOf: (item: Item) => Uint8Array,
  countMax: number,
  what: string,
): readonly Item[] {
  const isAscending = items.every((item, i) => {
    const before = items[i - 1]
    return before === undefined || compareBytes(keyOf(before), keyOf(item)) < 0
  })
  if (isAscending && items.length <= countMax) return items
  throw new RefusedError('malformed', `${what}: not up to ${countMax} by rising key.`)
}
