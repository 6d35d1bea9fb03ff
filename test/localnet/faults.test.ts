import { once } from 'node:events'
import { createServer } from 'node:net'
import t from 'tap'
import { matches } from '../support/matches.js'
import { until } from '../support/until.js'
import {
  ackMark,
  authenticate,
  authenticationRequest,
  claimBandwidth,
  fetchTopology,
  messagePacket,
  nextPushed,
  numberedMessage,
  openConnection,
  packetFrame,
  register,
} from './protocol-client.js'
import { startTestNetwork, type TestClient, type TestNetwork } from './test-network.js'

const gibibyte = 1024 ** 3
const refusal = {
  type: 'typedError',
  error: { out_of_bandwidth: { required: 2413, available: 0 } },
}

/** Sends a packet and returns the gateway's response. */
async function answerToPacket({ topology }: TestNetwork, { connection, keys, id }: TestClient) {
  const plan = { topology, toGateway: 1, to: id, message: numberedMessage(1) }
  const { firstPort, packet } = messagePacket(plan)
  connection.sendBinary(packetFrame(keys, firstPort, packet))
  return connection.nextText()
}

t.test('bandwidth is claimed, is consumed by packet length, and can expire', async (t) => {
  const network = await startTestNetwork(t)
  const connection = await openConnection(network.url(0))
  const keys = await register(connection)
  const client = { connection, keys, id: keys.identity.rawPublicKey }
  t.strictSame(await answerToPacket(network, client), refusal, 'a new client has none')
  t.equal(network.net.counters().nodes[0]?.receivedTotal, 0, 'and its packet goes nowhere')

  connection.sendJson({ type: 'claimFreeTestnetBandwidth' })
  const total = 64 * gibibyte
  const bandwidth = { type: 'bandwidth', available_total: total, upgrade_mode: false }
  t.strictSame(await connection.nextText(), bandwidth)
  const sent = { type: 'send', remaining_bandwidth: total - 2413, upgrade_mode: false }
  t.strictSame(await answerToPacket(network, client), sent)
  t.equal(await claimBandwidth(connection), 2 * total - 2413)

  network.net.faults.endBandwidth(0)
  t.strictSame(await answerToPacket(network, client), refusal)
  t.equal(network.counts(0).dropped['out-of-bandwidth'], 2)
  t.equal(await claimBandwidth(connection), total)
  matches(t, await answerToPacket(network, client), sent)
})

t.test('free bandwidth expires at midnight UTC', async (t) => {
  const network = await startTestNetwork(t)
  const { faults } = network.net
  const dayMs = 24 * 3600 * 1000
  const untilMidnightMs = dayMs - (Date.now() % dayMs)
  // A margin of a minute on each side allows for a slow test.
  faults.setClock(0, untilMidnightMs / 1000 - 60)
  const alice = await network.join(0)
  matches(t, await answerToPacket(network, alice), { type: 'send' })
  faults.setClock(0, untilMidnightMs / 1000 + 60)
  t.strictSame(await answerToPacket(network, alice), refusal)
  t.equal(await claimBandwidth(alice.connection), 64 * gibibyte)
  faults.setClock(0, untilMidnightMs / 1000 + 23 * 3600)
  matches(t, await answerToPacket(network, alice), { type: 'send' }, 'it lasts for the whole day')
})

t.test('free bandwidth expires after bandwidthSeconds if that is set', async (t) => {
  const network = await startTestNetwork(t, { bandwidthSeconds: 1000 })
  const alice = await network.join(0)
  matches(t, await answerToPacket(network, alice), { type: 'send' })
  network.net.faults.setClock(0, 1001)
  t.strictSame(await answerToPacket(network, alice), refusal)
})

t.test('a gateway that accepts only paid credentials refuses free bandwidth', async (t) => {
  const network = await startTestNetwork(t)
  const { connection } = await network.join(0)
  network.net.faults.charge(0, true)
  connection.sendJson({ type: 'claimFreeTestnetBandwidth' })
  t.strictSame(await connection.nextText(), {
    type: 'error',
    message: 'This gateway is only accepting coconut credentials for bandwidth',
  })
  network.net.faults.charge(0, false)
  t.equal(await claimBandwidth(connection), 128 * gibibyte, 'the connection has stayed')
})

t.test('a gateway with a wrong clock refuses authentications', async (t) => {
  const { net, url, join, counts } = await startTestNetwork(t)
  const { keys, connection } = await join(0)
  connection.socket.terminate()
  await until(() => counts(0).clients?.connected === 0)
  for (const aheadSeconds of [600, -600]) {
    net.faults.setClock(0, aheadSeconds)
    t.match(await authenticate(await openConnection(url(0)), keys), /excessively skewed/)
  }
  net.faults.setClock(0, 0)
  t.equal(await authenticate(await openConnection(url(0)), keys), true)
  t.throws(() => net.faults.setClock(0, Number.NaN), RangeError)
  t.throws(() => net.faults.setClock(2, 1), RangeError)
})

t.test('a gateway can lose its clients', async (t) => {
  const { net, url, join, counts, send } = await startTestNetwork(t)
  const alice = await join(0)
  const bob = await join(1)
  const absent = await join(1)
  absent.connection.socket.terminate()
  await until(() => counts(1).clients?.connected === 1)
  send(alice, absent, 1)
  t.strictSame(await nextPushed(alice.connection, alice.keys), ackMark)
  t.equal(counts(1).clients?.waitingMessages, 1)

  await net.faults.forgetClients(1)
  t.equal(await bob.connection.closed(), 1006)
  matches(t, counts(1).clients, { registered: 0, connected: 0, waitingMessages: 0 })
  t.equal(
    await authenticate(await openConnection(url(1)), bob.keys),
    'the client is not registered',
  )
  send(alice, bob, 2)
  t.strictSame(await nextPushed(alice.connection, alice.keys), ackMark)
  const connection = await openConnection(url(1))
  const keys = await register(connection, bob.keys.identity)
  t.strictSame(
    await nextPushed(connection, keys),
    numberedMessage(2),
    'what came for its address meanwhile waited',
  )
  t.equal(counts(0).clients?.registered, 1, 'the other gateway knows its clients')
})

t.test('a gateway can move to another port', async (t) => {
  const { net, url, join } = await startTestNetwork(t)
  const { keys, connection } = await join(0)
  const before = url(0)
  const moved = await net.faults.moveGateway(0)
  t.equal(await connection.closed(), 1006)
  t.not(moved, before)
  t.equal(url(0), moved)
  await t.rejects(openConnection(before), /ECONNREFUSED/)
  t.equal(await authenticate(await openConnection(moved), keys), true)
  const { gateways } = await fetchTopology(net)
  const [gateway] = gateways as readonly { entry?: { ws_port: number } }[]
  t.equal(gateway?.entry?.ws_port, Number(new URL(moved).port))

  const occupied = createServer().listen(0, '127.0.0.1')
  await once(occupied, 'listening')
  const { port } = occupied.address() as { port: number }
  await t.rejects(net.faults.moveGateway(0, port), { name: 'ListenError' })
  t.equal(url(0), moved, 'a move that fails leaves it where it was')
  occupied.close()
  await once(occupied, 'close')
  t.equal(await net.faults.moveGateway(0, port), `ws://127.0.0.1:${port}`)
  await net.stopGateway(0)
  await net.startGateway(0)
  t.equal(url(0), `ws://127.0.0.1:${port}`)
  const again = await openConnection(url(0))
  again.sendJson(authenticationRequest(keys))
  matches(t, await again.nextText(), { status: true })
})
