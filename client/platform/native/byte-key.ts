/**
 * Converts bytes to a string for use as a Map key. It uses Latin-1, which engines store with one byte per character.
 */
export function bytesToMapKey(bytes: Uint8Array): string {
  return Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length).toString('latin1')
}
