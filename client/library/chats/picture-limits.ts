/** How small pictures are made before they leave, in a page and in Node.js alike. */
import { filePreviewBytesMax } from '../../../proto/limits.js'

export interface PictureLimits {
  /** The longest side, in pixels. What is still too large at one length is drawn at the next. */
  readonly sides: readonly number[]
  readonly bytesMax: number
}

/** Those come by themselves. */
export const pictureLimits: PictureLimits = { sides: [1_600, 1_280, 960, 640], bytesMax: 300_000 }
export const previewLimits: PictureLimits = {
  sides: [48, 32, 20, 12],
  bytesMax: Math.min(1_200, filePreviewBytesMax),
}
const qualities = [0.85, 0.7, 0.5]

/** @returns the largest and best one that has no more bytes; undefined: there is none */
export async function drawWithin<Drawn extends { readonly bytes: number }>(
  { sides, bytesMax }: PictureLimits,
  draw: (side: number, quality: number) => Promise<Drawn>,
): Promise<Drawn | undefined> {
  for (const side of sides) {
    for (const quality of qualities) {
      const drawn = await draw(side, quality)
      if (drawn.bytes <= bytesMax) return drawn
    }
  }
  return undefined
}

/** The same shape, never larger. */
export function sizeWithin(
  { width, height }: { readonly width: number; readonly height: number },
  side: number,
): { width: number; height: number } {
  const scale = Math.min(1, side / Math.max(width, height))
  const scaled = (length: number) => Math.max(1, Math.round(length * scale))
  return { width: scaled(width), height: scaled(height) }
}
