/**
 * Tests members that are partitioned, restored from a copy or under load, and the status that they report meanwhile.
 */
import { cpSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import t from 'tap'
import { generateLoad, parseLoadOptions } from '../../node/faults/load-generator.js'
import { askOperatorJson } from '../../node/operator/client.js'
import type { RunningNode } from '../../node/start-node.js'
import { bytesToHex } from '../../proto/basics/bytes.js'
import { testFederation } from '../support/federation.js'
import { matches } from '../support/matches.js'
import { until } from '../support/until.js'
import { Caller, expectKind, newOwner } from './support/node.js'
import { foundTestNodeCluster, type TestNodeCluster } from './support/nodes-in-process.js'

async function startAll(several: TestNodeCluster, faultInjection = false): Promise<RunningNode[]> {
  const nodes = await Promise.all(
    several.directories.map((one) => several.start(one, { faultInjection })),
  )
  await until(() => nodes.every((node) => node.status().voting === true), 'all vote')
  return nodes
}

const keyOf = (node: RunningNode) => bytesToHex(node.nodeKey)

async function claim(node: RunningNode, name: string): Promise<void> {
  const claimed = await new Caller(node, Date.now).claim(name, newOwner())
  const { outcome } = expectKind(claimed, 'register')
  if (outcome !== 'certified') throw new Error(`${name} is ${outcome}`)
}

t.test(
  'a member restored from a copy detects that, and tells the operator what to do',
  async (t) => {
    const several = foundTestNodeCluster(t, 4)
    const nodes = await startAll(several)
    const [first, second] = nodes
    if (first === undefined || second === undefined) throw new RangeError('four nodes')
    await claim(first, 'before')
    await first.close()
    const { directory } = first.paths
    const copy = join(several.root, 'copy')
    cpSync(directory, copy, { recursive: true })
    const again = await several.start(directory)
    await until(() => again.status().voting === true, 'a restart is no restoring')
    await claim(again, 'after')
    await claim(second, 'later')
    await until(() => again.status().names === 3, 'everything is here')
    await again.close()

    rmSync(directory, { recursive: true })
    cpSync(copy, directory, { recursive: true })
    const restored = await several.start(directory)
    await until(() => /restored/.test(String(restored.status().voting)), 'it notices')
    const { warnings } = restored.status()
    matches(t, warnings, [
      /restored from an old copy.*Stop this node, and rejoin with a new key.*propose replace/,
    ])
    await claim(restored, 'others-decide')
    await until(() => restored.status().names === 4, 'it catches up all the same')
    t.strictSame(second.status().exposed, [], 'it has contradicted nobody')
  },
)

t.test('a partitioned node turns unhealthy and recovers', async (t) => {
  const clock = Object.assign(() => Date.now() + clock.aheadMs, { aheadMs: 0 })
  const several = foundTestNodeCluster(t, 4, clock)
  const nodes = await startAll(several, true)
  const [first, ...others] = nodes
  if (first === undefined) throw new RangeError('four nodes')
  const health = () => askOperatorJson(first.paths.operatorSocket, 'health')
  await until(() => first.status().peers.every((one) => one.state === 'serving'), 'all are heard')
  t.strictSame(await health(), { healthy: true, reasons: [] })
  matches(
    t,
    first.status().peers.map(({ member, connected, role, state, names }) => {
      return { member, connected, role, state, names }
    }),
    [1, 2, 3].map((member) => {
      return { member, connected: true, role: 'member', state: 'serving', names: 0 }
    }),
  )

  const block = { nodes: others.map(keyOf) }
  await askOperatorJson(first.paths.operatorSocket, 'block', block)
  clock.aheadMs += 30_000
  matches(t, await health(), {
    healthy: false,
    reasons: [/No other member has answered for 3\d s/],
  })
  matches(t, first.status().warnings, [
    /reaches no quorum .* 1 of 4, and 3 are needed\. Unreachable: /,
    /Fault injection/,
  ])
  const [second, third] = others
  if (second === undefined || third === undefined) throw new RangeError('four nodes')
  await until(() => {
    const heard = second.status().peers.find(({ nodeKey }) => nodeKey === keyOf(third))
    return heard !== undefined && (heard.lagMs ?? 60_000) < 10_000
  }, 'the others hear each other')
  const others2 = await askOperatorJson(second.paths.operatorSocket, 'health')
  t.strictSame(others2, { healthy: true, reasons: [] })
  await claim(second, 'without')

  await askOperatorJson(first.paths.operatorSocket, 'block', { nodes: [] })
  await until(() => first.status().names === 1, 'it catches up')
  await until(() => first.status().warnings.length === 1, 'it is together with others')
  t.strictSame(await health(), { healthy: true, reasons: [] })
})

t.test('refuses fault commands without --fault-injection', async (t) => {
  const several = foundTestNodeCluster(t, 1)
  const node = await several.start(several.directories[0] ?? '')
  for (const ask of ['block', 'load']) {
    await t.rejects(askOperatorJson(node.paths.operatorSocket, ask), {
      message: /without --fault-injection/,
    })
  }
})

t.test('the load generator registers synthetic owners and reports the outcomes', async (t) => {
  const several = foundTestNodeCluster(t, 3)
  const [first, second] = await startAll(several, true)
  if (first === undefined || second === undefined) throw new RangeError('three nodes')
  const load = (node: RunningNode, given: object, told: unknown[] = []) =>
    askOperatorJson(node.paths.operatorSocket, 'load', given, (progress) => told.push(progress))
  const told: unknown[] = []
  const made = await load(first, { rate: 100, seconds: 1.5, seed: 'x' }, told)
  matches(t, made, {
    submitted: 150,
    certified: 150,
    taken: 0,
    refused: 0,
    unanswered: 0,
    rate: 100,
  })
  matches(t, made?.latencyMs, { p50: Number, p99: Number, max: Number })
  t.ok(told.length > 0, 'with progress')
  await until(() => second.status().names === 150, 'everywhere')
  const again = await load(second, { rate: 1_000, seconds: 0.05, seed: 'x' })
  matches(t, again, { submitted: 50, certified: 0, taken: 50 })
  for (const given of [{}, { rate: 0, seconds: 1 }, { rate: 1, seconds: 'x' }]) {
    await t.rejects(load(first, given), { message: /must be a number above 0/ })
  }
  await t.rejects(load(first, { rate: 1, seconds: 1, seed: 'A b' }), { message: /The seed must/ })
})

t.test('a stopping node announces that to its peers', async (t) => {
  const several = foundTestNodeCluster(t, 3)
  const [first, second] = await startAll(several)
  if (first === undefined || second === undefined) throw new RangeError('three nodes')
  const ofFirst = () => second.status().peers.find(({ nodeKey }) => nodeKey === keyOf(first))
  await until(() => ofFirst()?.state === 'serving', 'it serves')
  await first.close()
  await until(() => ofFirst()?.state === 'stopping', 'it has said so')
  t.equal(ofFirst()?.connected, false)
})

t.test(
  'the load generator reports progress even if nothing is decided, to keep its connection open',
  async (t) => {
    const { chain, members } = testFederation(3)
    const [{ manifest }] = chain
    const nodeKey = members[0]?.node
    if (nodeKey === undefined) throw new RangeError('three members')
    const federation = { id: manifest.federationId, chain, current: manifest, nodeKey }
    const driver = { submit: () => undefined }
    const made = generateLoad(
      { driver, federation, clock: Date.now },
      parseLoadOptions({ rate: 1, seconds: 0.01 }),
    )
    for (let i = 0; i < 2; i++) {
      matches(t, await made.next(), {
        done: false,
        value: { progress: { submitted: 1, certified: 0 } },
      })
    }
    await made.return(undefined)
  },
)
