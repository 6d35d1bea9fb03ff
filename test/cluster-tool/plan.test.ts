/** Tests the plan that is stored in a cluster's directory, and the options that conflict with it. */
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { createServer } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import t, { type Test } from 'tap'
import {
  assertLoopbackOnly,
  type ClusterLayout,
  clusterPaths,
  loadOrCreatePlan,
  readPlan,
} from '../../tools/cluster/cluster-plan.js'
import { findFreePorts } from '../../tools/cluster/free-ports.js'

function emptyPaths(t: Test) {
  const directory = mkdtempSync(join(tmpdir(), 'rookery-plan-'))
  t.teardown(() => rmSync(directory, { recursive: true }))
  return clusterPaths(join(directory, 'cluster'))
}

t.test('a new plan is saved, and read back unchanged', async (t) => {
  const paths = emptyPaths(t)
  t.equal(readPlan(paths), undefined)
  const plan = await loadOrCreatePlan(paths, { members: 3, mirrors: 1 })
  t.strictSame(
    plan.nodes.map(({ name, role }) => `${name} ${role}`),
    ['node-1 member', 'node-2 member', 'node-3 member', 'mirror-1 mirror'],
  )
  t.equal(new Set(plan.nodes.map(({ multiaddr }) => multiaddr)).size, 4, 'a port each')
  t.doesNotThrow(() => assertLoopbackOnly(plan))
  t.strictSame(await loadOrCreatePlan(paths, {}), plan)
  t.strictSame(await loadOrCreatePlan(paths, { members: 3, mirrors: 1 }), plan)
})

t.test('mirrors can be added without changing the existing nodes', async (t) => {
  const paths = emptyPaths(t)
  const before = await loadOrCreatePlan(paths, { members: 1 })
  const after = await loadOrCreatePlan(paths, { mirrors: 2 })
  t.strictSame(after.nodes.slice(0, 1), before.nodes)
  t.strictSame(
    after.nodes.map(({ name }) => name),
    ['node-1', 'mirror-1', 'mirror-2'],
  )
})

const impossible: [wishes: ClusterLayout, reason: RegExp][] = [
  [{ members: 2 }, /--nodes cannot be 2/],
  [{ members: 0 }, /--nodes must be 1, or a whole number from 3 to 64/],
  [{ members: -1 }, /--nodes must be 1/],
  [{ members: 1.5 }, /--nodes must be 1/],
  [{ members: Number.NaN }, /--nodes must be 1/],
  [{ members: 65 }, /--nodes must be 1/],
  [{ mirrors: -1 }, /--mirrors must be a whole number/],
  [{ mirrors: 65 }, /--mirrors must be a whole number/],
  [{ mirrors: Number.NaN }, /--mirrors must be a whole number/],
  [{ members: 3, basePort: 65_534 }, /--base-port .* enough ports for all/],
  [{ members: 3, basePort: 0 }, /--base-port/],
  [{ members: 3, addresses: ['/dns4/a/tcp/1'] }, /1 address is given for 3 nodes/],
  [{ members: 1, addresses: ['foo'] }, /--address: foo is not a multiaddr/],
  [{ members: 1, addresses: ['/ip4/1.2.3.4/udp/1'] }, /--address: .* is not a TCP address/],
]

t.test('invalid options change nothing', async (t) => {
  const paths = emptyPaths(t)
  for (const [wishes, message] of impossible) {
    await t.rejects(
      loadOrCreatePlan(paths, wishes),
      { exitCode: 2, message },
      JSON.stringify(wishes),
    )
  }
  t.equal(readPlan(paths), undefined)
})

const unfitting: [wishes: ClusterLayout, reason: RegExp][] = [
  [{ members: 4 }, /has a federation with 3 nodes, not 4/],
  [{ members: 1 }, /has a federation with 3 nodes, not 1/],
  [{ mirrors: 0 }, /has 1 mirror, not 0/],
  [{ basePort: 1_000 }, /has a federation at other addresses/],
]

t.test('options that conflict with the existing plan change nothing', async (t) => {
  const paths = emptyPaths(t)
  await loadOrCreatePlan(paths, { members: 3, mirrors: 1 })
  const before = readFileSync(paths.plan, 'utf8')
  for (const [wishes, message] of unfitting) {
    await t.rejects(
      loadOrCreatePlan(paths, wishes),
      { exitCode: 2, message },
      JSON.stringify(wishes),
    )
  }
  t.equal(readFileSync(paths.plan, 'utf8'), before)
})

t.test("rejects a directory that is not a cluster's, and a damaged plan", async (t) => {
  const strange = emptyPaths(t)
  mkdirSync(strange.node('node-1'), { recursive: true })
  writeFileSync(join(strange.node('node-1'), 'names.sqlite'), '')
  await t.rejects(loadOrCreatePlan(strange, {}), {
    exitCode: 2,
    message: /has node-1 and no cluster.json/,
  })
  const mounted = emptyPaths(t)
  mkdirSync(mounted.node('node-1'), { recursive: true })
  t.equal((await loadOrCreatePlan(mounted, {})).nodes.length, 4, 'an empty one is a mount point')
  const single = emptyPaths(t)
  mkdirSync(single.directory)
  writeFileSync(join(single.directory, 'node.key'), '')
  await t.rejects(loadOrCreatePlan(single, {}), { message: /has node.key and no cluster.json/ })
  for (const text of ['', '{}', '{"rookery":"cluster","version":2,"nodes":[]}']) {
    const damaged = emptyPaths(t)
    mkdirSync(damaged.directory)
    writeFileSync(damaged.plan, text)
    await t.rejects(loadOrCreatePlan(damaged, {}), { exitCode: 1, message: /cannot be used/ }, text)
  }
  const outside = emptyPaths(t)
  mkdirSync(outside.directory)
  const node = { name: '../node-1', role: 'member', multiaddr: '/ip4/127.0.0.1/tcp/1' }
  const plan = { rookery: 'cluster', version: 1, nodes: [node] }
  writeFileSync(outside.plan, JSON.stringify(plan))
  t.throws(() => readPlan(outside), /list of nodes/, 'a name is no path')
})

t.test('members configured for other machines are not run locally', async (t) => {
  const paths = emptyPaths(t)
  const addresses = ['/dns4/a/tcp/7470', '/dns4/b/tcp/7470', '/dns4/c/tcp/7470']
  const plan = await loadOrCreatePlan(paths, { members: 3, addresses })
  t.throws(() => assertLoopbackOnly(plan), { exitCode: 2, message: /created for other machines/ })
  t.strictSame(await loadOrCreatePlan(paths, { members: 3, addresses }), plan)
  const [first, ...others] = addresses
  const turned = [...others, `${first}`]
  await t.rejects(loadOrCreatePlan(paths, { members: 3, addresses: turned }), /other addresses/)
})

t.test('allocated ports are free, and exclude reserved ones', async (t) => {
  const [port = 0] = await findFreePorts(1)
  const server = createServer().listen(port, '127.0.0.1')
  t.teardown(() => server.close())
  const found = await findFreePorts(20, [port + 1])
  t.equal(new Set(found).size, 20)
  t.notOk(found.includes(port))
  t.notOk(found.includes(port + 1))
})

t.test('no port is allocated twice, even if nothing listens at it yet', async (t) => {
  // Without reservations, 600 random ports out of 12,000 contain about 15 pairs.
  const found = []
  for (let i = 0; i < 600; i++) found.push(await findFreePorts(1))
  t.equal(new Set(found.flat()).size, 600)
})
