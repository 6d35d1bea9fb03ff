import { useRef } from 'preact/hooks'
import { pollTranslations } from '../i18n/poll-translations.js'
import { translations } from '../i18n/translations.js'
import { Icon } from './icon.js'
import { type AnchorRect, PopupMenuSheet } from './sheet.js'

export interface AttachMenuProps {
  readonly spot: AnchorRect
  readonly onFile: () => void
  readonly onPoll: () => void
  readonly onClose: () => void
}

/** The menu of things to attach: a file or a poll. */
export function AttachMenu({ spot, onFile, onPoll, onClose }: AttachMenuProps) {
  const labels = pollTranslations.value
  const dialog = useRef<HTMLDialogElement>(null)
  /** Closes the menu before running the action, so that focus first returns to where it was. */
  const closeAndRun = (action: () => void) => {
    dialog.current?.close()
    action()
  }
  return (
    <PopupMenuSheet
      dialog={dialog}
      label={translations.value.files.attach}
      spot={spot}
      onClose={onClose}
    >
      <button type="button" class="item" onClick={() => closeAndRun(onFile)}>
        <Icon name="file" /> {labels.file}
      </button>
      <button type="button" class="item" onClick={() => closeAndRun(onPoll)}>
        <Icon name="poll" /> {labels.poll}
      </button>
    </PopupMenuSheet>
  )
}
