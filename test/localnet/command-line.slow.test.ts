import { execFileSync, spawn } from 'node:child_process'
import { once } from 'node:events'
import { readFileSync } from 'node:fs'
import { createServer as createHttpServer } from 'node:http'
import { createServer } from 'node:net'
import t, { type Test } from 'tap'
import { startLocalnet } from '../../tools/localnet/index.js'
import { containing, matches } from '../support/matches.js'
import { until } from '../support/until.js'
import { repositoryFile } from '../support/vectors.js'

const program = repositoryFile('dist/tools/cluster/main.js').pathname

/** Runs the program to completion. */
async function run(...args: string[]) {
  const child = spawn(process.execPath, [program, ...args], { stdio: ['ignore', 'pipe', 'pipe'] })
  const output = { stdout: '', stderr: '' }
  for (const name of ['stdout', 'stderr'] as const) {
    child[name].on('data', (data: Buffer) => {
      output[name] += data
    })
  }
  const [code] = (await once(child, 'close')) as [number | null]
  return { code, ...output }
}

/** Starts the program and waits for its first output. `stop` then ends it with the signal. */
async function runUntilPrinted(t: Test, args: string[], signal: NodeJS.Signals) {
  const child = spawn(process.execPath, [program, ...args], {
    stdio: ['ignore', 'pipe', 'inherit'],
  })
  t.teardown(() => child.kill('SIGKILL'))
  const [printed] = (await once(child.stdout, 'data')) as [Buffer]
  return {
    stdout: printed.toString(),
    async stop() {
      child.kill(signal)
      const [code] = (await once(child, 'exit')) as [number | null]
      return code
    },
  }
}

t.test('the help lists the options', async (t) => {
  const { code, stdout } = await run('mixnet', '--help')
  t.equal(code, 0)
  for (const option of [
    '--data',
    '--host',
    '--api-port',
    '--gateway-port',
    '--gateways',
    '--mixes',
    '--mean-delay-ms',
    '--loss',
    '--seed',
    '--bandwidth-seconds',
    '--epoch-seconds',
    '--rotation-epochs',
    '--tls-certificate',
    '--tls-key',
    '--tls-hostname',
    '--json',
  ]) {
    matches(t, stdout, containing(option))
  }
  t.equal((await run('help', 'mixnet')).stdout, stdout)
  t.equal((await run('mixnet', '-h')).stdout, stdout)
  matches(t, await run('-v'), { code: 0, stdout: /^\d+\.\d+\.\d+\n$/ })
  matches(t, await run('completion', 'fish'), { code: 0, stdout: /complete -c rookery-cluster/ })
})

t.test('each --nym-api is used, and the last value of another repeated option', async (t) => {
  const working = createHttpServer((_, response) => response.end('{"from":"working"}'))
  const broken = createHttpServer((request) => request.destroy())
  const args = ['mixnet', '--json', '--api-port', '0', '--gateways', '3', '--gateways', '1']
  for (const server of [working, broken]) {
    await once(server.listen(0, '127.0.0.1'), 'listening')
    t.teardown(() => void server.close())
    args.push('--nym-api', `http://127.0.0.1:${server.address().port}/api`)
  }
  const { stdout, stop } = await runUntilPrinted(t, args, 'SIGTERM')
  const { apiUrl, gateways } = JSON.parse(stdout)
  t.equal(gateways.length, 1)
  const response = await fetch(`${apiUrl}/v1/epoch/key-rotation-info`)
  t.strictSame(await response.json(), { from: 'working' })
  t.equal(await stop(), 0)
})

t.test('invalid command lines get a precise error', async (t) => {
  for (const [args, message] of [
    [[], /Missing command/],
    [['mixnut'], /Unknown argument: mixnut\. Did you mean mixnet\?/],
    [['mixnet', '--gatewys', '3'], /Unknown option: --gatewys\. Did you mean --gateways\?/],
    [['mixnet', '--bogus'], /Unknown option: --bogus/],
    [['mixnet', '--loss', '1.5'], /--loss must be a number from 0 to below 1/],
    [['mixnet', '--api-port', 'http'], /--api-port must be a whole number from 0 to 65535/],
    [['mixnet', '--gateways', '0'], /--gateways must be a whole number from 1 to 64/],
    [['mixnet', '--mixes', '100'], /--mixes must be/],
    [['mixnet', '--mean-delay-ms', 'x'], /--mean-delay-ms must be a number/],
    [['mixnet', '--bandwidth-seconds', '0'], /--bandwidth-seconds must be a number above 0/],
    [['mixnet', '--epoch-seconds', '0.5'], /--epoch-seconds must be a number from 1 to/],
    [['mixnet', '--rotation-epochs', '1.5'], /--rotation-epochs must be a whole number from 1 to/],
    [['mixnet', '--tls-key', 'k.pem'], /--tls-key and --tls-hostname together/],
    [
      ['mixnet', '--tls-key', 'none', '--tls-certificate', 'none', '--tls-hostname', 'localhost'],
      /--tls-certificate cannot be read: it is not there/,
    ],
    [['mixnet-fault'], /Missing fault/],
    [['mixnet-fault', 'bogus'], /Unknown argument: bogus/],
    [['mixnet-fault', 'end-bandwidth'], /Not enough non-option arguments/],
    [['mixnet-fault', 'charge', '0', 'maybe'], /Choices: "on", "off"/],
    [['mixnet-fault', 'rotate-keys', '--api', 'here'], /--api must be an http URL, not here/],
  ] as const) {
    const { code, stderr, stdout } = await run(...args)
    t.equal(code, 2, args.join(' '))
    matches(t, stderr, message)
    t.equal(stdout, '')
  }
})

t.test('reports a port that is in use', async (t) => {
  const server = createServer().listen(0, '127.0.0.1')
  await once(server, 'listening')
  t.teardown(() => server.close())
  const { port } = server.address() as { port: number }
  const { code, stderr } = await run('mixnet', '--api-port', String(port))
  t.equal(code, 1)
  matches(t, stderr, containing(`the API cannot listen: port ${port} of 127.0.0.1 is in use`))
})

t.test('the mixnet runs until it gets a signal', async (t) => {
  const talking = await runUntilPrinted(t, ['mixnet', '--api-port', '0'], 'SIGINT')
  t.match(talking.stdout, /nym-api {4}http:\/\/127\.0\.0\.1:\d+\/api\n/)
  t.match(talking.stdout, /preferredGateway: '[1-9A-HJ-NP-Za-km-z]{43,44}'/)
  t.equal(await talking.stop(), 0)

  const args = ['mixnet', '--api-port', '0', '--json', '--gateways', '3', '--seed', '7']
  const plain = await runUntilPrinted(t, args, 'SIGTERM')
  const described = JSON.parse(plain.stdout)
  matches(t, described, { apiUrl: /\/api$/, seed: '7' })
  t.equal(described.gateways.length, 3)
  const counters = await (await fetch(described.countersUrl)).json()
  const nodes = [...Array(6).fill({ role: 'mix' }), ...Array(3).fill({ role: 'gateway' })]
  matches(t, counters, { nodes, inTransit: { packets: 0 } })
  t.equal(await plain.stop(), 0)
})

t.test('mixnet-fault injects faults into a running mixnet', async (t) => {
  const net = await runUntilPrinted(t, ['mixnet', '--api-port', '0', '--json'], 'SIGTERM')
  const { apiUrl } = JSON.parse(net.stdout)
  const fault = (...args: string[]) => run('mixnet-fault', ...args, '--api', apiUrl)
  for (const [args, told] of [
    [['charge', '1', 'off'], 'Gateway 1 gives free bandwidth.'],
    [['set-clock', '0', '-600'], 'gateway 0 is 600 s behind.'],
    [['stop-api'], 'nym-api is down.'],
    [['start-api'], 'nym-api is up.'],
  ] as const) {
    const { code, stdout, stderr } = await fault(...args)
    t.strictSame([code, stdout], [0, ''])
    matches(t, stderr, containing(told))
  }
  const moved = await fault('move-gateway', '0', '--json')
  t.equal(moved.code, 0)
  matches(t, JSON.parse(moved.stdout), { fault: 'move-gateway', gateway: 0, url: /^ws:/ })
  const wrong = await fault('end-bandwidth', '2')
  matches(t, wrong, { code: 2, stdout: '' })
  matches(t, wrong.stderr, containing('there is no gateway 2, only 0 to 1'))
  t.equal(await net.stop(), 0)
  const nobody = await fault('rotate-keys')
  t.equal(nobody.code, 3)
  matches(t, nobody.stderr, containing(`No mixnet answers at ${apiUrl}`))
})

t.test(
  'mixnet-fault sleep',
  { skip: process.platform === 'win32' && 'needs SIGSTOP' },
  async (t) => {
    const client = spawn(process.execPath, ['-e', 'process.stdin.pipe(process.stdout)'])
    t.teardown(() => client.kill('SIGKILL'))
    const pid = String(client.pid)
    const echo = () => {
      client.stdin.write('awake?')
      return once(client.stdout, 'data')
    }
    const startMixnet = async (epochSeconds: number) => {
      const network = await startLocalnet({ epochSeconds, rotationEpochs: 10_000 })
      t.teardown(() => network.close())
      return network.apiUrl
    }

    await t.test('wakes the process when the old keys have expired', async (t) => {
      const api = await startMixnet(1)
      const rotation = async () => (await fetch(`${api}/v1/epoch/key-rotation-info`)).json()
      const before = (await rotation()).progress.current_key_rotation_id
      const { stdout } = await run('mixnet-fault', 'sleep', pid, '--api', api, '--json')
      t.strictSame(JSON.parse(stdout), { fault: 'sleep', pid: client.pid, seconds: 1 })
      const { progress, current_absolute_epoch_id: epoch } = await rotation()
      t.equal(progress.current_key_rotation_id, before + 1)
      t.ok(epoch > progress.current_rotation_starting_epoch)
      await t.resolves(echo())
      t.equal((await run('mixnet-fault', 'sleep', 'nobody', '--api', api)).code, 2)
    })

    await t.test('suspends the process, and wakes it at Ctrl-C', async (t) => {
      const fault = spawn(process.execPath, [
        program,
        'mixnet-fault',
        'sleep',
        pid,
        '--api',
        await startMixnet(3_600),
      ])
      t.teardown(() => fault.kill('SIGKILL'))
      await until(() => isSuspended(pid))
      fault.kill('SIGINT')
      t.strictSame(await once(fault, 'exit'), [1, null])
      await t.resolves(echo())
    })
  },
)

function isSuspended(pid: string): boolean {
  if (process.platform === 'linux')
    return /^State:\s+T/m.test(readFileSync(`/proc/${pid}/status`, 'utf8'))
  return execFileSync('ps', ['-o', 'state=', '-p', pid], { encoding: 'utf8' }).startsWith('T')
}
