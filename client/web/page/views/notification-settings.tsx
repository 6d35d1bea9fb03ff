import { settings } from '../account/settings.js'
import { dialogTranslations } from '../i18n/dialog-translations.js'
import { areNotificationsOn, chooseNotifications } from '../notification-choice.js'
import type { AccountSession } from '../page.js'
import { ErrorAlert } from './problem.js'
import { PushNotificationSwitch } from './push-switch.js'
import { useAsyncTaskState } from './use-task.js'

const notificationKinds = ['off', 'plain', 'names'] as const

/** The settings section that turns notifications on, and chooses what they show. */
export function NotificationSettings({ session }: { readonly session: AccountSession }) {
  const labels = dialogTranslations.value.settings
  const task = useAsyncTaskState()
  const isLocked = session.isLocked.value
  const permitted = areNotificationsOn() ? settings.value.notifications : 'off'
  const chosen = isLocked && permitted === 'names' ? 'plain' : permitted
  // On an iPhone, the switch explains how to get notifications.
  if (!('Notification' in globalThis)) return <PushNotificationSwitch session={session} />
  return (
    <fieldset>
      <legend>{labels.notifications}</legend>
      {notificationKinds.map((kind) => (
        <label key={kind} class="check">
          <input
            type="radio"
            name="notifications"
            checked={chosen === kind}
            disabled={isLocked && kind === 'names'}
            onChange={() => task.run(() => chooseNotifications(kind))}
          />
          {labels[kind]}
        </label>
      ))}
      <ErrorAlert text={task.problem} />
      {isLocked && <p class="hint">{labels.namesLocked}</p>}
      {Notification.permission === 'denied' && <p class="hint">{labels.blocked}</p>}
      <PushNotificationSwitch session={session} />
    </fieldset>
  )
}
