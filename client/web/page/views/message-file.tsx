/**
 * The frame for a file in a message. It has its final size at once, while the content and the code that shows it load
 * later.
 */
import type { RefObject } from 'preact'
import { useRef } from 'preact/hooks'
import type { AttachedFile, Message } from '../../../library/browser.js'
import { FileIconNameAndSize } from './file-name.js'
import { lazyComponent } from './lazy-component.js'
import { isVoiceMessageFile } from './message-summary.js'
import { PictureFrame } from './picture-frame.js'
import { isUnsavedFile } from './unsaved-messages.js'
import type { MessageActions } from './use-message-actions.js'

const PictureAttachment = lazyComponent(
  async () => (await import('./attachments.js')).PictureAttachment,
)
const FileButton = lazyComponent(async () => (await import('./attachments.js')).SaveFileButton)
const VoiceAttachment = lazyComponent(
  async () => (await import('./attachments.js')).VoiceAttachment,
)
const VideoAttachment = lazyComponent(
  async () => (await import('./video-attachment.js')).VideoAttachment,
)
const AlbumCount = lazyComponent(async () => (await import('./attachments.js')).AlbumCount)

interface MessageFileProps {
  readonly message: Message
  readonly file: AttachedFile
  /** Whether small pictures of this conversation are downloaded automatically. */
  readonly downloadsPictures: boolean
  readonly actions: RefObject<MessageActions>
}

export function MessageAttachment({ message, file, downloadsPictures, actions }: MessageFileProps) {
  const frame = useRef<HTMLDivElement>(null)
  const { files } = actions.current ?? {}
  if (files === undefined) return null
  const { type, preview, width, height, name, size } = file
  const isSaved = !isUnsavedFile(message)
  if (type.startsWith('image/')) {
    return (
      <PictureFrame frame={frame} id={message.key} preview={preview} width={width} height={height}>
        {isSaved && (
          <PictureAttachment
            message={message}
            file={file}
            downloadsPictures={downloadsPictures}
            files={files}
            frame={frame}
          />
        )}
      </PictureFrame>
    )
  }
  if (isVoiceMessageFile(file)) {
    return (
      <div class="attached">
        <VoiceAttachment message={message} file={file} files={files} />
      </div>
    )
  }
  const nameAndSaveButton = (
    <div class="attached">
      <FileIconNameAndSize name={name} size={size} />
      {isSaved && <FileButton message={message} file={file} files={files} />}
    </div>
  )
  if (!type.startsWith('video/')) return nameAndSaveButton
  return (
    <div class="video">
      <PictureFrame id={message.key} preview={preview} width={width} height={height}>
        {isSaved && <VideoAttachment message={message} file={file} files={files} />}
      </PictureFrame>
      {nameAndSaveButton}
    </div>
  )
}

interface AlbumGridProps extends Omit<MessageFileProps, 'file'> {
  readonly parts: readonly Message[]
}

/** The pictures of an album. Tiles have the ids of their messages, so that the log can scroll to them. */
export function AlbumGrid({ message, parts, ...others }: AlbumGridProps) {
  const count = message.album?.count ?? 0
  return (
    <div class="tiles">
      {parts.map((part) => (
        <div key={part.key} id={part.key === message.key ? undefined : `message-${part.key}`}>
          {part.file && <MessageAttachment {...others} message={part} file={part.file} />}
        </div>
      ))}
      {parts.length < count && (
        <p class="count">
          <AlbumCount shown={parts.length} count={count} />
        </p>
      )}
    </div>
  )
}
