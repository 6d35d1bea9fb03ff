import type { ComponentChildren } from 'preact'
import { useRef, useState } from 'preact/hooks'
import { translations } from '../i18n/translations.js'
import { Icon } from './icon.js'
import { useModalDialog } from './use-modal-dialog.js'

/** Makes the ids of titles unique, because one dialog can open above another. */
let openedCount = 0

/** A modal dialog. The browser keeps the focus inside it, and Escape closes it. */
export function Modal({
  title,
  onClose,
  children,
  tabs,
  ignoresOutsideClicks = false,
}: {
  readonly title: string
  readonly onClose: () => void
  readonly children: ComponentChildren
  /** Stays in view below the title, while the content scrolls. */
  readonly tabs?: ComponentChildren
  /** Set for content that cannot be shown again. */
  readonly ignoresOutsideClicks?: boolean
}) {
  const dialog = useRef<HTMLDialogElement>(null)
  const [titleId] = useState(() => `modal-title-${++openedCount}`)
  const handleClose = useModalDialog(dialog, onClose)
  return (
    <dialog
      ref={dialog}
      aria-labelledby={titleId}
      onClose={handleClose}
      // A click outside the dialog closes it too.
      closedby={ignoresOutsideClicks ? 'closerequest' : 'any'}
    >
      <div class="modal-frame">
        <div>
          <div class="modal-head">
            <h2 id={titleId}>{title}</h2>
            {tabs}
          </div>
          <div class="modal">{children}</div>
        </div>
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
