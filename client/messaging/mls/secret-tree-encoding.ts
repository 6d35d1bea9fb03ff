/** Encodes a secret tree to the same bytes as ts-mls, which allocates several closures and views for each of its keys. */
import type { BufferEncoder } from 'ts-mls/codec/tlsEncoder.js'
import type { GenerationSecret, SecretTree } from 'ts-mls/secretTree.js'

/** Returns the size of the header of a variable-length vector (RFC 9420, section 2.1.2). */
const headerBytesOf = (length: number): number => {
  if (length < 0x40) return 1
  return length < 0x4000 ? 2 : 4
}
const vectorBytesOf = (length: number): number => headerBytesOf(length) + length

function unusedBytesOf({ unusedGenerations }: GenerationSecret): number {
  let total = 0
  for (const key of Object.values(unusedGenerations)) total += 4 + vectorBytesOf(key.length)
  return total
}

export const secretTreeEncoder: BufferEncoder<SecretTree> = (tree) => {
  const ratchets: { readonly ratchet: GenerationSecret; readonly unusedBytes: number }[] = []
  let total = 0
  for (const { handshake, application } of tree) {
    for (const ratchet of [handshake, application]) {
      const unusedBytes = unusedBytesOf(ratchet)
      ratchets.push({ ratchet, unusedBytes })
      total += vectorBytesOf(ratchet.secret.length) + 4 + vectorBytesOf(unusedBytes)
    }
  }
  const write = (offset: number, buffer: ArrayBuffer): void => {
    const bytes = new Uint8Array(buffer)
    let at = offset
    const writeInteger = (value: number, size: number): void => {
      for (let shift = 8 * (size - 1); shift >= 0; shift -= 8) bytes[at++] = value >>> shift
    }
    const writeHeader = (length: number): void => {
      const size = headerBytesOf(length)
      writeInteger(length | ((size >> 1) << (8 * size - 2)), size)
    }
    const writeKey = (key: Uint8Array): void => {
      writeHeader(key.length)
      bytes.set(key, at)
      at += key.length
    }
    writeHeader(total)
    for (const { ratchet, unusedBytes } of ratchets) {
      writeKey(ratchet.secret)
      writeInteger(ratchet.generation, 4)
      writeHeader(unusedBytes)
      if (unusedBytes === 0) continue
      for (const [generation, key] of Object.entries(ratchet.unusedGenerations)) {
        writeInteger(Number(generation), 4)
        writeKey(key)
      }
    }
  }
  return [vectorBytesOf(total), write]
}
