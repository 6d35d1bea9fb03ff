/**
 * The dialog that previews a file, or the pictures of an album, before they are sent, with a field for a caption. It is
 * loaded when the user first chooses a file.
 */
import { useSignal } from '@preact/signals'
import { useEffect, useRef } from 'preact/hooks'
import { albumSizeMax, fileSizeMax, inputLimits, newMessageId } from '../../../library/browser.js'
import {
  type FileInspection,
  filesSentTogether,
  freeStorageBytes,
  inspectFile,
} from '../chosen-files.js'
import { canvasTranslations } from '../i18n/canvas-translations.js'
import { chatToolTranslations } from '../i18n/chat-tool-translations.js'
import { mediaTranslations } from '../i18n/media-translations.js'
import { translations } from '../i18n/translations.js'
import type { ComposerState } from './composer-state.js'
import { FileIconNameAndSize } from './file-name.js'
import { formatFileSize } from './format-sizes.js'
import { Icon } from './icon.js'
import { Modal } from './modal.js'
import { ErrorAlert } from './problem.js'
import { useObjectUrl } from './use-object-url.js'
import { useAsyncTaskState } from './use-task.js'

/**
 * Returns the free space needed to send a file. The page stores it, then the home database does, and other data may be
 * saved meanwhile.
 */
const spaceNeededFor = (size: number) => 3 * size + 1_000_000

interface SendFileDialogProps {
  /** All files that wait. The dialog takes those that are sent together with the first. */
  readonly files: readonly File[]
  readonly writing: ComposerState
  /** Receives the files that the dialog took, whether or not they were sent. */
  readonly onClose: (handled: readonly File[]) => void
}

/** A file with the form in which it would be sent. */
interface Choice extends FileInspection {
  readonly isUnscaled: boolean
  readonly sent: Blob
}

export function SendFileDialog({ files, writing, onClose }: SendFileDialogProps) {
  const { talk } = translations.value
  const labels = chatToolTranslations.value.sending
  const { taken, inspections, freeBytes } = useInspectedFiles(files)
  const wantsOriginals = useSignal(false)
  const task = useAsyncTaskState()
  const form = useRef<HTMLFormElement>(null)
  const { text } = writing.draft
  const choices = (inspections.value ?? []).map((one) => choiceOf(one, wantsOriginals.value))
  const [first] = choices
  const problem = first && reasonNothingCanBeSent(choices, freeBytes.value, text.value.length)
  const following = files.length - taken.value.length
  const send = async () => {
    await writing.sendFilesWithDraftCaption(await outgoingFilesOf(choices))
    // Closing the dialog element, instead of just unmounting it, returns focus to where it was.
    form.current?.closest('dialog')?.close()
  }
  const remove = (removed: File) => {
    inspections.value = inspections.peek()?.filter(({ file }) => file !== removed)
    form.current?.querySelector<HTMLElement>('input, textarea')?.focus()
  }
  const canSend = first !== undefined && problem === undefined && !task.isRunning
  return (
    <Modal title={titleOf(choices)} onClose={() => onClose(taken.peek())}>
      <form
        ref={form}
        class="sending"
        onSubmit={(event) => {
          event.preventDefault()
          if (canSend) void task.run(send)
        }}
      >
        {first === undefined && <p role="status">{translations.value.opening}</p>}
        {first !== undefined && choices.length === 1 && <FilePreview choice={first} />}
        {choices.length > 1 && (
          <ul class="chosen">
            {choices.map((choice) => (
              <ChosenPicture
                key={choice.file}
                choice={choice}
                isFixed={task.isRunning}
                onRemove={remove}
              />
            ))}
          </ul>
        )}
        {taken.value.length === albumSizeMax && following > 0 && (
          <p>{mediaTranslations.value.following(following, albumSizeMax)}</p>
        )}
        <OriginalsCheckbox
          choices={choices}
          onChange={(isChecked) => {
            wantsOriginals.value = isChecked
          }}
        />
        <ErrorAlert text={problem ?? task.problem} />
        <div class="line">
          <textarea
            rows={1}
            value={text.value}
            placeholder={labels.words}
            aria-label={labels.words}
            dir="auto"
            autocomplete="off"
            onInput={({ currentTarget }) => {
              text.value = currentTarget.value
            }}
          />
          <button type="submit" class="primary" disabled={!canSend}>
            {talk.send}
          </button>
        </div>
      </form>
    </Modal>
  )
}

/** Takes the files for this dialog, and inspects them one at a time, because a decoded photo needs much memory. */
function useInspectedFiles(files: readonly File[]) {
  const taken = useSignal<readonly File[]>(files.slice(0, 1))
  const inspections = useSignal<readonly FileInspection[] | undefined>(undefined)
  const freeBytes = useSignal(0)
  useEffect(() => {
    let isClosed = false
    const inspectAll = async () => {
      taken.value = await filesSentTogether(files)
      freeBytes.value = await freeStorageBytes()
      const found: FileInspection[] = []
      for (const file of taken.peek()) if (!isClosed) found.push(await inspectFile(file))
      inspections.value = found
    }
    void inspectAll()
    return () => {
      isClosed = true
    }
  }, [])
  return { taken, inspections, freeBytes }
}

function choiceOf(inspection: FileInspection, wantsOriginal: boolean): Choice {
  const { file, picture, plain } = inspection
  const isUnscaled = picture === undefined || wantsOriginal
  return { ...inspection, isUnscaled, sent: isUnscaled ? (plain ?? file) : picture.content }
}

function outgoingFilesOf(choices: readonly Choice[]) {
  const id = newMessageId()
  const { length: count } = choices
  return Promise.all(
    choices.map(async ({ file, original, picture, video, isUnscaled, sent }, index) => {
      const size = isUnscaled ? original : picture
      // A picture keeps its name only if the user wants the original, because cameras put the time into file names.
      const keepsName = original === undefined || (isUnscaled && picture !== undefined)
      const metadata = {
        name: keepsName ? file.name : '',
        ...video,
        ...(picture && { preview: picture.preview }),
        ...(size && { width: size.width, height: size.height }),
        ...(count > 1 && { album: { id, index, count } }),
      }
      return { content: new Uint8Array(await sent.arrayBuffer()), metadata }
    }),
  )
}

function titleOf([first, ...others]: readonly Choice[]): string {
  const { sendFile, sendPicture } = chatToolTranslations.value.sending
  const { sendPictures, sendVideo } = mediaTranslations.value
  if (others.length > 0) return sendPictures(others.length + 1)
  if (first?.video !== undefined) return sendVideo
  return first?.original === undefined ? sendFile : sendPicture
}

function FilePreview({ choice }: { readonly choice: Choice }) {
  const { file, type, original, video, sent } = choice
  const media = mediaTranslations.value
  const url = useObjectUrl(original !== undefined || video?.width !== undefined ? sent : undefined)
  if (original !== undefined)
    return url === undefined ? null : <img src={url} alt={translations.value.files.picture} />
  return (
    <>
      {/* biome-ignore lint/a11y/useMediaCaption: the user's own video has no captions */}
      {url !== undefined && <video src={url} controls playsInline aria-label={media.video} />}
      <div class="attached">
        <FileIconNameAndSize name={file.name} size={file.size} />
      </div>
      {video !== undefined && reasonFileCannotBeSent(choice) === undefined && (
        <small>{type === 'video/mp4' ? media.stripped : media.unchanged}</small>
      )}
    </>
  )
}

interface ChosenPictureProps {
  readonly choice: Choice
  /** Whether the album is being sent, and so can no longer change. */
  readonly isFixed: boolean
  readonly onRemove: (file: File) => void
}

function ChosenPicture({ choice, isFixed, onRemove }: ChosenPictureProps) {
  const { file, original, picture, sent } = choice
  const url = useObjectUrl(picture?.content ?? (original && sent))
  const label = mediaTranslations.value.remove(file.name)
  return (
    <li class="picture">
      {url === undefined ? file.name : <img src={url} alt={file.name} />}
      <button
        type="button"
        class="chip"
        aria-label={label}
        title={label}
        disabled={isFixed}
        onClick={() => onRemove(file)}
      >
        <Icon name="close" />
      </button>
    </li>
  )
}

interface OriginalsCheckboxProps {
  readonly choices: readonly Choice[]
  readonly onChange: (isChecked: boolean) => void
}

function OriginalsCheckbox({ choices, onChange }: OriginalsCheckboxProps) {
  const labels = chatToolTranslations.value.sending
  const canvas = canvasTranslations.value
  const pictures = choices.filter(({ original }) => original !== undefined)
  if (pictures.length === 0) return null
  const isScalingBlocked = pictures.every(({ picture }) => picture === undefined)
  const size = formatFileSize(pictures.reduce((sum, { file }) => sum + file.size, 0))
  return (
    <label class="check">
      <input
        type="checkbox"
        checked={pictures.every(({ isUnscaled }) => isUnscaled)}
        disabled={isScalingBlocked}
        onChange={({ currentTarget }) => onChange(currentTarget.checked)}
      />
      <span>
        {pictures.length > 1 ? mediaTranslations.value.originals(size) : labels.original(size)}
        <small>{labels.originalText}</small>
        {isScalingBlocked && <small>{`${canvas.notReduced} ${canvas.allow}`}</small>}
      </span>
    </label>
  )
}

/** Returns the reason why the dialog cannot send its files, if any. */
function reasonNothingCanBeSent(
  choices: readonly Choice[],
  freeBytes: number,
  captionLength: number,
): string | undefined {
  const { talk } = translations.value
  const labels = chatToolTranslations.value.sending
  for (const choice of choices) {
    const reason = reasonFileCannotBeSent(choice)
    if (reason !== undefined) return choices.length > 1 ? `${choice.file.name}: ${reason}` : reason
  }
  const size = choices.reduce((sum, { sent }) => sum + sent.size, 0)
  if (spaceNeededFor(size) > freeBytes) return labels.noRoom
  const { captionLengthMax } = inputLimits
  return captionLength > captionLengthMax
    ? talk.tooLong(captionLength, captionLengthMax)
    : undefined
}

function reasonFileCannotBeSent({
  type,
  video,
  plain,
  isUnscaled,
  sent,
}: Choice): string | undefined {
  const labels = chatToolTranslations.value.sending
  const media = mediaTranslations.value
  if (type === undefined) return labels.unreadable
  if (isUnscaled && plain === undefined)
    return type.startsWith('image/') ? labels.mayTell : media.mayTell
  if (sent.size <= fileSizeMax) return undefined
  // Rounding must not make the size read the same as the limit.
  const size = Math.max(sent.size, fileSizeMax * 1.01)
  const reason = labels.tooLarge(formatFileSize(size), formatFileSize(fileSizeMax))
  return video === undefined ? reason : `${reason} ${media.shorten}`
}
