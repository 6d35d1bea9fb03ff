/** The blurred preview that came with a message. The page fetches this, with the code that measures pictures, on first use. */
import { useMemo } from 'preact/hooks'
import { decodablePreviewBlobOf } from '../picture-types.js'
import { useObjectUrl } from './use-object-url.js'

interface PicturePreviewProps {
  /** The preview is checked again only when this changes. */
  readonly id: string
  readonly preview: Uint8Array
}

export function PicturePreview({ id, preview }: PicturePreviewProps) {
  const url = useObjectUrl(useMemo(() => decodablePreviewBlobOf(preview), [id]))
  return url === undefined ? null : <img class="preview" src={url} alt="" />
}
