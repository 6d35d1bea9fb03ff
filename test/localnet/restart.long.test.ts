import { type ChildProcess, spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdtemp, readFile, rm, writeFile } from 'node:fs/promises'
import { createServer } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { base58 } from '@scure/base'
import t, { type Test } from 'tap'
import { encryptionKeyPair } from '../../client/mixnet/wire/sphinx/keys.js'
import { askToStop, withParentOption } from '../../tools/cluster/child-program.js'
import {
  type Localnet,
  type LocalnetOptions,
  OptionError,
  StorageError,
  startLocalnet,
} from '../../tools/localnet/index.js'
import { containing, matches } from '../support/matches.js'
import { hasMode } from '../support/systems.js'
import { until } from '../support/until.js'
import { repositoryFile } from '../support/vectors.js'
import {
  type ApiNode,
  ackMark,
  authenticate,
  authenticationRequest,
  type ClientKeys,
  claimBandwidth,
  fetchTopology,
  messagePacket,
  nextPushed,
  numberedMessage,
  numberOf,
  openConnection,
  packetFrame,
  register,
} from './protocol-client.js'

async function directory(t: Test): Promise<string> {
  const path = await mkdtemp(join(tmpdir(), 'localnet-'))
  t.teardown(() => rm(path, { recursive: true }))
  return path
}

async function start(t: Test, options: LocalnetOptions): Promise<Localnet> {
  const net = await startLocalnet(options)
  t.teardown(() => net.close())
  return net
}

const urlOf = ({ gateways }: Pick<Localnet, 'gateways'>, index: number) =>
  gateways[index]?.url ?? ''

async function enter(net: Localnet, gateway: number) {
  const connection = await openConnection(urlOf(net, gateway))
  const keys = await register(connection)
  await claimBandwidth(connection)
  return { connection, keys }
}

/** Registers two clients, and sends messages to the second while it is offline. Resolves when all are acknowledged. */
async function leaveMessages(
  net: Pick<Localnet, 'gateways' | 'apiUrl'>,
  count: number,
): Promise<ClientKeys> {
  const topology = await fetchTopology(net)
  const sender = await openConnection(urlOf(net, 0))
  const sending = await register(sender)
  await claimBandwidth(sender)
  const receiver = await openConnection(urlOf(net, 1))
  const receiving = await register(receiver)
  receiver.socket.terminate()
  await receiver.closed()
  for (let i = 0; i < count; i++) {
    const { firstPort, packet } = messagePacket({
      topology,
      toGateway: 1,
      to: receiving.identity.rawPublicKey,
      message: numberedMessage(i),
      ackTo: { gateway: 0, client: sending.identity.rawPublicKey },
    })
    sender.sendBinary(packetFrame(sending, firstPort, packet))
  }
  for (let i = 0; i < count; i++) {
    const ack = await nextPushed(sender, sending)
    if (ack === undefined || !ackMark.equals(ack)) throw new Error('an ack is lost')
  }
  sender.socket.terminate()
  return receiving
}

/** Fetches the queued messages of a client, and returns their numbers in order. */
async function fetchMessages(net: Pick<Localnet, 'gateways'>, keys: ClientKeys, count: number) {
  const connection = await openConnection(urlOf(net, 1))
  if ((await authenticate(connection, keys)) !== true) throw new Error('not authenticated')
  const numbers = new Set<number>()
  while (numbers.size < count) numbers.add(numberOf(await nextPushed(connection, keys)))
  return [...numbers].sort((a, b) => a - b)
}

const upTo = (count: number) => Array.from({ length: count }, (_, i) => i)

t.test('keys, ports, clients and messages survive a restart of the network', async (t) => {
  const dataDirectory = await directory(t)
  const before = await start(t, { dataDirectory })
  const keys = await leaveMessages(before, 10)
  hasMode(t, join(dataDirectory, 'network.json'), 0o600)
  await t.rejects(
    startLocalnet({ dataDirectory }),
    /is locked: another process uses this data directory/,
  )
  await before.close()
  await before.close()

  const after = await start(t, { dataDirectory })
  t.equal(after.apiUrl, before.apiUrl)
  t.strictSame(after.gateways, before.gateways)
  t.strictSame(await fetchMessages(after, keys, 10), upTo(10))
  const secondGateway = (net: Localnet) =>
    net.counters().nodes.filter(({ role }) => role === 'gateway')[1]
  await until(() => secondGateway(after)?.clients?.waitingMessages === 0)
  await after.close()

  const last = await start(t, { dataDirectory })
  matches(
    t,
    secondGateway(last),
    { clients: { registered: 1, waitingMessages: 0 } },
    'delivered is delivered',
  )
})

t.test('a gateway remembers bandwidth and the last authentication of a client', async (t) => {
  const dataDirectory = await directory(t)
  const before = await start(t, { dataDirectory })
  const first = await openConnection(urlOf(before, 0))
  const keys = await register(first)
  const total = await claimBandwidth(first)
  first.socket.terminate()
  await until(() => before.counters().nodes.every(({ clients }) => !clients?.connected))
  const request = authenticationRequest(keys)
  const second = await openConnection(urlOf(before, 0))
  second.sendJson(request)
  matches(t, await second.nextText(), { status: true })
  await before.close()

  const after = await start(t, { dataDirectory })
  const replayed = await openConnection(urlOf(after, 0))
  replayed.sendJson(request)
  matches(t, await replayed.nextText(), { message: /smaller or equal to one previously used/ })
  const again = await openConnection(urlOf(after, 0))
  again.sendJson(authenticationRequest(keys))
  matches(t, await again.nextText(), { status: true, bandwidth_remaining: total })
})

t.test('opens the directory of an older version, which had no key rotation', async (t) => {
  const dataDirectory = await directory(t)
  const file = join(dataDirectory, 'network.json')
  const made = await start(t, { dataDirectory })
  await made.close()
  const { epochs, ...state } = JSON.parse(await readFile(file, 'utf8'))
  matches(t, epochs, { rotationId: 2, rotationEpochs: 24 })
  const nodes = state.nodes.map(({ gatewayTlsPort, ...node }: Record<string, unknown>) => node)
  await writeFile(file, JSON.stringify({ ...state, nodes }))

  const net = await start(t, { dataDirectory })
  t.strictSame(net.gateways, made.gateways)
  const [alice, bob] = [await enter(net, 0), await enter(net, 1)]
  const topology = await fetchTopology(net)
  const keyOf = (id: number): string => {
    const { encryptionKey } = nodes.find((node: { id: number }) => node.id === id)
    return base58.encode(encryptionKeyPair(Buffer.from(encryptionKey, 'hex')).rawPublicKey)
  }
  const withOldKeys = (list: readonly ApiNode[]) =>
    list.map((node) => ({ ...node, x25519_sphinx_pubkey: keyOf(node.node_id) }))
  const old = {
    layers: topology.layers.map(withOldKeys),
    gateways: withOldKeys(topology.gateways),
  }
  const { firstPort, packet } = messagePacket({
    topology: old,
    toGateway: 1,
    to: bob.keys.identity.rawPublicKey,
    message: numberedMessage(7),
  })
  // The older version announced this key to clients as rotation 1.
  alice.connection.sendBinary(packetFrame(alice.keys, firstPort, packet, 1))
  t.equal(numberOf(await nextPushed(bob.connection, bob.keys)), 7, 'packets under way arrive')
})

t.test('the current rotation survives a restart', async (t) => {
  const dataDirectory = await directory(t)
  const keysOf = async (net: Localnet) =>
    (await fetchTopology(net)).gateways.map((node) => node.x25519_sphinx_pubkey)
  const before = await start(t, { dataDirectory })
  const first = await keysOf(before)
  before.faults.rotateKeys()
  const second = await keysOf(before)
  t.notSame(second, first)
  await before.close()
  const after = await start(t, { dataDirectory })
  t.strictSame(await keysOf(after), second)
})

t.test('a stored network can grow, but not shrink', async (t) => {
  const dataDirectory = await directory(t)
  const small = await start(t, { dataDirectory, gateways: 1, mixesPerLayer: 1 })
  await small.close()
  const kept = await start(t, { dataDirectory })
  t.equal(kept.gateways.length, 2)
  await kept.close()
  const large = await start(t, { dataDirectory, gateways: 3 })
  t.strictSame(large.gateways.slice(0, 2), kept.gateways)
  t.equal(large.counters().nodes.filter(({ role }) => role === 'mix').length, 6)
  await large.close()
  await t.rejects(startLocalnet({ dataDirectory, gateways: 1 }), OptionError)
  await t.rejects(
    startLocalnet({ dataDirectory, mixesPerLayer: 1 }),
    /mixesPerLayer must be at least 2/,
  )
  const again = await start(t, { dataDirectory })
  t.equal(again.gateways.length, 3, 'refused starts leave the directory free')
})

t.test('rejects an unusable directory', async (t) => {
  const dataDirectory = await directory(t)
  const file = join(dataDirectory, 'network.json')
  const net = await start(t, { dataDirectory })
  await net.close()
  const whole = await readFile(file, 'utf8')
  for (const [text, message] of [
    ['{', /network.json is damaged/],
    [whole.replace('"format": 1', '"format": 9'), /format 9 is unknown/],
    [whole.replace('"mix"', '"mux"'), /neither mix nor gateway/],
    [whole.replace(/"signingKey": "../, '"signingKey": "'), /signingKey is no 32-byte key/],
    [whole.replace(/"id": 2/, '"id": 1'), /two nodes have the same id/],
    [whole.replace(/"mixPort": \d+/, '"mixPort": 0'), /mixPort is no integer/],
    [whole.replace(/"epochMs": \d+/, '"epochMs": 0'), /epochMs is no integer/],
  ] as const) {
    await writeFile(file, text)
    await t.rejects(startLocalnet({ dataDirectory }), message)
  }
  await t.rejects(startLocalnet({ dataDirectory: file }), StorageError)
  await writeFile(file, whole)
  await start(t, { dataDirectory })
})

t.test('rejects invalid options', async (t) => {
  for (const [options, message] of [
    [{ loss: 1 }, /loss must be a number from 0/],
    [{ loss: -0.1 }, /loss/],
    [{ loss: Number.NaN }, /loss/],
    [{ meanDelayMs: -1 }, /meanDelayMs/],
    [{ meanDelayMs: 1e9 }, /meanDelayMs must be a number from 0 to 10000/],
    [{ gateways: 0 }, /gateways must be a whole number from 1 to 64/],
    [{ mixesPerLayer: 1.5 }, /mixesPerLayer/],
    [{ apiPort: 70_000 }, /apiPort/],
    [{ gatewayPort: 65_535 }, /gatewayPort must leave/],
    [{ host: 'a b' }, /host must be/],
    [{ bandwidthSeconds: 0 }, /bandwidthSeconds must be a number above 0/],
    [{ epochSeconds: 0 }, /epochSeconds must be a number from 1/],
    [{ rotationEpochs: 0 }, /rotationEpochs must be a whole number from 1/],
  ] as const) {
    await t.rejects(startLocalnet(options), message)
    await t.rejects(startLocalnet(options), OptionError)
  }
  const net = await start(t, { host: '127.0.0.1' })
  const apiPort = Number(new URL(net.apiUrl).port)
  await t.rejects(
    startLocalnet({ apiPort }),
    new RegExp(`the API cannot listen: port ${apiPort} of 127.0.0.1 is in use`),
  )
})

interface Announcement {
  readonly apiUrl: string
  readonly gateways: Localnet['gateways']
}

async function startProgram(t: Test, args: readonly string[]) {
  const program = fileURLToPath(repositoryFile('dist/tools/cluster/main.js'))
  const child = spawn(
    process.execPath,
    [withParentOption, program, 'mixnet', '--json', '--api-port', '0', ...args],
    {
      stdio: ['pipe', 'pipe', 'pipe'],
    },
  )
  t.teardown(() => end(child, 'SIGKILL'))
  let said = ''
  child.stderr.on('data', (chunk: Buffer) => {
    said += chunk
  })
  const [line] = (await once(child.stdout, 'data')) as [Buffer]
  return { child, net: JSON.parse(line.toString()) as Announcement, stderr: () => said }
}

async function end(child: ChildProcess, signal: NodeJS.Signals): Promise<number | null> {
  if (child.exitCode !== null || child.signalCode !== null) return child.exitCode
  if (signal === 'SIGTERM') askToStop(child)
  else child.kill(signal)
  await once(child, 'exit')
  return child.exitCode
}

t.test('acknowledged messages survive kill -9', async (t) => {
  const data = await directory(t)
  const first = await startProgram(t, ['--data', data])
  const keys = await leaveMessages(first.net, 50)
  await end(first.child, 'SIGKILL')
  const second = await startProgram(t, ['--data', data])
  t.strictSame(second.net.gateways, first.net.gateways)
  t.strictSame(await fetchMessages(second.net, keys, 50), upTo(50))
  t.equal(await end(second.child, 'SIGTERM'), 0, 'SIGTERM ends it cleanly')
})

t.test('if a stored port is in use, the API moves and a gateway reports an error', async (t) => {
  const dataDirectory = await directory(t)
  const before = await start(t, { dataDirectory })
  await before.close()
  t.strictSame(before.notices, [])

  const apiPort = Number(new URL(before.apiUrl).port)
  const intruder = createServer().listen(apiPort, '127.0.0.1')
  await once(intruder, 'listening')
  const { child, net, stderr } = await startProgram(t, ['--data', dataDirectory])
  t.not(net.apiUrl, before.apiUrl)
  t.strictSame(net.gateways, before.gateways)
  askToStop(child)
  await once(child, 'close')
  matches(t, stderr(), containing(`Another program uses port ${apiPort}, so nym-api is at port `))
  intruder.close()
  const after = await start(t, { dataDirectory })
  t.equal(after.apiUrl, net.apiUrl, 'the new port is kept')
  await after.close()

  const gatewayPort = Number(new URL(urlOf(after, 1)).port)
  const atGateway = createServer().listen(gatewayPort, '127.0.0.1')
  await once(atGateway, 'listening')
  const refused = startLocalnet({ dataDirectory })
  await t.rejects(refused, {
    name: 'ListenError',
    message: new RegExp(
      `port ${gatewayPort} of 127.0.0.1 is in use; its clients remember .*--gateway-port`,
    ),
  })
  atGateway.close()
  const last = await start(t, { dataDirectory })
  t.strictSame(last.gateways, before.gateways)
})
