/** Says that keys could not be confirmed, and warns about expired messages and changes of the user's name. It is loaded when there is a reason. */
import { useEffect, useState } from 'preact/hooks'
import type { Freshness, NameWarning } from '../../../library/browser.js'
import type { Account } from '../account/account.js'
import { noticeTranslations } from '../i18n/notice-translations.js'
import type { Dialog } from './dialogs.js'
import { dateTimeText, formatDuration } from './format-text.js'
import { ErrorAlert } from './problem.js'
import { useAsyncTaskState } from './use-task.js'

export interface KeyNoticesProps {
  readonly account: Account
  /** Undefined on a screen that has no settings. */
  readonly onDialog?: (dialog: Dialog) => void
  /** Whether this is the copy in the open chat, for narrow screens that hide the chat list. */
  readonly isInChat?: boolean
}

/** Formats an estimate in minutes, hours or days, whichever fits into it at least twice. */
function formatRoughDuration(ms: number): string {
  const unitMs = [86_400_000, 3_600_000].find((unit) => ms >= 2 * unit) ?? 60_000
  return formatDuration(Math.round(ms / unitMs) * unitMs)
}

/** Says when an answer was confirmed, or since when and why it could not be. */
export function freshnessText(freshness: Freshness): string {
  const texts = noticeTranslations.value
  if (freshness.state === 'confirmed') return texts.confirmed(dateTimeText(freshness.atMs))
  const { cause, sinceMs, clockOffsetMs: offsetMs } = freshness
  if (cause === 'unsupported') return texts.unsupported
  const head = texts.unconfirmed(sinceMs === undefined ? undefined : dateTimeText(sinceMs))
  if (cause !== 'clock' || offsetMs === undefined) return `${head} ${texts[cause]}`
  const clock = offsetMs < 0 ? texts.clockAhead : texts.clockBehind
  return `${head} ${clock(formatRoughDuration(Math.abs(offsetMs)))}`
}

export function KeyNotices({ account, onDialog, isInChat = false }: KeyNoticesProps) {
  const [warnings, setWarnings] = useState<readonly NameWarning[]>([])
  useEffect(() => {
    // This fails only while another Rookery takes over, and then runs again.
    account
      .rookery()
      .then((rookery) => rookery.nameWarnings.list())
      .then(setWarnings, () => {})
  }, [account, account.nameWarningEvents.value, account.turn.value])
  const unconfirmed = account.unconfirmed.value
  const banner = isInChat ? 'banner in-chat' : 'banner'
  return (
    <>
      {warnings.length > 0 && (
        <section class={`${banner} suspension`}>
          {warnings.toReversed().map((warning) => (
            <Warning key={warning.id} account={account} onDialog={onDialog} warning={warning} />
          ))}
        </section>
      )}
      {account.hasMailboxGap.value && (
        <p class={banner} role="status">
          {noticeTranslations.value.mailboxGap}{' '}
          <button
            type="button"
            class="link"
            onClick={() => {
              account.hasMailboxGap.value = false
            }}
          >
            {noticeTranslations.value.dismiss}
          </button>
        </p>
      )}
      {unconfirmed && (
        <p class={banner} role="status">
          {freshnessText(unconfirmed)} {noticeTranslations.value.goesOn}
        </p>
      )}
    </>
  )
}

interface WarningProps {
  readonly account: Account
  readonly onDialog: KeyNoticesProps['onDialog']
  readonly warning: NameWarning
}

function Warning({ account, onDialog, warning }: WarningProps) {
  const texts = noticeTranslations.value
  const task = useAsyncTaskState()
  const { isRetired, isOwnerKeyReplaced } = warning
  const changes = [
    isRetired && texts.retired,
    isOwnerKeyReplaced && texts.ownerKey,
    ...warning.addedDevices.map(texts.added),
    ...warning.removedDevices.map(texts.removed),
    warning.isThisDeviceRemoved && texts.removedHere,
    warning.areHomeNodesChanged && texts.homeNodes,
  ].filter((line) => line !== false)
  const advice = isOwnerKeyReplaced ? 'ifTaken' : isRetired ? 'ifRetired' : 'ifStolen'
  const dismiss = async () => {
    await (await account.rookery()).nameWarnings.dismiss(warning.id)
    account.nameWarningEvents.value += 1
  }
  return (
    <>
      <p role="alert">
        <strong>{texts.changed(warning.name)}</strong>
      </p>
      <p>{texts.noticed(dateTimeText(warning.noticedAtMs))}</p>
      <ul>
        {(changes.length > 0 ? changes : [texts.undone]).map((line) => (
          <li key={line}>{line}</li>
        ))}
      </ul>
      <p>
        {texts.ifYou} {texts[advice]}
      </p>
      <ErrorAlert text={task.problem} />
      <p class="buttons">
        {advice === 'ifStolen' && onDialog && (
          <button
            type="button"
            class="link"
            onClick={() => onDialog({ kind: 'settings', section: 'devices' })}
          >
            {texts.openSettings}
          </button>
        )}
        <button type="button" class="link" onClick={() => task.run(dismiss)}>
          {texts.dismiss}
        </button>
      </p>
    </>
  )
}
