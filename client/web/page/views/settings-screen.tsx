/** The settings dialog, with the user's preferences and the state of the account. Most sections have their own file. */
import { bytesToHex } from '../../../../proto/basics/bytes.js'
import { formatInvite } from '../../../library/browser.js'
import { changeSettings, settings } from '../account/settings.js'
import { chooseLanguage, language, languages, words } from '../i18n/words.js'
import type { Page, Session } from '../page.js'
import { Backup } from './backup-window.js'
import { BlockedPeople } from './blocked-people.js'
import { DeviceList } from './device-list.js'
import { HomeNodeList } from './home-node-list.js'
import { Modal } from './modal.js'
import { OwnProfile } from './own-profile.js'
import { PassphraseLock } from './passphrase-lock.js'
import { Problem } from './problem.js'
import { ProblemReport } from './problem-report.js'
import { TrafficSetting } from './traffic-setting.js'
import { useTask } from './use-task.js'
import { WakeSwitch } from './wake-switch.js'

interface SettingsProps {
  readonly page: Page
  readonly session: Session
  readonly onClose: () => void
  readonly onWords: () => void
}

export function SettingsScreen({ page, session, onClose, onWords }: SettingsProps) {
  const said = words.value.settings
  const choosing = useTask()
  return (
    <Modal title={said.title} onClose={onClose}>
      <OwnProfile session={session} />
      <label>
        {said.language}
        <select
          value={language.value}
          onChange={({ currentTarget }) => {
            const { value } = currentTarget
            void choosing.run(() => chooseLanguage(value))
          }}
        >
          {Object.entries(languages).map(([tag, { name }]) => (
            <option key={tag} value={tag}>
              {name}
            </option>
          ))}
        </select>
      </label>
      <Problem text={choosing.problem} />
      <Notifications session={session} />
      <TrafficSetting traffic={session.traffic} />
      <section>
        <h3>{said.devices}</h3>
        <DeviceList session={session} />
      </section>
      <section aria-label={said.backup}>
        <h3>{said.backup}</h3>
        <Backup session={session} onWords={onWords} />
      </section>
      <PassphraseLock page={page} session={session} />
      <BlockedPeople session={session} />
      <section>
        <h3>{said.direct}</h3>
        <label class="check">
          <input
            type="checkbox"
            checked={settings.value.isDirect}
            onChange={async ({ currentTarget }) => {
              await changeSettings({ isDirect: currentTarget.checked })
              await page.reopen()
            }}
          />
          {said.directText}
        </label>
      </section>
      <section>
        <h3>{said.homes}</h3>
        <p>{said.homesText}</p>
        <HomeNodeList session={session} />
      </section>
      <ProblemReport session={session} />
      <details>
        <summary>{said.about}</summary>
        <p class="code">
          {said.federation}: {bytesToHex(session.invite.federationId)}
        </p>
        <p class="code">{formatInvite(session.invite)}</p>
      </details>
    </Modal>
  )
}

const kinds = ['off', 'plain', 'names'] as const

function Notifications({ session }: { readonly session: Session }) {
  const said = words.value.settings
  const isLocked = session.isLocked.value
  const { notifications } = settings.value
  const chosen = isLocked && notifications === 'names' ? 'plain' : notifications
  const choose = async (kind: (typeof kinds)[number]) => {
    if (kind !== 'off' && Notification.permission !== 'granted') {
      if ((await Notification.requestPermission()) !== 'granted') return false
    }
    await changeSettings({ notifications: kind })
    return true
  }
  if (!('Notification' in globalThis)) return null
  return (
    <fieldset>
      <legend>{said.notifications}</legend>
      {kinds.map((kind) => (
        <label key={kind} class="check">
          <input
            type="radio"
            name="notifications"
            checked={chosen === kind}
            disabled={isLocked && kind === 'names'}
            onChange={() => choose(kind)}
          />
          {said[kind]}
        </label>
      ))}
      {isLocked && <p class="hint">{said.namesLocked}</p>}
      {Notification.permission === 'denied' && <p class="hint">{said.blocked}</p>}
      <WakeSwitch
        session={session}
        isAllowed={notifications !== 'off'}
        allow={async () => notifications !== 'off' || choose('plain')}
      />
    </fieldset>
  )
}
