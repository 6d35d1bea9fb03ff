/** The player for voice messages. */
import { useSignal } from '@preact/signals'
import { useEffect, useRef } from 'preact/hooks'
import { translations } from '../i18n/translations.js'
import { playTimeText } from './format-sizes.js'
import { Icon } from './icon.js'
import { useObjectUrl } from './use-object-url.js'

interface AudioPlayerProps {
  /** The audio, or undefined if it has not been downloaded yet. */
  readonly content: Blob | undefined
  readonly durationMs: number
  /** Called to download the audio when the user presses play. */
  readonly onLoadRequest?: () => Promise<unknown>
  /** Called if the browser cannot play the audio. */
  readonly onUnplayable?: () => void
}

export function AudioPlayer({
  content,
  durationMs,
  onLoadRequest,
  onUnplayable,
}: AudioPlayerProps) {
  const labels = translations.value.files
  const audio = useRef<HTMLAudioElement>(null)
  const isPlaying = useSignal(false)
  const playsWhenLoaded = useSignal(false)
  const atMs = useSignal(0)
  const url = useObjectUrl(content)
  const play = () => {
    playsWhenLoaded.value = false
    // A replay starts afresh, because on a busy machine WebKit may not finish one that only seeks back.
    if (audio.current?.ended) audio.current.load()
    // Safari may refuse to start after a download, and needs another click. Other failures arrive as `error` events.
    void audio.current?.play().catch(() => {})
  }
  useEffect(() => {
    if (url !== undefined && playsWhenLoaded.peek()) play()
  }, [url])
  const toggle = async () => {
    if (isPlaying.value) audio.current?.pause()
    else if (url !== undefined) play()
    else {
      playsWhenLoaded.value = true
      await onLoadRequest?.()
    }
  }
  const label = isPlaying.value ? labels.pause : labels.play
  return (
    <div class="sound">
      <button type="button" class="icon" aria-label={label} title={label} onClick={toggle}>
        <Icon name={isPlaying.value ? 'pause' : 'play'} />
      </button>
      <input
        type="range"
        aria-label={labels.position}
        aria-valuetext={playTimeText(atMs.value)}
        min={0}
        max={durationMs}
        value={atMs.value}
        disabled={url === undefined}
        onInput={({ currentTarget }) => {
          atMs.value = Number(currentTarget.value)
          if (audio.current !== null) audio.current.currentTime = atMs.value / 1_000
        }}
      />
      <span>{playTimeText(atMs.value === 0 ? durationMs : atMs.value)}</span>
      {/* biome-ignore lint/a11y/useMediaCaption: nobody has written down what was said */}
      <audio
        ref={audio}
        src={url}
        onPlay={() => {
          isPlaying.value = true
        }}
        onPause={() => {
          isPlaying.value = false
        }}
        onError={() => {
          isPlaying.value = false
          if (url !== undefined) onUnplayable?.()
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
