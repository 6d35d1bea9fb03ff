import { once } from 'node:events'
import { mkdtemp, rm } from 'node:fs/promises'
import { type AddressInfo, createConnection } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import t from 'tap'
import { WebSocket, WebSocketServer } from 'ws'
import {
  decodeRequest,
  decodeResponse,
  encodeResponse,
} from '../../client/mixnet/nym-client-frames.js'
import { openNymClientTransport } from '../../client/mixnet/nym-client-transport.js'
import { openNymWasmTransport } from '../../client/mixnet/nym-wasm-transport.js'
import type { ServerTransport, TransportEvents } from '../../client/mixnet/transport.js'
import {
  type NymClientWebsocket,
  type NymClientWebsocketOptions,
  startNymClientWebsocket,
} from '../../tools/nym-client/nym-client-websocket.js'
import { matches } from '../support/matches.js'
import { clientCases, expectTransportError, serverCases } from './conformance.js'
import { answerEchoes } from './echo-peer.js'
import { Inbox, sameBytes, utf8 } from './inbox.js'
import { startTestNetwork, type TestNetwork } from './test-network.js'

const messageBytesMax = 128 * 1024

function startClient(
  network: TestNetwork,
  more: Partial<NymClientWebsocketOptions> = {},
): Promise<NymClientWebsocket> {
  return startNymClientWebsocket({ apiUrl: network.apiUrl, port: 0, ...more })
}

function openWasm(network: TestNetwork, events: TransportEvents): Promise<ServerTransport> {
  return openNymWasmTransport(
    { apiUrl: network.apiUrl, coverTraffic: false, averageHopDelayMs: 0, messageBytesMax },
    events,
  )
}

/** Opens a transport with its own nym-client, which is closed together with it. */
async function openWithClient(
  network: TestNetwork,
  events: TransportEvents,
  more: Partial<NymClientWebsocketOptions> = {},
): Promise<ServerTransport> {
  const client = await startClient(network, more)
  const carrier = await openNymClientTransport({ url: client.url, messageBytesMax }, events)
  return {
    address: carrier.address,
    get state() {
      return carrier.state
    },
    send: (...args) => carrier.send(...args),
    reply: (...args) => carrier.reply(...args),
    async close() {
      await carrier.close()
      await client.close()
    },
  }
}

/** Connects to the nym-client as nymCHAT's programs do, with text frames over a plain websocket. */
async function speakText(url: string) {
  const websocket = new WebSocket(url)
  const frames: Record<string, unknown>[] = []
  let told = () => {}
  websocket.on('message', (data, isBinary) => {
    frames.push({ ...JSON.parse(String(data)), isBinary })
    told()
  })
  websocket.on('error', () => {})
  await new Promise((resolve) => websocket.once('open', resolve))
  return {
    websocket,
    say: (frame: unknown) =>
      websocket.send(typeof frame === 'string' ? frame : JSON.stringify(frame)),
    async hear(): Promise<Record<string, unknown>> {
      while (frames.length === 0) {
        await new Promise<void>((resolve) => {
          told = resolve
        })
      }
      return frames.shift() ?? {}
    },
    async leave() {
      const gone = new Promise((resolve) => websocket.once('close', resolve))
      websocket.close()
      await gone
    },
  }
}

t.test(
  'the nym-client transport passes the conformance suite on the drop-in nym-client',
  async (t) => {
    const network = await startTestNetwork({ gateways: 1 })
    const open = (events: TransportEvents) => openWithClient(network, events)
    const peer: ServerTransport = await openWasm(network, new Inbox(answerEchoes(() => peer)))
    const peerAddress = peer.address
    for (const { name, run } of clientCases) {
      await t.test(`as a client: ${name}`, () => run({ open, peerAddress, messageBytesMax }))
    }
    const dataDirectory = await mkdtemp(join(tmpdir(), 'nym-client-'))
    const openKept = (events: TransportEvents) => openWithClient(network, events, { dataDirectory })
    const openAsker = (events: TransportEvents) => openWasm(network, events)
    for (const { name, run } of serverCases) {
      await t.test(`as a server: ${name}`, () =>
        run({ open, openAsker, openKept, messageBytesMax }),
      )
    }
    await rm(dataDirectory, { recursive: true })
    await peer.close()
    await network.close()
  },
)

t.test('carries a conversation in text frames, as nymCHAT uses them', async (t) => {
  const network = await startTestNetwork({ gateways: 2 })
  const [serverClient, aliceClient] = [await startClient(network), await startClient(network)]
  const server = await speakText(serverClient.url)
  const alice = await speakText(aliceClient.url)
  server.say('{"type": "selfAddress"}')
  const { address } = await server.hear()
  t.equal(address, serverClient.address)
  const register = JSON.stringify({ action: 'register', usernym: 'älice', publicKey: 'pem\n' })
  alice.say({ type: 'sendAnonymous', recipient: address, message: register, replySurbs: 10 })
  const request = await server.hear()
  matches(t, request, { type: 'received', message: register, isBinary: false })
  t.match(request.senderTag, /^[1-9A-HJ-NP-Za-km-z]{18,22}$/)
  server.say({ type: 'reply', senderTag: request.senderTag, message: 'challenge' })
  t.strictSame(await alice.hear(), {
    type: 'received',
    message: 'challenge',
    senderTag: null,
    isBinary: false,
  })
  alice.say({ type: 'send', recipient: address, message: 'plain', connectionId: 7 })
  t.strictSame(await alice.hear(), {
    type: 'laneQueueLength',
    lane: 7,
    queue_length: 0,
    isBinary: false,
  })
  matches(t, await server.hear(), { message: 'plain', senderTag: null })

  await server.leave()
  for (const message of ['anybody?', 'hello?']) {
    alice.say({ type: 'sendAnonymous', recipient: address, message, replySurbs: 2 })
  }
  alice.say({ type: 'send', recipient: aliceClient.address, message: 'as long as to the server' })
  await alice.hear()
  const again = await speakText(serverClient.url)
  again.say({ type: 'reply', senderTag: request.senderTag, message: 'I am back' })
  const waited = [await again.hear(), await again.hear()].map(({ message }) => message)
  t.strictSame(waited.sort(), ['anybody?', 'hello?'], 'messages waited for the application')
  matches(t, await alice.hear(), { message: 'I am back' })
  t.strictSame(serverClient.dropped, { unread: 0, oversized: 0 })
  await Promise.all([again.leave(), alice.leave()])
  await Promise.all([serverClient.close(), aliceClient.close()])
  await network.close()
})

t.test('invalid frames get an error response and do no harm', async (t) => {
  const network = await startTestNetwork({ gateways: 1 })
  const client = await startClient(network)
  const application = await speakText(client.url)
  const faults: [frame: unknown, message: RegExp][] = [
    ['not json', /^malformed request:/],
    ['null', /^malformed request:/],
    ['['.repeat(100_000), /^malformed request:/],
    [{ type: 'update' }, /^malformed request:unknown variant `update`/],
    [{ type: 'send', recipient: 'nobody', message: 'x' }, /^malformed request:/],
    [{ type: 'reply', senderTag: '3UPfwJQJ6NNLkMdT3Mi6vs', message: 'x' }, /^other:no message/],
    [
      { type: 'send', recipient: client.address, message: 'x'.repeat(1024 * 1024) },
      /^other:a frame has at most 1048576 bytes/,
    ],
  ]
  for (const [frame, message] of faults) {
    application.say(frame)
    matches(t, await application.hear(), { type: 'error', message })
  }
  application.say({ type: 'selfAddress' })
  matches(t, await application.hear(), { address: client.address }, 'it goes on')
  await application.leave()

  const binary = new WebSocket(client.url)
  await once(binary, 'open')
  binary.send(Uint8Array.of(9))
  const [error] = (await once(binary, 'message')) as [Buffer]
  matches(t, decodeResponse(new Uint8Array(error)), { kind: 'error', code: 3 })
  binary.on('error', () => {})
  binary.send(new Uint8Array(17 * 1024 * 1024))
  const [code] = (await once(binary, 'close')) as [number]
  t.ok(code === 1009 || code === 1006, 'what is absurd ends this connection')
  const garbage = createConnection(Number(new URL(client.url).port), '127.0.0.1')
  garbage.on('error', () => {}).resume()
  garbage.write('\0\xff garbage\r\n\r\n')
  await once(garbage, 'close')

  const next = await speakText(client.url)
  next.say({ type: 'send', recipient: client.address, message: 'still here' })
  matches(t, await next.hear(), { type: 'received', message: 'still here' })
  await next.leave()
  await client.close()
  await network.close()
})

t.test(
  'serves one application at a time, and the transport reconnects once the nym-client is free',
  async (t) => {
    const network = await startTestNetwork({ gateways: 1 })
    const dataDirectory = await mkdtemp(join(tmpdir(), 'nym-client-'))
    const client = await startClient(network, { dataDirectory })
    const { url } = client
    const inbox = new Inbox()
    const carrier = await openNymClientTransport({ url, messageBytesMax, waitMsMax: 20_000 }, inbox)
    const second = openNymClientTransport({ url, connectTimeoutMs: 600 }, new Inbox())
    t.match((await expectTransportError(second, 'disconnected')).message, /no nym-client at ws:/)

    await client.close()
    await inbox.state('reconnecting')
    const waiting = carrier.send(carrier.address, utf8('while it was down'), 0)
    const port = Number(new URL(url).port)
    const restarted = await startClient(network, { dataDirectory, port })
    t.equal(restarted.address, carrier.address)
    await waiting
    await inbox.frame(({ bytes }) => sameBytes(bytes, utf8('while it was down')), 'what waited')
    t.equal(carrier.state, 'connected')
    await restarted.close()

    await rm(dataDirectory, { recursive: true })
    const other = await startClient(network, { port })
    await inbox.state('failed')
    t.match(
      (await expectTransportError(carrier.send(other.address, utf8('x'), 0), 'failed')).message,
      /address/,
    )
    await Promise.all([carrier.close(), other.close()])
    await network.close()
  },
)

t.test('reconnects to a nym-client that stops responding', async (t) => {
  const address =
    'CytBseW6yFXUMzz4SGAKdNLGR7q3sJLLYxyBGvutNEQV.4QXYyEVc5fUDjmmi8PrHN9tdUFV4PCvSJE1278cHyvoe@4sBbL1ngf1vtNqykydQKTFh26sQCw888GpUqvPvyNB4f'
  const server = new WebSocketServer({ port: 0, host: '127.0.0.1' })
  await once(server, 'listening')
  const port = (server.address() as AddressInfo).port
  // The first connection answers only the greeting, and the second answers nothing.
  const answersOf = [1, 0]
  let connections = 0
  const sent: string[] = []
  server.on('connection', (socket) => {
    let answers = answersOf[connections++] ?? Number.POSITIVE_INFINITY
    socket.on('message', (data: Buffer) => {
      const request = decodeRequest(new Uint8Array(data))
      if (request.kind === 'send') sent.push(new TextDecoder().decode(request.message))
      if (request.kind !== 'selfAddress' || answers-- <= 0) return
      socket.send(encodeResponse({ kind: 'selfAddress', address }))
    })
  })
  const inbox = new Inbox()
  const url = `ws://127.0.0.1:${port}`
  const carrier = await openNymClientTransport({ url, answerMsMax: 3_000 }, inbox)
  await carrier.send(address, utf8('is anybody there?'), 0)
  t.ok(connections >= 3, `${connections} connections`)
  t.ok(sent.length >= 2, 'the message went again')
  t.strictSame(inbox.states.slice(0, 3), ['connected', 'reconnecting', 'connected'])
  await carrier.close()
  server.close()
})
