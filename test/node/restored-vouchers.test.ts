/** A member that signs two vouchers with one number looks dishonest, so a restore must not lead to that. */
import { join } from 'node:path'
import t from 'tap'
import { createBackupFile } from '../../node/backup/make-backup.js'
import { restoreBackup } from '../../node/backup/restore-backup.js'
import { InvitationCodeStore } from '../../node/invitations/invitations.js'
import { dataPaths } from '../../node/keys/data-directory.js'
import { utcDayNumberOf } from '../../proto/basics/days.js'
import { labelBytes, testSigner, testTimeMs } from '../support/federation.js'
import { temporaryDirectory } from './support/directory.js'
import { startTestNode } from './support/node.js'

/** Signs a voucher with the database of a data directory, and returns its day and number. */
function vouchIn(directory: string, registration: string) {
  const invitations = new InvitationCodeStore({
    path: dataPaths(directory).invitations,
    federationId: labelBytes('federation'),
    nodeKey: testSigner('node'),
    issuedAtAgeMs: 3_600_000,
    oldestEpoch: () => 0,
    names: { certificateAt: () => undefined, hasCertified: () => false },
  })
  try {
    const { day, number } = invitations.vouchForOperator(labelBytes(registration), testTimeMs)
    return { day, number }
  } finally {
    invitations.close()
  }
}

t.test('a restored node does not reuse a voucher number from after its backup', async (t) => {
  const node = await startTestNode(t)
  const { paths } = node
  const folder = temporaryDirectory(t)
  const directory = join(folder, 'restored')
  const options = {
    file: join(folder, 'backup'),
    passphrase: undefined,
    onProgress: () => undefined,
    signal: new AbortController().signal,
  }
  await createBackupFile({ ...options, paths, replace: false, nowMs: testTimeMs, costLog2: 4 })
  await node.close()
  const today = utcDayNumberOf(testTimeMs)
  t.strictSame(vouchIn(paths.directory, 'ann'), { day: today, number: 1 })

  // A restore reads the system clock. A fixed one keeps midnight out of this test.
  const { now } = Date
  Date.now = () => testTimeMs
  try {
    await restoreBackup({ ...options, directory, onlyMember: true })
  } finally {
    Date.now = now
  }
  t.strictSame(vouchIn(directory, 'bob'), { day: today + 1, number: 1 })
})
