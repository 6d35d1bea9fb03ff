/** Tests the command line without a network: help, bad input, exit codes, and which stream gets which output. */
import { once } from 'node:events'
import { chmodSync, existsSync, writeFileSync } from 'node:fs'
import { type AddressInfo, createServer } from 'node:net'
import { join } from 'node:path'
import t from 'tap'
import { openHome } from '../../client/store/home.js'
import { createCheapHome } from '../support/cheap-home.js'
import { matches } from '../support/matches.js'
import { inTerminal, noTerminal } from './in-terminal.js'
import { rookery, start } from './rookery.js'
import { rookeryInProcess } from './rookery-in-process.js'

const id = 'ab'.repeat(32)
const invite = `rookery:${id}@7VuYZZkFphjiheeX6zMdBjbWXe73ThxHr5UB8Nv7tg8i.FxgsDUa6sqHyZWKGtbubBZNJiwYytUNAXFKLP7wWHNH6@4fyV4WAkm44Yb5MLSnQhQaWC6Nuivq1hxkcukUPagpii`

function madeHome(folder: string): string {
  const home = openHome({ folder, create: true, passphrase: async () => '' })
  const mixnet = JSON.stringify({ kind: 'local', apiUrl: 'http://127.0.0.1:9/api' })
  home.saveSettings({ invite, mixnet })
  home.close()
  return folder
}

t.test('help and version go to stdout', async (t) => {
  const help = await rookery(['--help'])
  t.equal(help.exitCode, 0)
  t.match(help.stdout, /rookery register <name>[\s\S]*Examples:[\s\S]*Exit codes:/)
  t.equal(help.stderr, '')
  const ofInit = await rookery(['init', '--help'])
  t.match(ofInit.stdout, /--invite[\s\S]*on a local network/)
  const asking = [['--version'], ['lookup', '-v'], ['version']]
  for (const words of asking) t.match((await rookery(words)).stdout, /^\d+\.\d+\.\d+\n$/)
  const ofLookup = await rookery(['help', 'lookup'])
  t.match(ofLookup.stdout, /rookery lookup <name>[\s\S]*--assurance/)
  t.equal((await rookery(['lookup', '-h'])).stdout, ofLookup.stdout)
})

t.test(
  'bad input gives exit code 2 and an error on stderr, prints no stdout and changes nothing',
  async (t) => {
    const home = join(t.testdir(), 'home')
    const local = ['--mixnet', 'local', '--mixnet-api', 'http://127.0.0.1:9/api']
    const cases: [words: string[], stderr: RegExp][] = [
      [[], /Missing command/],
      [['frobnicate'], /Unknown command: frobnicate/],
      [['frobnicate', 'alice', '--json=false'], /Unknown command: frobnicate/],
      [['lokup', 'alice'], /Unknown command: lokup\. Did you mean lookup\?/],
      [['lookup', 'alice', '--jsno'], /Unknown option: --jsno\. Did you mean --json\?/],
      [['lookup', 'ali ce'], /"ali ce" is not a valid name\. Use letters/],
      [['lookup'], /needs a name/],
      [['lookup', 'a', 'b'], /Unknown argument: b/],
      [['lookup', 'alice', '--frob'], /Unknown option: --frob/],
      [['init'], /Missing invite\. Use: rookery init .*INVITE/],
      [['init', '--invite'], /Not enough arguments following: invite/],
      [['init', '--invite', 'hello', ...local], /begins with 'rookery:'/],
      [['init', '--invite', `rookery:12@${id}`, ...local], /64 hex digits/],
      [['init', '--invite', invite, '--mixnet', 'tor'], /--mixnet must be one of nym, local/],
      [['init', '--invite', invite, '--mixnet', 'local'], /needs --mixnet-api/],
      [
        ['init', '--invite', invite, ...local, '--nym-client', 'ws://127.0.0.1:1'],
        /only works with/,
      ],
      [['init', '--invite', invite, '--nym-client', 'http://x'], /url must be a URL/],
      [['init', '--invite', invite, '--mixnet-api', 'x', '--mixnet', 'local'], /apiUrl must be/],
      [
        ['lookup', 'alice', '--assurance', 'all'],
        /--assurance must be one of one, quorum, not all/,
      ],
      [['lookup', 'alice', '--timeout', 'soon'], /--timeout must be a number/],
      [['lookup', 'alice', '--timeout', '-1'], /--timeout must be a number/],
      [['lookup', 'alice'], /There is no home in .*rookery init/],
      [['whoami'], /There is no home/],
    ]
    for (const [i, [words, stderr]] of cases.entries()) {
      // One real process shows that the exit code and the streams are passed on.
      const run = i === 0 ? rookery : rookeryInProcess
      const ended = await run([...words, '--home', home])
      const what = words.join(' ').slice(0, 60)
      matches(
        t,
        { exitCode: ended.exitCode, stdout: ended.stdout },
        { exitCode: 2, stdout: '' },
        what,
      )
      matches(t, ended.stderr, stderr, what)
      t.notOk(existsSync(home), 'no home is made')
    }
  },
)

t.test('--json always prints exactly one object on stdout', async (t) => {
  const home = join(t.testdir(), 'home')
  const ended = await rookery(['lookup', 'alice', '--json'], { ROOKERY_HOME: home })
  t.equal(ended.exitCode, 2)
  matches(t, ended.json(), { ok: false, error: { code: 'missing', message: /rookery init/ } })
  t.equal(ended.stdout.trim().split('\n').length, 1)
})

t.test(
  'whoami shows an empty data directory, given by option or by environment variable',
  async (t) => {
    const home = madeHome(join(t.testdir(), 'home'))
    const told = await rookery(['whoami', '--home', home])
    t.equal(told.exitCode, 0)
    t.match(told.stdout, new RegExp(`federation +${id}`))
    const inEnvironment = await rookery(['whoami', '--json'], { ROOKERY_HOME: home })
    matches(t, inEnvironment.json(), { ok: true, home, federationId: id, names: [] })
    const passedOn = await rookeryInProcess(['invite', '--home', home])
    matches(t, passedOn, { exitCode: 0, stdout: `${invite}\n`, stderr: '' })
  },
)

t.test('if an option is given twice, the last value applies', async (t) => {
  const home = madeHome(join(t.testdir(), 'home'))
  const ended = await rookeryInProcess([
    'whoami',
    '--home',
    '/nonexistent',
    '--home',
    home,
    '--json',
  ])
  matches(t, ended.json(), { ok: true, home })
})

t.test(
  'a data directory that is in use, readable by others or damaged gives exit code 1',
  async (t) => {
    const folder = madeHome(join(t.testdir(), 'home'))
    const home = openHome({ folder, create: false, passphrase: async () => '' })
    const locked = await rookeryInProcess(['whoami', '--home', folder, '--timeout', '0.1'])
    matches(t, locked, { exitCode: 1, stderr: /in use by another process/ })
    home.close()
    chmodSync(folder, 0o750)
    matches(t, await rookeryInProcess(['whoami', '--home', folder]), {
      exitCode: 1,
      stderr: /chmod 700/,
    })
    chmodSync(folder, 0o700)
    writeFileSync(
      join(folder, 'rookery.db'),
      'scribbled over, for long enough to be noticed at once',
    )
    const damaged = await rookeryInProcess(['whoami', '--home', folder, '--json'])
    matches(t, damaged, { exitCode: 1, stderr: /is damaged/ })
    matches(t, damaged.json(), { error: { code: 'damaged' } })
  },
)

t.test('without a terminal, passphrases are read only from a file', async (t) => {
  const folder = t.testdir({ empty: '\n', good: 'correct horse\n', other: 'wrong horse' })
  const home = madeHome(join(folder, 'home'))
  const register = (...more: string[]) => rookery(['register', 'alice', '--home', home, ...more])
  matches(t, await register(), { exitCode: 2, stderr: /--passphrase-file/ })
  matches(t, await register('--passphrase-file', join(folder, 'none')), {
    exitCode: 2,
    stderr: /cannot be read/,
  })
  matches(t, await register('--passphrase-file', join(folder, 'empty')), {
    exitCode: 2,
    stderr: /is empty/,
  })
  // With the right passphrase, the command gets as far as the mixnet, which is unreachable.
  const good = join(folder, 'good')
  chmodSync(good, 0o644)
  const unreachable = await register('--passphrase-file', good, '--timeout', '1.0005')
  matches(t, unreachable, { exitCode: 5, stderr: /Warning: other users can read/ })
  chmodSync(good, 0o600)
  const quiet = await register('--passphrase-file', good, '--timeout', '1', '--json')
  matches(t, quiet.json(), { ok: false, error: { code: 'unreachable' } })
  t.notMatch(quiet.stderr, /Warning/)
  const wrong = await register('--passphrase-file', join(folder, 'other'))
  matches(t, wrong, { exitCode: 2, stderr: /Wrong passphrase/ })
})

t.test(
  'at a terminal, retire asks the user to type the name again',
  { skip: noTerminal },
  async (t) => {
    const folder = t.testdir({ passphrase: 'correct horse\n' })
    const home = madeHome(join(folder, 'home'))
    await createCheapHome(home, 'correct horse')
    const env = { ROOKERY_PASSPHRASE_FILE: join(folder, 'passphrase'), ROOKERY_TIMEOUT: '1' }
    const retire = ['retire', '@Zoe', '--home', home]
    const answered = (type: string) => inTerminal(retire, env, [{ when: 'type the name: ', type }])
    // A confirmed command gets as far as the mixnet, which is unreachable.
    const cannotConnect = { exitCode: 5, shown: /(cannot|could not) be reached/ }
    matches(t, await answered('bob\r'), {
      exitCode: 2,
      shown: /does not match\. Nothing was changed/,
    })
    matches(t, await answered('\u0003'), { exitCode: 130 })
    matches(t, await answered('zoe\r'), cannotConnect)
    const sure = await inTerminal([...retire, '--yes'], env, [])
    matches(t, sure, cannotConnect)
    t.notMatch(sure.shown, /type the name/)
    matches(t, await rookery(retire, env), { exitCode: 5, stderr: cannotConnect.shown })
  },
)

t.test('Ctrl-C ends a command cleanly and promptly', async (t) => {
  // A nym-api that accepts the connection and never responds.
  const server = createServer()
  server.listen(0, '127.0.0.1')
  await once(server, 'listening')
  t.teardown(() => server.close())
  const { port } = server.address() as AddressInfo
  const home = madeHome(join(t.testdir(), 'home'))
  const api = ['--mixnet', 'local', '--mixnet-api', `http://127.0.0.1:${port}/api`]
  const lookup = start(['lookup', 'alice', '--home', home, ...api, '--json'])
  await once(server, 'connection')
  lookup.process.kill('SIGINT')
  const ended = await lookup.ended
  matches(t, ended, { exitCode: 130, signal: null })
  matches(t, ended.json(), { ok: false, error: { code: 'aborted' } })
  t.equal((await rookery(['whoami', '--home', home])).exitCode, 0, 'the lock is free')
})

t.test('a waiting command reports what it is waiting for', async (t) => {
  const server = createServer()
  server.listen(0, '127.0.0.1')
  await once(server, 'listening')
  t.teardown(() => server.close())
  const { port } = server.address() as AddressInfo
  const home = madeHome(join(t.testdir(), 'home'))
  const api = ['--mixnet', 'local', '--mixnet-api', `http://127.0.0.1:${port}/api`]
  const lookup = start(['lookup', 'alice', '--home', home, ...api])
  await lookup.says('Connecting to the mixnet … ')
  lookup.process.kill('SIGTERM')
  matches(t, await lookup.ended, { exitCode: 130, stdout: '' })
})
