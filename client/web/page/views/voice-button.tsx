import { words } from '../i18n/words.js'
import { Icon } from './icon.js'
import type { Writing } from './writing.js'

/** Whoever presses it for longer records for as long as that. */
const holdMs = 600

export const canRecord =
  typeof MediaRecorder !== 'undefined' && globalThis.navigator?.mediaDevices !== undefined

/** In the place of "Send", while there is nothing to send. */
export function VoiceButton({ writing }: { readonly writing: Writing }) {
  const { record } = words.value.files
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
      // By the keyboard.
      onClick={() => {
        if (recording.peek() === 'off') recording.value = 'on'
      }}
    >
      <Icon name="microphone" />
    </button>
  )
}
