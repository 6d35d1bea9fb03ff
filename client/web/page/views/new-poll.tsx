/** The dialog for creating an open poll in this chat, or a secret vote for the whole community. */

import { type Signal, signal, useSignal } from '@preact/signals'
import { dayMs } from '../../../../proto/basics/days.js'
import { type AgeWarning, inputLimits, openPollText } from '../../../library/browser.js'
import { pollTranslations, withPollErrorText } from '../i18n/poll-translations.js'
import { language } from '../i18n/translations.js'
import type { AccountSession } from '../page.js'
import type { ComposerState } from './composer-state.js'
import { createSubmitHandler } from './form.js'
import { formatDuration } from './format-text.js'
import { Modal } from './modal.js'
import { ErrorAlert } from './problem.js'
import { isSendKey } from './send-key.js'
import { useAsyncTaskState } from './use-task.js'

const defaultDays = 7
const ageChoicesDays: readonly number[] = [0, defaultDays, 30, 90]

interface PollDraft {
  readonly conversation: string
  readonly question: string
  /** The choices as typed, without the trailing empty field. */
  readonly choices: readonly string[]
  readonly isSecret: boolean
}

/** The input of the dialog. It is kept outside the component, because the dialog is easily closed by accident. */
const savedDraft = signal<PollDraft | undefined>(undefined)

export interface NewPollProps {
  readonly session: AccountSession
  readonly conversation: string
  readonly writing: ComposerState
  readonly onClose: () => void
}

export function NewPollDialog({ session, conversation, writing, onClose }: NewPollProps) {
  const labels = pollTranslations.value
  const task = useAsyncTaskState()
  const ageWarning = useSignal<AgeWarning | undefined>(undefined)
  const draft =
    savedDraft.value?.conversation === conversation
      ? savedDraft.value
      : { conversation, question: '', choices: [], isSecret: false }
  const { question, isSecret } = draft
  const change = (changed: Partial<PollDraft>) => {
    savedDraft.value = { ...draft, ...changed }
    ageWarning.value = undefined
  }
  const createPoll = async (lastDay: string, ageDays: number) => {
    const choices = draft.choices.map((choice) => choice.trim()).filter((choice) => choice !== '')
    if (question.trim() === '' || choices.length < inputLimits.choicesMin)
      throw new Error(labels.tooFew)
    const duplicate = choices.find((choice, i) => choices.indexOf(choice) < i)
    if (duplicate !== undefined) throw new Error(labels.twice(duplicate))
    if (isSecret) {
      const { polls } = await session.account.waitForOnlineRookery()
      // The first attempt stops at a warning. The second one, with the same age, creates the vote.
      if (ageWarning.value === undefined) {
        ageWarning.value = await withPollErrorText(() => polls.checkAge({ ageDays }))
        if (ageWarning.value !== undefined) return
      }
      const options = { lastDayMs: Date.parse(lastDay), ageDays }
      const { link } = await withPollErrorText(() => polls.create(question, choices, options), {
        'too-many-polls': labels.tooMany,
        refused: labels.notOpened,
        'invalid-input': labels.unfit,
      })
      writing.draft.appendLine(`${question.trim()}\n${link}`)
    } else writing.sendKeepingDraft(openPollText(question, choices))
    savedDraft.value = undefined
    onClose()
  }
  return (
    <Modal title={labels.title} onClose={onClose}>
      <form
        class="asking"
        onSubmit={createSubmitHandler(({ lastDay = '', age }) =>
          task.run(() => createPoll(lastDay, Number(age))),
        )}
      >
        <label>
          {labels.question}
          <textarea
            rows={2}
            maxLength={inputLimits.questionLengthMax}
            value={question}
            dir="auto"
            autocomplete="off"
            onInput={({ currentTarget }) => change({ question: currentTarget.value })}
            onKeyDown={focusNextOnEnter}
          />
        </label>
        <PollChoiceInputs choices={draft.choices} onChange={(choices) => change({ choices })} />
        <label class="check">
          <input
            type="checkbox"
            checked={isSecret}
            onChange={({ currentTarget }) => change({ isSecret: currentTarget.checked })}
          />
          {labels.secret}
        </label>
        <p class="hint">{isSecret ? labels.secretText : labels.openText}</p>
        {isSecret && <SecretVoteOptions warning={ageWarning} />}
        <ErrorAlert text={task.problem} />
        {task.isRunning && <p role="status">{labels.making}</p>}
        <button type="submit" class="primary" disabled={task.isRunning}>
          {isSecret ? (ageWarning.value ? labels.makeAnyway : labels.make) : labels.send}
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
function PollChoiceInputs({ choices, onChange }: ChoicesProps) {
  const labels = pollTranslations.value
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
      <legend>{labels.choices}</legend>
      {fields.map((choice, i) => (
        <input
          key={i}
          value={choice}
          maxLength={inputLimits.choiceLengthMax}
          aria-label={labels.choice(i + 1)}
          placeholder={labels.choice(i + 1)}
          dir="auto"
          autocomplete="off"
          onInput={({ currentTarget }) => change(i, currentTarget.value)}
          onKeyDown={focusNextOnEnter}
        />
      ))}
    </fieldset>
  )
}

/** Moves focus to the next field on Enter. In an empty choice field, Enter submits the form. */
function focusNextOnEnter(event: KeyboardEvent): void {
  const { currentTarget: field } = event
  if (!isSendKey(event) || !isField(field) || field.value.trim() === '') return
  event.preventDefault()
  const fields = [...(field.form?.querySelectorAll('textarea, .choices input') ?? [])]
  const next = fields[fields.indexOf(field) + 1]
  if (isField(next)) next.focus()
}

const isField = (target: unknown) =>
  target instanceof HTMLInputElement || target instanceof HTMLTextAreaElement

/** The options of a secret vote: its last day, and the minimum age of names that may vote. */
function SecretVoteOptions({ warning }: { readonly warning: Signal<AgeWarning | undefined> }) {
  const labels = pollTranslations.value
  // The days of a vote are UTC days in every time zone.
  const dayIn = (days: number) => new Date(Date.now() + days * dayMs).toISOString().slice(0, 10)
  return (
    <>
      <div class="wishes">
        <label>
          {labels.lastDay}
          <input
            type="date"
            name="lastDay"
            required
            min={dayIn(0)}
            max={dayIn(inputLimits.pollDaysMax - 1)}
            defaultValue={dayIn(defaultDays)}
          />
        </label>
        <label>
          {labels.age}
          <select
            name="age"
            onChange={() => {
              warning.value = undefined
            }}
          >
            {ageChoicesDays.map((days) => (
              <option key={days} value={days} selected={days === defaultDays}>
                {days === 0 ? labels.anyAge : formatDuration(days * dayMs)}
              </option>
            ))}
          </select>
        </label>
      </div>
      <p class="hint">{labels.ageText}</p>
      <ErrorAlert text={warning.value && nameAgeWarningText(warning.value)} />
    </>
  )
}

function nameAgeWarningText({ code, lastDayMs }: AgeWarning): string {
  const { ageWarnings, lowerAge } = pollTranslations.value
  const format = { dateStyle: 'long', timeZone: 'UTC' } as const
  const day = new Date(lastDayMs).toLocaleDateString(language.value, format)
  return `${ageWarnings[code](day)} ${lowerAge}`
}
