/**
 * The options for a user who already has a name: enter the recovery phrase, restore a backup, or add this browser as a
 * device.
 */
import type { Page, Session } from '../page.js'
import { DeviceRequest } from './device-request.js'
import { RecoverName } from './recover-name.js'
import { RestoreBackup } from './restore-backup.js'

interface ExistingNameOptionsProps {
  readonly page: Page
  readonly session: Session
}

export function ExistingNameOptions({ page, session }: ExistingNameOptionsProps) {
  return (
    <>
      <RecoverName session={session} name={page.nameToRecover.value} />
      <RestoreBackup page={page} />
      <DeviceRequest session={session} />
    </>
  )
}
