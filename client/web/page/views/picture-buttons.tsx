/** The buttons that choose and remove the picture of a profile or a group. */
import { useRef } from 'preact/hooks'
import { smallPicture } from '../../../library/browser.js'
import { canvasTranslations } from '../i18n/canvas-translations.js'
import { profileTranslations } from '../i18n/profile-translations.js'
import { convertIfHeic } from '../media/heic.js'
import type { useAsyncTaskState } from './use-task.js'

interface PictureButtonsProps {
  readonly task: ReturnType<typeof useAsyncTaskState>
  readonly hasPicture: boolean
  /** Saves a small JPEG, or an empty array for none. */
  readonly save: (picture: Uint8Array) => Promise<unknown>
}

export function PictureButtons({ task, hasPicture, save }: PictureButtonsProps) {
  const labels = profileTranslations.value
  const field = useRef<HTMLInputElement>(null)
  const change = (file?: File) =>
    task.run(async () => {
      await save(file ? await readPicture(file) : new Uint8Array())
    })
  return (
    <p class="buttons">
      <button type="button" disabled={task.isRunning} onClick={() => field.current?.click()}>
        {labels.choose}
      </button>
      {hasPicture && (
        <button type="button" disabled={task.isRunning} onClick={() => change()}>
          {labels.removePicture}
        </button>
      )}
      <input
        ref={field}
        type="file"
        accept="image/*"
        hidden
        onChange={({ currentTarget }) => {
          const [file] = currentTarget.files ?? []
          if (file !== undefined) void change(file)
          // Resets the input, so that the same file can be chosen again.
          currentTarget.value = ''
        }}
      />
    </p>
  )
}

async function readPicture(file: File): Promise<Uint8Array> {
  try {
    return await smallPicture(await convertIfHeic(file))
  } catch (error) {
    const { cause } = error as Error
    const isBlocked = cause instanceof DOMException && cause.name === 'NotAllowedError'
    const { profile, allow } = canvasTranslations.value
    throw new Error(isBlocked ? `${profile} ${allow}` : profileTranslations.value.unreadable)
  }
}
