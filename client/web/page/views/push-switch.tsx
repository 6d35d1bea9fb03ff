import { useEffect, useId, useState } from 'preact/hooks'
import { type PushNotifications, PushSetupError } from '../account/push-notifications.js'
import { pushSettingTranslations } from '../i18n/push-translations.js'
import { language } from '../i18n/translations.js'
import { areNotificationsOn, chooseNotifications, isIos } from '../notification-choice.js'
import type { AccountSession } from '../page.js'
import { ErrorAlert } from './problem.js'
import { useAsyncTaskState } from './use-task.js'

/** The switch for push notifications, which arrive while the page is closed. */
export function PushNotificationSwitch({ session }: { readonly session: AccountSession }) {
  const isAllowed = areNotificationsOn()
  const hintId = useId()
  const labels = pushSettingTranslations[language.value] ?? pushSettingTranslations.en
  const [push, setPush] = useState<PushNotifications | undefined>(undefined)
  const task = useAsyncTaskState()
  useEffect(() => {
    void task.run(async () => setPush(await session.waking.loadOnce()))
  }, [session, task.run])
  const isOn = push?.isOn.value
  useEffect(() => {
    if (push !== undefined && isOn === true && !isAllowed) void task.run(() => push.turnOff())
  }, [push, isOn, isAllowed, task.run])
  if (labels === undefined) return null
  if (!('PushManager' in globalThis)) return isIos() ? <p class="hint">{labels.install}</p> : null
  const change = (isWanted: boolean) =>
    task.run(async () => {
      if (!isWanted) return push?.turnOff()
      if (!isAllowed && !(await chooseNotifications('plain'))) return
      await push?.turnOn().catch((error: unknown) => {
        throw error instanceof PushSetupError ? new Error(labels.problems[error.problem]) : error
      })
    })
  return (
    <>
      <label class="check">
        <input
          type="checkbox"
          checked={isOn === true}
          disabled={isOn === undefined || task.isRunning}
          aria-describedby={hintId}
          onChange={({ currentTarget }) => {
            const isWanted = currentTarget.checked
            // The checkbox is reset, and changes only once the operation has succeeded.
            currentTarget.checked = isOn === true
            void change(isWanted)
          }}
        />
        {labels.label}
      </label>
      <p id={hintId} class="hint">
        {labels.text}
      </p>
      {push !== undefined && task.isRunning && <p role="status">{labels.running}</p>}
      <ErrorAlert text={task.problem} />
    </>
  )
}
