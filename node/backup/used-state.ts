/** Keeps a node that has lost recent state from handing out anything twice. */
import { utcDayNumberOf } from '../../proto/basics/days.js'
import { setFirstVoucherDay } from '../invitations/database.js'
import type { DataPaths } from '../keys/data-directory.js'
import { openMailboxDatabase } from '../mailboxes/database.js'
import { excludePollsBeforeRestore } from '../polls/database.js'
import { invitationsName, mailboxesName, pollsName } from './content.js'

/**
 * Invalidates the key packages, voucher numbers or polls that may have been used since this file was backed up or lost.
 * It creates their database if necessary, and does nothing for other files.
 */
export function invalidateUsedState(paths: DataPaths, file: string): void {
  const today = utcDayNumberOf(Date.now())
  if (file === invitationsName) setFirstVoucherDay(paths.invitations, today + 1)
  if (file === pollsName) excludePollsBeforeRestore(paths.polls, today)
  if (file !== mailboxesName) return
  const mailboxes = openMailboxDatabase(paths.mailboxes)
  try {
    // Each key package is good for only one invitation to a conversation. Devices publish new ones when they log in.
    // Until then, the last-resort key packages are used.
    mailboxes.sql.exec('DELETE FROM key_packages WHERE position > 0')
  } finally {
    mailboxes.close()
  }
}
