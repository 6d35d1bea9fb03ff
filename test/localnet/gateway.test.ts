import { randomBytes } from 'node:crypto'
import { once } from 'node:events'
import { Agent, get, type IncomingMessage } from 'node:http'
import t from 'tap'
import { seal, sealFrame, unseal } from '../../client/mixnet/wire/sealed-frame.js'
import { matches } from '../support/matches.js'
import { until } from '../support/until.js'
import {
  ackMark,
  authenticate,
  authenticationRequest,
  type ClientKeys,
  messagePacket,
  nextPushed,
  numberedMessage,
  numberOf,
  openConnection,
  packetFrame,
} from './protocol-client.js'
import { startTestNetwork } from './test-network.js'

t.test('a message reaches another gateway, and its ack comes back', async (t) => {
  for (const version of [258, 259, 260]) {
    const { topology, join, counts } = await startTestNetwork(t)
    const alice = await join(0)
    const bob = await join(1)
    const { firstPort, packet } = messagePacket({
      topology,
      toGateway: 1,
      to: bob.id,
      message: numberedMessage(version),
      ackTo: { gateway: 0, client: alice.id },
      version,
    })
    alice.connection.sendBinary(packetFrame(alice.keys, firstPort, packet))
    matches(t, await alice.connection.nextText(), { type: 'send' })
    t.strictSame(await nextPushed(bob.connection, bob.keys), numberedMessage(version))
    t.strictSame(await nextPushed(alice.connection, alice.keys), ackMark)

    // The same bytes sent again are a replay at the first mix, so nothing is delivered.
    alice.connection.sendBinary(packetFrame(alice.keys, firstPort, packet))
    matches(t, await alice.connection.nextText(), { type: 'send' })
    matches(t, counts(0), { dropped: {}, clients: { registered: 1, connected: 1 } })
  }
})

t.test('replays are dropped at the node that sees them', async (t) => {
  const { net, topology, join, counts } = await startTestNetwork(t)
  const alice = await join(0)
  const plan = { topology, toGateway: 1, to: randomBytes(32), message: numberedMessage(1) }
  const { firstPort, packet } = messagePacket(plan)
  for (let i = 0; i < 3; i++)
    alice.connection.sendBinary(packetFrame(alice.keys, firstPort, packet))
  await until(() => net.counters().nodes[0]?.dropped.replayed === 2)
  await until(() => counts(1).clients?.waitingMessages === 2)
  matches(
    t,
    net.counters().nodes[0],
    { role: 'mix', layer: 1, receivedTotal: 4, sentTotal: 2 },
    'the ack came by once; it and the message wait for whoever registers with their addresses',
  )
})

t.test('an invalid request gets an error, and the client stays connected', async (t) => {
  const { join, counts } = await startTestNetwork(t)
  const { connection, keys } = await join(0)
  const text = (value: unknown) => () => connection.sendJson(value)
  const binary = (frame: Uint8Array) => () => connection.sendBinary(frame)
  const malformedText = 'Provided text request was malformed - '
  const malformed = 'Provided binary request was malformed - '
  const unsealed = 'failed to either encrypt or decrypt provided message'
  const outOfContext = 'The received request is not valid in the current context: '
  const packet = 'failed to serialise created sphinx packet: '
  for (const [send, message] of [
    [() => connection.socket.send('not json'), malformedText],
    [text([]), malformedText],
    [text({ type: 'whatever' }), `${malformedText}unknown variant \`whatever\`, expected one of `],
    [text({ type: 'handshakePayload' }), `${malformedText}missing field \`data\``],
    [
      text({ type: 'handshakePayload', data: [1] }),
      `${outOfContext}received illegal message of type RegisterHandshakeInitRequest in an authenticated client`,
    ],
    [text(authenticationRequest(keys)), 'received a text request of an unknown type'],
    [
      text({ type: 'authenticate', address: '', enc_address: '', iv: '' }),
      `${outOfContext}received illegal message of type Authenticate in an authenticated client`,
    ],
    [
      text({ type: 'bandwidthCredential', enc_credential: [], iv: [] }),
      `${outOfContext}coconut credential are not longer supported`,
    ],
    [
      text({ type: 'ecashCredential', enc_credential: [1], iv: [] }),
      `${malformed}the provided nonce`,
    ],
    [
      text({ type: 'upgradeModeJWT', token: 'x' }),
      'provided upgrade mode JWT is invalid: failed to decode jwt metadata: ',
    ],
    [
      text({ type: 'encryptedRequest', ciphertext: [1, 2], nonce: [3] }),
      'failed to decrypt provided text request',
    ],
    [text(sensitive(keys, { ForgetMe: {} })), 'failed to decrypt provided text request'],
    [binary(randomBytes(1)), `${malformed}the request is too short`],
    [binary(Buffer.alloc(60, 3)), `${malformed}the encryption flag had an unexpected value`],
    [
      binary(sealFrame(keys.sharedKey, 9, Buffer.alloc(1))),
      `${malformed}received request with an unknown kind: 9`,
    ],
    [binary(sealFrame(randomBytes(32), 1, Buffer.alloc(1))), `${malformed}${unsealed}`],
    [binary(sealFrame(keys.sharedKey, 2, Buffer.alloc(2))), `${malformed}${packet}too few bytes`],
    [
      binary(packetFrame(keys, 1, Buffer.alloc(100))),
      `${malformed}${packet}received request had an invalid packet size: 100 does not correspond with any known packet size`,
    ],
  ] as const) {
    send()
    const answer = await connection.nextText()
    t.equal(answer?.type, 'error')
    t.equal(String(answer?.message).slice(0, message.length), message)
  }
  connection.sendJson({ type: 'supportedProtocol' })
  t.strictSame(await connection.nextText(), { type: 'supportedProtocol', version: 6 })
  matches(t, counts(0).dropped, { 'bad-request': 12, 'bad-frame': 4, 'bad-mix-packet': 2 })
})

function sensitive(keys: ClientKeys, request: unknown) {
  const nonce = randomBytes(12)
  const ciphertext = seal(keys.sharedKey, nonce, Buffer.from(JSON.stringify(request)))
  return { type: 'encryptedRequest', ciphertext: [...ciphertext], nonce: [...nonce] }
}

t.test('handles ForgetMe and RememberMe', async (t) => {
  const { join, counts, url } = await startTestNetwork(t)
  const { connection, keys } = await join(0)
  const ask = async (request: unknown): Promise<unknown> => {
    connection.sendJson(sensitive(keys, request))
    const answer = await connection.nextText()
    t.equal(answer?.type, 'encryptedResponse')
    const bytes = (field: string) => Buffer.from(answer?.[field] as number[])
    return JSON.parse(unseal(keys.sharedKey, bytes('nonce'), bytes('ciphertext')).toString())
  }
  t.strictSame(await ask({ RememberMe: { session_type: 'Mixnet' } }), { RememberMeAck: {} })
  t.strictSame(await ask({ ForgetMe: { client: false, stats: true } }), { ForgetMeAck: {} })
  t.equal(counts(0).clients?.registered, 1)
  t.strictSame(await ask({ ForgetMe: { client: true, stats: true } }), { ForgetMeAck: {} })
  t.equal(counts(0).clients?.registered, 0)
  const again = await openConnection(url(0))
  t.equal(await authenticate(again, keys), 'the client is not registered')
})

t.test('queued messages arrive before the response to the authentication', async (t) => {
  const { join, counts, url, send } = await startTestNetwork(t)
  const alice = await join(0)
  const bob = await join(1)
  bob.connection.socket.terminate()
  await until(() => counts(1).clients?.connected === 0)
  const count = 40
  for (let i = 0; i < count; i++) send(alice, bob, i)
  for (let i = 0; i < count; i++) {
    t.strictSame(await nextPushed(alice.connection, alice.keys), ackMark)
  }
  matches(t, counts(1).clients, { waitingMessages: count, waitingBytes: count * 1643 })

  const connection = await openConnection(url(1))
  const order: string[] = []
  connection.socket.on('message', (_data, isBinary) => order.push(isBinary ? 'message' : 'answer'))
  t.equal(await authenticate(connection, bob.keys), true)
  t.strictSame(order, [...new Array(count).fill('message'), 'answer'])
  matches(t, counts(1).clients, { waitingMessages: 0 }, 'and has left the gateway')
  const numbers = new Set<number>()
  while (numbers.size < count) numbers.add(numberOf(await nextPushed(connection, bob.keys)))
})

t.test('messages that are not fetched expire', async (t) => {
  const { join, counts, send, url } = await startTestNetwork(t, { limits: { messageAgeMsMax: 1 } })
  const alice = await join(0)
  const bob = await join(1)
  bob.connection.socket.terminate()
  await until(() => counts(1).clients?.connected === 0)
  for (let i = 0; i < 3; i++) send(alice, bob, i)
  await until(() => counts(1).dropped['queue-expired'] === 3)
  matches(t, counts(1).clients, { waitingMessages: 0, waitingBytes: 0 })
  const connection = await openConnection(url(1))
  t.equal(await authenticate(connection, bob.keys), true)
})

t.test('an API connection stays open while it is in use', async (t) => {
  const { net } = await startTestNetwork(t, { limits: { strangerMsMax: 1_000 } })
  const agent = new Agent({ keepAlive: true, maxSockets: 1 })
  t.teardown(() => agent.destroy())
  const sockets = new Set<unknown>()
  const ask = async () => {
    const request = get(net.countersUrl, { agent })
    const [response] = (await once(request, 'response')) as [IncomingMessage]
    sockets.add(response.socket)
    response.resume()
    await once(response, 'end')
  }
  const start = performance.now()
  while (performance.now() - start < 2_000) {
    await ask()
    await new Promise((resolve) => setTimeout(resolve, 100))
  }
  t.equal(sockets.size, 1)
})
