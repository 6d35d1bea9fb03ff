/** The controls for a file in a message: viewing, playing and saving it, and stopping its transfer. */
import { useSignal } from '@preact/signals'
import type { RefObject } from 'preact'
import { useMemo } from 'preact/hooks'
import type { AttachedFile, Message } from '../../../library/browser.js'
import type { FileParts, MessageFiles } from '../account/message-files.js'
import { words } from '../i18n/words.js'
import { pictureName, pictureOf } from '../picture-types.js'
import { saveBlob } from '../save-blob.js'
import { soundOf } from '../sound-types.js'
import { shareText, sizeText } from './file-sizes.js'
import { Icon } from './icon.js'
import { Problem } from './problem.js'
import { SoundPlayer } from './sound-player.js'
import { useFileLoading, useShownContent } from './use-file-content.js'
import { useObjectUrl } from './use-object-url.js'
import { viewedPicture } from './viewed-picture.js'

/** Pictures up to this size are downloaded automatically. */
const smallBytes = 300_000

interface FileButtonProps {
  readonly message: Message
  readonly file: AttachedFile
  readonly files: MessageFiles
}

interface ShownPictureProps extends FileButtonProps {
  /** Whether the user has accepted this conversation, so that small pictures may load automatically. */
  readonly isAccepted: boolean
  readonly frame: RefObject<Element | null>
}

export function ShownPicture({ message, file, isAccepted, files, frame }: ShownPictureProps) {
  const said = words.value.files
  const loading = useFileLoading(message, files)
  const { isComing, problem, load } = loading
  const { size, name } = file
  const isWanted = isAccepted && !message.isDoubtful && size <= smallBytes
  const parts = useShownContent(message, files, frame, loading, isWanted)
  const { value: content } = parts
  const picture = useMemo(() => content && pictureOf(content), [content])
  const url = useObjectUrl(picture)
  const isMoving = isComing.value || files.progressOf(message.key).value !== undefined
  const fetch = async () => {
    parts.value = await load()
  }
  const open = () => {
    if (picture === undefined) return
    const saved = pictureName(name, picture.type, message.sentAtMs)
    viewedPicture.value = { content: picture, name: saved, key: message.key }
  }
  return (
    <>
      {url !== undefined && (
        <button type="button" class="open" aria-label={said.open} onClick={open}>
          <img src={url} alt={message.text || said.picture} />
        </button>
      )}
      {content === undefined && !isMoving && (
        <button type="button" class="open" aria-label={said.load(sizeText(size))} onClick={fetch}>
          <span class="chip">
            <Icon name="save" /> {sizeText(size)}
          </span>
        </button>
      )}
      {/* The file is not a picture, or the page may not decode it. */}
      {content !== undefined && picture === undefined && (
        <button type="button" class="open" onClick={() => saveFile(content, name)}>
          <span class="chip">
            <Icon name="save" /> {said.save}
          </span>
        </button>
      )}
      <Progress message={message} isComing={isComing.value} files={files} />
      <Problem text={problem.value} />
    </>
  )
}

/** A button that saves the file. During a transfer, it shows the progress instead. */
export function FileButton({ message, file, files }: FileButtonProps) {
  const { save } = words.value.files
  const { isComing, problem, load } = useFileLoading(message, files)
  const isMoving = isComing.value || files.progressOf(message.key).value !== undefined
  if (isMoving || message.upload?.state === 'waiting') {
    return <Progress message={message} isComing={isComing.value} files={files} />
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
          if (parts !== undefined) saveFile(parts, file.name)
        }}
      >
        <Icon name="save" />
      </button>
      <Problem text={problem.value} />
    </>
  )
}

export function Voice({ message, file, files }: FileButtonProps) {
  const { isComing, problem, load } = useFileLoading(message, files)
  const parts = useSignal<FileParts | undefined>(undefined)
  const { value: content } = parts
  const sound = useMemo(() => content && soundOf(content), [content])
  // The sender has labelled the file as audio, but it is not a playable type.
  if (content !== undefined && sound === undefined) {
    return <FileButton message={message} file={file} files={files} />
  }
  const fetch = async () => {
    parts.value = await load()
  }
  return (
    <>
      <SoundPlayer content={sound} durationMs={file.durationMs ?? 0} onWanted={fetch} />
      <Progress message={message} isComing={isComing.value} files={files} />
      <Problem text={problem.value} />
    </>
  )
}

/** Saves the file without a media type, so that the browser does not open it automatically. */
function saveFile(parts: FileParts, name: string): void {
  saveBlob(new Blob(parts), name || words.peek().files.other)
}

interface ProgressProps {
  readonly message: Message
  /** Whether the page is waiting for the file to download. */
  readonly isComing: boolean
  readonly files: MessageFiles
}

/** Shows the progress of a transfer, as a button that stops it. */
function Progress({ message: { key, upload }, isComing, files }: ProgressProps) {
  const said = words.value.files
  const progress = files.progressOf(key).value
  const isLeaving = upload?.state === 'waiting'
  if (progress === undefined && !isComing && !isLeaving) return null
  const share =
    progress?.state === 'going' ? shareText(progress.doneBytes, progress.bytes) : said.waiting
  // The upload has not started yet. It starts as soon as a node is reachable.
  if (progress === undefined && !isComing) return <span class="chip">{share}</span>
  const stop = isLeaving ? said.stopSending : said.stopLoading
  return (
    <button
      type="button"
      class="chip"
      title={stop}
      aria-label={`${share}. ${stop}`}
      onClick={() => void files.stop(key).catch(() => {})}
    >
      {share} <Icon name="close" />
    </button>
  )
}
