/**
 * Completes a WebM recording. Browsers write one as a live stream, without a duration or an index, and Firefox marks no
 * block as a keyframe. Chromium cannot seek in such a file, not even back to its start. See RFC 9559 for the elements.
 */

import {
  type EbmlElement,
  elementAt,
  webmIds as ids,
  uintAt,
} from '../../../../proto/basics/ebml.js'
import { concatParts, uint32Bytes } from './binary.js'

/** The elements whose children are read. Their own sizes are ignored, because a live stream does not know them. */
const containerIds = [ids.segment, ids.info, ids.cluster, ids.blockGroup]
/** An id takes at most four bytes. */
const idMax = 0xffff_ffff
const keyframeFlag = 0x80
/** Browsers begin at most one cluster each second. The limit bounds the index of a hostile file. */
const clustersMax = 50_000

interface Cluster {
  readonly timestamp: number
  readonly start: number
  end: number
}

/**
 * Returns the recording with a duration, an index and keyframes, or undefined if it has an index already or is not
 * understood. A last block that is cut off is left out.
 * @throws RangeError if an element is shorter than its fields.
 */
export function seekableWebm(original: Uint8Array): Uint8Array<ArrayBuffer> | undefined {
  const bytes = new Uint8Array(original)
  const view = new DataView(bytes.buffer)
  const kept = new Map<number, Uint8Array>()
  const clusters: Cluster[] = []
  let [track, lastTime, endTime] = [0, 0, 0]
  for (const { id, at: start, from: dataStart, to: end } of elementsOf(bytes)) {
    if (id === ids.cues || clusters.length > clustersMax) return undefined
    if (id === ids.header || id === ids.timestampScale || id === ids.tracks)
      kept.set(id, bytes.subarray(start, end))
    if (id === ids.timestamp) {
      // A hostile block group can claim the clusters after it, and each cluster would then copy the rest of the file.
      if (start < (clusters.at(-1)?.end ?? 0)) return undefined
      clusters.push({ timestamp: uintAt(bytes, dataStart, end), start, end })
    }
    const cluster = clusters.at(-1)
    if (cluster === undefined) continue
    if (id === ids.blockGroup && end <= bytes.length) cluster.end = end
    if (id !== ids.simpleBlock && id !== ids.block) continue
    // A block begins with its track number, a timestamp relative to the cluster, and flags.
    track = view.getUint8(dataStart) - 0x80
    const time = cluster.timestamp + view.getInt16(dataStart + 1)
    // The last block is taken to be as long as the one before it.
    endTime = 2 * time - lastTime
    lastTime = time
    if (id === ids.block) continue
    view.setUint8(dataStart + 3, view.getUint8(dataStart + 3) | keyframeFlag)
    cluster.end = end
  }
  const [header, scale, tracks] = [ids.header, ids.timestampScale, ids.tracks].map((id) =>
    kept.get(id),
  )
  if (!header || !scale || !tracks || track <= 0 || endTime <= 0) return undefined
  const duration = new Uint8Array(8)
  new DataView(duration.buffer).setFloat64(0, endTime)
  const info = element(ids.info, [scale, element(ids.duration, [duration])])
  const contents = clusters.map(({ start, end }) =>
    element(ids.cluster, [bytes.subarray(start, end)]),
  )
  // All numbers have a fixed width, so the size of the index does not depend on the positions in it.
  const cuesAt = (firstPosition: number) => {
    let position = firstPosition
    const points = clusters.map(({ timestamp }, i) => {
      const point = cuePoint(timestamp, track, position)
      position += contents[i]?.length ?? 0
      return point
    })
    return element(ids.cues, points)
  }
  const cues = cuesAt(info.length + tracks.length + cuesAt(0).length)
  return concatParts([header, element(ids.segment, [info, tracks, cues, ...contents])])
}

/** Yields the elements in the order of the file, up to the first one that is damaged or cut off. */
function* elementsOf(bytes: Uint8Array): Generator<EbmlElement> {
  try {
    for (let at = 0; at < bytes.length;) {
      const found = elementAt(bytes, at)
      const isContainer = containerIds.includes(found.id)
      if (found.id > idMax || (!isContainer && found.to > bytes.length)) return
      yield found
      at = isContainer ? found.from : found.to
    }
  } catch (error) {
    if (!(error instanceof RangeError)) throw error
  }
}

function cuePoint(timestamp: number, track: number, position: number): Uint8Array {
  const uint = (id: number, value: number) => element(id, [uint32Bytes([value])])
  return element(ids.cuePoint, [
    uint(ids.cueTime, timestamp),
    element(ids.cueTrackPositions, [
      uint(ids.cueTrack, track),
      uint(ids.cueClusterPosition, position),
    ]),
  ])
}

/** Encodes an element. Its size takes four bytes, which is enough for 268 MB. */
function element(id: number, parts: readonly Uint8Array[]): Uint8Array {
  const data = concatParts(parts)
  const head = uint32Bytes([id, 0x1000_0000 + data.length])
  return concatParts([head.subarray(Math.clz32(id) >> 3), data])
}
