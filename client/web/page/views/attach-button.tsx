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

/** Lets somebody choose what he sends. On a phone that includes the camera. */
export function AttachButton({ writing, onPoll }: AttachButtonProps) {
  const { attach } = words.value.files
  const field = useRef<HTMLInputElement>(null)
  /** Where the menu stands, while it is open. */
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
          // The same one can be chosen again.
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
