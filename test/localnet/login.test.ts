import { randomBytes } from 'node:crypto'
import t, { type Test } from 'tap'
import { generateSigningKeyPair } from '../../tools/localnet/protocol/signing-keys.js'
import { matches } from '../support/matches.js'
import { until } from '../support/until.js'
import {
  authenticate,
  authenticationRequest,
  type GatewayConnection,
  openConnection,
  register,
} from './protocol-client.js'
import { startTestNetwork } from './test-network.js'

/**
 * Returns the errors that an unauthenticated client receives before the gateway ends the TCP connection without a close
 * frame.
 */
async function lastWords(t: Test, connection: GatewayConnection): Promise<unknown[]> {
  const messages: unknown[] = []
  for (;;) {
    const text = await connection.nextText()
    if (text === undefined) break
    if (text.type !== 'error' && text.type !== 'handshakeError') {
      t.fail(`unexpected: ${JSON.stringify(text)}`)
    }
    messages.push(text.message)
  }
  t.equal(await connection.closed(), 1006)
  return messages
}

t.test(
  'an unauthenticated client may only ask for the protocol, register or authenticate',
  async (t) => {
    const { url } = await startTestNetwork(t)
    const onlyThese = "Only 'Register' or 'Authenticate' requests are allowed"
    const unexpected = (type: string) =>
      `received a Message of type ${type} which was not expected in this context`
    for (const [send, message] of [
      [({ socket }) => socket.ping(), unexpected('ping')],
      [({ socket }) => socket.pong(), unexpected('pong')],
      [
        ({ socket }) => socket.send(randomBytes(100)),
        'possibly received a sphinx packet without prior authentication. Request is going to be ignored',
      ],
      [({ socket }) => socket.send('{'), onlyThese],
      [(connection) => connection.sendJson({ type: 'whatever' }), onlyThese],
      [(connection) => connection.sendJson({ type: 'claimFreeTestnetBandwidth' }), onlyThese],
      [(connection) => connection.sendJson({ type: 'authenticateV2', nonce: '' }), onlyThese],
      [(connection) => connection.sendJson({ type: 'handshakeError', message: 'x' }), onlyThese],
      [
        (connection) => {
          connection.sendJson({ type: 'authenticate', address: '', enc_address: '', iv: '' })
        },
        'the legacy authentication method is no longer supported. please update your client',
      ],
    ] as [(connection: GatewayConnection) => void, string][]) {
      const connection = await openConnection(url(0))
      connection.sendJson({ type: 'supportedProtocol' })
      t.strictSame(await connection.nextText(), { type: 'supportedProtocol', version: 6 })
      const heard: string[] = []
      connection.socket.on('message', () => heard.push('text'))
      connection.socket.on('pong', () => heard.push('pong'))
      send(connection)
      t.strictSame(await lastWords(t, connection), [message])
      const isPing = message === unexpected('ping')
      t.strictSame(heard, isPing ? ['text', 'pong'] : ['text'], 'a ping is answered all the same')
    }
  },
)

t.test(
  'an unauthenticated client that sends nothing is disconnected after a timeout',
  async (t) => {
    const { url, counts } = await startTestNetwork(t, { limits: { strangerMsMax: 300 } })
    const connection = await openConnection(url(0))
    t.strictSame(await lastWords(t, connection), ['timed out while waiting for initial data'])
    t.equal(counts(0).dropped['handshake-timeout'], 1)
  },
)

t.test(
  'a failed authentication gets its error twice, with the first reason that applies',
  async (t) => {
    const { url, join, counts } = await startTestNetwork(t)
    const { keys, connection: first } = await join(0)
    first.socket.terminate()
    await until(() => counts(0).clients?.connected === 0)
    const now = Math.floor(Date.now() / 1000)
    const wrongSignature = { requestSignature: new Array(64).fill(1) }
    const strange = { ...keys, identity: generateSigningKeyPair() }
    const wrongKey = { ...keys, sharedKey: randomBytes(32) }
    const used = authenticationRequest(keys, now + 50)
    const again = await openConnection(url(0))
    again.sendJson(used)
    matches(t, await again.nextText(), { type: 'authenticate', status: true })
    const version = 'incompatible protocol version. Ours is 6 and the client reports'
    const time = '\\d{4}-\\d\\d-\\d\\d \\d{1,2}:\\d\\d:\\d\\d\\.\\d{1,3} \\+00:00:00'
    for (const [request, message] of [
      [{ ...authenticationRequest(keys, 0, 3), ...wrongSignature }, `${version} 3`],
      [authenticationRequest(keys, now, 7), `${version} 7`],
      [
        { ...authenticationRequest(strange, now - 3600), ...wrongSignature },
        `^the provided request timestamp is excessively skewed. got ${time} whilst the server time is ${time}$`,
      ],
      [authenticationRequest(keys, now + 3600), 'excessively skewed'],
      [
        { ...authenticationRequest(strange), ...wrongSignature },
        '^failed to verify request signature$',
      ],
      [{ ...used, requestUnixTimestamp: now + 51 }, '^failed to verify request signature$'],
      [authenticationRequest(strange), '^the client is not registered$'],
      [authenticationRequest(wrongKey, now), '^failed to verify provided address ciphertext$'],
      [used, '^the provided request timestamp is smaller or equal to one previously used$'],
      [authenticationRequest(keys, now + 49), 'smaller or equal'],
    ] as const) {
      const connection = await openConnection(url(0))
      connection.sendJson(request)
      const [message1, message2, ...others] = await lastWords(t, connection)
      t.match(message1, new RegExp(message))
      t.equal(message2, message1)
      t.strictSame(others, [])
    }
    matches(t, counts(0), { dropped: { 'refused-authentication': 10 }, clients: { connected: 1 } })
  },
)

t.test(
  'a successful authentication gets the right response for each protocol version',
  async (t) => {
    const { url, join, counts } = await startTestNetwork(t)
    const { keys, connection: first } = await join(0)
    first.socket.terminate()
    for (const protocol of [4, 5, 6]) {
      await until(() => counts(0).clients?.connected === 0)
      const connection = await openConnection(url(0))
      connection.sendJson(authenticationRequest(keys, undefined, protocol))
      t.strictSame(await connection.nextText(), {
        type: 'authenticate',
        protocol_version: protocol,
        status: true,
        bandwidth_remaining: 64 * 1024 ** 3,
        upgrade_mode: false,
      })
      connection.socket.terminate()
    }
  },
)

t.test('a failed handshake gets a precise error', async (t) => {
  const { url, counts } = await startTestNetwork(t, { limits: { handshakeMsMax: 300 } })
  const payload = (data: Buffer) => ({
    type: 'handshakePayload',
    protocol_version: 3,
    data: [...data],
  })
  const prefix = 'Failed to perform registration handshake: '
  const malformed = 'sent request was malformed'
  const connect = async (first: Buffer) => {
    const connection = await openConnection(url(0))
    connection.sendJson(payload(first))
    return connection
  }
  const tooShort = await connect(randomBytes(31))
  t.strictSame(await lastWords(t, tooShort), [prefix + malformed, prefix + malformed])
  const short = await connect(randomBytes(64))
  t.strictSame(await lastWords(t, short), [malformed, prefix + malformed, prefix + malformed])

  for (const [second, message] of [
    [payload(randomBytes(92)), 'failed to either encrypt or decrypt provided message'],
    [payload(randomBytes(91)), 'received response was malformed:'],
    [{ type: 'handshakeError', message: 'no' }, 'error on the remote: no'],
    [{ type: 'supportedProtocol' }, 'timed out waiting for a handshake message'],
  ] as const) {
    const connection = await connect(randomBytes(80))
    matches(t, await connection.nextText(), { type: 'handshakePayload', protocol_version: 3 })
    connection.sendJson(second)
    const expected = [message, prefix + message, prefix + message]
    t.strictSame(await lastWords(t, connection), expected)
  }
  matches(t, counts(0), { dropped: { 'refused-handshake': 6 }, clients: { registered: 0 } })
})

t.test('a second connection of a client is refused while the first is alive', async (t) => {
  const alreadyOpen = 'There is already an open connection to this client'
  const limits = { pongMsMax: 300_000 }
  const { url, join, counts } = await startTestNetwork(t, { limits })
  const { keys, connection: first } = await join(0)
  const pings: Buffer[] = []
  first.socket.on('ping', (data) => pings.push(data))

  const second = await openConnection(url(0))
  second.sendJson(authenticationRequest(keys))
  t.strictSame(await lastWords(t, second), [alreadyOpen, alreadyOpen])
  t.strictSame(
    pings.map(({ length }) => length),
    [8],
  )
  const third = await openConnection(url(0))
  third.sendJson({
    type: 'handshakePayload',
    protocol_version: 3,
    data: [...keys.identity.rawPublicKey, ...randomBytes(48)],
  })
  t.strictSame(await lastWords(t, third), [alreadyOpen, alreadyOpen])
  t.equal(pings.length, 1, 'for a registration nobody is pinged')
  const stale = await openConnection(url(0))
  const { keys: young } = await join(0)
  stale.sendJson(authenticationRequest(young, Math.floor(Date.now() / 1000) - 10))
  const staleMessage = 'attempted to overwrite client session with a stale authentication'
  t.strictSame(await lastWords(t, stale), [staleMessage, staleMessage])
  first.sendJson({ type: 'supportedProtocol' })
  matches(t, await first.nextText(), { version: 6 }, 'the first connection goes on')
  t.equal(counts(0).clients?.connected, 2)
})

t.test('a connection that does not answer pings is replaced by a new one', async (t) => {
  const { url, join, counts } = await startTestNetwork(t, { limits: { pongMsMax: 50 } })
  const { keys, connection: first } = await join(0)
  first.socket.pause()
  const second = await openConnection(url(0))
  // Sent back to back: a request that follows an authentication waits until that is decided.
  second.sendJson(authenticationRequest(keys))
  second.sendJson({ type: 'claimFreeTestnetBandwidth' })
  matches(t, await second.nextText(), { type: 'authenticate', status: true })
  matches(t, await second.nextText(), { type: 'bandwidth', available_total: 2 * 64 * 1024 ** 3 })
  first.socket.resume()
  t.equal(await first.closed(), 1006)
  t.equal(counts(0).clients?.connected, 1)
})

t.test('a client that registers again keeps its address and bandwidth', async (t) => {
  const { url, join, counts } = await startTestNetwork(t)
  const { keys, connection: first } = await join(0)
  first.socket.terminate()
  await until(() => counts(0).clients?.connected === 0)
  const connection = await openConnection(url(0))
  const renewed = await register(connection, keys.identity)
  connection.socket.terminate()
  await until(() => counts(0).clients?.connected === 0)
  t.equal(
    await authenticate(await openConnection(url(0)), keys),
    'failed to verify provided address ciphertext',
  )
  const again = await openConnection(url(0))
  again.sendJson(authenticationRequest(renewed))
  matches(t, await again.nextText(), { status: true, bandwidth_remaining: 64 * 1024 ** 3 })
  t.equal(counts(0).clients?.registered, 1)
})
