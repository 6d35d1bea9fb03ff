import type { ComponentChildren } from 'preact'
import { useRef } from 'preact/hooks'
import { words } from '../i18n/words.js'
import { Icon } from './icon.js'
import { useShownDialog } from './use-shown-dialog.js'

/** A window before the page. The browser keeps the keyboard in it, and Escape closes it. */
export function Modal({
  title,
  onClose,
  children,
}: {
  readonly title: string
  readonly onClose: () => void
  readonly children: ComponentChildren
}) {
  const dialog = useRef<HTMLDialogElement>(null)
  const closed = useShownDialog(dialog, onClose)
  return (
    <dialog
      ref={dialog}
      aria-labelledby="modal-title"
      onClose={closed}
      // A click beside it closes it, too.
      closedby="any"
    >
      <div class="modal">
        <h2 id="modal-title">{title}</h2>
        {children}
        {/* The last: the keyboard begins with what the window is for. */}
        <button
          type="button"
          class="icon close"
          aria-label={words.value.close}
          title={words.value.close}
          onClick={() => dialog.current?.close()}
        >
          <Icon name="close" />
        </button>
      </div>
    </dialog>
  )
}
