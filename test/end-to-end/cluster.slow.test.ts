/**
 * Tests four nodes in four processes under `rookery-cluster`. The cluster keeps working when a node is killed or
 * partitioned.
 */
import { once } from 'node:events'
import { existsSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { createServer } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { setTimeout as pause } from 'node:timers/promises'
import t from 'tap'
import { connect } from '../../client/core/connect.js'
import { openNymWasmTransport } from '../../client/mixnet/nym-wasm-transport.js'
import type { ClusterOverview } from '../../tools/cluster/cluster.js'
import { clusterPaths } from '../../tools/cluster/cluster-plan.js'
import { askCluster } from '../../tools/cluster/control-client.js'
import {
  isNodeHealthy,
  type NodeOverview,
  nodeTableRowOf,
} from '../../tools/cluster/node-status.js'
import { containing, matches } from '../support/matches.js'
import { runProgram, startProgram } from '../support/run-program.js'

const program = 'dist/tools/cluster/main.js'
// The path of a Unix socket must be short, so this is not the test's own (long) directory.
const folder = mkdtempSync(join(tmpdir(), 'rookery-cluster-'))
const data = join(folder, 'c')
t.teardown(() => rmSync(folder, { recursive: true, force: true, maxRetries: 5 }))

/** Runs a command of rookery-cluster to completion. */
const run = (...args: string[]) => runProgram(program, args)

/**
 * Runs a command on the test's cluster, and expects it to succeed.
 * @returns Its last line of JSON.
 */
async function done(...args: string[]): Promise<Record<string, unknown>> {
  const { code, stdout, stderr } = await run(...args, '--data', data, '--json')
  if (code !== 0) throw new Error(`${args.join(' ')} ended with ${code}: ${stderr}${stdout}`)
  return JSON.parse(stdout.trimEnd().split('\n').at(-1) ?? '')
}

async function overview(): Promise<ClusterOverview & { readonly code: number | null }> {
  const { code, stdout, stderr } = await run('status', '--data', data, '--json')
  if (code !== 0 && code !== 4) throw new Error(`status ended with ${code}: ${stderr}`)
  return { code, ...JSON.parse(stdout) }
}

/**
 * Waits for a state of the cluster, and returns what the `status` command then prints. It polls the control socket, because
 * each run of the command costs a process.
 */
async function until(
  what: string,
  isSo: (seen: Awaited<ReturnType<typeof overview>>) => boolean,
): Promise<Awaited<ReturnType<typeof overview>>> {
  const deadline = performance.now() + 120_000
  for (;;) {
    const polled = (await askCluster(clusterPaths(data), { ask: 'status' })) as ClusterOverview
    if (isSo({ ...polled, code: polled.nodes.every(isNodeHealthy) ? 0 : 4 })) {
      const seen = await overview()
      if (isSo(seen)) return seen
    }
    if (performance.now() > deadline) {
      throw new Error(`Not within two minutes: ${what}. ${JSON.stringify(polled, undefined, 1)}`)
    }
    await pause(200)
  }
}

/** Throws if a node is not running. The message has the end of its log, because the test removes the files. */
function assertAllRunning({ nodes }: ClusterOverview): void {
  const reports = nodes
    .filter(({ state }) => state !== 'running')
    .map(({ name, state, event, log }) => {
      const lines = readFileSync(log, 'utf8').trimEnd().split('\n').slice(-8)
      return `${name} (${state}) ${event}. Its log ends with: ${lines.join(' | ')}`
    })
  if (reports.length > 0) throw new Error(reports.join(' '))
}

function nodeIn({ nodes }: ClusterOverview, name: string): NodeOverview {
  const node = nodes.find((one) => one.name === name)
  if (node === undefined) throw new Error(`${name} is missing`)
  return node
}

const namesAt = (seen: ClusterOverview, name: string) => Number(nodeIn(seen, name).status?.names)

/** Whether the status table shows each of the five nodes with all the others as peers. */
const isMeshed = ({ nodes }: ClusterOverview) =>
  nodes.every((node) => nodeTableRowOf(node, 4, 0).peers === '4/4')

function isAlive(pid: number | undefined): boolean {
  try {
    process.kill(pid ?? 0, 0)
    return true
  } catch {
    return false
  }
}

const upArguments = ['up', '--data', data, '--mean-delay-ms', '0', '--json']
const { child: first, said } = startProgram(program, [
  ...upArguments,
  ...['--nodes', '4', '--mirrors', '1', '--admission-bits', '4'],
])
t.teardown(() => first.kill('SIGKILL'))

let ready: Record<string, unknown> = {}

t.test('up prints one line when it is ready, and all nodes agree', async (t) => {
  const [line] = await Promise.race([
    once(first.stdout, 'data') as Promise<[string]>,
    once(first, 'exit').then(() => {
      throw new Error(said.stderr)
    }),
  ])
  ready = JSON.parse(line)
  assertAllRunning(await overview())
  matches(t, ready, { ready: true, pid: first.pid, nodes: 4, mirrors: 1, running: 5 })
  t.match(ready.invite, /^rookery:[0-9a-f]{64}@([^,]+,){4}[^,]+$/, 'it names all of them')
  const seen = await until('all are well', (one) => one.code === 0 && isMeshed(one))
  t.equal(seen.invite, ready.invite)
  const page = await fetch(`${ready.web}configuration.json`)
  matches(t, await page.json(), { invite: ready.invite, mixnet: { apiUrl: seen.mixnet.apiUrls } })
  t.equal(seen.web, ready.web)
  t.equal(seen.partition, null)
  t.strictSame(
    seen.nodes.map(({ name, role, state }) => `${name} ${role} ${state}`),
    [1, 2, 3, 4].map((i) => `node-${i} member running`).concat('mirror-1 mirror running'),
  )
  for (const { pid, log } of seen.nodes) t.ok(isAlive(pid) && existsSync(log))
  const { stdout } = await run('status', '--data', data)
  t.match(stdout, /node +pid +state +role +epoch +peers +synced/)
  t.match(stdout, /node-4 +\d+ +running +member +0 +4\/4 +yes/)
  // Close the pipes, as `up | head -1` does. In the following tests the cluster runs without a reader of its output.
  first.stdout.destroy()
  first.stderr.destroy()
})

const wrong: [args: string[], code: number, reason: RegExp][] = [
  [['kill', '9'], 2, /There is no node '9' in this cluster; it has node-1, node-2/],
  [['start', '1'], 2, /node-1 is already running, as process \d+/],
  [['partition', '1,2,3,4,mirror-1'], 2, /All nodes are in one group/],
  [['partition', '1|1'], 2, /named twice/],
  [['heal'], 2, /There is no partition/],
  [['load', '--rate', '0', '--for', '1'], 2, /--rate must be a whole number from 1/],
  [['load', '--rate', 'x', '--for', '1'], 2, /--rate must be a whole number from 1/],
  [['load', '--rate', '50000', '--for', '1'], 2, /A registration needs 4 bits of proof of work/],
  [['load', '--rate', '5'], 2, /for/],
  [['load', '--rate', '5', '--for', '1', '--node', '7'], 2, /no node '7'/],
  [['up'], 1, /A cluster is already running in .* \(process \d+/],
  [['up', '--detach'], 1, /A cluster is already running in .* \(process \d+/],
  [['up', '--nodes', '2'], 2, /--nodes cannot be 2/],
  [['up', '--mean-delay-ms', '-1'], 2, /--mean-delay-ms/],
  [['kill'], 2, /./],
  [['partition'], 2, /./],
  [['nonsense'], 2, /./],
  [['status', '--nonsense'], 2, /nonsense/],
]

t.test('invalid input gets a precise error, and changes nothing', async (t) => {
  for (const [args, code, reason] of wrong) {
    const said = await run(...args, '--data', data)
    t.equal(said.code, code, `${args.join(' ')}: ${said.stderr}`)
    matches(t, said.stderr, reason)
    t.equal(said.stdout, '')
  }
  t.equal((await overview()).code, 0)
  const nowhere = join(folder, 'nowhere')
  matches(t, await run('up', '--nodes', '2', '--data', nowhere), { code: 2, stdout: '' })
  t.notOk(existsSync(nowhere))
})

t.test('a name registered at one node is found at every other, through the mixnet', async (t) => {
  const { nodes, mixnet } = await overview()
  const clientAt = async ({ status }: NodeOverview) => {
    const client = await connect({
      invite: `rookery:${status?.federationId}@${status?.mixnetAddress}`,
      openCarrier: (events) =>
        openNymWasmTransport(
          { apiUrl: mixnet.apiUrl, coverTraffic: false, averageHopDelayMs: 0 },
          events,
        ),
    })
    t.teardown(() => client.close())
    return client
  }
  const [node, ...others] = nodes
  if (node === undefined) throw new Error('five nodes')
  await (await clientAt(node)).register('alice')
  for (const other of others) {
    const client = await clientAt(other)
    let found = await client.lookup('alice')
    while (found.status !== 'held') {
      await pause(50)
      found = await client.lookup('alice')
    }
    t.equal(found.node, other.status?.mixnetAddress, `${other.name} answers`)
  }
})

t.test('registrations continue while a node is killed, and it catches up afterwards', async (t) => {
  const { pid } = nodeIn(await overview(), 'node-4')
  matches(t, await done('kill', '4'), { node: 'node-4', state: 'killed', pid })
  t.notOk(isAlive(pid))
  const { apiUrls } = (await overview()).mixnet
  t.equal(apiUrls.length, 5)
  const newcomer = await openNymWasmTransport(
    { apiUrl: [...apiUrls.slice(3), ...apiUrls.slice(0, 3)], coverTraffic: false },
    { onFrame() {} },
  )
  t.ok(newcomer.address, 'whoever is new asks another node for the mixnet')
  await newcomer.close()
  const refused = await run('kill', 'node-4', '--data', data)
  t.equal(refused.code, 2)
  t.match(refused.stderr, /node-4 is not running/)
  t.equal((await overview()).code, 4, 'which is not well')

  matches(t, await done('load', '--rate', '10', '--for', '2'), { certified: 20, sameNames: true })
  matches(t, await done('start', 'node-4'), { node: 'node-4', state: 'running' })
  const seen = await until(
    'node-4 has what it missed',
    (seen) => seen.code === 0 && namesAt(seen, 'node-4') === 21,
  )
  t.equal(namesAt(seen, 'node-1'), 21)
})

t.test(
  'a partitioned node reports it, the others continue, and it catches up after healing',
  async (t) => {
    const { partition } = await done('partition', '1', '2,3,4,mirror-1')
    t.strictSame(partition, [['node-1'], ['node-2', 'node-3', 'node-4', 'mirror-1']])
    await until('only node-1 is not well', (seen) => {
      const well = seen.nodes.filter(isNodeHealthy).map(({ name }) => name)
      const { synced } = nodeIn(seen, 'node-1').status ?? {}
      return synced === false && well.join() === 'node-2,node-3,node-4,mirror-1'
    })
    const loaded = await done('load', '--rate', '10', '--for', '1', '--node', '2')
    const compared = ['node-2', 'node-3', 'node-4', 'mirror-1']
    matches(t, loaded, { certified: 10, sameNames: true, compared })
    const apart = await overview()
    t.equal(namesAt(apart, 'node-1'), 21)
    t.equal(namesAt(apart, 'node-3'), 31)

    // A node that restarts during the partition stays on its side of it.
    await done('kill', '1')
    await done('start', '1')
    const again = await overview()
    t.notOk(isNodeHealthy(nodeIn(again, 'node-1')))
    t.equal(namesAt(again, 'node-1'), 21)

    await done('heal')
    await until('all have the same', (seen) => {
      return seen.code === 0 && seen.nodes.every(({ name }) => namesAt(seen, name) === 31)
    })
  },
)

t.test('handles load at every node, and stops a node cleanly', async (t) => {
  const summary = await done('load', '--rate', '40', '--for', '3')
  matches(t, summary, { submitted: 120, certified: 120, refused: 0, sameNames: true, isWell: true })
  t.ok(Number(summary.p50Ms) > 0 && Number(summary.p99Ms) >= Number(summary.p50Ms))
  matches(t, await done('stop', '2'), { node: 'node-2', state: 'stopped' })
  matches(t, await done('start', '2'), { state: 'running' })
})

t.test('down ends all processes, and the next up resumes with the same state', async (t) => {
  const { nodes, mixnet } = await overview()
  const pids = [...nodes.map(({ pid }) => pid), mixnet.pid]
  const ended = once(first, 'exit')
  await done('down')
  t.strictSame(await ended, [0, null])
  t.notOk(pids.some(isAlive), 'no child is left')
  const refusal = { code: 3, stderr: /The cluster in .* with 5 nodes is not running/ }
  matches(t, await run('status', '--data', data), refusal)
  matches(t, await run('kill', '1', '--data', data), refusal)
  matches(t, await run('down', '--data', data), refusal)
  matches(t, await run(...upArguments, '--nodes', '7'), {
    code: 2,
    stderr: /has a federation with 4 nodes, not 7/,
  })

  const stranger = createServer().listen(Number(new URL(String(ready.web)).port), '127.0.0.1')
  await once(stranger, 'listening')
  const { code, stdout, stderr } = await run(...upArguments, '--detach')
  stranger.close()
  t.equal(code, 0, stderr)
  const again = JSON.parse(stdout)
  t.notOk('web' in again, 'somebody has the port of the chat page, and the cluster does without')
  t.teardown(() => isAlive(again.pid) && process.kill(again.pid, 'SIGKILL'))
  assertAllRunning(await overview())
  t.equal(again.invite, ready.invite, 'the same federation at the same addresses')
  const seen = await until('all are well', ({ code }) => code === 0)
  t.equal(namesAt(seen, 'mirror-1'), 151)
  matches(t, await done('down'), { pid: again.pid })
})

t.test('a killed supervisor leaves no process behind, and the next one starts', async (t) => {
  const start = async () => {
    const { child } = startProgram(program, upArguments)
    t.teardown(() => child.kill('SIGKILL'))
    const [line] = (await once(child.stdout, 'data')) as [string]
    return { child, ready: JSON.parse(line) }
  }
  const { child } = await start()
  const started = await overview()
  assertAllRunning(started)
  const { nodes, mixnet } = started
  child.kill('SIGKILL')
  // Start immediately, while the children of the killed supervisor are still shutting down.
  const next = await start()
  assertAllRunning(await overview())
  matches(t, next.ready, { nodes: 4, mirrors: 1, running: 5, invite: ready.invite })
  t.strictSame(
    [...nodes, mixnet].filter(({ pid }) => isAlive(pid)),
    [],
  )
  await done('down')
  matches(t, await run('status', '--data', data), { code: 3 })
})

t.test('genesis creates complete directories, and changes nothing the second time', async (t) => {
  const fed = join(folder, 'fed')
  const make = ['genesis', '--data', fed, '--nodes', '3', '--json']
  const made = await run(...make, '--admission-bits', '2')
  t.equal(made.code, 0, made.stderr)
  const { federationId, nodes } = JSON.parse(made.stdout)
  t.equal(nodes.length, 3)
  for (const node of nodes) t.ok(readdirSync(node.data).includes('names.sqlite'), node.name)
  const again = await run(...make)
  matches(t, JSON.parse(again.stdout), { made: false, federationId })
  matches(t, await run(...make, '--admission-bits', '3'), {
    code: 2,
    stderr: /--admission-bits 2, not 3/,
  })
  const other = ['genesis', '--data', join(folder, 'other')]
  const refusals: [args: string[], reason: RegExp][] = [
    [['--nodes', '2'], /cannot be 2/],
    [
      ['--nodes', '3', '--address', '/dns4/a/tcp/1', '/dns4/b/tcp/1'],
      /2 addresses are given for 3/,
    ],
    [['--base-port', '5', '--address', '/dns4/a/tcp/1'], /mutually exclusive/],
    [['--nodes', '3', '--nodes', '2'], /cannot be 2/],
    [['--member', join(folder, 'none')], /Missing dependent arguments|member -> out/],
    [['--member', join(folder, 'none'), '--out', join(folder, 'g')], /none does not exist/],
    [['--member', 'x', '--out', 'y', '--nodes', '3'], /mutually exclusive/],
    [['--passphrase-file', join(folder, 'none')], /passphrase file .* cannot be read/],
    [['--admission-bits', '99'], /--admission-bits must be a whole number/],
    [['--data', ''], /--data must be one directory/],
  ]
  for (const [args, reason] of refusals) {
    matches(
      t,
      await run(...other, ...args),
      { code: 2, stderr: reason, stdout: '' },
      args.join(' '),
    )
  }
  t.notOk(existsSync(join(folder, 'other')), 'nothing was made')
  const elsewhere = await run(
    ...['genesis', '--data', join(folder, 'elsewhere'), '--json', '--address', '/dns4/a/tcp/1'],
    ...['--address', '/dns4/b/tcp/1', '--address', '/dns4/c/tcp/1'],
  )
  t.strictSame(
    JSON.parse(elsewhere.stdout).nodes.map(({ multiaddr }: Record<string, unknown>) => multiaddr),
    ['/dns4/a/tcp/1', '/dns4/b/tcp/1', '/dns4/c/tcp/1'],
  )
  matches(t, await run('up', '--data', join(folder, 'elsewhere')), {
    code: 2,
    stderr: /created for other machines/,
  })
})

t.test(
  'genesis from cards founds a federation without bringing the private keys together',
  async (t) => {
    const node = (...args: string[]) => runProgram('dist/node/main.js', args)
    const cards: string[] = []
    for (const name of ['a', 'b', 'c']) {
      const announce = ['--announce', `/dns4/${name}/tcp/7470`]
      const made = await node('init', '--member', '--data', join(folder, name), ...announce)
      t.equal(made.code, 0, made.stderr)
      const card = join(folder, `${name}.json`)
      writeFileSync(card, made.stdout)
      cards.push(card)
    }
    const genesis = join(folder, 'cards-genesis.json')
    const make = ['genesis', '--out', genesis, ...cards.flatMap((card) => ['--member', card])]
    const made = await run(...make)
    t.equal(made.code, 0, made.stderr)
    matches(t, await run(...make), { code: 2, stderr: /already exists/ })
    for (const name of ['a', 'b', 'c']) {
      const approved = await node('approve', genesis, '--data', join(folder, name))
      t.equal(approved.code, 0, approved.stderr)
    }
    for (const name of ['a', 'b', 'c']) {
      const joined = await node('join', genesis, '--data', join(folder, name))
      t.equal(joined.code, 0, joined.stderr)
      matches(t, joined.stdout + joined.stderr, containing(made.stdout.trim()))
    }
  },
)
