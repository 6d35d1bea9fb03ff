/** Reads the elements of EBML (RFC 8794), the container syntax of WebM and Matroska (RFC 9559). */

export interface EbmlElement {
  readonly id: number
  /** The offset of the header. The payload is `from` to `to`, which is infinite if the size is unknown. */
  readonly at: number
  readonly from: number
  readonly to: number
}

export const webmIds = {
  header: 0x1a45dfa3,
  segment: 0x18538067,
  seekHead: 0x114d9b74,
  seek: 0x4dbb,
  seekId: 0x53ab,
  info: 0x1549a966,
  timestampScale: 0x2ad7b1,
  duration: 0x4489,
  muxingApp: 0x4d80,
  writingApp: 0x5741,
  tracks: 0x1654ae6b,
  trackEntry: 0xae,
  trackNumber: 0xd7,
  trackType: 0x83,
  name: 0x536e,
  cluster: 0x1f43b675,
  timestamp: 0xe7,
  simpleBlock: 0xa3,
  blockGroup: 0xa0,
  block: 0xa1,
  cues: 0x1c53bb6b,
  cuePoint: 0xbb,
  cueTime: 0xb3,
  cueTrackPositions: 0xb7,
  cueTrack: 0xf7,
  cueClusterPosition: 0xf1,
  checksum: 0xbf,
  void: 0xec,
}

/** @throws RangeError if a child is damaged or ends outside the element */
export function* childrenOf(
  content: Uint8Array,
  { from, to }: EbmlElement,
): Generator<EbmlElement> {
  for (let at = from; at < to;) {
    const child = elementAt(content, at)
    if (child.to > to) throw new RangeError('An element ends outside its parent.')
    yield child
    at = child.to
  }
}

/**
 * Reads the header at an offset. The payload may extend beyond the content.
 * @throws RangeError if the header is invalid or cut off
 */
export function elementAt(content: Uint8Array, at: number): EbmlElement {
  const sizeAt = at + widthAt(content, at)
  const from = sizeAt + widthAt(content, sizeAt)
  const size = variableIntegerAt(content, sizeAt)
  const isUnknown = size >= 2 ** (7 * (from - sizeAt)) - 1
  const to = isUnknown ? Number.POSITIVE_INFINITY : from + size
  return { id: uintAt(content, at, sizeAt), at, from, to }
}

/** Returns the width of a variable-length integer, which its leading zeros give. */
function widthAt(content: Uint8Array, at: number): number {
  const width = Math.clz32(content[at] ?? 0) - 23
  if (width > 8 || at + width > content.length) throw new RangeError('An integer is invalid.')
  return width
}

export function variableIntegerAt(content: Uint8Array, at: number): number {
  const width = widthAt(content, at)
  return uintAt(content, at + 1, at + width, (content[at] ?? 0) & (0xff >> width))
}

export function uintAt(content: Uint8Array, from: number, to: number, highBits = 0): number {
  let value = highBits
  for (let at = from; at < to; at++) value = 256 * value + (content[at] ?? 0)
  return value
}
