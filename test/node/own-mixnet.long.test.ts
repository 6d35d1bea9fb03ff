/**
 * Tests a federation's own mixnet: its list of nym-nodes, the members' agreement on it, and the handling of failed
 * nodes.
 */
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { setTimeout as pause } from 'node:timers/promises'
import { base58 } from '@scure/base'
import t from 'tap'
import { dataPaths } from '../../node/keys/data-directory.js'
import { nodeSignatures } from '../../node/keys/signatures.js'
import type { MixnetAnswer } from '../../node/nym-api/mixnet-command.js'
import { readHostInformation } from '../../node/nym-api/nym-node-client.js'
import { type KnownNymNode, NymNodeLists } from '../../node/nym-api/nym-node-lists.js'
import { answeredAtLeastHalfOfChecks, NymNodeMonitor } from '../../node/nym-api/nym-node-monitor.js'
import { buildTopology, epochOrigin, type MixnetNode } from '../../node/nym-api/topology.js'
import { askOperatorJson } from '../../node/operator/client.js'
import type { RunningNode } from '../../node/start-node.js'
import { bytesToHex, compareBytes } from '../../proto/basics/bytes.js'
import {
  decodeNymNodeList,
  encodeNymNodeList,
  type NymNodeList,
  signNymNodeList,
} from '../../proto/members/nym-node-list.js'
import { nymApiDocuments } from '../../proto/nym-api/documents.js'
import { startLocalnet } from '../../tools/localnet/index.js'
import { seededRandom } from '../../tools/localnet/network/seeded-random.js'
import { generateSigningKeyPair, signBytes } from '../../tools/localnet/protocol/signing-keys.js'
import { labelBytes, testFederation } from '../support/federation.js'
import { matches } from '../support/matches.js'
import type { CleanUp } from './support/directory.js'
import { foundTestNodeCluster } from './support/nodes-in-process.js'

const four = testFederation(4)
const [{ manifest }] = four.chain
const { federationId } = manifest
const signers = four.members.map(({ node }) => node)

function listOf(member: number, number: number, names: readonly string[]): NymNodeList {
  const signer = signers[member]
  if (signer === undefined) throw new RangeError(`No member ${member}`)
  const nodes = names
    .map((name) => ({
      identity: labelBytes(name),
      host: `${name}.example.org`,
      httpPort: 8_080,
      isGateway: false,
    }))
    .sort((a, b) => compareBytes(a.identity, b.identity))
  return signNymNodeList({ federationId, nodeKey: signer.publicKey, number, nodes }, signer)
}

function listsAt(member: number, kept: readonly NymNodeList[] = []) {
  const nodeKey = signers[member]
  if (nodeKey === undefined) throw new RangeError(`No member ${member}`)
  const written: (readonly NymNodeList[])[] = []
  const lists = new NymNodeLists({
    federation: { id: federationId, chain: four.chain, current: manifest, nodeKey },
    signatures: nodeSignatures,
    clock: () => 1_000,
    kept,
    onNamed: () => {},
    keep: (all) => written.push(all),
  })
  return { lists, written }
}

t.test('a signed node list survives a round trip, and an invalid one is refused', async (t) => {
  const list = listOf(0, 7, ['ada', 'bob'])
  t.strictSame(decodeNymNodeList(encodeNymNodeList(list)), list)
  const [node] = list.nodes
  const [signer] = signers
  if (node === undefined || signer === undefined) throw new RangeError('There are some')
  const odd = [
    [node, node],
    [{ ...node, httpPort: 0 }],
    [{ ...node, httpPort: 65_536 }],
    ...['', 'a b', 'http://ada', 'ada:80', '[::1]', '-ada', `${'a.'.repeat(130)}org`].map(
      (host) => [{ ...node, host }],
    ),
  ]
  for (const nodes of odd) {
    const one = signNymNodeList({ ...list, nodes }, signer)
    t.throws(() => decodeNymNodeList(encodeNymNodeList(one)), { name: 'RefusedError' })
  }
  for (const host of ['::1', '192.0.2.7', 'mix-1.example.org', 'localhost']) {
    const one = signNymNodeList({ ...list, nodes: [{ ...node, host }] }, signer)
    t.equal(decodeNymNodeList(encodeNymNodeList(one)).nodes[0]?.host, host)
  }
})

t.test(
  'all members converge on the same nodes, whatever the order of lists and despite a liar',
  async (t) => {
    const random = seededRandom('lists')
    const said = [
      ...[listOf(0, 1, ['ada']), listOf(0, 2, ['ada', 'bob']), listOf(0, 3, ['bob'])],
      ...[listOf(1, 5, ['bob', 'cleo']), listOf(1, 6, [])],
      // The liar sends different lists with the same number to different members.
      ...[listOf(2, 9, ['dan']), listOf(2, 9, ['eve']), listOf(2, 9, ['dan', 'eve'])],
      listOf(3, 1, ['fay', 'bob']),
    ]
    const outcomes = new Set<string>()
    for (let run = 0; run < 300; run++) {
      const { lists } = listsAt(run % 4)
      const order = said.map((list) => ({ list, at: random() })).sort((a, b) => a.at - b.at)
      for (const { list } of order) lists.handleGossipedList(list)
      outcomes.add(
        JSON.stringify(lists.nodes.map(({ key, places, namedBy }) => [key, places, namedBy])),
      )
    }
    t.equal(outcomes.size, 1)
    const { lists } = listsAt(0)
    for (const list of said) lists.handleGossipedList(list)
    const bob = lists.nodes.find(({ key }) => key === bytesToHex(labelBytes('bob')))
    t.equal(bob?.namedBy.length, 2, 'two members name it')
    t.notOk(
      lists.nodes.some(({ key }) => key === bytesToHex(labelBytes('ada'))),
      'it was removed',
    )
  },
)

t.test('accepts, ignores or rejects gossiped lists as appropriate', async (t) => {
  const { lists, written } = listsAt(0)
  const list = listOf(1, 5, ['ada'])
  t.equal(
    lists.handleGossipedList({ ...list, signature: listOf(2, 5, ['ada']).signature }),
    'reject',
  )
  t.equal(lists.handleGossipedList({ ...list, federationId: labelBytes('another') }), 'reject')
  const stranger = testFederation(5).members[4]?.node
  if (stranger === undefined) throw new RangeError('five members')
  const strange = signNymNodeList({ ...list, nodeKey: stranger.publicKey }, stranger)
  t.equal(lists.handleGossipedList(strange), 'ignore')
  t.equal(lists.handleGossipedList(list), 'accept')
  t.equal(lists.handleGossipedList(list), 'ignore', 'it is known')
  t.equal(lists.handleGossipedList(listOf(1, 4, ['bob'])), 'ignore', 'it is older')
  t.strictSame(written, [[list]], 'only what is new is kept')
  lists.addOrUpdateInOwnList({
    identity: labelBytes('mine'),
    host: 'mine.example.org',
    httpPort: 80,
    isGateway: false,
  })
  t.equal(lists.lists.length, 2)
  t.throws(() => {
    for (let i = 0; i < 65; i++) {
      lists.addOrUpdateInOwnList({
        identity: labelBytes(`${i}`),
        host: `m${i}.example.org`,
        httpPort: 80,
        isGateway: false,
      })
    }
  }, /at most 64 nodes/)
  const restarted = listsAt(0, written.at(-1))
  t.strictSame(restarted.lists.nodes, lists.nodes, 'as before the restart')
})

const hour = 3_600_000
const origin = epochOrigin(hour, 24)

function mixnetNode(name: string, performance = 1, isGateway = false): MixnetNode {
  const identity = labelBytes(name)
  const keyOf = (rotationId: number) => ({ rotationId, key: labelBytes(`${name}/${rotationId}`) })
  return {
    key: bytesToHex(identity),
    identity,
    performance,
    isMix: !isGateway,
    host: {
      identity,
      ipAddresses: ['192.0.2.7'],
      hostname: null,
      noiseKey: null,
      sphinxKeys: [keyOf(20), keyOf(21)],
    },
    details: { isGateway, mixPort: 1_789, entry: { port: 9_000, tlsPort: null } },
  }
}

const sorted = (nodes: readonly MixnetNode[]) =>
  [...nodes].sort((a, b) => compareBytes(a.identity, b.identity))

t.test(
  'reassigns layers every epoch, and leaves none empty while there are enough mixes',
  async (t) => {
    const random = seededRandom('layers')
    const layersIn = (nodes: readonly MixnetNode[], nowMs: number) =>
      new Map(
        buildTopology(nodes, origin, nowMs).nodes.map(({ identity, role }) => [
          bytesToHex(identity),
          typeof role === 'object' ? role.mixLayer : role,
        ]),
      )
    for (let run = 0; run < 500; run++) {
      const count = 1 + Math.floor(random() * 12)
      const nodes = sorted(
        Array.from({ length: count }, (_, i) => mixnetNode(`m${i}`, random() < 0.3 ? 0.2 : 1)),
      )
      const nowMs = Math.floor(random() * 1_000) * hour
      const layers = layersIn(nodes, nowMs)
      const well = nodes.filter(({ performance }) => performance === 1)
      const used = well.map(({ key }) => layers.get(key))
      const isDealt = used.every((layer) => typeof layer === 'number')
      const isFull = new Set(used).size === Math.min(3, well.length)
      const standBy = nodes.filter(({ performance }) => performance < 1)
      const areAside = standBy.every(({ key }) => layers.get(key) === 'standby')
      if (!isDealt || !isFull || !areAside) t.fail(`${run}: ${JSON.stringify([...layers])}`)
    }
    const six = sorted(Array.from({ length: 6 }, (_, i) => mixnetNode(`m${i}`)))
    const epochs = Array.from({ length: 20 }, (_, i) =>
      JSON.stringify([...layersIn(six, i * hour)]),
    )
    t.ok(new Set(epochs).size > 10, 'who is where changes')
    const [failed, ...others] = six
    if (failed === undefined) throw new RangeError('six mixes')
    const before = layersIn(six, 0)
    const after = layersIn([{ ...failed, performance: 0 }, ...others], 0)
    for (const { key } of others) t.equal(after.get(key), before.get(key), 'the others stay')
  },
)

t.test('uses the Sphinx keys of the current rotation, including pre-announced ones', async (t) => {
  const nodes = sorted([mixnetNode('mix'), mixnetNode('gate', 0.25, true)])
  for (const rotationId of [20, 21]) {
    const view = buildTopology(nodes, origin, rotationId * 24 * hour)
    t.equal(view.epoch.rotationId, rotationId)
    for (const { identity, sphinxKey } of view.nodes) {
      const name = compareBytes(identity, labelBytes('mix')) === 0 ? 'mix' : 'gate'
      t.strictSame(sphinxKey, labelBytes(`${name}/${rotationId}`))
    }
  }
  const { nodes: listed } = buildTopology(nodes, origin, 20 * 24 * hour)
  const gateway = listed.find(({ role }) => role === 'gateway')
  matches(t, gateway, { performance: 0.25, entry: { port: 9_000 } }, 'its clients still need it')
})

t.test('a failed mix loses its layer, and gets one again after it recovers', async (t) => {
  const elsewhere = await startLocalnet()
  t.teardown(() => elsewhere.close())
  const options = { nymApi: [elsewhere.apiUrl], mixesPerLayer: 1, gateways: 1 }
  const net = await startLocalnet(options)
  t.teardown(() => net.close())
  const nodes = await Promise.all(net.nymNodes.map(knownNode))
  const ticks: (() => void)[] = []
  let changes = 0
  let nowMs = 0
  const watch = new NymNodeMonitor({
    timers: {
      after(_, run) {
        ticks.push(run)
        return () => {}
      },
    },
    elapsedMs: () => nowMs,
    nodes: () => nodes,
    isLocal: () => true,
    isComplete: () => true,
    onChanged: () => {
      changes += 1
    },
  })
  t.teardown(() => watch.stop())
  const look = async (times: number) => {
    for (let i = 0; i < times; i++) {
      nowMs += 10_000
      ticks.pop()?.()
      await watch.waitForRunningChecks()
    }
  }
  await watch.waitForRunningChecks()
  const [mix] = nodes
  if (mix === undefined) throw new RangeError('four nodes')
  matches(t, watch.healthOf(mix.key), {
    asked: 1,
    answered: 1,
    fault: undefined,
    details: { isGateway: false },
  })
  t.equal(changes, 4)
  net.faults.powerMix(0, false)
  await look(1)
  t.ok(answeredAtLeastHalfOfChecks(watch.healthOf(mix.key)), 'one miss is nothing')
  await look(3)
  t.notOk(answeredAtLeastHalfOfChecks(watch.healthOf(mix.key)))
  t.match(watch.healthOf(mix.key).fault, /Cannot reach a nym-node at 127\.0\.0\.1:\d+/)
  net.faults.powerMix(0, true)
  await look(4)
  t.ok(answeredAtLeastHalfOfChecks(watch.healthOf(mix.key)))
  matches(t, watch.healthOf(mix.key), { fault: undefined, packets: { received: 0, sent: 0 } })
  t.equal(changes, 6, 'everybody hears of it twice')
  t.equal(watch.measured.length, 4)
})

t.test('a nym-node does not get the ports of another one at a listed endpoint', async (t) => {
  const elsewhere = await startLocalnet()
  t.teardown(() => elsewhere.close())
  const net = await startLocalnet({ nymApi: [elsewhere.apiUrl], mixesPerLayer: 1, gateways: 2 })
  t.teardown(() => net.close())
  const [other, gateway] = await Promise.all(net.nymNodes.slice(-2).map(knownNode))
  if (other === undefined || gateway === undefined) throw new RangeError('two gateways')
  const monitor = new NymNodeMonitor({
    timers: { after: () => () => {} },
    elapsedMs: () => 0,
    // The gateway has moved, and the first member still lists its former endpoint.
    nodes: () => [{ ...gateway, places: [...other.places, ...gateway.places] }],
    isLocal: () => true,
    isComplete: () => true,
    onChanged: () => {},
  })
  await monitor.waitForRunningChecks()
  matches(t, monitor.healthOf(gateway.key).details, {
    mixPort: gateway.places[0]?.httpPort,
    entry: { port: Number(new URL(`${net.gateways[1]?.url}`).port) },
  })
})

/** Retries a request until the nym-node answers. It is silent until it has learned the epoch. */
async function untilAnswered<Answer>(ask: () => Promise<Answer>): Promise<Answer> {
  for (;;) {
    try {
      return await ask()
    } catch (error) {
      if (!/Cannot reach a nym-node/.test(`${error}`)) throw error
      await pause(20)
    }
  }
}

async function knownNode(place: string): Promise<KnownNymNode> {
  const [host = '', port] = place.split(':')
  const { identity } = await untilAnswered(() =>
    readHostInformation({ host, httpPort: Number(port) }),
  )
  return {
    key: bytesToHex(identity),
    identity,
    namedBy: [],
    isMix: true,
    places: [{ host, httpPort: Number(port) }],
  }
}

interface Asked {
  readonly node: RunningNode
  readonly mixnet: (change: string, ...what: string[]) => Promise<MixnetAnswer>
}

const askedNode = (node: RunningNode): Asked => ({
  node,
  async mixnet(change, ...what) {
    const { operatorSocket } = dataPaths(node.paths.directory)
    return (await askOperatorJson(operatorSocket, 'mixnet', {
      change,
      what,
    })) as unknown as MixnetAnswer
  },
})

/** Fetches all documents of a node's nym-api, with their timestamps removed. */
async function documentsOf({ nymApi }: RunningNode): Promise<string> {
  const texts = nymApiDocuments.map(async ({ path, method }) => {
    const response = await fetch(`${nymApi}/${path}`, { method })
    return `${path} ${response.status} ${await response.text()}`
  })
  return (await Promise.all(texts)).join('\n').replaceAll(/"refreshed_at":"[^"]+"/g, '')
}

t.test(
  'all members serve the same documents for a nym-node that one of them added, even after restarts',
  async (t) => {
    const several = foundTestNodeCluster(t, 4)
    const nymApi = { host: '127.0.0.1', port: 0 }
    const start = async (directory: string) => askedNode(await several.start(directory, { nymApi }))
    const nodes = await Promise.all(several.directories.map(start))
    const [first, second, third] = nodes
    if (first === undefined || second === undefined || third === undefined)
      throw new RangeError('four')
    const net = await startLocalnet({ nymApi: nodes.map(({ node }) => `${node.nymApi}`) })
    t.teardown(() => net.close())
    const [mix = '', ...others] = net.nymNodes

    matches(t, await first.mixnet('list'), {
      nodes: [],
      notes: [/it needs 3 mix nodes and a gateway/],
    })
    const told = await untilAnswered(() => first.mixnet('add', mix, ...others.slice(0, 4)))
    t.equal(told.nodes.length, 5)
    await second.mixnet('add', ...others.slice(4))
    const agree = async (count: number) => {
      for (;;) {
        const all = await Promise.all(nodes.map(({ node }) => documentsOf(node)))
        const listed = all[0]?.match(/"basic":/g)?.length
        if (new Set(all).size === 1 && listed === count) return all[0] ?? ''
        await pause(50)
      }
    }
    const documents = await agree(8)
    matches(t, await second.mixnet('list'), { notes: [] })
    t.match(
      documents,
      /rewarded-set 200 .*"layer1":\[\d+,\d+\],"layer2":\[\d+,\d+\],"layer3":\[\d+,\d+\]/,
    )
    t.match(documents, /refresh-described 200 null/)

    await t.rejects(
      third.mixnet('remove', mix),
      /was added by [0-9a-f]{8}\. Only that member can remove it/,
    )
    await t.rejects(third.mixnet('remove', 'nobody:1'), /The mixnet has no node nobody:1/)
    await t.rejects(
      third.mixnet('add', 'http://'),
      /host and port of the nym-node's HTTP interface/,
    )
    await t.rejects(
      third.mixnet('add', '127.0.0.1:1'),
      /Cannot reach a nym-node at 127\.0\.0\.1:1: /,
    )
    t.equal((await first.mixnet('remove', mix)).nodes.length, 7)
    await agree(7)

    await third.node.close()
    nodes[2] = await start(third.node.paths.directory)
    await agree(7)
  },
)

t.test('the responses of a hostile nym-node do no harm', async (t) => {
  const signing = generateSigningKeyPair()
  const key = base58.encode(signing.rawPublicKey)
  const { port, setAnswers } = await answeringServer(t)
  const data = {
    ip_address: ['127.0.0.1', 'x', { toString: 0 }, 5, ...Array(1_000).fill('127.0.0.1')],
    hostname: 'http://nonsense',
    keys: {
      ed25519_identity: key,
      primary_x25519_sphinx_key: { rotation_id: { valueOf: 0 }, public_key: key },
      pre_announced_x25519_sphinx_key: { rotation_id: -1, public_key: key },
      x25519_versioned_noise: { supported_version: 1_000 },
    },
  }
  const signature = base58.encode(signBytes(signing.privateKey, Buffer.from(JSON.stringify(data))))
  setAnswers({
    'host-information': JSON.stringify({ data, signature }),
    roles: '{"gateway_enabled":true}',
    'auxiliary-details': '{"announce_ports":{"mix_port":70000}}',
    'gateway/client-interfaces/mixnet-websockets': '{"ws_port":-1,"wss_port":{"a":1}}',
    'metrics/packets-stats':
      '{"ingress_mixing":{"forward_hop_packets_received":1e999},"egress_mixing":[]}',
  })
  const several = foundTestNodeCluster(t, 1)
  const nymApi = { host: '127.0.0.1', port: 0 }
  const node = askedNode(await several.start(several.directories[0] ?? '', { nymApi }))
  matches(t, await node.mixnet('add', `127.0.0.1:${port}`), { nodes: [{ role: 'gateway' }] })
  const list = await fetch(`${node.node.nymApi}/v2/unstable/nym-nodes/semi-skimmed`)
  matches(t, await list.json(), {
    nodes: {
      data: [
        {
          basic: {
            ip_addresses: Array(8).fill('127.0.0.1'),
            mix_port: 1_789,
            entry: { hostname: null, ws_port: 9_000, wss_port: null },
          },
          x25519_noise_versioned_key: null,
        },
      ],
    },
  })
  const endless = await fetch(`${node.node.nymApi}/v2/unstable/nym-nodes/skimmed?page=1e999`)
  matches(
    t,
    await endless.json(),
    { nodes: { pagination: { page: 0 } } },
    'odd pages mean the first',
  )
  matches(t, await node.mixnet('remove', key), { nodes: [] })
})

/**
 * Starts a mock server that answers paths below /api/v1 with the configured texts, and all other paths with a default.
 */
async function answeringServer(t: CleanUp) {
  let answers: Readonly<Record<string, string>> = {}
  const server = createServer(({ url = '' }, response) => {
    const path = url.replace(/^\/api\/v1\/|\?.*$/g, '')
    response.end(answers[path] ?? answers.everything ?? '{}')
  })
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve))
  t.teardown(() => server.close())
  const { port } = server.address() as AddressInfo
  return {
    port,
    setAnswers(given: Readonly<Record<string, string>>) {
      answers = given
    },
  }
}

t.test('refuses to add a server that is not a nym-node', async (t) => {
  const several = foundTestNodeCluster(t, 1)
  const nymApi = { host: '127.0.0.1', port: 0 }
  const node = askedNode(await several.start(several.directories[0] ?? '', { nymApi }))
  const odd = new Map([
    ['not JSON', '<html>'],
    ['another program', '{"status":"up"}'],
    ['unsigned', JSON.stringify({ data: { keys: {}, ip_address: ['127.0.0.1'] }, signature: '' })],
    ['endless', 'x'.repeat(100_000)],
  ])
  const { port, setAnswers } = await answeringServer(t)
  for (const [what, everything] of odd) {
    setAnswers({ everything })
    await t.rejects(
      node.mixnet('add', `127.0.0.1:${port}`),
      /not a nym-node|Cannot reach a nym-node/,
      what,
    )
  }
  matches(t, await node.mixnet('list'), {
    nodes: [],
    notes: [/it needs 3 mix nodes and a gateway/],
  })
})

t.test(
  'refuses to add a nym-node by a loopback address that other members cannot reach',
  async (t) => {
    const several = foundTestNodeCluster(t, 1)
    const node = askedNode(await several.start(several.directories[0] ?? ''))
    await t.rejects(
      node.mixnet('add', '127.0.0.1:80'),
      /Other members cannot reach a node at 127\.0\.0\.1:80/,
    )
    matches(t, await node.mixnet('list'), { nodes: [], notes: [/--serve-nym-api/] })
  },
)
