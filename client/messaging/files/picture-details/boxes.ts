/** Reads the nested boxes of the ISO base media file format, which MP4, MOV, HEIC and AVIF share. */
import { asciiAt } from './stripped-picture.js'

export interface Box {
  readonly type: string
  /** The offset of the box's header, which holds its size and type. The payload is `from` to `to`. */
  readonly at: number
  readonly from: number
  readonly to: number
}

/**
 * Reads the header at an offset. The box may claim to extend beyond `limit`.
 * @throws RangeError if the header is incomplete or states an impossible size
 */
export function boxAt(view: DataView, at: number, limit: number): Box {
  const statedSize = view.getUint32(at)
  // A size of 1 means that a 64-bit size follows, and 0 that the box extends to the end.
  const size = statedSize === 1 ? Number(view.getBigUint64(at + 8)) : statedSize || limit - at
  const from = at + (statedSize === 1 ? 16 : 8)
  if (from > at + size || from > limit) throw new RangeError('A box is shorter than its header.')
  return { type: asciiAt(new Uint8Array(view.buffer), at + 4, 4), at, from, to: at + size }
}

/**
 * Lists the boxes in a byte range.
 * @throws RangeError if a box extends beyond the range
 */
export function boxesIn(view: DataView, from: number, to: number): Box[] {
  const boxes: Box[] = []
  for (let at = from; at < to;) {
    // QuickTime may end a list with four zero bytes.
    if (to - at === 4 && view.getUint32(at) === 0) break
    const box = boxAt(view, at, to)
    if (box.to > to) throw new RangeError('A box ends outside.')
    boxes.push(box)
    at = box.to
  }
  return boxes
}

/** Turns a box into a zeroed `free` box, which decoders skip. */
export function convertToZeroedFreeBox(content: Uint8Array, { at, from, to }: Box): void {
  content.set([0x66, 0x72, 0x65, 0x65], at + 4)
  content.fill(0, from, to)
}
