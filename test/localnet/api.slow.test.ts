import { once } from 'node:events'
import { createServer, request as httpRequest, type IncomingMessage } from 'node:http'
import type { AddressInfo } from 'node:net'
import { chromium } from 'playwright-core'
import t from 'tap'
import { type Localnet, startLocalnet } from '../../tools/localnet/index.js'
import { chromiumLaunchOptions, skip } from '../support/chromium.js'
import { matches } from '../support/matches.js'
import { until } from '../support/until.js'
import { certificate, certificateKey } from './localhost-certificate.js'
import {
  ackMark,
  claimBandwidth,
  fetchTopology,
  messagePacket,
  nextPushed,
  numberedMessage,
  openConnection,
  packetFrame,
} from './protocol-client.js'
import { startTestNetwork, type TestClient, type TestNetwork } from './test-network.js'

interface NodeList {
  readonly metadata: { readonly absolute_epoch_id: number; readonly rotation_id: number }
  readonly nodes: { readonly data: readonly ApiEntry[] }
}

interface ApiEntry {
  readonly node_id: number
  readonly x25519_sphinx_pubkey: string
  readonly performance: string
  readonly entry: object | null
}

interface RotationInfo {
  readonly key_rotation_state: {
    readonly validity_epochs: number
    readonly initial_epoch_id: number
  }
  readonly current_absolute_epoch_id: number
  readonly current_epoch_start: string
  readonly epoch_duration: { readonly secs: number }
  readonly progress: { readonly current_key_rotation_id: number }
}

async function documents({ apiUrl }: Localnet) {
  const get = async (path: string) => (await fetch(`${apiUrl}${path}`)).json()
  const list = (name: string) =>
    get(`/v2/unstable/nym-nodes/skimmed/${name}?page=0`) as Promise<NodeList>
  return {
    mixes: await list('mixnodes/active'),
    gateways: await list('entry-gateways'),
    rewarded: (await get('/v1/nym-nodes/rewarded-set')) as {
      epoch_id: number
      entry_gateways: number[]
    },
    rotation: (await get('/v1/epoch/key-rotation-info')) as RotationInfo,
  }
}

t.test('the API documents are consistent, before and after a key rotation', async (t) => {
  const { net } = await startTestNetwork(t)
  const before = await documents(net)
  net.faults.rotateKeys()
  const after = await documents(net)
  for (const { mixes, gateways, rewarded, rotation } of [before, after]) {
    const { absolute_epoch_id: epoch, rotation_id: rotationId } = mixes.metadata
    matches(t, gateways.metadata, { absolute_epoch_id: epoch, rotation_id: rotationId })
    t.equal(rewarded.epoch_id, epoch)
    t.equal(rotation.current_absolute_epoch_id, epoch)
    t.equal(rotation.progress.current_key_rotation_id, rotationId)
    const { validity_epochs: length, initial_epoch_id: initial } = rotation.key_rotation_state
    t.equal(Math.floor((epoch - initial) / length), rotationId, 'as clients calculate it')
    matches(t, rotation, {
      key_rotation_state: { validity_epochs: 24 },
      epoch_duration: { secs: 3600 },
    })
    t.ok(Date.parse(rotation.current_epoch_start) <= Date.now())
  }
  t.equal(after.mixes.metadata.rotation_id, before.mixes.metadata.rotation_id + 1)
  const keys = ({ mixes, gateways }: typeof before) =>
    [...mixes.nodes.data, ...gateways.nodes.data].map((node) => node.x25519_sphinx_pubkey)
  t.equal(new Set([...keys(before), ...keys(after)]).size, 10, 'every node has a new key')
})

t.test(
  'packets for the keys of the previous rotation are accepted for one more epoch',
  async (t) => {
    const network = await startTestNetwork(t)
    const [alice, bob] = [await network.join(0), await network.join(1)]
    const old = network.topology
    const dropped = () => network.net.counters().nodes[0]?.dropped
    await exchange(alice, bob, old, 0)
    network.net.faults.rotateKeys()
    const young = await fetchTopology(network.net)
    // The first rotation is even (2), the next odd (1).
    for (const keyRotation of [0, 2]) await exchange(alice, bob, old, keyRotation)
    for (const keyRotation of [0, 1]) await exchange(alice, bob, young, keyRotation)
    t.strictSame(dropped(), {})
    sendOne(alice, bob, young, 2)
    await until(() => dropped()?.InvalidHeader === 1)
    network.net.faults.rotateKeys()
    sendOne(alice, bob, old, 0)
    await t.resolves(
      until(() => dropped()?.InvalidHeader === 2),
      'and then they do not',
    )
  },
)

function sendOne(
  { connection, keys, id }: TestClient,
  to: TestClient,
  topology: TestNetwork['topology'],
  keyRotation: number,
): void {
  const { firstPort, packet } = messagePacket({
    topology,
    toGateway: 1,
    to: to.id,
    message: numberedMessage(1),
    ackTo: { gateway: 0, client: id },
  })
  connection.sendBinary(packetFrame(keys, firstPort, packet, keyRotation))
}

async function exchange(
  from: TestClient,
  to: TestClient,
  topology: TestNetwork['topology'],
  keyRotation: number,
): Promise<void> {
  sendOne(from, to, topology, keyRotation)
  const message = await nextPushed(to.connection, to.keys)
  const ack = await nextPushed(from.connection, from.keys)
  if (!message?.equals(numberedMessage(1)) || !ack?.equals(ackMark)) throw new Error('lost')
}

t.test("the API reflects a gateway's rating and visibility", async (t) => {
  const { net, join } = await startTestNetwork(t)
  const { connection } = await join(0)
  const [first, second] = (await documents(net)).gateways.nodes.data
  t.equal(first?.performance, '1')
  net.faults.ratePerformance(0, 0.25)
  net.faults.hideGateway(1, true)
  const changed = await documents(net)
  matches(t, changed.gateways.nodes.data, [{ node_id: first?.node_id, performance: '0.25' }])
  t.equal(changed.gateways.nodes.data.length, 1)
  t.strictSame(changed.rewarded.entry_gateways, [first?.node_id])
  net.faults.hideGateway(1, false)
  net.faults.hideGateway(0, true)
  t.strictSame((await documents(net)).rewarded.entry_gateways, [second?.node_id])
  t.ok(await claimBandwidth(connection), 'a hidden gateway runs on')
  t.throws(() => net.faults.ratePerformance(0, 1.5), /performance must be a number from 0 to 1/)
})

t.test('nym-api can be stopped and restarted', async (t) => {
  const { net } = await startTestNetwork(t)
  await net.faults.stopApi()
  await t.rejects(documents(net))
  t.equal((await fetch(net.countersUrl)).status, 200, 'the counters stay')
  await net.faults.startApi()
  await t.resolves(documents(net))
})

t.test('gateways offer wss beside ws', async (t) => {
  const tls = { certificate, key: certificateKey, hostname: 'localhost' }
  const { net, url, join } = await startTestNetwork(t, { tls })
  await join(0)
  const { gateways } = await documents(net)
  const entries = gateways.nodes.data.map(({ entry }) => entry as Record<string, unknown>)
  matches(t, entries[0], { hostname: 'localhost', ws_port: Number(new URL(url(0)).port) })
  for (const [index, { wss_port }] of entries.entries()) {
    const secure = `wss://localhost:${wss_port}`
    const connection = await openConnection(secure, { ca: certificate })
    connection.sendJson({ type: 'supportedProtocol' })
    matches(t, await connection.nextText(), { version: 6 })
    connection.sendJson({ type: 'whatever' })
    matches(t, await connection.nextText(), { type: 'error' })
    t.equal(await connection.closed(), 1006)
    const stays = await openConnection(secure, { ca: certificate })
    await net.stopGateway(index)
    t.equal(await stays.closed(), 1006)
    await net.startGateway(index)
    await openConnection(secure, { ca: certificate })
  }
  const garbage = { ...tls, key: 'x' }
  await t.rejects(startTestNetwork(t, { tls: garbage }), /tls must have a certificate and its key/)
  await t.rejects(
    startTestNetwork(t, { tls: { ...tls, hostname: 'a/b' } }),
    /tls must name the host/,
  )
})

/** Posts to `/faults` as a program would, with arbitrary headers, and returns the response. */
async function post(net: Localnet, body: unknown, headers: Record<string, string> = {}) {
  const { port } = new URL(net.apiUrl)
  const request = httpRequest({ port, path: '/faults', method: 'POST' })
  request.setHeader('content-type', 'application/json')
  for (const [name, value] of Object.entries(headers)) request.setHeader(name, value)
  request.end(typeof body === 'string' ? body : JSON.stringify(body))
  const [response] = (await once(request, 'response')) as [IncomingMessage]
  let text = ''
  for await (const chunk of response) text += chunk
  return { status: response.statusCode, ...(JSON.parse(text) as { message?: string }) }
}

t.test('programs can inject faults over HTTP', async (t) => {
  const { net, join } = await startTestNetwork(t)
  const { connection } = await join(0)
  for (const [body, message] of [
    ['{', /not a JSON object/],
    ['5', /not a JSON object/],
    [{ fault: 'x'.repeat(5000) }, /too long/],
    [{ fault: 'constructor' }, /fault must be one of end-bandwidth, charge, /],
    [{ fault: 'charge' }, /gateway must be a number/],
    [{ fault: 'charge', gateway: 2 }, /there is no gateway 2, only 0 to 1/],
    [{ fault: 'charge', gateway: 0, on: 'no' }, /on must be true or false/],
    [{ fault: 'set-clock', gateway: 0 }, /aheadSeconds must be a number/],
    [{ fault: 'move-gateway', gateway: 0, port: 1.5 }, /port must be a whole number/],
  ] as const) {
    matches(t, await post(net, body), { status: 400, message })
  }
  const asked = { fault: 'charge', gateway: 0 }
  t.strictSame(await post(net, asked, { host: 'mixnet:8900' }), { status: 200, ...asked })
  t.equal(await claimBandwidth(connection), undefined)
  await net.stopGateway(1)
  matches(t, await post(net, { fault: 'start-gateway', gateway: 1 }), { status: 200 })
  matches(t, await post(net, { fault: 'start-gateway', gateway: 1 }), {
    status: 500,
    message: 'the gateway is running',
  })
})

t.test('requests from web pages cannot inject faults', async (t) => {
  const { net, counts } = await startTestNetwork(t)
  const fault = { fault: 'stop-gateway', gateway: 0 }
  for (const headers of [
    { origin: 'http://127.0.0.1:80' },
    { origin: 'null' },
    { 'sec-fetch-site': 'same-origin' },
    { host: 'rebound.example' },
  ]) {
    matches(t, await post(net, fault, headers as Record<string, string>), { status: 403 })
  }
  matches(t, await post(net, fault, { 'content-type': 'text/plain' }), { status: 405 })
  t.equal((await fetch(new URL('/faults', net.apiUrl))).status, 405)
  t.equal(counts(0).running, true)
})

t.test('a page in Chromium cannot inject faults by any means', { skip }, async (t) => {
  const { net, counts } = await startTestNetwork(t)
  const page = createServer((_request, response) => {
    response.setHeader('content-type', 'text/html').end('<!doctype html><title>page</title>')
  }).listen(0, '127.0.0.1')
  await once(page, 'listening')
  const browser = await chromium.launch(chromiumLaunchOptions())
  t.teardown(async () => {
    await browser.close()
    page.close()
  })
  const tab = await browser.newPage()
  const faults = new URL('/faults', net.apiUrl).href
  const tryAll = (url: string) =>
    tab.evaluate(async (address: string) => {
      const body = JSON.stringify({ fault: 'stop-gateway', gateway: 0 })
      const json = { 'content-type': 'application/json' }
      const outcome = async (init: RequestInit) =>
        fetch(address, { method: 'POST', body, ...init }).then(
          ({ status, type }) => `${type} ${status}`,
          () => 'blocked',
        )
      return [
        await outcome({ headers: json }),
        await outcome({ mode: 'no-cors' }),
        await outcome({ mode: 'no-cors', headers: json }),
      ]
    }, url)
  await tab.goto(`http://127.0.0.1:${(page.address() as AddressInfo).port}/`)
  t.strictSame(await tryAll(faults), ['blocked', 'opaque 0', 'opaque 0'])
  // A page with the API's own origin, as after DNS rebinding.
  await tab.goto(net.countersUrl)
  t.strictSame(await tryAll(faults), ['basic 403', 'basic 403', 'basic 403'])
  t.equal(counts(0).running, true, 'nothing has happened')
})

t.test('a network with an external nym-api forwards the responses of that API', async (t) => {
  const elsewhere = await startLocalnet()
  t.teardown(() => elsewhere.close())
  const closed = 'http://127.0.0.1:1/api'
  const net = await startLocalnet({ nymApi: [closed, `${elsewhere.apiUrl}/`] })
  t.teardown(() => net.close())
  const ask = async ({ apiUrl }: Localnet, path: string, options?: RequestInit) => {
    const response = await fetch(`${apiUrl}/${path}`, options)
    return { status: response.status, answer: await response.json() }
  }
  const set = await ask(elsewhere, 'v1/nym-nodes/rewarded-set')
  t.equal(set.status, 200)
  t.strictSame(await ask(net, 'v1/nym-nodes/rewarded-set'), set)
  const question = { method: 'POST', body: '["127.0.0.1"]' }
  const found = await ask(elsewhere, 'v1/unstable/nym-nodes/by-addresses', question)
  t.equal(found.status, 200)
  t.strictSame(await ask(net, 'v1/unstable/nym-nodes/by-addresses', question), found)
  const pages = { 0: 0, 2: 2, '-1': 0, '1e999': 0, x: 0 }
  for (const [page, answered] of Object.entries(pages)) {
    const list = await ask(net, `v2/unstable/nym-nodes/skimmed?page=${page}`)
    matches(t, list.answer, { nodes: { pagination: { page: answered } } }, `page ${page}`)
  }
  await elsewhere.close()
  matches(t, await ask(net, 'v1/nym-nodes/rewarded-set'), {
    status: 502,
    answer: { message: 'The nym-api of this mixnet does not answer.' },
  })
})
