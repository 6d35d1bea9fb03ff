/**
 * Strips metadata from WebM and Matroska (RFC 9559). Their indexes hold offsets, so nothing can be cut out. Instead,
 * tags, dates, titles, chapters, attachments and tracks other than pictures and sound become zeroed Void elements. The
 * coded frames themselves are not examined.
 */

import {
  childrenOf,
  type EbmlElement,
  elementAt,
  webmIds as ids,
  uintAt,
  variableIntegerAt,
} from '../../../../proto/basics/ebml.js'
import type { StrippedPicture } from './stripped-picture.js'

/** The children of these are read as if they followed them, because a live stream states no sizes. */
const containers = [ids.segment, ids.seekHead, ids.info, ids.tracks, ids.cluster]
const keptWhole = [ids.header, ids.timestampScale, ids.duration, ids.timestamp, ids.cues]
/** The format requires these strings, so they are only emptied. */
const emptied = [ids.muxingApp, ids.writingApp]
const removedFromTracks = [ids.name, ids.checksum, ids.void]
/** The track types of video and audio. */
const keptTrackTypes = [1, 2]
/** An interrupted recording can end within the headers of a block, which take at most this many bytes. */
const cutHeaderBytesMax = 24

/** Returns a video or a sound recording without its metadata, or undefined if it is damaged. */
export function stripWebmMetadata(given: Uint8Array): StrippedPicture | undefined {
  const content = new Uint8Array(given)
  const keptTracks = new Set<number>()
  let [at, end] = [0, content.length]
  try {
    while (at < end) {
      const element = elementAt(content, at)
      if (element.id === ids.segment) end = Math.min(end, element.to)
      if (containers.includes(element.id)) at = element.from
      else {
        const isBlock = element.id === ids.simpleBlock || element.id === ids.blockGroup
        if (isBlock ? keptTracks.size === 0 : element.to > end)
          throw new RangeError('An element is misplaced.')
        // The last block is cut off. It is left out, because a wrong size could hide metadata in it.
        if (element.to > end) break
        if (!cleanIfNeeded(content, element, keptTracks)) convertToVoid(content, element)
        at = element.to
      }
    }
  } catch (error) {
    if (!(error instanceof RangeError)) throw error
    if (end - at > cutHeaderBytesMax) return undefined
  }
  return keptTracks.size === 0 ? undefined : { parts: [content.subarray(0, at)], end }
}

/** Returns whether a player needs the element, and if so zeroes the metadata in it. Adds needed tracks to `keptTracks`. */
function cleanIfNeeded(
  content: Uint8Array,
  element: EbmlElement,
  keptTracks: Set<number>,
): boolean {
  const { id, from, to } = element
  const child = (wanted: number): EbmlElement => {
    for (const one of childrenOf(content, element)) if (one.id === wanted) return one
    throw new RangeError('An element is missing.')
  }
  const numberIn = (one: EbmlElement): number => uintAt(content, one.from, one.to)
  switch (id) {
    case ids.simpleBlock:
      return keptTracks.has(variableIntegerAt(content, from))
    case ids.blockGroup:
      return keptTracks.has(variableIntegerAt(content, child(ids.block).from))
    case ids.seek:
      return [...containers, ids.cues].includes(numberIn(child(ids.seekId)))
    case ids.trackEntry:
      if (!keptTrackTypes.includes(numberIn(child(ids.trackType)))) return false
      keptTracks.add(numberIn(child(ids.trackNumber)))
      for (const one of childrenOf(content, element))
        if (removedFromTracks.includes(one.id)) convertToVoid(content, one)
      return true
    default:
      if (emptied.includes(id)) content.fill(0, from, to)
      return emptied.includes(id) || keptWhole.includes(id)
  }
}

function convertToVoid(content: Uint8Array, { at, to }: EbmlElement): void {
  content.fill(0, at, to)
  // The size takes one byte if it fits, and otherwise five.
  if (to - at <= 128) content.set([ids.void, 0x80 + to - at - 2], at)
  else {
    content.set([ids.void, 0x08], at)
    new DataView(content.buffer).setUint32(at + 2, to - at - 6)
  }
}
