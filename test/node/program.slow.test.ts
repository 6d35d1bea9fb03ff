/** Tests the `rookery-node` command line as operators and scripts use it. */
import { spawnSync } from 'node:child_process'
import { existsSync, mkdirSync, readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs'
import { type AddressInfo, createConnection, createServer } from 'node:net'
import { join } from 'node:path'
import t from 'tap'
import { acquireExclusiveFileLock } from '../../client/platform/sqlite/file-lock.js'
import { v8Options } from '../../node/v8-options.js'
import { parseInvite } from '../../proto/invites/invite.js'
import { startLocalnet } from '../../tools/localnet/index.js'
import { matches } from '../support/matches.js'
import { repositoryFile } from '../support/vectors.js'
import { temporaryDirectory } from './support/directory.js'
import { runInProcess, runProgram, startProgram } from './support/program.js'

t.test(
  "the installed program's shebang has the same V8 options as other ways of starting it",
  (t) => {
    const main = new URL('../../node/main.js', import.meta.url)
    for (const file of [main, repositoryFile('tools/bin/rookery-node.mjs')]) {
      const program = readFileSync(file, 'utf8')
      t.equal(program.split('\n')[0], ['#!/usr/bin/env -S node', ...v8Options].join(' '))
    }
    t.end()
  },
)

t.test('invalid input exits with code 2 and an error message, and changes nothing', async (t) => {
  const directory = temporaryDirectory(t)
  const data = join(directory, 'data')
  const file = (name: string, content: string) => {
    const path = join(directory, name)
    writeFileSync(path, content)
    return path
  }
  const table: readonly [readonly string[], RegExp, Readonly<Record<string, string>>?][] = [
    [[], /Missing command/],
    [['fly'], /Unknown.*fly/],
    [['stauts'], /Unknown argument: stauts\. Did you mean status\?/],
    [['init', '--dta', data], /Unknown option: --dta\. Did you mean --data\?/],
    [['init'], /--data DIR or ROOKERY_NODE_DATA/],
    [['init', '--data', data, '--colour', 'red'], /Unknown.*colour/],
    [['init', '--data'], /data/],
    [['init', '--data', data, '--data', data], /--data can only be given once/],
    [['init', '--data', data, '--admission-bits', 'many'], /whole number from 0 to 40, not "many"/],
    [['init', '--data', data, '--admission-bits', '41'], /whole number from 0 to 40, not "41"/],
    [
      ['init', '--data', data, '--quarantine-days', '-1'],
      /--quarantine-days must be a whole number/,
    ],
    [['init', '--data', data, '--passphrase-file', join(directory, 'none')], /cannot be read/],
    [['init', '--data', data, '--passphrase-file', file('empty', '\n')], /first line is empty/],
    [['init', '--data', join(directory, 'x'.repeat(120))], /too long: \d+ bytes/],
    [['init', '--data', data], /Unknown option: ROOKERY_NODE_DATTA/, { ROOKERY_NODE_DATTA: 'x' }],
    [
      ['init', '--data', data],
      /ROOKERY_NODE_ADMISSION_BITS must be a whole number/,
      { ROOKERY_NODE_ADMISSION_BITS: 'x' },
    ],
    [['init', '--config', file('broken.json', '{')], /broken.json is not JSON/],
    [['init', '--config', file('list.json', '[]')], /not a JSON object/],
    [['init', '--config', file('odd.json', '{"dta":1}')], /unknown option "dta"/],
    [['init', '--config', file('wrong.json', '{"data":1}')], /"data" has no value/],
    [['init', '--config', file('self.json', '{"config":"x"}')], /unknown option "config"/],
    [['start', '--data', data, '--mixnet', 'tor'], /one of nym, local, nym-client, not "tor"/],
    [['start', '--data', data, '--mixnet', 'local'], /needs the nym-api/],
    [['start', '--data', data, '--mixnet-api', 'here'], /--mixnet-api must be a URL http/],
    [
      ['start', '--data', data, '--nym-client', 'ws://127.0.0.1:1977'],
      /--nym-client does not work with --mixnet nym/,
    ],
    [
      ['start', '--data', data, '--mixnet', 'nym-client', '--mixnet-api', 'http://127.0.0.1/api'],
      /--mixnet-api does not work with --mixnet nym-client/,
    ],
    [
      ['start', '--data', data, '--mixnet', 'nym', '--listen', 'here'],
      /--listen: here is not a multiaddr/,
    ],
    [['start', '--data', data, '--announce', '/ip4/1.2.3.4/udp/7'], /is not a TCP address/],
    [['start', '--data', data, '--peer', '/ip4/1.2.3.4/tcp/7'], /has no peer id/],
    [['start', '--data', data, '--peer', '/ip4/1.2.3.4/tcp/7/p2p/12D3x'], /--peer: /],
    [['init', '--data', data, '--member', '--mirror'], /either --member or --mirror, not both/],
    [['init', '--data', data, '--mirror'], /--genesis FILE/],
    [['init', '--data', data, '--genesis', 'x'], /--genesis does not work without --member/],
    [
      ['init', '--data', data, '--member', '--admission-bits', '3'],
      /--admission-bits does not work when joining a federation/,
    ],
    [
      ['init', '--data', data],
      /ROOKERY_NODE_MIRROR must be true or false, not "maybe"/,
      { ROOKERY_NODE_MIRROR: 'maybe' },
    ],
    [
      ['start', '--data', data, '--serve-nym-api', 'here'],
      /--serve-nym-api must be a port, or an addr/,
    ],
    [
      ['start', '--data', data, '--epoch-seconds', '9'],
      /--epoch-seconds must be a whole number from 10/,
    ],
    [['mixnet', '--data', data], /Not enough/],
    [['mixnet', 'show', '--data', data], /Use add, remove or list, not show/],
    [['mixnet', 'add', '--data', data], /Missing node\. .* mixnet add HOST:PORT/],
    [['mixnet', 'list', 'all', '--data', data], /list takes no arguments/],
    [['mixnet', 'list', '--data', data], /There is no node in/],
    [['propose', 'grow', '--data', data], /There is no node in/],
    [['approve', '--data', data], /Not enough/],
    [['import', file('names', ''), '--data', data], /There is no node in/],
    [['verify', '--data', data], /There is no node in/],
    [['join', file('genesis', '{}'), '--data', data], /has no keys/],
    [['status', '--data', data], /There is no node in/],
    [['invite', '--data', data], /There is no node in/],
    [['export', '--data', data], /Not enough/],
    [['export', join(directory, 'out'), '--data', data], /There is no node in/],
  ]
  for (const [args, message, environment] of table) {
    const { code, stdout, stderr } = await runInProcess(args, environment)
    const shown = `${args.join(' ')}: ${stderr.trim().split('\n')[0]}`
    matches(
      t,
      { stderr, stdout, long: stderr.split('\n').length > 3 },
      {
        stderr: message,
        stdout: '',
        long: false,
      },
      shown,
    )
    t.equal(code, 2, 'exit code')
  }
  t.notOk(existsSync(data))
  // Docker health checks require exit code 1 for every failure, whatever its cause.
  for (const args of [
    ['health'],
    ['health', '--data', data],
    ['--data', data, 'health', '--often'],
  ]) {
    matches(t, await runInProcess(args), { code: 1, stdout: '', stderr: /data|often/ })
  }
})

t.test('init creates a data directory, and refuses to do so twice', async (t) => {
  const directory = temporaryDirectory(t)
  const config = join(directory, 'config.json')
  writeFileSync(config, JSON.stringify({ data: join(directory, 'ignored'), 'admission-bits': 3 }))
  const data = join(directory, 'data')
  mkdirSync(data)
  const args = ['init', '--config', config, '--json']
  const made = await runProgram(args, { ROOKERY_NODE_DATA: data })
  t.equal(made.code, 0)
  matches(t, JSON.parse(made.stdout), { federationId: /^[0-9a-f]{64}$/, dataDirectory: data })
  t.strictSame(readdirSync(data).sort(), ['names.sqlite', 'node.key', 'voting-0.key'])
  t.equal(statSync(join(data, 'node.key')).mode & 0o777, 0o600)
  t.notOk(existsSync(join(directory, 'ignored')), 'the environment wins over the file')

  const again = await runProgram(args, { ROOKERY_NODE_DATA: data })
  matches(t, again, { code: 1, stdout: '', stderr: /already a node in .*\. Nothing was changed/ })

  for (const args of [['propose', 'renew'], ['card']]) {
    const asked = await runProgram([...args, '--data', data])
    matches(t, asked, { code: 3, stdout: '', stderr: /The node in .* is not running/ })
  }
  matches(t, await runProgram(['verify', '--data', data]), { code: 0, stdout: /^0 certificates/ })
  const stopped = await runProgram(['status', '--data', data, '--json'])
  t.equal(stopped.code, 3)
  matches(t, JSON.parse(stopped.stdout), { running: false, names: 0 })
  const program = `'${process.execPath}' '${repositoryFile('dist/node/main.js').pathname}'`
  const piped = `${program} export - --data '${data}' | ${program} import - --data '${data}'`
  matches(t, spawnSync('sh', ['-c', piped], { encoding: 'utf8' }), {
    status: 0,
    stdout: '',
    stderr:
      /^0 certificates, all verified, in stdout\n[\s\S]*0 certificates, all verified\. Imported 0 of them/,
  })
  // The file size limit leaves room for ten more bytes, so the system reports a partial write. NODE_OPTIONS is unset
  // because the hooks that the test runner injects would crash the program at that limit.
  const almostFull = join(directory, 'almost-full')
  writeFileSync(almostFull, Buffer.alloc(1_048_576 - 10))
  const room = 'unset NODE_OPTIONS; ulimit -f 1024'
  const full = `${room}; ${program} export - --data '${data}' >> '${almostFull}'`
  matches(t, spawnSync('bash', ['-c', full], { encoding: 'utf8' }), {
    status: 1,
    stderr: /The output could not be written: EFBIG/,
  })
  const early = await runProgram(['invite', '--data', data])
  matches(t, early, { code: 1, stdout: '', stderr: /no mixnet address yet/ })
})

t.test('reports a data directory that is locked by a process that does not answer', async (t) => {
  const data = join(temporaryDirectory(t), 'data')
  matches(t, await runInProcess(['init', '--data', data]), { code: 0 })
  const lock = acquireExclusiveFileLock(join(data, 'lock'))
  const status = await runInProcess(['status', '--data', data])
  matches(t, status, {
    code: 3,
    stdout: /running: false\ninUse: true\n/,
    stderr: /just starting or/,
  })
  matches(t, await runInProcess(['health', '--data', data]), {
    code: 1,
    stdout: /just starting or/,
  })
  lock.release()
  const after = await runInProcess(['status', '--data', data, '--json'])
  t.notOk('inUse' in JSON.parse(after.stdout))
  matches(t, await runInProcess(['health', '--data', data]), {
    code: 1,
    stdout: /The node is not running/,
  })
  acquireExclusiveFileLock(join(data, 'lock')).release()
})

t.test('help and version go to stdout', async (t) => {
  matches(t, await runProgram(['--help']), { code: 0, stdout: /rookery-node start/, stderr: '' })
  const help = await runProgram(['start', '--help'])
  matches(t, help, { code: 0, stdout: /ROOKERY_NODE_MIXNET_API/, stderr: '' })
  for (const args of [
    ['help', 'start'],
    ['start', '-h'],
  ]) {
    t.equal((await runInProcess(args)).stdout, help.stdout)
  }
  matches(t, await runProgram(['--version']), { code: 0, stdout: /^\d+\.\d+\.\d+\n$/ })
  matches(t, await runInProcess(['status', '-v']), { code: 0, stdout: /^\d+\.\d+\.\d+\n$/ })
  matches(t, await runInProcess(['completion', 'bash']), {
    code: 0,
    stdout: /complete .* rookery-node\n$/,
  })
})

t.test('the operator commands work against a running node', async (t) => {
  const network = await startLocalnet()
  t.teardown(() => network.close())
  const directory = temporaryDirectory(t)
  const data = join(directory, 'data')
  const passphrase = join(directory, 'passphrase')
  writeFileSync(passphrase, 'correct horse\n')
  const secret = ['--passphrase-file', passphrase]
  await runProgram(['init', '--data', data, ...secret])
  const mixnet = ['--mixnet', 'local', '--mixnet-api', network.apiUrl]
  const locked = await runProgram(['start', '--data', data, ...mixnet])
  matches(t, locked, { code: 1, stdout: '', stderr: /is encrypted/ })

  const node = await startProgram(t, ['--data', data, ...mixnet, ...secret])
  const { invite } = node.ready
  t.equal(parseInvite(invite).addresses[0], node.ready.address)
  t.equal(statSync(join(data, 'operator.sock')).mode & 0o777, 0o600)

  const status = await runProgram(['status', '--data', data, '--json'])
  t.equal(status.code, 0)
  matches(t, JSON.parse(status.stdout), { running: true, state: 'serving', mixnet: 'connected' })
  const shown = (await runProgram(['status', '--data', data])).stdout
  t.match(shown, /^running: true\n/)
  t.match(shown, /\nreachability:\n {2}gateway: [1-9A-Za-z]{40,}\n {2}reachableSince: 20\d\d-/)
  t.match(
    shown,
    /\nsettled: true\nvoting: true\nvotingState: yes\nsynced: true\ndivergingRange: none\n/,
  )
  t.equal((await runProgram(['invite', '--data', data])).stdout, `${invite}\n`)
  const second = await runProgram(['start', '--data', data, ...mixnet, ...secret])
  matches(t, second, { code: 1, stderr: /another process uses this data directory/ })

  const file = join(directory, 'names')
  const exported = await runProgram(['export', file, '--data', data, '--json'])
  t.equal(exported.code, 0)
  matches(t, JSON.parse(exported.stdout), { certificates: 0, epoch: 0 })
  const twice = await runProgram(['export', file, '--data', data])
  matches(t, twice, { code: 2, stderr: /already exists/ })

  for (const line of ['nonsense\n', '{"ask":"keys"}\n', `${'x'.repeat(5_000)}\n`]) {
    t.match(await say(join(data, 'operator.sock'), line), /unknown request/)
  }
  t.equal(await node.stop('SIGINT'), 0)
  t.notMatch(node.log(), /correct horse/)
  for (const line of node.log().trim().split('\n')) matches(t, JSON.parse(line), { part: String })
  t.equal((await runProgram(['invite', '--data', data])).stdout, `${invite}\n`, 'also when stopped')
  const offline = await runProgram(['export', join(directory, 'later'), '--data', data])
  matches(t, offline, { code: 0, stdout: '', stderr: /0 certificates, all verified/ })
})

t.test('a command that waits for a node exits on the first signal', async (t) => {
  const data = join(temporaryDirectory(t), 'data')
  await runProgram(['init', '--data', data])
  let asked = () => {}
  const waiting = new Promise<void>((resolve) => {
    asked = resolve
  })
  const silent = createServer((socket) => {
    t.teardown(() => socket.destroy())
    asked()
  })
  await new Promise<void>((resolve) => silent.listen(join(data, 'operator.sock'), resolve))
  t.teardown(() => silent.close())
  const ended = await runProgram(['status', '--data', data], {}, (child) => {
    waiting.then(() => child.kill('SIGINT'))
  })
  matches(t, ended, { code: null, stdout: '', stderr: '' }, 'ended by the signal itself')
})

t.test('a node that cannot reach its mixnet can be stopped at once', async (t) => {
  const data = join(temporaryDirectory(t), 'data')
  await runProgram(['init', '--data', data])
  let asked = () => {}
  const connecting = new Promise<void>((resolve) => {
    asked = resolve
  })
  const silent = createServer(() => asked())
  await new Promise<void>((resolve) => silent.listen(0, '127.0.0.1', resolve))
  t.teardown(() => silent.close())
  const { port } = silent.address() as AddressInfo
  const mixnet = ['--mixnet', 'local', '--mixnet-api', `http://127.0.0.1:${port}/api`]
  const ended = await runProgram(['start', '--data', data, ...mixnet], {}, (child) => {
    connecting.then(() => child.kill('SIGTERM'))
  })
  matches(t, ended, { code: 0, stdout: '', stderr: /stopped while starting/ })
})

function say(path: string, line: string): Promise<string> {
  return new Promise((resolve, reject) => {
    let said = ''
    const socket = createConnection(path)
    socket.on('data', (chunk) => {
      said += chunk
    })
    socket.on('error', reject)
    socket.on('close', () => resolve(said))
    socket.end(line)
  })
}
