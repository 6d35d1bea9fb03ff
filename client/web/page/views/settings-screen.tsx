/** The settings dialog, with the user's preferences and the state of the account. Most sections have their own file. */

import type { FunctionComponent } from 'preact'
import { useId, useState } from 'preact/hooks'
import { bytesToHex } from '../../../../proto/basics/bytes.js'
import { formatInvite } from '../../../library/browser.js'
import { settings, updateAndSaveSettings } from '../account/settings.js'
import { dialogTranslations } from '../i18n/dialog-translations.js'
import { language, languages, saveAndActivateLanguage, translations } from '../i18n/translations.js'
import type { AccountSession, PageController } from '../page.js'
import { BackupSection } from './backup-dialog.js'
import { BlockedContactsList } from './blocked-people.js'
import { DeviceList } from './device-list.js'
import type { SettingsSection } from './dialogs.js'
import { HomeNodeList } from './home-node-list.js'
import { Modal } from './modal.js'
import { NotificationSettings } from './notification-settings.js'
import { OwnProfileEditor } from './own-profile.js'
import { PassphraseLockSettings } from './passphrase-lock.js'
import { ErrorAlert } from './problem.js'
import { ProblemReportSection } from './problem-report.js'
import { SettingsTabs } from './settings-tabs.js'
import { CoverTrafficModeSetting } from './traffic-setting.js'
import { useCurrentInvite } from './use-current-invite.js'
import { useAsyncTaskState } from './use-task.js'

interface SettingsProps {
  readonly page: PageController
  readonly session: AccountSession
  readonly firstSection: SettingsSection | undefined
  readonly onClose: () => void
  readonly onShowPhrase: () => void
}

const panels: Readonly<Record<SettingsSection, FunctionComponent<SettingsProps>>> = {
  general: GeneralSettings,
  profile: OwnProfileEditor,
  devices: DeviceSettings,
  security: SecuritySettings,
  advanced: AdvancedSettings,
}

export function SettingsScreen(props: SettingsProps) {
  const [section, setSection] = useState<SettingsSection>(props.firstSection ?? 'general')
  const panelId = useId()
  const Panel = panels[section]
  return (
    <Modal
      title={translations.value.settings.title}
      onClose={props.onClose}
      tabs={<SettingsTabs selected={section} panelId={panelId} onSelect={setSection} />}
    >
      <div
        id={panelId}
        role="tabpanel"
        aria-label={dialogTranslations.value.settings.sections[section]}
      >
        <Panel {...props} />
      </div>
    </Modal>
  )
}

function GeneralSettings({ session }: SettingsProps) {
  const labels = dialogTranslations.value.settings
  const languageTask = useAsyncTaskState()
  return (
    <>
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
    </>
  )
}

function DeviceSettings({ session }: SettingsProps) {
  return (
    <section>
      <p>{dialogTranslations.value.settings.devicesText}</p>
      <DeviceList session={session} />
    </section>
  )
}

function SecuritySettings({ page, session, onShowPhrase }: SettingsProps) {
  const labels = dialogTranslations.value.settings
  return (
    <>
      <section aria-label={labels.backup}>
        <h3>{labels.backup}</h3>
        <BackupSection session={session} onShowPhrase={onShowPhrase} />
      </section>
      <PassphraseLockSettings page={page} session={session} />
      <BlockedContactsList session={session} />
    </>
  )
}

function AdvancedSettings({ page, session }: SettingsProps) {
  const labels = dialogTranslations.value.settings
  const invite = useCurrentInvite(session)
  return (
    <>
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
    </>
  )
}
