/** The controls for a voice message before it is sent: first while it is recorded, then while the user reviews it. */
import { useSignal } from '@preact/signals'
import { useEffect, useRef } from 'preact/hooks'
import type { UnsentFile, UnsentFiles } from '../account/unsent-files.js'
import { problemText, words } from '../i18n/words.js'
import { soundOf } from '../sound-types.js'
import { recordVoice, type VoiceRecording } from '../voice-recording.js'
import { lengthText } from './file-sizes.js'
import { Icon } from './icon.js'
import { Problem } from './problem.js'
import { SoundPlayer } from './sound-player.js'
import type { Writing } from './writing.js'

interface VoiceRecorderProps {
  readonly writing: Writing
  readonly unsentFiles: UnsentFiles
  readonly conversation: string
  /** A finished recording that has not been sent yet. */
  readonly held: UnsentFile | undefined
}

export function VoiceRecorder(props: VoiceRecorderProps) {
  const { writing, held } = props
  if (writing.recording.value !== 'off') return <Recording {...props} />
  return held === undefined ? null : <HeldRecording key={held.number} {...props} held={held} />
}

const shownEachMs = 250

function Recording({ writing, unsentFiles, conversation }: VoiceRecorderProps) {
  const { files: said, talk } = words.value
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
      problem.value = problemText(error)
    }
  }
  useEffect(() => {
    let isOver = false
    const save = async (content: Uint8Array, durationMs: number) => {
      const facts = { name: '', text: '', durationMs }
      number.current = await unsentFiles.hold(conversation, content, facts, number.current)
    }
    const begin = async () => {
      try {
        const begun = await recordVoice(save)
        running.current = begun
        // The user may have released the button only to grant microphone access, so the recording continues.
        if (recording.peek() === 'ending') recording.value = 'on'
        if (!isOver) return
        // The user left before the recording could start, so it is discarded.
        await begun.stop()
        if (number.current !== undefined) await unsentFiles.discard({ number: number.current })
      } catch {
        problem.value = said.noMicrophone
      }
    }
    void begin()
    const timer = setInterval(() => {
      lengthMs.value = running.current?.lengthMs() ?? 0
    }, shownEachMs)
    return () => {
      isOver = true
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
      <legend class="spoken">{said.voice}</legend>
      <span class="dot" />
      <span role="timer">{lengthText(lengthMs.value)}</span>
      <Problem text={problem.value} />
      <button type="button" onClick={cancel}>
        {talk.cancel}
      </button>
      <button type="button" class="primary" disabled={lengthMs.value === 0} onClick={finish}>
        {said.stop}
      </button>
    </fieldset>
  )
}

interface HeldRecordingProps extends VoiceRecorderProps {
  readonly held: UnsentFile
}

function HeldRecording({ writing, unsentFiles, held }: HeldRecordingProps) {
  const { files: said, talk } = words.value
  const content = useSignal<Blob | undefined>(undefined)
  useEffect(() => {
    void unsentFiles.contentOf(held).then((bytes) => {
      content.value = bytes && soundOf([new Uint8Array(bytes)])
    })
  }, [unsentFiles, held.number])
  return (
    <fieldset class="voice">
      <legend class="spoken">{said.voice}</legend>
      <button
        type="button"
        class="icon"
        aria-label={said.deleteVoice}
        title={said.deleteVoice}
        onClick={() => void unsentFiles.discard(held)}
      >
        <Icon name="delete" />
      </button>
      <SoundPlayer content={content.value} durationMs={held.durationMs ?? 0} />
      <button
        type="button"
        class="primary"
        aria-label={said.sendVoice}
        onClick={() => writing.sendHeld(held)}
      >
        {talk.send}
      </button>
    </fieldset>
  )
}
