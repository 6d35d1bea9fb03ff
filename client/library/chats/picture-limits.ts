/** How small pictures are made before they leave, in a page and in Node.js alike. */
import { filePreviewBytesMax } from '../../../proto/limits.js'

/** The dimensions and the file size to which a picture is reduced. */
export interface PictureLimits {
  /** The longest side, in pixels. What is still too large at one length is drawn at the next. */
  readonly sides: readonly number[]
  readonly bytesMax: number
}

/** The limits for a picture that recipients download without being asked. */
export const pictureLimits: PictureLimits = { sides: [1_600, 1_280, 960, 640], bytesMax: 300_000 }
/** The limits for the `preview` that travels inside a message. */
export const previewLimits: PictureLimits = {
  sides: [48, 32, 20, 12],
  bytesMax: Math.min(1_200, filePreviewBytesMax),
}
const qualities = [0.85, 0.7, 0.5]

/** Calls `draw` with falling sizes and qualities. @returns the first result within the limits, or undefined if there is none */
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
