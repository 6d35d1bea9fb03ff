import { useSignal } from '@preact/signals'
import { useRef } from 'preact/hooks'
import { words } from '../i18n/words.js'
import { Icon } from './icon.js'
import { later } from './later.js'
import type { Spot } from './sheet.js'
import type { Writing } from './writing.js'

const AttachMenu = later(async () => (await import('./attach-menu.js')).AttachMenu)

interface AttachButtonProps {
  readonly writing: Writing
  readonly onPoll: () => void
}

/** The button for attaching a file or a poll. On a phone, the file chooser also offers the camera. */
export function AttachButton({ writing, onPoll }: AttachButtonProps) {
  const { attach } = words.value.files
  const field = useRef<HTMLInputElement>(null)
  /** The anchor of the menu, or undefined while the menu is closed. */
  const spot = useSignal<Spot | undefined>(undefined)
  return (
    <>
      <button
        type="button"
        class="icon"
        aria-label={attach}
        title={attach}
        onClick={({ currentTarget }) => {
          spot.value = currentTarget.getBoundingClientRect()
        }}
      >
        <Icon name="attach" />
      </button>
      <input
        ref={field}
        type="file"
        multiple
        hidden
        onChange={({ currentTarget }) => {
          writing.files.value = [...writing.files.peek(), ...(currentTarget.files ?? [])]
          // Resets the input, so that the same file can be chosen again.
          currentTarget.value = ''
        }}
      />
      {spot.value !== undefined && (
        <AttachMenu
          spot={spot.value}
          onFile={() => field.current?.click()}
          onPoll={onPoll}
          onClose={() => {
            spot.value = undefined
          }}
        />
      )}
    </>
  )
}
