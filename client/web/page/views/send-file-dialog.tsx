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
import { VideoReduction } from '../media/video-reduction.js'
import type { ComposerState } from './composer-state.js'
import { FileIconNameAndSize } from './file-name.js'
import { formatFileSize } from './format-sizes.js'
import { Icon } from './icon.js'
import { Modal } from './modal.js'
import { ErrorAlert } from './problem.js'
import { useObjectUrl } from './use-object-url.js'
import { useAsyncTaskState } from './use-task.js'
import { VideoControls } from './video-controls.js'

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
  const { taken, inspections, freeBytes, reduction } = useInspectedFiles(files)
  const wantsOriginals = useSignal(false)
  const task = useAsyncTaskState()
  const form = useRef<HTMLFormElement>(null)
  const { text } = writing.draft
  const state = reduction.value?.state.value
  const isReducing = state?.kind === 'working'
  const reduced = state?.kind === 'done' ? state.result : undefined
  const originals = inspections.value ?? []
  const choices = (reduced && !wantsOriginals.value ? [reduced] : originals).map((one) =>
    choiceOf(one, wantsOriginals.value),
  )
  const [first] = choices
  const problem = first && reasonNothingCanBeSent(choices, freeBytes.value, text.value.length)
  // The video's controls already say why it cannot be sent yet.
  const isExplained =
    isReducing || (state?.kind === 'stopped' && reduction.value?.trimLimits !== undefined)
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
  const seek = (seconds: number) => {
    const player = form.current?.querySelector('video')
    if (player) player.currentTime = seconds
  }
  const canSend = first !== undefined && !isReducing && problem === undefined && !task.isRunning
  return (
    <Modal
      title={titleOf(choices)}
      onClose={() => onClose(taken.peek())}
      ignoresOutsideClicks={isReducing || reduced !== undefined}
    >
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
        {reduction.value && <VideoControls reduction={reduction.value} onSeek={seek} />}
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
        {choices
          .filter(({ type, shown }) => type === 'image/heic' && !shown)
          .map(({ file }) => (
            <p key={file}>{mediaTranslations.value.notConverted(file.name)}</p>
          ))}
        <OriginalsCheckbox
          originals={originals.filter(
            ({ original, file }) => original || (reduced && file.size <= fileSizeMax),
          )}
          isChecked={wantsOriginals.value}
          onChange={(isChecked) => {
            wantsOriginals.value = isChecked
          }}
        />
        <ErrorAlert text={isExplained ? undefined : (problem ?? task.problem)} />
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
  const reduction = useSignal<VideoReduction | undefined>(undefined)
  useEffect(() => {
    const closing = new AbortController()
    const { signal } = closing
    const inspectAll = async () => {
      taken.value = await filesSentTogether(files)
      freeBytes.value = await freeStorageBytes()
      const found: FileInspection[] = []
      for (const file of taken.peek())
        if (!signal.aborted) found.push(await inspectFile(file, signal))
      const [first] = found
      if (first?.video && !signal.aborted) reduction.value = new VideoReduction(first.file)
      inspections.value = found
    }
    void inspectAll()
    return () => {
      closing.abort()
      reduction.peek()?.cancel()
    }
  }, [])
  return { taken, inspections, freeBytes, reduction }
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
  const { file, type, original, video, shown, sent } = choice
  const media = mediaTranslations.value
  const unplayable = useSignal<Blob | undefined>(undefined)
  const url = useObjectUrl(video && unplayable.value !== sent ? sent : shown)
  if (original !== undefined)
    return url === undefined ? null : <img src={url} alt={translations.value.files.picture} />
  return (
    <>
      {url !== undefined && (
        // biome-ignore lint/a11y/useMediaCaption: the user's own video has no captions
        <video
          key={url}
          src={url}
          controls
          playsInline
          aria-label={media.video}
          onError={() => {
            unplayable.value = sent
          }}
        />
      )}
      <div class="attached">
        <FileIconNameAndSize name={file.name} size={file.size} />
      </div>
      {video !== undefined && reasonFileCannotBeSent(choice) === undefined && (
        <small>{type === 'video/ogg' ? media.unchanged : media.stripped}</small>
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
  const { file, shown } = choice
  const url = useObjectUrl(shown)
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
  /** The pictures, or the video that could also be sent unreduced. */
  readonly originals: readonly FileInspection[]
  readonly isChecked: boolean
  readonly onChange: (isChecked: boolean) => void
}

function OriginalsCheckbox({ originals, isChecked, onChange }: OriginalsCheckboxProps) {
  const labels = chatToolTranslations.value.sending
  const canvas = canvasTranslations.value
  if (originals.length === 0) return null
  const isScalingBlocked = originals.every(({ picture, video }) => !picture && !video)
  const size = formatFileSize(originals.reduce((sum, { file }) => sum + file.size, 0))
  return (
    <label class="check">
      <input
        type="checkbox"
        checked={isChecked || isScalingBlocked}
        disabled={isScalingBlocked}
        onChange={({ currentTarget }) => onChange(currentTarget.checked)}
      />
      <span>
        {originals.length > 1 ? mediaTranslations.value.originals(size) : labels.original(size)}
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
