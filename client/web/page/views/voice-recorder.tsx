/** The controls for a voice message before it is sent: first while it is recorded, then while the user reviews it. */
import { useSignal } from '@preact/signals'
import { useEffect, useRef } from 'preact/hooks'
import type { UnsentFile, UnsentFiles } from '../account/unsent-files.js'
import { playableAudioBlobOf } from '../audio-types.js'
import { errorDisplayText, translations } from '../i18n/translations.js'
import { startVoiceRecording, type VoiceRecording } from '../voice-recording.js'
import { AudioPlayer } from './audio-player.js'
import type { ComposerState } from './composer-state.js'
import { playTimeText } from './format-sizes.js'
import { Icon } from './icon.js'
import { ErrorAlert } from './problem.js'

interface VoiceRecorderProps {
  readonly writing: ComposerState
  readonly unsentFiles: UnsentFiles
  readonly conversation: string
  /** A finished recording that has not been sent yet. */
  readonly held: UnsentFile | undefined
}

export function VoiceRecorder(props: VoiceRecorderProps) {
  const { writing, held } = props
  if (writing.recording.value !== 'off') return <ActiveRecordingControls {...props} />
  return held === undefined ? null : <RecordingReview key={held.number} {...props} held={held} />
}

const timerRefreshMs = 250

function ActiveRecordingControls({ writing, unsentFiles, conversation }: VoiceRecorderProps) {
  const { files: labels, talk } = translations.value
  const { recording } = writing
  const lengthMs = useSignal(0)
  const problem = useSignal<string | undefined>(undefined)
  const running = useRef<VoiceRecording | undefined>(undefined)
  const number = useRef<number | undefined>(undefined)
  const finish = async () => {
    try {
      await running.current?.stop()
      running.current = undefined
      recording.value = 'off'
    } catch (error) {
      problem.value = errorDisplayText(error)
    }
  }
  useEffect(() => {
    let isUnmounted = false
    const save = async (content: Uint8Array, durationMs: number) => {
      const metadata = { name: '', text: '', durationMs }
      number.current = await unsentFiles.storeWithoutSending(
        conversation,
        content,
        metadata,
        number.current,
      )
    }
    const begin = async () => {
      try {
        const started = await startVoiceRecording(save)
        running.current = started
        // The user may have released the button only to grant microphone access, so the recording continues.
        if (recording.peek() === 'ending') recording.value = 'on'
        if (!isUnmounted) return
        // The user left before the recording could start, so it is discarded.
        await started.stop()
        if (number.current !== undefined) await unsentFiles.discard({ number: number.current })
      } catch {
        problem.value = labels.noMicrophone
      }
    }
    void begin()
    const timer = setInterval(() => {
      lengthMs.value = running.current?.lengthMs() ?? 0
    }, timerRefreshMs)
    return () => {
      isUnmounted = true
      clearInterval(timer)
      // The recording is kept, so that the user can review it after returning.
      void running.current?.stop().catch(() => {})
    }
  }, [conversation, unsentFiles])
  const isEnding = recording.value === 'ending'
  useEffect(() => {
    if (isEnding && running.current !== undefined) void finish()
  }, [isEnding])
  const cancel = async () => {
    await running.current?.stop().catch(() => {})
    running.current = undefined
    if (number.current !== undefined) await unsentFiles.discard({ number: number.current })
    recording.value = 'off'
  }
  return (
    <fieldset class="voice">
      <legend class="spoken">{labels.voice}</legend>
      <span class="dot" />
      <span role="timer">{playTimeText(lengthMs.value)}</span>
      <ErrorAlert text={problem.value} />
      <button type="button" onClick={cancel}>
        {talk.cancel}
      </button>
      <button type="button" class="primary" disabled={lengthMs.value === 0} onClick={finish}>
        {labels.stop}
      </button>
    </fieldset>
  )
}

interface RecordingReviewProps extends VoiceRecorderProps {
  readonly held: UnsentFile
}

function RecordingReview({ writing, unsentFiles, held }: RecordingReviewProps) {
  const { files: labels, talk } = translations.value
  const content = useSignal<Blob | undefined>(undefined)
  useEffect(() => {
    void unsentFiles.loadDecryptedContent(held).then((bytes) => {
      content.value = bytes && playableAudioBlobOf([new Uint8Array(bytes)])
    })
  }, [unsentFiles, held.number])
  return (
    <fieldset class="voice">
      <legend class="spoken">{labels.voice}</legend>
      <button
        type="button"
        class="icon"
        aria-label={labels.deleteVoice}
        title={labels.deleteVoice}
        onClick={() => void unsentFiles.discard(held)}
      >
        <Icon name="delete" />
      </button>
      <AudioPlayer content={content.value} durationMs={held.durationMs ?? 0} />
      <button
        type="button"
        class="primary"
        aria-label={labels.sendVoice}
        onClick={() => writing.sendRecording(held)}
      >
        {talk.send}
      </button>
    </fieldset>
  )
}
