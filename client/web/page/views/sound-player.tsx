/** The player for voice messages. */
import { useSignal } from '@preact/signals'
import { useEffect, useRef } from 'preact/hooks'
import { words } from '../i18n/words.js'
import { lengthText } from './file-sizes.js'
import { Icon } from './icon.js'
import { useObjectUrl } from './use-object-url.js'

interface SoundPlayerProps {
  /** The audio, or undefined if it has not been downloaded yet. */
  readonly content: Blob | undefined
  readonly durationMs: number
  /** Called to download the audio when the user presses play. */
  readonly onWanted?: () => Promise<unknown>
}

export function SoundPlayer({ content, durationMs, onWanted }: SoundPlayerProps) {
  const said = words.value.files
  const sound = useRef<HTMLAudioElement>(null)
  const isPlaying = useSignal(false)
  const isWanted = useSignal(false)
  const atMs = useSignal(0)
  const url = useObjectUrl(content)
  const play = () => {
    isWanted.value = false
    // If the browser cannot play the audio, the button simply stays as it is.
    void sound.current?.play().catch(() => {})
  }
  useEffect(() => {
    if (url !== undefined && isWanted.peek()) play()
  }, [url])
  const toggle = async () => {
    if (isPlaying.value) sound.current?.pause()
    else if (url !== undefined) play()
    else {
      isWanted.value = true
      await onWanted?.()
    }
  }
  const label = isPlaying.value ? said.pause : said.play
  return (
    <div class="sound">
      <button type="button" class="icon" aria-label={label} title={label} onClick={toggle}>
        <Icon name={isPlaying.value ? 'pause' : 'play'} />
      </button>
      <input
        type="range"
        aria-label={said.position}
        aria-valuetext={lengthText(atMs.value)}
        min={0}
        max={durationMs}
        value={atMs.value}
        disabled={url === undefined}
        onInput={({ currentTarget }) => {
          atMs.value = Number(currentTarget.value)
          if (sound.current !== null) sound.current.currentTime = atMs.value / 1_000
        }}
      />
      <span>{lengthText(atMs.value === 0 ? durationMs : atMs.value)}</span>
      {/* biome-ignore lint/a11y/useMediaCaption: nobody has written down what was said */}
      <audio
        ref={sound}
        src={url}
        onPlay={() => {
          isPlaying.value = true
        }}
        onPause={() => {
          isPlaying.value = false
        }}
        onEnded={() => {
          isPlaying.value = false
          atMs.value = 0
        }}
        onTimeUpdate={({ currentTarget }) => {
          if (!currentTarget.ended) atMs.value = currentTarget.currentTime * 1_000
        }}
      />
    </div>
  )
}
