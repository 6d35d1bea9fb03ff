/** Shows a picture at full screen size, and steps through the pictures of the chat. */
import { type Signal, useSignal } from '@preact/signals'
import { useEffect, useRef } from 'preact/hooks'
import { type AttachedFile, type Message, stripFormatting } from '../../../library/browser.js'
import { hasPicture, logEntriesOf } from '../albums.js'
import { mediaTranslations } from '../i18n/media-translations.js'
import { translations } from '../i18n/translations.js'
import { isHeic } from '../media/heic.js'
import { pictureFileName } from '../picture-types.js'
import { saveBlobAsDownload } from '../save-blob.js'
import { textDirectionOf } from '../text-direction.js'
import { saveAsUntypedDownload, TransferProgressStopButton } from './attachments.js'
import { formatFileSize } from './format-sizes.js'
import { Icon } from './icon.js'
import { PicturePreview } from './picture-preview.js'
import { ErrorAlert } from './problem.js'
import { useDecodedPicture } from './use-decoded-picture.js'
import { useContentWhenNear, useFileLoading } from './use-file-content.js'
import { useModalDialog } from './use-modal-dialog.js'
import { useObjectUrl } from './use-object-url.js'
import { type ViewedPicture, viewedPicture } from './viewed-picture.js'

/** The horizontal distance that makes a touch a swipe. */
const swipePixelsMin = 50
const stepsByKey: Readonly<Record<string, number>> = { ArrowLeft: -1, ArrowRight: 1 }

interface PictureViewerProps {
  readonly viewed: ViewedPicture
  readonly message: Message
  readonly file: AttachedFile
  /** The loaded messages of the chat. */
  readonly messages: readonly Message[]
  readonly onClose: () => void
}

export function PictureViewer({ viewed, message, file, messages, onClose }: PictureViewerProps) {
  const { files: labels, close } = translations.value
  const media = mediaTranslations.value
  const dialog = useRef<HTMLDialogElement>(null)
  const handleClose = useModalDialog(dialog, onClose)
  const save = useSignal<(() => void) | undefined>(undefined)
  const pictures = logEntriesOf(messages).flatMap((entry) => entry.messages.filter(hasPicture))
  const at = pictures.indexOf(message)
  const step = (by: number) => {
    const next = pictures[at + by]
    if (next !== undefined) viewedPicture.value = { key: next.key, files: viewed.files }
  }
  const swipe = useSwipe(step)
  // The window listens, because the focused button may disappear with its picture.
  useEffect(() => {
    const handleKey = ({ key, altKey, metaKey }: KeyboardEvent) => {
      const by = stepsByKey[key]
      if (by !== undefined && !altKey && !metaKey) step(by)
    }
    addEventListener('keydown', handleKey)
    return () => removeEventListener('keydown', handleKey)
  })
  const stepButton = (by: number, label: string) => (
    <button
      type="button"
      class={by > 0 ? 'icon step next' : 'icon step'}
      aria-label={label}
      title={label}
      aria-disabled={pictures[at + by] === undefined}
      onClick={() => step(by)}
    >
      <Icon name="back" />
    </button>
  )
  const hasOthers = pictures.length > 1
  return (
    <dialog ref={dialog} class="viewer" aria-label={labels.picture} onClose={handleClose}>
      <header>
        <button type="button" aria-disabled={!save.value} onClick={() => save.value?.()}>
          <Icon name="save" /> {labels.save}
        </button>
        {hasOthers && <span role="status">{media.position(at + 1, pictures.length)}</span>}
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
      <div class="shown" {...swipe}>
        <LargePicture key={message.key} viewed={viewed} message={message} file={file} save={save} />
        {hasOthers && stepButton(-1, media.previous)}
        {hasOthers && stepButton(1, media.next)}
      </div>
      {message.text !== '' && (
        <p dir={textDirectionOf(message.text)}>{stripFormatting(message.text)}</p>
      )}
    </dialog>
  )
}

interface LargePictureProps extends Pick<PictureViewerProps, 'viewed' | 'message' | 'file'> {
  /** Receives the function that saves the file, once the file is loaded. */
  readonly save: Signal<(() => void) | undefined>
}

/** Shows a picture that this device has. Any other is downloaded only when the user asks for it. */
function LargePicture({ viewed: { content, files }, message, file, save }: LargePictureProps) {
  const labels = translations.value.files
  const loading = useFileLoading(message, files)
  const screen = useRef(document.body)
  const chunks = useContentWhenNear(message, files, screen, loading, false)
  const { value: parts } = chunks
  const picture = useDecodedPicture(content ? undefined : parts) ?? content
  const url = useObjectUrl(picture)
  useEffect(() => {
    if (picture !== undefined) {
      // A HEIC is shown as a reduced copy, and saved as it was sent.
      const saved = isHeic(parts?.[0]) ? new Blob(parts, { type: 'image/heic' }) : picture
      const name = pictureFileName(file.name, saved.type, message.sentAtMs)
      save.value = () => saveBlobAsDownload(saved, name)
    } else save.value = parts && (() => saveAsUntypedDownload(parts, file.name))
  }, [picture, parts])
  if (url !== undefined) return <img src={url} alt={message.text || labels.picture} />
  const size = formatFileSize(file.size)
  const isComing = loading.isComing.value
  const download = async () => {
    chunks.value = await loading.load()
  }
  return (
    <>
      {file.preview && <PicturePreview id={message.key} preview={file.preview} />}
      {parts === undefined && !isComing && (
        <button type="button" class="chip" aria-label={labels.load(size)} onClick={download}>
          <Icon name="save" /> {size}
        </button>
      )}
      {parts !== undefined && picture === undefined && (
        <button type="button" class="chip" onClick={() => save.value?.()}>
          <Icon name="save" /> {labels.save}
        </button>
      )}
      {isComing && <TransferProgressStopButton message={message} isComing files={files} />}
      <ErrorAlert text={loading.problem.value} />
    </>
  )
}

/** Returns the handlers that call `step` with 1 for a swipe to the left, and with -1 for one to the right. */
function useSwipe(step: (by: number) => void) {
  const start = useRef<{ x: number; y: number } | undefined>(undefined)
  return {
    onTouchStart({ touches: [finger, second] }: TouchEvent) {
      // Two fingers zoom, and one finger moves a zoomed picture.
      const isZooming = second !== undefined || (visualViewport?.scale ?? 1) > 1.01
      start.current = finger && !isZooming ? { x: finger.clientX, y: finger.clientY } : undefined
    },
    onTouchEnd({ changedTouches: [finger] }: TouchEvent) {
      const { current: from } = start
      start.current = undefined
      if (from === undefined || finger === undefined) return
      const [across, down] = [from.x - finger.clientX, from.y - finger.clientY]
      if (Math.abs(across) >= Math.max(swipePixelsMin, Math.abs(down))) step(Math.sign(across))
    },
  }
}
