/**
 * The options for a user who already has a name: enter the recovery phrase, restore a backup, or add this browser as a
 * device.
 */
import type { AccountSession, PageController } from '../page.js'
import { AddThisDeviceSection } from './device-request.js'
import { RecoverNameForm } from './recover-name.js'
import { RestoreBackupForm } from './restore-backup.js'

interface ExistingNameOptionsProps {
  readonly page: PageController
  readonly session: AccountSession
}

export function ExistingNameOptions({ page, session }: ExistingNameOptionsProps) {
  return (
    <>
      <RecoverNameForm session={session} name={page.nameToRecover.value} />
      <RestoreBackupForm page={page} />
      <AddThisDeviceSection session={session} />
    </>
  )
}
