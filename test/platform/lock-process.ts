/** Tries to lock the given file, prints the outcome, and holds the lock until stdin ends. */
import { once } from 'node:events'
import process from 'node:process'
import { acquireExclusiveFileLock, LockedError } from '../../client/platform/sqlite/file-lock.js'

try {
  const lock = acquireExclusiveFileLock(process.argv[2] ?? '')
  process.once('exit', lock.release)
  process.stdout.write('held')
} catch (error) {
  process.stdout.write(error instanceof LockedError ? 'refused' : String(error))
}
await once(process.stdin.resume(), 'end')
