/** The part of the send dialog that shows the reduction of a video, and lets the user cancel it or trim the video. */
import { useSignal } from '@preact/signals'
import { useEffect, useRef } from 'preact/hooks'
import { fileSizeMax } from '../../../library/browser.js'
import { mediaTranslations } from '../i18n/media-translations.js'
import { locale, translations } from '../i18n/translations.js'
import type { TimeRange } from '../media/convert-video.js'
import type { VideoReduction } from '../media/video-reduction.js'
import { formatFileSize, formatPercentDone, playTimeText } from './format-sizes.js'

interface VideoControlsProps {
  readonly reduction: VideoReduction
  /** Shows the frame at a time in the preview. */
  readonly onSeek: (seconds: number) => void
}

/** The sliders count tenths of a second. */
const stepsPerSecond = 10

export function VideoControls({ reduction, onSeek }: VideoControlsProps) {
  const labels = mediaTranslations.value
  const { value: state } = reduction.state
  const { trimLimits, trimmedTo, file } = reduction
  const box = useRef<HTMLDivElement>(null)
  // The focused button disappears when the state changes.
  useEffect(() => {
    if (document.activeElement === document.body) box.current?.focus()
  }, [state.kind])
  if (state.kind === 'unneeded') return null
  const obstacle = state.kind === 'stopped' ? state.obstacle : undefined
  return (
    <div class="reduction" ref={box} tabIndex={-1}>
      <p role="status">
        {state.kind === 'working' && labels.reducing}
        {state.kind === 'done' &&
          labels.reduced(formatFileSize(file.size), formatFileSize(state.result.file.size))}
        {obstacle && labels.obstacles[obstacle]}
      </p>
      {state.kind === 'working' && (
        <div class="progress">
          <progress max={100} value={state.percent} aria-label={labels.reducing} />
          <span aria-hidden="true">{formatPercentDone(state.percent, 100)}</span>
          <button type="button" onClick={() => reduction.cancel()}>
            {translations.value.talk.cancel}
          </button>
        </div>
      )}
      {(obstacle === 'notLoaded' || (obstacle === 'cancelled' && !trimmedTo)) && (
        <button type="button" onClick={() => reduction.start()}>
          {labels.reduce}
        </button>
      )}
      {obstacle && trimLimits && <Trimmer {...trimLimits} reduction={reduction} onSeek={onSeek} />}
      {state.kind === 'done' && trimmedTo && (
        <button type="button" onClick={() => reduction.cancel()}>
          {labels.otherPart}
        </button>
      )}
    </div>
  )
}

interface TrimmerProps extends VideoControlsProps {
  readonly seconds: number
  readonly secondsMax: number
}

/** Two sliders choose a part. Each pulls the other along, so that the part is neither empty nor too long. */
function Trimmer({ seconds, secondsMax, reduction, onSeek }: TrimmerProps) {
  const labels = mediaTranslations.value
  const stepsOf = (time: number): number => Math.round(time * stepsPerSecond)
  const last = Math.max(1, stepsOf(seconds))
  const longest = Math.max(1, stepsOf(secondsMax))
  const withStart = (start: number, end: number): TimeRange => ({
    start: Math.min(start, last - 1),
    end: Math.min(end > start ? end : last, start + longest, last),
  })
  const withEnd = (start: number, end: number): TimeRange => ({
    start: Math.max(start < end ? start : 0, end - longest),
    end: Math.max(1, end),
  })
  const former = reduction.trimmedTo ?? { start: 0, end: seconds }
  const steps = useSignal(withStart(stepsOf(former.start), stepsOf(former.end)))
  const { start, end } = steps.value
  const slider = (side: keyof TimeRange) => (
    <label>
      {labels[side]}
      <input
        type="range"
        max={last}
        value={steps.value[side]}
        aria-valuetext={timeText(steps.value[side])}
        onInput={({ currentTarget: { valueAsNumber: to } }) => {
          steps.value = side === 'start' ? withStart(to, end) : withEnd(start, to)
          onSeek(to / stepsPerSecond)
        }}
      />
      <span aria-hidden="true">{timeText(steps.value[side])}</span>
    </label>
  )
  return (
    <fieldset>
      <legend>{labels.choosePart(secondsText(longest), formatFileSize(fileSizeMax))}</legend>
      {slider('start')}
      {slider('end')}
      <button
        type="button"
        onClick={() => reduction.trim({ start: start / stepsPerSecond, end: end / stepsPerSecond })}
      >
        {labels.trim}
      </button>
    </fieldset>
  )
}

function timeText(steps: number): string {
  return `${playTimeText((1_000 * steps) / stepsPerSecond)}.${steps % stepsPerSecond}`
}

function secondsText(steps: number): string {
  const format = { style: 'unit', unit: 'second', unitDisplay: 'long' } as const
  return (steps / stepsPerSecond).toLocaleString(locale.value, format)
}
