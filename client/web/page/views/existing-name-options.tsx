/** The options for a user who already has a name. Linking comes first, because it alone keeps all other devices. */
import { deviceTranslations } from '../i18n/device-translations.js'
import { startupTranslations } from '../i18n/startup-translations.js'
import type { AccountSession, PageController } from '../page.js'
import { AddThisDeviceSection } from './device-request.js'
import { RecoverNameForm } from './recover-name.js'
import { RestoreBackupForm } from './restore-backup.js'

interface ExistingNameOptionsProps {
  readonly page: PageController
  readonly session: AccountSession
  /** The name that the user has typed on the first screen, or an empty string. */
  readonly name: string
}

export function ExistingNameOptions({ page, session, name }: ExistingNameOptionsProps) {
  const { begin, restoring } = startupTranslations.value
  const nameToRecover = page.nameToRecover.value
  return (
    <>
      <AddThisDeviceSection session={session} name={nameToRecover ?? name} />
      <section class="others">
        <h2>{begin.noDevice}</h2>
        <p class="hint">{begin.gone}</p>
        <details open={nameToRecover !== undefined}>
          <summary>{deviceTranslations.value.recovering.title}</summary>
          <RecoverNameForm session={session} name={nameToRecover ?? name} />
        </details>
        <details>
          <summary>{restoring.title}</summary>
          <RestoreBackupForm page={page} />
        </details>
      </section>
    </>
  )
}
