/**
 * The dialog that previews a file before it is sent, with a field for a caption. It is loaded when the user first
 * chooses a file.
 */
import { useSignal } from '@preact/signals'
import { useEffect, useRef } from 'preact/hooks'
import { ClientError, fileSizeMax, inputLimits } from '../../../library/browser.js'
import { withoutDetails } from '../../../library/browser-pictures.js'
import { isDiskFull } from '../account/disk.js'
import { words } from '../i18n/words.js'
import { pictureTypeOf } from '../picture-types.js'
import { type SmallerPicture, smallerPicture } from '../smaller-picture.js'
import { FileName } from './file-name.js'
import { sizeText } from './file-sizes.js'
import { Modal } from './modal.js'
import { Problem } from './problem.js'
import { useObjectUrl } from './use-object-url.js'
import { useTask } from './use-task.js'
import type { Writing } from './writing.js'

/** The number of leading bytes from which the file type is detected. */
const headBytes = 4_096
/**
 * Returns the free space needed to send a file. The page stores it, then the home database does, and other data may be
 * saved meanwhile.
 */
const roomOf = (size: number) => 3 * size + 1_000_000

interface FileSenderProps {
  readonly file: File
  readonly writing: Writing
  readonly onClose: () => void
}

/** The result of inspecting a chosen file. */
interface Look {
  readonly isReadable: boolean
  /** The scaled-down picture. Undefined if the file is not a picture that the page can show. */
  readonly picture: SmallerPicture | undefined
  /** The file without its location, time and camera metadata. Undefined if the metadata cannot be removed. */
  readonly plain: Blob | undefined
  readonly type: string | undefined
  /** The browser's remaining storage quota, in bytes. */
  readonly room: number
}

export function FileSender({ file, writing, onClose }: FileSenderProps) {
  const { files: said, talk } = words.value
  const look = useSignal<Look | undefined>(undefined)
  const isOriginal = useSignal(false)
  const task = useTask()
  const form = useRef<HTMLFormElement>(null)
  const { text } = writing.draft
  useEffect(() => {
    void lookAt(file).then((found) => {
      // A GIF is sent as the original by default, because redrawing it would lose its animation.
      isOriginal.value = found.type === 'image/gif' && file.size <= fileSizeMax
      look.value = found
    })
  }, [file, look, isOriginal])
  const { picture, plain } = look.value ?? {}
  const isWhole = picture === undefined || isOriginal.value
  const sent = isWhole ? (plain ?? file) : picture.content
  const url = useObjectUrl(picture && sent)
  const isTelling = isWhole && plain === undefined
  const problem = look.value && problemOf(look.value, sent.size, text.value.length, { isTelling })
  const send = async () => {
    const content = new Uint8Array(await sent.arrayBuffer())
    const { width, height } = (isOriginal.value ? picture?.original : picture) ?? {}
    await writing.sendFile(content, {
      // A scaled-down picture is sent without its name, because cameras put the time into file names.
      name: isWhole ? file.name : '',
      ...(picture && { preview: picture.preview }),
      ...(width !== undefined && { width }),
      ...(height !== undefined && { height }),
    })
    // Closing the dialog element, instead of just unmounting it, returns focus to where it was.
    form.current?.closest('dialog')?.close()
  }
  return (
    <Modal title={picture === undefined ? said.sendFile : said.sendPicture} onClose={onClose}>
      <form
        ref={form}
        class="sending"
        onSubmit={(event) => {
          event.preventDefault()
          if (look.value !== undefined && problem === undefined) void task.run(send)
        }}
      >
        {url !== undefined && <img src={url} alt={said.picture} />}
        {look.value === undefined && <p role="status">{words.value.opening}</p>}
        {look.value !== undefined && picture === undefined && (
          <div class="attached">
            <FileName name={file.name} size={file.size} />
          </div>
        )}
        {picture !== undefined && (
          <label class="check">
            <input
              type="checkbox"
              checked={isOriginal.value}
              onChange={({ currentTarget }) => {
                isOriginal.value = currentTarget.checked
              }}
            />
            <span>
              {said.original(sizeText(file.size))}
              <small>{said.originalText}</small>
            </span>
          </label>
        )}
        <Problem text={problem ?? task.problem} />
        <div class="line">
          <textarea
            rows={1}
            value={text.value}
            placeholder={said.words}
            aria-label={said.words}
            dir="auto"
            autocomplete="off"
            onInput={({ currentTarget }) => {
              text.value = currentTarget.value
            }}
          />
          <button
            type="submit"
            class="primary"
            disabled={look.value === undefined || problem !== undefined || task.isRunning}
          >
            {talk.send}
          </button>
        </div>
      </form>
    </Modal>
  )
}

async function lookAt(file: File): Promise<Look> {
  const room = await roomLeft()
  try {
    const type = pictureTypeOf(new Uint8Array(await file.slice(0, headBytes).arrayBuffer()))
    // A file that looks like a picture but cannot be decoded is sent as an ordinary file.
    const picture = type && (await smallerPicture(file).catch(() => undefined))
    const plain = await plainFile(file)
    return { isReadable: true, picture: picture || undefined, plain, type, room }
  } catch {
    // Reading fails for a folder, for example.
    return { isReadable: false, picture: undefined, plain: file, type: undefined, room }
  }
}

async function plainFile(file: File): Promise<Blob | undefined> {
  // An oversized file is not read: it cannot be sent anyway, and may not fit into memory.
  if (file.size > fileSizeMax) return file
  const content = new Uint8Array(await file.arrayBuffer())
  try {
    return new Blob([new Uint8Array(withoutDetails(content))], { type: file.type })
  } catch (error) {
    if (error instanceof ClientError) return undefined
    throw error
  }
}

async function roomLeft(): Promise<number> {
  if (isDiskFull.peek()) return 0
  const { quota = Number.POSITIVE_INFINITY, usage = 0 } =
    (await navigator.storage?.estimate?.().catch(() => undefined)) ?? {}
  return quota - usage
}

/** Returns the reason why the file cannot be sent, if any. */
function problemOf(
  { isReadable, room }: Look,
  size: number,
  length: number,
  { isTelling }: { readonly isTelling: boolean },
): string | undefined {
  const { files: said, talk } = words.value
  if (!isReadable) return said.unreadable
  if (isTelling) return said.mayTell
  if (size > fileSizeMax) return said.tooLarge(sizeText(size), sizeText(fileSizeMax))
  if (roomOf(size) > room) return said.noRoom
  if (length > inputLimits.fileWordsLengthMax)
    return talk.tooLong(length, inputLimits.fileWordsLengthMax)
  return undefined
}
