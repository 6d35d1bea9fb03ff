/** Encodes and decodes the fragments of Nym's messages. See docs/protocol/nym.md, "What a data packet carries". */
import { randomInt } from 'node:crypto'

/** The size of the fragment in a regular packet. */
export const fragmentBytes = 1_611
const headBytes = { unlinked: 7, linked: 10 }
const fragmentsPerSetMax = 255
/** The top bit, which is set in every encoded set id. */
const idFlag = 2 ** 31

export interface Fragment {
  readonly setId: number
  readonly total: number
  /** The position in the set, from 1. */
  readonly number: number
  /** The id of the previous set in a first fragment, or of the next set in a last one. */
  readonly link: number | undefined
  readonly body: Buffer
}

/** Pads a message, and splits it into fragments of `size` bytes. */
export function splitMessage(message: Uint8Array, size: number = fragmentBytes): Buffer[] {
  const fragments: Buffer[] = []
  let rest = Buffer.concat([message, Uint8Array.of(1)])
  let previous: number | undefined
  let setId = randomInt(1, idFlag)
  while (rest.length > 0) {
    const linkBytes = previous === undefined ? 0 : headBytes.linked - headBytes.unlinked
    const needed = Math.ceil((rest.length + linkBytes) / (size - headBytes.unlinked))
    const total = Math.min(needed, fragmentsPerSetMax)
    const next = randomInt(1, idFlag)
    for (let number = 1; number <= total; number++) {
      const isContinued = number === total && needed > total
      const link = number === 1 ? previous : isContinued ? next : undefined
      const fragment = Buffer.alloc(size)
      fragment.writeUInt32BE(idFlag + setId)
      fragment.set([total, number], 4)
      if (link !== undefined) fragment.writeUInt32BE(idFlag + link, 6)
      rest = rest.subarray(
        rest.copy(fragment, headBytes[link === undefined ? 'unlinked' : 'linked']),
      )
      fragments.push(fragment)
    }
    previous = setId
    setId = next
  }
  return fragments
}

/** Returns undefined for a malformed fragment. */
export function parseFragment(bytes: Buffer): Fragment | undefined {
  if (bytes.length < headBytes.unlinked) return undefined
  const setId = bytes.readUInt32BE(0) - idFlag
  const total = bytes.readUInt8(4)
  const number = bytes.readUInt8(5)
  if (setId <= 0 || number === 0 || number > total) return undefined
  if (bytes[6] === 0)
    return { setId, total, number, link: undefined, body: bytes.subarray(headBytes.unlinked) }
  const mayLink = number === 1 || number === fragmentsPerSetMax
  if (!mayLink || bytes.length < headBytes.linked) return undefined
  const link = bytes.readUInt32BE(6) - idFlag
  if (link <= 0 || link === setId) return undefined
  return { setId, total, number, link, body: bytes.subarray(headBytes.linked) }
}

/** Returns the message in the joined bodies of its fragments. It is empty if the end marker is missing. */
export function removePadding(padded: Buffer): Buffer {
  return padded.subarray(0, Math.max(0, padded.lastIndexOf(1)))
}
