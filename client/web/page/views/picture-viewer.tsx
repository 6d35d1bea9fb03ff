/** Shows a picture at full screen size. */
import { useRef } from 'preact/hooks'
import { translations } from '../i18n/translations.js'
import { saveBlobAsDownload } from '../save-blob.js'
import { Icon } from './icon.js'
import { useModalDialog } from './use-modal-dialog.js'
import { useObjectUrl } from './use-object-url.js'
import type { ViewedPicture } from './viewed-picture.js'

interface PictureViewerProps {
  readonly picture: ViewedPicture
  /** The caption, which may be empty. */
  readonly text: string
  readonly onClose: () => void
}

export function PictureViewer({ picture, text, onClose }: PictureViewerProps) {
  const { files: labels, close } = translations.value
  const { content, name } = picture
  const dialog = useRef<HTMLDialogElement>(null)
  const url = useObjectUrl(content)
  const handleClose = useModalDialog(dialog, onClose)
  return (
    <dialog ref={dialog} class="viewer" aria-label={labels.picture} onClose={handleClose}>
      <header>
        <button type="button" onClick={() => saveBlobAsDownload(content, name)}>
          <Icon name="save" /> {labels.save}
        </button>
        <button
          type="button"
          class="icon"
          aria-label={close}
          title={close}
          onClick={() => dialog.current?.close()}
        >
          <Icon name="close" />
        </button>
      </header>
      {url !== undefined && <img src={url} alt={text || labels.picture} />}
      {text !== '' && <p dir="auto">{text}</p>}
    </dialog>
  )
}
