/**
 * The sizes to which pictures and their previews are scaled down before they are sent, both in browsers and in Node.js.
 */
import { filePreviewBytesMax } from '../../../proto/limits.js'

/** The dimensions and the file size to which a picture is reduced. */
export interface PictureLimits {
  /**
   * The lengths to try for the longest side, in pixels. If the picture is too large at one length, it is rendered again
   * at the next.
   */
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
export async function renderWithinLimits<Drawn extends { readonly bytes: number }>(
  { sides, bytesMax }: PictureLimits,
  render: (side: number, quality: number) => Promise<Drawn>,
): Promise<Drawn | undefined> {
  for (const side of sides) {
    for (const quality of qualities) {
      const rendered = await render(side, quality)
      if (rendered.bytes <= bytesMax) return rendered
    }
  }
  return undefined
}

/** Scales a size down so that its longest side is at most `side`. It keeps the aspect ratio, and never scales up. */
export function scaleDownToLongestSide(
  { width, height }: { readonly width: number; readonly height: number },
  side: number,
): { width: number; height: number } {
  const scale = Math.min(1, side / Math.max(width, height))
  const scaled = (length: number) => Math.max(1, Math.round(length * scale))
  return { width: scaled(width), height: scaled(height) }
}
