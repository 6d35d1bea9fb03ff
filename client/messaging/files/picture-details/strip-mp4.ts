/**
 * Strips metadata from MP4 and MOV. Their tables hold offsets from the start of the file, so nothing can be cut out.
 * Instead, everything that a player does not need for pictures and sound is overwritten with zeros. That includes
 * tracks of timed metadata and of subtitles, in which action cameras and drones record their route. The coded frames
 * themselves are not examined.
 */
import { type Box, boxAt, boxesIn, convertToZeroedFreeBox } from './boxes.js'
import { asciiAt, type StrippedPicture } from './stripped-picture.js'

interface ByteRange {
  readonly from: number
  readonly to: number
}

/** The boxes that are kept in each container. `file` stands for the top level. */
const keptBoxes = new Map(
  Object.entries({
    file: 'ftyp styp moov mdat moof mfra sidx',
    moov: 'mvhd trak mvex',
    trak: 'tkhd tapt edts tref mdia',
    mdia: 'mdhd hdlr elng minf',
    minf: 'vmhd smhd hdlr dinf stbl',
    stbl: 'stsd stts ctts cslg stss stps sdtp stsc stsz stco co64 sgpd sbgp subs',
    moof: 'mfhd traf',
    traf: 'tfhd tfdt trun sdtp sgpd sbgp subs',
  }).map(([container, types]) => [container, types.split(' ')]),
)
/** The handlers of video, sound, and auxiliary video such as depth or transparency. */
const keptHandlers = ['vide', 'soun', 'auxv']
/** The headers that begin with the times of creation and modification. */
const datedBoxes = ['mvhd', 'tkhd', 'mdhd']

/** Whether the content begins like an MP4 or MOV file. HEIC and AVIF do too. Older MOV files have no `ftyp` box. */
export function beginsLikeMp4(content: Uint8Array): boolean {
  const type = asciiAt(content, 4, 4)
  // The first byte of the size tells a box from a text that has such a word in this place.
  const isOldMov = ['moov', 'mdat', 'wide', 'free', 'skip', 'pnot'].includes(type)
  return type === 'ftyp' || (isOldMov && (content[0] ?? 0) < 9)
}

/**
 * Returns a video or a sound recording without its metadata. Returns undefined if it is damaged or has an unsupported
 * structure. The caller must refuse such a file, because no signature shows whether it contains a location.
 */
export function stripVideoMetadata(given: Uint8Array): StrippedPicture | undefined {
  const content = new Uint8Array(given)
  try {
    const end = zeroMetadataAndFindEnd(content)
    return end === undefined ? undefined : { parts: [content.subarray(0, end)], end }
  } catch (error) {
    // A box is missing, or a size or offset points outside its box.
    if (error instanceof RangeError) return undefined
    throw error
  }
}

function zeroMetadataAndFindEnd(content: Uint8Array): number | undefined {
  const view = new DataView(content.buffer)
  const outside = topLevelBoxes(view)
  const [movie, ...others] = outside.filter(({ type }) => type === 'moov')
  // Canon's raw photos look like videos, but are unusable without their metadata.
  if (movie === undefined || others.length > 0 || asciiAt(content, 8, 4) === 'crx ')
    return undefined
  const inside = boxesIn(view, movie.from, movie.to)
  const tracks = inside.filter(({ type }) => type === 'trak')
  const handlerOf = (track: Box) => asciiAt(content, find(view, track, 'mdia', 'hdlr').from + 8, 4)
  const kept = new Set(tracks.filter((track) => keptHandlers.includes(handlerOf(track))))
  const removed = tracks.filter((track) => !kept.has(track))
  // A `pict` track makes the file an animated picture, whose `meta` box is needed.
  if (kept.size === 0 || removed.some((track) => handlerOf(track) === 'pict')) return undefined

  if (outside.some(({ type }) => type === 'moof')) {
    // In a fragment, the offsets of one track may depend on the track before it, so none can be removed.
    if (removed.length > 0) return undefined
  } else {
    const chunks = [...kept].flatMap((track) => chunksOf(view, track, handlerOf(track)))
    const stores = outside.filter(({ type }) => type === 'mdat')
    if (!zeroBytesBetweenChunks(content, stores, chunks)) return undefined
  }
  for (const track of removed) convertToZeroedFreeBox(content, track)
  if (removed.length > 0) {
    // References to chapters and timecodes would now point to nothing.
    const references = [...kept].flatMap(({ from, to }) => boxesIn(view, from, to))
    for (const box of references) if (box.type === 'tref') convertToZeroedFreeBox(content, box)
  }
  zeroUnneededBoxes(content, 'file', outside)
  return outside.at(-1)?.to
}

/** Lists the boxes of the file, up to a trailer that is not a box. */
function topLevelBoxes(view: DataView): Box[] {
  const boxes: Box[] = []
  const { byteLength } = view
  for (let at = 0; at + 8 <= byteLength;) {
    const size = view.getUint32(at)
    if (size > 1 && size < 8) break
    const box = boxAt(view, at, byteLength)
    if (box.to > byteLength) {
      // An interrupted recording ends within its media data.
      if (box.type === 'mdat') boxes.push({ ...box, to: byteLength })
      break
    }
    boxes.push(box)
    at = box.to
  }
  return boxes
}

/** Zeroes the boxes of a container that a player does not need, at any depth, and the dates in the others. */
export function zeroUnneededBoxes(
  content: Uint8Array,
  container: string,
  boxes: readonly Box[],
): void {
  const view = new DataView(content.buffer)
  for (const box of boxes) {
    const { type, from, to } = box
    if (!keptBoxes.get(container)?.includes(type)) convertToZeroedFreeBox(content, box)
    else if (keptBoxes.has(type)) zeroUnneededBoxes(content, type, boxesIn(view, from, to))
    else if (datedBoxes.includes(type)) {
      content.subarray(from, to).fill(0, 4, content[from] === 1 ? 20 : 12)
    }
  }
}

/**
 * Returns the box at a path below `parent`. A step may name alternatives, such as `stco co64`.
 * @throws RangeError if there is none
 */
export function find(view: DataView, parent: Box, ...path: readonly string[]): Box {
  return path.reduce(({ from, to }, types) => {
    const found = boxesIn(view, from, to).find(({ type }) => types.split(' ').includes(type))
    if (found === undefined) throw new RangeError('A box is missing.')
    return found
  }, parent)
}

/** Returns the byte ranges that hold the samples of a track. */
export function chunksOf(view: DataView, track: Box, handler: string): ByteRange[] {
  const tables = find(view, track, 'mdia', 'minf', 'stbl')
  const payloadOf = ({ from, to }: Box) => new DataView(view.buffer, from, to - from)
  const offsetBox = find(view, tables, 'stco co64')
  const offsets = payloadOf(offsetBox)
  const runs = payloadOf(find(view, tables, 'stsc'))
  const sizes = payloadOf(find(view, tables, 'stsz'))
  const statedSize = sizes.getUint32(4)
  const commonSize =
    statedSize === 1 && handler === 'soun'
      ? bytesPerSoundSample(payloadOf(find(view, tables, 'stsd')))
      : statedSize
  const chunks: ByteRange[] = []
  let [run, sample] = [0, 0]
  for (let chunk = 0; chunk < offsets.getUint32(4); chunk++) {
    // Each run states its first chunk, counted from 1, and the number of samples in each of its chunks.
    while (run + 1 < runs.getUint32(4) && runs.getUint32(20 + 12 * run) <= chunk + 1) run++
    const count = runs.getUint32(12 + 12 * run)
    const from =
      offsetBox.type === 'stco'
        ? offsets.getUint32(8 + 4 * chunk)
        : Number(offsets.getBigUint64(8 + 8 * chunk))
    let to = from + Math.ceil(count * commonSize)
    if (statedSize === 0) for (let i = 0; i < count; i++) to += sizes.getUint32(12 + 4 * sample++)
    if (!Number.isFinite(to)) throw new RangeError('A sample has no size.')
    if (to > from) chunks.push({ from, to })
  }
  return chunks
}

/** QuickTime states a size of 1 for sound with a constant rate. The true size follows from the sample description. */
function bytesPerSoundSample(descriptions: DataView): number {
  const version = descriptions.getUint16(24)
  if (version === 1) return descriptions.getUint32(52) / descriptions.getUint32(44)
  if (version === 2) return descriptions.getUint32(72) / descriptions.getUint32(76)
  const format = asciiAt(new Uint8Array(descriptions.buffer), descriptions.byteOffset + 12, 4)
  const bits = format === 'ulaw' || format === 'alaw' ? 8 : descriptions.getUint16(34)
  return (descriptions.getUint16(32) * bits) / 8
}

/**
 * Zeroes the media data that belongs to no chunk: the samples of removed tracks, and what dashboard cameras put between
 * the frames. Returns false if chunks overlap or lie outside the media data, as the tables then cannot be trusted.
 */
function zeroBytesBetweenChunks(
  content: Uint8Array,
  stores: readonly Box[],
  chunks: readonly ByteRange[],
): boolean {
  const left = chunks.toSorted((a, b) => b.from - a.from)
  for (const store of stores) {
    let at = store.from
    for (let chunk = left.at(-1); chunk && chunk.to <= store.to; chunk = left.at(-1)) {
      if (chunk.from < at) return false
      content.fill(0, at, chunk.from)
      at = chunk.to
      left.pop()
    }
    content.fill(0, at, store.to)
  }
  return left.length === 0
}
