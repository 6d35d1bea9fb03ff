/** The dialog in which the user reports a person to the operators. It is loaded when the user first opens it. */
import { useEffect, useState } from 'preact/hooks'
import { truncateEnd } from '../../../../proto/basics/truncate.js'
import { inputLimits, type Message, type Rookery } from '../../../library/browser.js'
import { abuseReportTranslations } from '../i18n/abuse-report-translations.js'
import { translations } from '../i18n/translations.js'
import type { AccountSession } from '../page.js'
import type { AbuseReportSubject } from './dialogs.js'
import { dateTimeText } from './format-text.js'
import { messagePreviewText } from './message-summary.js'
import { Modal } from './modal.js'
import { ErrorAlert } from './problem.js'
import { useAsyncTaskState } from './use-task.js'

/** The number of characters shown of each message: enough to recognise it. */
const excerptLength = 160

interface AbuseReportProps {
  readonly session: AccountSession
  readonly subject: AbuseReportSubject
  readonly onClose: () => void
  /** Closes the dialog and opens the given conversation. */
  readonly onOpen: (conversation: string) => void
}

interface ReportChoices {
  /** The recipient. Undefined if the operators have announced none. */
  readonly to: string | undefined
  readonly messages: readonly Message[]
}

export function AbuseReportDialog(props: AbuseReportProps) {
  const { session, subject, onClose } = props
  const labels = abuseReportTranslations.value
  const [choices, setChoices] = useState<ReportChoices | undefined>(undefined)
  const { run, problem } = useAsyncTaskState()
  const load = () =>
    run(async () => {
      const rookery = await session.account.waitForOnlineRookery()
      const messages = await messagesToChooseFrom(rookery, subject)
      const to = await rookery.contacts.reportRecipient()
      session.receivesReports.value = to !== undefined
      setChoices({ messages, to })
    })
  useEffect(() => void load(), [])
  return (
    <Modal title={labels.title(subject.name)} onClose={onClose}>
      {choices?.to !== undefined ? (
        <AbuseReportForm {...props} to={choices.to} messages={choices.messages} />
      ) : problem === undefined ? (
        <p role="status">{choices === undefined ? labels.asking : labels.nobody}</p>
      ) : (
        <>
          <ErrorAlert text={problem} />
          <button type="button" onClick={load}>
            {labels.retry}
          </button>
        </>
      )}
    </Modal>
  )
}

function AbuseReportForm(props: AbuseReportProps & ReportChoices & { readonly to: string }) {
  const { session, subject, to, messages, onClose, onOpen } = props
  const labels = abuseReportTranslations.value
  const task = useAsyncTaskState()
  const send = (form: FormData) =>
    task.run(async () => {
      const rookery = await session.account.waitForSendableRookery()
      const { conversation } = await rookery.contacts.report(subject.name, to, {
        messages: form.getAll('message').map(String),
        comment: String(form.get('comment')),
        wait: 'written',
      })
      // The chat shows the report as it was sent, and its delivery state.
      onOpen(conversation)
    })
  return (
    <form
      onSubmit={(event) => {
        event.preventDefault()
        void send(new FormData(event.currentTarget))
      }}
    >
      <p>{labels.recipient(to)}</p>
      {messages.length > 0 && (
        <fieldset>
          <legend>{labels.messages}</legend>
          {messages.map((message) => (
            <label key={message.key} class="check">
              <input
                type="checkbox"
                name="message"
                value={message.key}
                defaultChecked={
                  message.key === subject.message?.key ||
                  (message.album !== undefined && message.album.id === subject.message?.album?.id)
                }
              />
              <span class="person">
                <span>
                  <bdi>{excerptOf(message)}</bdi>
                  <small>{dateTimeText(message.arrivedAtMs)}</small>
                </span>
              </span>
            </label>
          ))}
          <p class="hint">{labels.contents}</p>
        </fieldset>
      )}
      <label>
        {labels.comment}
        <textarea name="comment" rows={2} maxLength={inputLimits.reportCommentLengthMax} />
      </label>
      <p>{labels.noProof}</p>
      <ErrorAlert text={task.problem} />
      <p class="buttons">
        <button type="submit" class="primary" disabled={task.isRunning}>
          {labels.send(to)}
        </button>
        <button type="button" onClick={onClose}>
          {translations.value.talk.cancel}
        </button>
      </p>
    </form>
  )
}

/** Marks a shortened excerpt, because the report will contain more than the user sees here. */
function excerptOf(message: Message): string {
  const text = messagePreviewText(message)
  const excerpt = truncateEnd(text, excerptLength)
  return excerpt === text ? text : `${excerpt} …`
}

/** Returns as many of the person's messages as fit into a report: those nearest to the chosen one, or else the latest. */
async function messagesToChooseFrom(
  rookery: Rookery,
  { name, message }: AbuseReportSubject,
): Promise<readonly Message[]> {
  const { historyPageMax: limit, reportedMessagesMax } = inputLimits
  const around = message && { before: message.place + limit / 2 }
  const page = await rookery.history(message?.conversation ?? `@${name}`, { limit, ...around })
  const anchor = message?.place ?? page.at(-1)?.place ?? 0
  return page
    .filter(({ kind, sender }) => kind === 'text' && sender === name)
    .sort((a, b) => Math.abs(a.place - anchor) - Math.abs(b.place - anchor))
    .slice(0, reportedMessagesMax)
    .sort((a, b) => a.place - b.place)
}
