import { useSignal } from '@preact/signals'
import { useRef } from 'preact/hooks'
import { translations } from '../i18n/translations.js'
import type { ComposerState } from './composer-state.js'
import { Icon } from './icon.js'
import { lazyComponent } from './lazy-component.js'
import type { AnchorRect } from './sheet.js'

const AttachMenu = lazyComponent(async () => (await import('./attach-menu.js')).AttachMenu)

interface AttachButtonProps {
  readonly writing: ComposerState
  readonly onPoll: () => void
}

/** The button for attaching a file or a poll. On a phone, the file chooser also offers the camera. */
export function AttachButton({ writing, onPoll }: AttachButtonProps) {
  const { attach } = translations.value.files
  const field = useRef<HTMLInputElement>(null)
  /** The anchor of the menu, or undefined while the menu is closed. */
  const anchor = useSignal<AnchorRect | undefined>(undefined)
  return (
    <>
      <button
        type="button"
        class="icon"
        aria-label={attach}
        title={attach}
        onClick={({ currentTarget }) => {
          anchor.value = currentTarget.getBoundingClientRect()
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
      {anchor.value !== undefined && (
        <AttachMenu
          spot={anchor.value}
          onFile={() => field.current?.click()}
          onPoll={onPoll}
          onClose={() => {
            anchor.value = undefined
          }}
        />
      )}
    </>
  )
}
