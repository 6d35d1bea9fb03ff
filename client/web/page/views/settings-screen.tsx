/** The settings dialog, with the user's preferences and the state of the account. Most sections have their own file. */

import { bytesToHex } from '../../../../proto/basics/bytes.js'
import { formatInvite } from '../../../library/browser.js'
import { settings, updateAndSaveSettings } from '../account/settings.js'
import { dialogTranslations } from '../i18n/dialog-translations.js'
import { language, languages, saveAndActivateLanguage, translations } from '../i18n/translations.js'
import type { AccountSession, PageController } from '../page.js'
import { BackupSection } from './backup-dialog.js'
import { BlockedContactsList } from './blocked-people.js'
import { DeviceList } from './device-list.js'
import { HomeNodeList } from './home-node-list.js'
import { Modal } from './modal.js'
import { OwnProfileEditor } from './own-profile.js'
import { PassphraseLockSettings } from './passphrase-lock.js'
import { ErrorAlert } from './problem.js'
import { ProblemReportSection } from './problem-report.js'
import { PushNotificationSwitch } from './push-switch.js'
import { CoverTrafficModeSetting } from './traffic-setting.js'
import { useCurrentInvite } from './use-current-invite.js'
import { useAsyncTaskState } from './use-task.js'

interface SettingsProps {
  readonly page: PageController
  readonly session: AccountSession
  readonly onClose: () => void
  readonly onShowPhrase: () => void
}

export function SettingsScreen({ page, session, onClose, onShowPhrase }: SettingsProps) {
  const labels = dialogTranslations.value.settings
  const languageTask = useAsyncTaskState()
  const invite = useCurrentInvite(session)
  return (
    <Modal title={translations.value.settings.title} onClose={onClose}>
      <OwnProfileEditor session={session} />
      <label>
        {labels.language}
        <select
          value={language.value}
          onChange={({ currentTarget }) => {
            const { value } = currentTarget
            void languageTask.run(() => saveAndActivateLanguage(value))
          }}
        >
          {Object.entries(languages).map(([tag, { name }]) => (
            <option key={tag} value={tag}>
              {name}
            </option>
          ))}
        </select>
      </label>
      <ErrorAlert text={languageTask.problem} />
      <NotificationSettings session={session} />
      <CoverTrafficModeSetting traffic={session.traffic} />
      <section>
        <h3>{labels.devices}</h3>
        <DeviceList session={session} />
      </section>
      <section aria-label={labels.backup}>
        <h3>{labels.backup}</h3>
        <BackupSection session={session} onShowPhrase={onShowPhrase} />
      </section>
      <PassphraseLockSettings page={page} session={session} />
      <BlockedContactsList session={session} />
      <section>
        <h3>{labels.direct}</h3>
        <label class="check">
          <input
            type="checkbox"
            checked={settings.value.isDirect}
            onChange={async ({ currentTarget }) => {
              await updateAndSaveSettings({ isDirect: currentTarget.checked })
              await page.reopen()
            }}
          />
          {labels.directText}
        </label>
      </section>
      <section>
        <h3>{labels.homes}</h3>
        <p>{labels.homesText}</p>
        <HomeNodeList session={session} />
      </section>
      <ProblemReportSection session={session} />
      <details>
        <summary>{labels.about}</summary>
        <p class="code">
          {labels.federation}: {bytesToHex(session.invite.federationId)}
        </p>
        <p class="code">{formatInvite(invite)}</p>
      </details>
    </Modal>
  )
}

const notificationKinds = ['off', 'plain', 'names'] as const

function NotificationSettings({ session }: { readonly session: AccountSession }) {
  const labels = dialogTranslations.value.settings
  const isLocked = session.isLocked.value
  const { notifications } = settings.value
  const chosen = isLocked && notifications === 'names' ? 'plain' : notifications
  const choose = async (kind: (typeof notificationKinds)[number]) => {
    if (kind !== 'off' && Notification.permission !== 'granted') {
      if ((await Notification.requestPermission()) !== 'granted') return false
    }
    await updateAndSaveSettings({ notifications: kind })
    return true
  }
  if (!('Notification' in globalThis)) return null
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
            onChange={() => choose(kind)}
          />
          {labels[kind]}
        </label>
      ))}
      {isLocked && <p class="hint">{labels.namesLocked}</p>}
      {Notification.permission === 'denied' && <p class="hint">{labels.blocked}</p>}
      <PushNotificationSwitch
        session={session}
        isAllowed={notifications !== 'off'}
        allow={async () => notifications !== 'off' || choose('plain')}
      />
    </fieldset>
  )
}
