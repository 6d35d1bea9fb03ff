/**
 * Tests when a name counts as recoverable: only if a backup or recovery phrase holds its current owner key, whatever
 * was recorded about a lost device.
 */
import { signal } from '@preact/signals'
import t from 'tap'
import 'fake-indexeddb/auto'
import '../library/page-locks.js'
import { systemRandom } from '../../client/core/ports.js'
import type { Rookery } from '../../client/library/rookery.js'
import { BackupReminders, type Reminder } from '../../client/web/page/account/backup-reminders.js'
import { savePageValue } from '../../client/web/page/account/page-store.js'
import { p256PrivateKey, p256Signer } from '../../proto/signatures/portable-signatures.js'
import { replaceGlobal } from './replace-global.js'

replaceGlobal(t, 'indexedDB', new IDBFactory())

const newKey = () => p256Signer(p256PrivateKey(systemRandom(48))).publicKey

/** Simulates a browser. Its `key` is undefined while the owner key is on another device. */
function browser(home: string) {
  let key: Uint8Array | undefined = newKey()
  const account = {
    turn: signal(0),
    keysFinished: signal(0),
    rookery: async () => ({}) as Rookery,
    ownerKeyHere: async () => key,
  }
  return {
    account,
    replaceKey(isHere = true) {
      key = isHere ? newKey() : undefined
    },
    /** Loads the state as a newly opened page would, and asserts what it shows. */
    async shows(t: Test, isSafe: boolean, reminder: Reminder | undefined, why: string) {
      const keeping = new BackupReminders(account, home)
      const isAsExpected = () => {
        return keeping.isRecoverable.value === isSafe && keeping.reminder.value === reminder
      }
      // The class under test first reads stored records, and gives no signal when it has finished, so poll.
      for (let rounds = 0; rounds < 100 && (rounds < 30 || !isAsExpected()); rounds++) {
        await new Promise((resolve) => setTimeout(resolve, 5))
      }
      t.equal(keeping.isRecoverable.value, isSafe, why)
      t.equal(keeping.reminder.value, reminder, why)
      return keeping
    },
  }
}
type Test = Pick<typeof t, 'equal'>

t.test('a backup counts only while its owner key is the current one', async (t) => {
  const { shows, replaceKey } = browser('one')
  const keeping = await shows(t, false, 'words', 'nothing is there yet')
  await keeping.recordBackupMade(await keeping.ownerKeyFingerprint())
  await shows(t, true, undefined, 'a backup')
  // The page closes before it has recorded the key change.
  replaceKey()
  const after = await shows(t, false, 'new-words', 'the name has a new key')
  await after.postponeReminder()
  await shows(t, false, undefined, 'later')
  replaceKey()
  await shows(t, false, 'new-words', 'another loss is another reason')
  replaceKey(false)
  await shows(t, false, 'backup', 'the key is elsewhere now')
})

t.test('a backup recorded by an older version counts until the key is replaced', async (t) => {
  const { shows, replaceKey } = browser('two')
  await savePageValue('backup two', 1_700_000_000_000)
  await shows(t, true, undefined, 'it counts')
  replaceKey()
  await shows(t, false, 'new-words', 'until the key is replaced')
})

t.test(
  'asks for a new recovery phrase after finishing a key change from an earlier visit',
  async (t) => {
    const { shows, account } = browser('three')
    account.keysFinished.value = 1
    await shows(t, false, 'new-words', 'whoever has old words hears of it')
  },
)
