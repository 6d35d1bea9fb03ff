import { translations } from '../i18n/translations.js'
import type { ComposerState } from './composer-state.js'
import { Icon } from './icon.js'

/** If the button is held at least this long, releasing it ends the recording. */
const holdMs = 600

export const canRecord =
  typeof MediaRecorder !== 'undefined' && globalThis.navigator?.mediaDevices !== undefined

/** The button that records a voice message. It replaces "Send" while the composer is empty. */
export function RecordVoiceButton({ writing }: { readonly writing: ComposerState }) {
  const { record } = translations.value.files
  const { recording } = writing
  const press = ({ button, timeStamp }: PointerEvent) => {
    if (button !== 0 || recording.peek() !== 'off') return
    recording.value = 'on'
    const release = (event: PointerEvent) => {
      const isHeld = event.timeStamp - timeStamp >= holdMs
      if (isHeld && recording.peek() === 'on') recording.value = 'ending'
    }
    addEventListener('pointerup', release, { once: true })
  }
  return (
    <button
      type="button"
      class="record"
      aria-label={record}
      title={record}
      disabled={recording.value !== 'off'}
      onPointerDown={press}
      onContextMenu={(event) => event.preventDefault()}
      // Handles activation by the keyboard.
      onClick={() => {
        if (recording.peek() === 'off') recording.value = 'on'
      }}
    >
      <Icon name="microphone" />
    </button>
  )
}
