import { useRef } from 'preact/hooks'
import { pollWords } from '../i18n/poll-words.js'
import { words } from '../i18n/words.js'
import { Icon } from './icon.js'
import { Sheet, type Spot } from './sheet.js'

export interface AttachMenuProps {
  readonly spot: Spot
  readonly onFile: () => void
  readonly onPoll: () => void
  readonly onClose: () => void
}

/** The menu of things to attach: a file or a poll. */
export function AttachMenu({ spot, onFile, onPoll, onClose }: AttachMenuProps) {
  const said = pollWords.value
  const dialog = useRef<HTMLDialogElement>(null)
  /** Closes the menu before running the action, so that focus first returns to where it was. */
  const act = (action: () => void) => {
    dialog.current?.close()
    action()
  }
  return (
    <Sheet dialog={dialog} label={words.value.files.attach} spot={spot} onClose={onClose}>
      <button type="button" class="item" onClick={() => act(onFile)}>
        <Icon name="file" /> {said.file}
      </button>
      <button type="button" class="item" onClick={() => act(onPoll)}>
        <Icon name="poll" /> {said.poll}
      </button>
    </Sheet>
  )
}
