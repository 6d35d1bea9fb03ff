/**
 * Tests passphrase files. Data that older versions encrypted with their reading of a file can still be opened, but new
 * data is never encrypted that way.
 */
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import t from 'tap'
import { createFeedback } from '../../client/cli/feedback.js'
import { createPassphraseSource } from '../../client/cli/passphrase.js'
import { openHome } from '../../client/store/home.js'
import type { PassphraseSource } from '../../client/store/sealed-keys.js'
import { scryptCost } from '../support/cheap-home.js'
import { matches } from '../support/matches.js'

/** Returns the passphrase source that the program uses for this file, and its output. */
function sourceOf(file: string) {
  let said = ''
  const stream = { write: (text: string) => (said += text) }
  const feedback = createFeedback({ stream, verbose: false })
  const source = createPassphraseSource({ file, feedback, input: process.stdin, output: stream })
  return { source, said: () => said }
}

/** Reads a passphrase file the way older versions read all of them. */
function earlierSource(file: string): PassphraseSource {
  return async () => readFileSync(file, 'utf8').split(/\r?\n/, 1)[0] ?? ''
}

async function opens(folder: string, passphrase: PassphraseSource): Promise<boolean> {
  const home = openHome({ folder, create: true, passphrase, scryptCost })
  try {
    await home.keys.unlock()
    return true
  } catch (error) {
    matches(t, error, { code: 'passphrase' })
    return false
  } finally {
    home.close()
  }
}

const text = 'schlüssel'
const files: readonly (readonly [how: string, content: Buffer])[] = [
  ['UTF-8', Buffer.from(`${text}\n`)],
  ['spaces at its ends', Buffer.from(` ${text} \r\n`)],
  ['UTF-8 with its mark', Buffer.from(`\ufeff${text}\r\n`)],
  ['UTF-16, as PowerShell writes it', Buffer.from(`\ufeff${text}\r\n`, 'utf16le')],
  ['Latin-1', Buffer.from(`${text}\n`, 'latin1')],
  ['random bytes', Buffer.from('8f01c3d27799e0b1aa5d21ff00124cbe', 'hex')],
]

t.test(
  'any passphrase file with which an older version created a data directory still opens it',
  async (t) => {
    const folder = t.testdir()
    for (const [i, [how, content]] of files.entries()) {
      const file = join(folder, `passphrase-${i}`)
      writeFileSync(file, content, { mode: 0o600 })
      const home = join(folder, `home-${i}`)
      t.ok(await opens(home, earlierSource(file)), how)
      t.ok(await opens(home, sourceOf(file).source), `${how}: opened`)
    }
    const saved = join(folder, 'saved-anew')
    writeFileSync(saved, `${text}\n`, { mode: 0o600 })
    t.ok(
      await opens(join(folder, 'home-4'), sourceOf(saved).source),
      'Latin-1, saved as UTF-8 since',
    )
  },
)

t.test(
  'a file that is not valid text encrypts nothing new, and different texts stay different',
  async (t) => {
    const folder = t.testdir()
    const file = (name: string, content: Buffer | string) => {
      const path = join(folder, name)
      writeFileSync(path, content, { mode: 0o600 })
      return path
    }
    const latin1 = file('latin1', Buffer.from(`${text}\n`, 'latin1'))
    const home = join(folder, 'home')
    const made = openHome({ folder: home, create: true, passphrase: sourceOf(latin1).source })
    const refusal = { code: 'passphrase', message: /seems to be in an older encoding.*UTF-8/ }
    await t.rejects(made.keys.unlock(), refusal)
    made.close()
    t.ok(await opens(home, sourceOf(file('utf8', text)).source))
    for (const other of ['schlössel', 'schl\ufffdssel', `${text} `, 'schlussel']) {
      t.notOk(await opens(home, sourceOf(file('other', other)).source), other)
    }
    const similar = sourceOf(file('similar', Buffer.from('schlössel', 'latin1')))
    t.notOk(await opens(home, similar.source))
    t.match(similar.said(), /Warning: The passphrase file .* is not plain text/)
    t.ok(
      await opens(home, sourceOf(file('mark', `\ufeff${text}\r\n`)).source),
      'the mark is no part',
    )
  },
)
