/** Tests `rookery --nymchat` without a network: help, bad input, and what is answered from the data directory alone. */
import { mkdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import t from 'tap'
import { parseNymchatName } from '../../client/rpc/nymchat/names.js'
import { openHome } from '../../client/store/home.js'
import { bytesToHex } from '../../proto/basics/bytes.js'
import { scryptCost } from '../support/cheap-home.js'
import { matches } from '../support/matches.js'
import { helpOf, rookeryInProcess } from './rookery-in-process.js'
import { filled } from './small-federation.js'

const key = (seed: string) => seed.repeat(44).slice(0, 44)
const server = `${key('2')}.${key('3')}@${key('4')}`

t.test('a pasted name keeps its capital letters', (t) => {
  for (const typed of ['Bob', '@Bob', ' Bob\n', '\u200bBob'])
    t.equal(parseNymchatName(typed), 'Bob')
  t.end()
})

t.test('each command has help', async (t) => {
  const cases: [words: string[], stdout: RegExp][] = [
    [[], /register <name>[\s\S]*server[\s\S]*greet <name>[\s\S]*contacts/],
    [['login'], /your name to use[\s\S]*--stay/],
    [['send'], /<name> \[words\.\.\][\s\S]*--direct/],
    [['inbox'], /--all/],
    [['greet'], /your mixnet address/],
    [['contacts'], /list[\s\S]*show <name>[\s\S]*accept <name>/],
    [['server'], /show[\s\S]*accept/],
  ]
  for (const [words, stdout] of cases) {
    const help = await helpOf(['--nymchat', server, ...words])
    matches(t, help, { exitCode: 0, stdout, stderr: '' }, words.join(' '))
  }
})

t.test('stored information is shown without a network request', async (t) => {
  const folder = join(t.testdir(), 'home')
  mkdirSync(folder, { mode: 0o700 })
  const passphrase = join(folder, '..', 'passphrase')
  writeFileSync(passphrase, 'horse\n', { mode: 0o600 })
  const home = openHome({ folder, create: true, passphrase: async () => 'horse', scryptCost })
  const accounts = await home.nymchat(server)
  const account = accounts.create('ada')
  const env = { ROOKERY_HOME: folder, ROOKERY_PASSPHRASE_FILE: passphrase }
  const at = (...words: string[]) => rookeryInProcess(['--nymchat', server, ...words], env)
  const { contacts } = accounts.memory('ada')
  await contacts.pin('bob', filled(2, 33))
  await contacts.noteAddress('bob', server)
  await contacts.noteHistory('carol')
  home.close()

  matches(t, await at('server', '--json'), { exitCode: 0, stdout: /"keys":\[\]/ })
  matches(t, await at('server'), { exitCode: 0, stdout: /has not answered yet/ })
  const again = openHome({ folder, create: false, passphrase: async () => 'horse' })
  const known = [filled(5, 33), filled(6, 33)]
  ;(await again.nymchat(server)).save({ ...account, serverKeys: known })
  again.close()
  t.strictSame((await at('server', 'show', '--json')).json(), {
    ok: true,
    server,
    keys: known.map(bytesToHex),
  })
  matches(t, await at('server'), { stdout: /One of these is its key/ })
  t.strictSame((await at('contacts', '--json')).json(), {
    ok: true,
    server,
    name: 'ada',
    contacts: [
      {
        name: 'bob',
        hasHistory: false,
        address: server,
        trustedKey: bytesToHex(filled(2, 33)),
      },
      { name: 'carol', hasHistory: true },
    ],
  })
  matches(t, await at('contacts', 'list'), {
    exitCode: 0,
    stdout: /^bob .* direct\ncarol .*no key/,
  })

  const cases: [words: string[], stderr: RegExp][] = [
    [['contacts', '--as', 'dora'], /do not have the name 'dora'/],
    [['contacts', 'accept', 'a b'], /letters, digits/],
    [['contacts', 'dismiss', 'bob'], /Unknown/],
    [['contacts', 'accept'], /Not enough/],
    [['greet', 'a b'], /letters, digits/],
    [['send', 'bob', '--direct'], /Missing text/],
    [[], /Missing command\. Try: lookup alice.*rookery --nymchat ADDRESS --help/],
  ]
  for (const [words, stderr] of cases) {
    matches(t, await at(...words), { exitCode: 2, stdout: '', stderr }, words.join(' '))
  }
})
