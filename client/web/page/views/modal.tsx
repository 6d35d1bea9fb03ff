import type { ComponentChildren } from 'preact'
import { useRef } from 'preact/hooks'
import { translations } from '../i18n/translations.js'
import { Icon } from './icon.js'
import { useModalDialog } from './use-modal-dialog.js'

/** A modal dialog. The browser keeps the focus inside it, and Escape closes it. */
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
  const handleClose = useModalDialog(dialog, onClose)
  return (
    <dialog
      ref={dialog}
      aria-labelledby="modal-title"
      onClose={handleClose}
      // A click outside the dialog closes it too.
      closedby="any"
    >
      <div class="modal">
        <h2 id="modal-title">{title}</h2>
        {children}
        {/* The close button comes last, so that the initial focus goes to the dialog's content. */}
        <button
          type="button"
          class="icon close"
          aria-label={translations.value.close}
          title={translations.value.close}
          onClick={() => dialog.current?.close()}
        >
          <Icon name="close" />
        </button>
      </div>
    </dialog>
  )
}
