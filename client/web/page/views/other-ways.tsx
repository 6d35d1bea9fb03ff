/**
 * The options for a user who already has a name: enter the recovery phrase, restore a backup, or add this browser as a
 * device.
 */
import type { Page, Session } from '../page.js'
import { BackupOpener } from './backup-opener.js'
import { DeviceRequest } from './device-request.js'
import { WordsOpener } from './words-opener.js'

interface OtherWaysProps {
  readonly page: Page
  readonly session: Session
}

export function OtherWays({ page, session }: OtherWaysProps) {
  return (
    <>
      <WordsOpener session={session} name={page.returning.value} />
      <BackupOpener page={page} />
      <DeviceRequest session={session} />
    </>
  )
}
