/**
 * Ctrl-C and SIGTERM end a command while it derives a key from a passphrase, which native code does in one
 * uninterruptible call.
 */
import { readdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import t from 'tap'
import { matches } from '../support/matches.js'
import { lacks } from '../support/systems.js'
import { repositoryFile } from '../support/vectors.js'
import { rookery, start } from './rookery.js'

/** A script that is loaded before the program. It makes each key derivation take hours, and reports when one begins. */
const endlessScrypt = `
  import crypto from 'node:crypto'
  import { syncBuiltinESMExports } from 'node:module'
  const { scrypt } = crypto
  crypto.scrypt = (passphrase, salt, length, options, done) => {
    process.stderr.write('Deriving')
    scrypt(passphrase, salt, length, { N: 2 ** 14, r: 8, p: 2 ** 15, maxmem: 2 ** 31 }, done)
  }
  syncBuiltinESMExports()`

t.test(
  'SIGTERM ends each command during its key derivation, and leaves no partial files',
  { skip: lacks.signals },
  async (t) => {
    const folder = t.testdir()
    const backup = fileURLToPath(repositoryFile('test/fixtures/backup-cc96a1a.rookery'))
    writeFileSync(join(folder, 'passphrase'), 'correct horse battery\n', { mode: 0o600 })
    const env = { ROOKERY_PASSPHRASE_FILE: join(folder, 'passphrase') }
    const homes = { made: join(folder, 'made'), other: join(folder, 'other') }
    matches(t, await rookery(['import', backup, '--home', homes.made], env), { exitCode: 0 })
    const commands = [
      ['import', backup, '--home', homes.other],
      ['export', join(folder, 'file'), '--home', homes.made],
      ['inbox', '--home', homes.made],
    ]
    const slow = {
      NODE_OPTIONS: `--import=data:text/javascript,${encodeURIComponent(endlessScrypt)}`,
    }
    for (const words of commands) {
      const running = start(words, { ...env, ...slow })
      await running.says('Deriving')
      running.process.kill('SIGTERM')
      matches(t, await running.ended, { signal: 'SIGINT', exitCode: null }, words.join(' '))
    }
    t.strictSame(readdirSync(folder).sort(), ['made', 'passphrase'], 'nothing half made is left')
  },
)
