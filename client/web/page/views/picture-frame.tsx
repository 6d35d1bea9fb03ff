/**
 * The frame of a picture in a chat. It has its final size before the picture loads, so that the layout does not shift.
 */
import type { ComponentChildren, RefObject } from 'preact'
import { lazyComponent } from './lazy-component.js'

const PicturePreview = lazyComponent(
  async () => (await import('./picture-preview.js')).PicturePreview,
)

const widthMax = 300
const heightMax = 360
const sideMin = 130
/** The aspect ratio for a picture whose sender did not include its dimensions. */
const unknownSize = { width: 4, height: 3 }

interface PictureFrameProps {
  readonly frame?: RefObject<HTMLDivElement | null>
  /** Identifies the preview across renders. */
  readonly id: string
  readonly preview: Uint8Array | undefined
  readonly width: number | undefined
  readonly height: number | undefined
  readonly children?: ComponentChildren
}

export function PictureFrame(props: PictureFrameProps) {
  const { frame, id, preview, width, height, children } = props
  const isKnown = width !== undefined && height !== undefined
  return (
    <div
      ref={frame ?? null}
      class="picture"
      style={frameCssSize(isKnown ? { width, height } : unknownSize, isKnown)}
    >
      {preview !== undefined && <PicturePreview id={id} preview={preview} />}
      {children}
    </div>
  )
}

/**
 * Returns the CSS size of a frame. Each side is at least `sideMin`, to leave space for the controls on it, and a small
 * picture is not enlarged beyond that.
 */
function frameCssSize({ width, height }: { width: number; height: number }, isKnown: boolean) {
  const scale = Math.min(isKnown ? 1 : widthMax, widthMax / width, heightMax / height)
  const shown = {
    width: Math.max(sideMin, Math.round(width * scale)),
    height: Math.max(sideMin, Math.round(height * scale)),
  }
  return { width: `${shown.width}px`, aspectRatio: `${shown.width} / ${shown.height}` }
}
