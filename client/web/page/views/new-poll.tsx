/** The dialog for creating an open poll in this chat, or a secret vote for the whole community. */

import { type Signal, signal, useSignal } from '@preact/signals'
import { dayMs } from '../../../../proto/basics/days.js'
import { type AgeWarning, inputLimits, openPollText } from '../../../library/browser.js'
import { explained, pollWords } from '../i18n/poll-words.js'
import { language } from '../i18n/words.js'
import type { Session } from '../page.js'
import { submitted } from './form.js'
import { Modal } from './modal.js'
import { Problem } from './problem.js'
import { isSendingKey } from './sending-key.js'
import { durationText } from './titles.js'
import { useTask } from './use-task.js'
import type { Writing } from './writing.js'

const usualDays = 7
const agesDays: readonly number[] = [0, usualDays, 30, 90]

interface PollDraft {
  readonly conversation: string
  readonly question: string
  /** The choices as typed, without the trailing empty field. */
  readonly choices: readonly string[]
  readonly isSecret: boolean
}

/** The input of the dialog. It is kept outside the component, because the dialog is easily closed by accident. */
const kept = signal<PollDraft | undefined>(undefined)

export interface NewPollProps {
  readonly session: Session
  readonly conversation: string
  readonly writing: Writing
  readonly onClose: () => void
}

export function NewPoll({ session, conversation, writing, onClose }: NewPollProps) {
  const said = pollWords.value
  const task = useTask()
  const ageWarning = useSignal<AgeWarning | undefined>(undefined)
  const draft =
    kept.value?.conversation === conversation
      ? kept.value
      : { conversation, question: '', choices: [], isSecret: false }
  const { question, isSecret } = draft
  const change = (changed: Partial<PollDraft>) => {
    kept.value = { ...draft, ...changed }
    ageWarning.value = undefined
  }
  const make = async (lastDay: string, ageDays: number) => {
    const choices = draft.choices.map((choice) => choice.trim()).filter((choice) => choice !== '')
    if (question.trim() === '' || choices.length < inputLimits.choicesMin)
      throw new Error(said.tooFew)
    const twice = choices.find((choice, i) => choices.indexOf(choice) < i)
    if (twice !== undefined) throw new Error(said.twice(twice))
    if (isSecret) {
      const { polls } = await session.account.online()
      // The first attempt stops at a warning. The second one, with the same age, creates the vote.
      if (ageWarning.value === undefined) {
        ageWarning.value = await explained(() => polls.checkAge({ ageDays }))
        if (ageWarning.value !== undefined) return
      }
      const wishes = { lastDayMs: Date.parse(lastDay), ageDays }
      const { link } = await explained(() => polls.create(question, choices, wishes), {
        'too-many-polls': said.tooMany,
        refused: said.notOpened,
        'invalid-input': said.unfit,
      })
      writing.draft.takeUp(`${question.trim()}\n${link}`)
    } else writing.sendBeside(openPollText(question, choices))
    kept.value = undefined
    onClose()
  }
  return (
    <Modal title={said.title} onClose={onClose}>
      <form
        class="asking"
        onSubmit={submitted(({ lastDay = '', age }) => task.run(() => make(lastDay, Number(age))))}
      >
        <label>
          {said.question}
          <textarea
            rows={2}
            maxLength={inputLimits.questionLengthMax}
            value={question}
            dir="auto"
            autocomplete="off"
            onInput={({ currentTarget }) => change({ question: currentTarget.value })}
            onKeyDown={goOn}
          />
        </label>
        <Choices choices={draft.choices} onChange={(choices) => change({ choices })} />
        <label class="check">
          <input
            type="checkbox"
            checked={isSecret}
            onChange={({ currentTarget }) => change({ isSecret: currentTarget.checked })}
          />
          {said.secret}
        </label>
        <p class="hint">{isSecret ? said.secretText : said.openText}</p>
        {isSecret && <SecretWishes warning={ageWarning} />}
        <Problem text={task.problem} />
        {task.isRunning && <p role="status">{said.making}</p>}
        <button type="submit" class="primary" disabled={task.isRunning}>
          {isSecret ? (ageWarning.value ? said.makeAnyway : said.make) : said.send}
        </button>
      </form>
    </Modal>
  )
}

interface ChoicesProps {
  readonly choices: readonly string[]
  readonly onChange: (choices: readonly string[]) => void
}

/** The inputs for the choices. One empty field is always offered, until the maximum number of choices is reached. */
function Choices({ choices, onChange }: ChoicesProps) {
  const said = pollWords.value
  const length = Math.min(
    Math.max(choices.length + 1, inputLimits.choicesMin),
    inputLimits.choicesMax,
  )
  const fields = Array.from({ length }, (_, i) => choices[i] ?? '')
  const change = (at: number, text: string) => {
    const changed = fields.with(at, text)
    onChange(changed.slice(0, changed.findLastIndex((choice) => choice !== '') + 1))
  }
  return (
    <fieldset class="choices">
      <legend>{said.choices}</legend>
      {fields.map((choice, i) => (
        <input
          key={i}
          value={choice}
          maxLength={inputLimits.choiceLengthMax}
          aria-label={said.choice(i + 1)}
          placeholder={said.choice(i + 1)}
          dir="auto"
          autocomplete="off"
          onInput={({ currentTarget }) => change(i, currentTarget.value)}
          onKeyDown={goOn}
        />
      ))}
    </fieldset>
  )
}

/** Moves focus to the next field on Enter. In an empty choice field, Enter submits the form. */
function goOn(event: KeyboardEvent): void {
  const { currentTarget: field } = event
  if (!isSendingKey(event) || !isField(field) || field.value.trim() === '') return
  event.preventDefault()
  const fields = [...(field.form?.querySelectorAll('textarea, .choices input') ?? [])]
  const next = fields[fields.indexOf(field) + 1]
  if (isField(next)) next.focus()
}

const isField = (one: unknown) =>
  one instanceof HTMLInputElement || one instanceof HTMLTextAreaElement

/** The options of a secret vote: its last day, and the minimum age of names that may vote. */
function SecretWishes({ warning }: { readonly warning: Signal<AgeWarning | undefined> }) {
  const said = pollWords.value
  // The days of a vote are UTC days in every time zone.
  const dayIn = (days: number) => new Date(Date.now() + days * dayMs).toISOString().slice(0, 10)
  return (
    <>
      <div class="wishes">
        <label>
          {said.lastDay}
          <input
            type="date"
            name="lastDay"
            required
            min={dayIn(0)}
            max={dayIn(inputLimits.pollDaysMax - 1)}
            defaultValue={dayIn(usualDays)}
          />
        </label>
        <label>
          {said.age}
          <select
            name="age"
            onChange={() => {
              warning.value = undefined
            }}
          >
            {agesDays.map((days) => (
              <option key={days} value={days} selected={days === usualDays}>
                {days === 0 ? said.anyAge : durationText(days * dayMs)}
              </option>
            ))}
          </select>
        </label>
      </div>
      <p class="hint">{said.ageText}</p>
      <Problem text={warning.value && warningText(warning.value)} />
    </>
  )
}

function warningText({ code, lastDayMs }: AgeWarning): string {
  const { ageWarnings, lowerAge } = pollWords.value
  const format = { dateStyle: 'long', timeZone: 'UTC' } as const
  const day = new Date(lastDayMs).toLocaleDateString(language.value, format)
  return `${ageWarnings[code](day)} ${lowerAge}`
}
