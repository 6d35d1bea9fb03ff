/** The controls for a file in a message: viewing, playing and saving it, and stopping its transfer. */
import { useSignal } from '@preact/signals'
import type { RefObject } from 'preact'
import { useMemo } from 'preact/hooks'
import type { AttachedFile, Message } from '../../../library/browser.js'
import type { FileChunks, MessageFiles } from '../account/message-files.js'
import { playableAudioBlobOf } from '../audio-types.js'
import { mediaTranslations } from '../i18n/media-translations.js'
import { translations } from '../i18n/translations.js'
import { autoLoadBytesMax } from '../limits.js'
import { saveBlobAsDownload } from '../save-blob.js'
import { AudioPlayer } from './audio-player.js'
import { FileIconNameAndSize } from './file-name.js'
import { formatFileSize, formatPercentDone } from './format-sizes.js'
import { Icon } from './icon.js'
import { ErrorAlert } from './problem.js'
import { useDecodedPicture } from './use-decoded-picture.js'
import { useContentWhenNear, useFileLoading } from './use-file-content.js'
import { useObjectUrl } from './use-object-url.js'
import { viewedPicture } from './viewed-picture.js'

export interface FileButtonProps {
  readonly message: Message
  readonly file: AttachedFile
  readonly files: MessageFiles
}

interface PictureAttachmentProps extends FileButtonProps {
  /** Whether small pictures of this conversation are downloaded automatically. */
  readonly downloadsPictures: boolean
  readonly frame: RefObject<Element | null>
}

export function PictureAttachment({
  message,
  file,
  downloadsPictures,
  files,
  frame,
}: PictureAttachmentProps) {
  const labels = translations.value.files
  const loading = useFileLoading(message, files)
  const { isComing, problem, load } = loading
  const { size, name } = file
  const loadsAutomatically = downloadsPictures && !message.isDoubtful && size <= autoLoadBytesMax
  const fileChunks = useContentWhenNear(message, files, frame, loading, loadsAutomatically)
  const { value: content } = fileChunks
  const picture = useDecodedPicture(content)
  const url = useObjectUrl(picture)
  const isTransferring =
    isComing.value || files.transferProgressSignalOf(message.key).value !== undefined
  const fetch = async () => {
    const loaded = await load()
    fileChunks.value ??= loaded
  }
  const open = () => {
    if (picture === undefined) return
    viewedPicture.value = { key: message.key, content: picture, files }
  }
  return (
    <>
      {url !== undefined && (
        <button type="button" class="open" aria-label={labels.open} onClick={open}>
          <img src={url} alt={message.text || labels.picture} />
        </button>
      )}
      {content === undefined && !isTransferring && (
        <button
          type="button"
          class="open"
          aria-label={labels.load(formatFileSize(size))}
          onClick={fetch}
        >
          <span class="chip">
            <Icon name="save" /> {formatFileSize(size)}
          </span>
        </button>
      )}
      {/* The file is not a picture, or the page may not decode it. */}
      {content !== undefined && picture === undefined && (
        <button type="button" class="open" onClick={() => saveAsUntypedDownload(content, name)}>
          <span class="chip">
            <Icon name="save" /> {labels.save}
          </span>
        </button>
      )}
      <TransferProgressStopButton message={message} isComing={isComing.value} files={files} />
      <ErrorAlert text={problem.value} />
    </>
  )
}

/** Says how many pictures of an album are here. The others are on their way, deleted, or elsewhere in the chat. */
export function AlbumCount({ shown, count }: { readonly shown: number; readonly count: number }) {
  return <>{mediaTranslations.value.shown(shown, count)}</>
}

/** A button that saves the file. During a transfer, it shows the progress instead. */
export function SaveFileButton({ message, file, files }: FileButtonProps) {
  const { save } = translations.value.files
  const { isComing, problem, load } = useFileLoading(message, files)
  const isTransferring =
    isComing.value || files.transferProgressSignalOf(message.key).value !== undefined
  if (isTransferring || message.upload?.state === 'waiting') {
    return <TransferProgressStopButton message={message} isComing={isComing.value} files={files} />
  }
  return (
    <>
      <button
        type="button"
        class="icon"
        aria-label={save}
        title={save}
        onClick={async () => {
          const parts = await load()
          if (parts !== undefined) saveAsUntypedDownload(parts, file.name)
        }}
      >
        <Icon name="save" />
      </button>
      <ErrorAlert text={problem.value} />
    </>
  )
}

export function VoiceAttachment({ message, file, files }: FileButtonProps) {
  const { isComing, problem, load } = useFileLoading(message, files)
  const fileChunks = useSignal<FileChunks | undefined>(undefined)
  const { value: content } = fileChunks
  const sound = useMemo(() => content && playableAudioBlobOf(content), [content])
  const isUnplayable = useSignal(false)
  // The file is not of a playable type, or this browser cannot decode it. Another program may still play it.
  if (isUnplayable.value || (content !== undefined && sound === undefined)) {
    const name = file.name || translations.value.files.voice
    return (
      <>
        <FileIconNameAndSize name={name} size={file.size} />
        <SaveFileButton message={message} file={file} files={files} />
      </>
    )
  }
  const fetch = async () => {
    const loaded = await load()
    fileChunks.value ??= loaded
  }
  return (
    <>
      <AudioPlayer
        content={sound}
        durationMs={file.durationMs ?? 0}
        onLoadRequest={fetch}
        onUnplayable={() => {
          isUnplayable.value = true
        }}
      />
      <TransferProgressStopButton message={message} isComing={isComing.value} files={files} />
      <ErrorAlert text={problem.value} />
    </>
  )
}

/** Saves the file without a media type, so that the browser does not open it automatically. */
export function saveAsUntypedDownload(parts: FileChunks, name: string): void {
  saveBlobAsDownload(new Blob(parts), name || translations.peek().files.other)
}

interface ProgressProps {
  readonly message: Message
  /** Whether the page is waiting for the file to download. */
  readonly isComing: boolean
  readonly files: MessageFiles
}

/** Shows the progress of a transfer, as a button that stops it. */
export function TransferProgressStopButton({
  message: { key, upload },
  isComing,
  files,
}: ProgressProps) {
  const labels = translations.value.files
  const progress = files.transferProgressSignalOf(key).value
  const isUploading = upload?.state === 'waiting'
  if (progress === undefined && !isComing && !isUploading) return null
  const share =
    progress?.state === 'going'
      ? formatPercentDone(progress.doneBytes, progress.bytes)
      : labels.waiting
  // The upload has not started yet. It starts as soon as a node is reachable.
  if (progress === undefined && !isComing) return <span class="chip">{share}</span>
  const stop = isUploading ? labels.stopSending : labels.stopLoading
  return (
    <button
      type="button"
      class="chip"
      title={stop}
      aria-label={`${share}. ${stop}`}
      onClick={() => void files.stopTransfer(key).catch(() => {})}
    >
      {share} <Icon name="close" />
    </button>
  )
}
