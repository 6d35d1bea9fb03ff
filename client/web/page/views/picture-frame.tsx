/** The place of a picture in a chat. It has its size before the picture is there, so that nothing jumps. */
import type { ComponentChildren, RefObject } from 'preact'
import { later } from './later.js'

const PicturePreview = later(async () => (await import('./picture-preview.js')).PicturePreview)

const widthMax = 300
const heightMax = 360
const sideMin = 130
/** Of a picture whose sender has not told its size. */
const unknownSize = { width: 4, height: 3 }

interface PictureFrameProps {
  readonly frame?: RefObject<HTMLDivElement | null>
  /** By which the preview is known again. */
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
      style={frameSize(isKnown ? { width, height } : unknownSize, isKnown)}
    >
      {preview !== undefined && <PicturePreview id={id} preview={preview} />}
      {children}
    </div>
  )
}

/** A narrow picture keeps room for what stands on it, and a small one is not blown up further than that. */
function frameSize({ width, height }: { width: number; height: number }, isKnown: boolean) {
  const scale = Math.min(isKnown ? 1 : widthMax, widthMax / width, heightMax / height)
  const shown = {
    width: Math.max(sideMin, Math.round(width * scale)),
    height: Math.max(sideMin, Math.round(height * scale)),
  }
  return { width: `${shown.width}px`, aspectRatio: `${shown.width} / ${shown.height}` }
}
