import { readFile } from 'node:fs/promises'
import { createServer } from 'node:http'
import { createRequire } from 'node:module'
import type { AddressInfo } from 'node:net'
import { dirname, join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { build } from 'esbuild'
import { chromium, type Page } from 'playwright-core'
import t from 'tap'
import { gatewayKeyOf } from '../../client/mixnet/address.js'
import { openNymWasmTransport } from '../../client/mixnet/nym-wasm-transport.js'
import type { ServerTransport } from '../../client/mixnet/transport.js'
import { chromiumLaunchOptions, skip } from '../support/chromium.js'
import type { PageApi, PageOptions } from './browser-page.js'
import { clientCases } from './conformance.js'
import { answerEchoes } from './echo-peer.js'
import { Inbox } from './inbox.js'
import { muteGateway } from './mute-gateway.js'
import { startTestNetwork } from './test-network.js'

declare const pageApi: PageApi

const messageBytesMax = 128 * 1024

/** Serves the page, both bundles, and the SDK's unmodified worker script. */
async function servePage() {
  const bundled = async (path: string) => {
    const entry = fileURLToPath(new URL(path, import.meta.url))
    const output = await build({
      entryPoints: [entry],
      bundle: true,
      format: 'iife',
      platform: 'browser',
      target: 'es2022',
      write: false,
      logLevel: 'silent',
    })
    return output.outputFiles[0]?.text ?? ''
  }
  const sdk = dirname(createRequire(import.meta.url).resolve('@nymproject/sdk/package.json'))
  const scripts: Record<string, string> = {
    '/page.js': await bundled('./browser-page.js'),
    '/worker.js': await bundled('../../client/mixnet/browser-worker.js'),
    '/nym-sdk-worker.js': await readFile(join(sdk, 'web-worker-0.js'), 'utf8'),
  }
  const server = createServer((request, response) => {
    const script = scripts[new URL(request.url ?? '/', 'http://page').pathname]
    response.setHeader('content-type', script === undefined ? 'text/html' : 'text/javascript')
    response.end(script ?? '<!doctype html><title>carrier</title><script src="page.js"></script>')
  })
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve))
  const { port } = server.address() as AddressInfo
  return { url: `http://127.0.0.1:${port}/`, server }
}

t.test('the transport works in Chromium', { skip }, async (t) => {
  const network = await startTestNetwork({ gateways: 2 })
  const [peersGateway, pagesGateway] = network.gateways
  if (peersGateway === undefined || pagesGateway === undefined) throw new Error('two gateways')
  const peer: ServerTransport = await openNymWasmTransport(
    {
      apiUrl: network.apiUrl,
      preferredGateway: peersGateway.identity,
      coverTraffic: false,
      averageHopDelayMs: 0,
      messageBytesMax: messageBytesMax + 1,
    },
    new Inbox(answerEchoes(() => peer)),
  )
  const { url, server } = await servePage()
  const browser = await chromium.launch(chromiumLaunchOptions())
  const options: PageOptions = {
    apiUrl: network.apiUrl,
    peerAddress: peer.address,
    messageBytesMax,
  }
  const page = await browser.newPage()
  page.setDefaultTimeout(120_000)
  await page.goto(url)

  await t.test('passes the conformance suite as a client', async (t) => {
    for (const [index, { name }] of clientCases.entries()) {
      await t.test(name, async (t) => {
        const run = page.evaluate(([at, given]) => pageApi.runCase(at, given), [
          index,
          options,
        ] as const)
        await t.resolves(run)
      })
    }
  })
  await t.test('only one page at a time can use an identity', async (t) => {
    const outcome = await page.evaluate((given) => pageApi.openTwice(given), options)
    t.equal(outcome, 'configuration')
  })
  await t.test('the address survives a reload', async (t) => {
    const before = await page.evaluate((given) => pageApi.keepOpen(given), options)
    await page.evaluate(() => pageApi.closeKept())
    await page.reload()
    const after = await page.evaluate((given) => pageApi.keepOpen(given), options)
    t.equal(after, before)
    t.equal(await asked(page, options, 'a question'), 'a question')
  })
  await t.test('lanes share the identity, and a temporary identity is deleted', async (t) => {
    // A page that was closed abruptly leaves its database behind, but no connection that would block the deletion.
    await page.evaluate(async () => {
      const request = indexedDB.open('wasm-client-storage-rookery-separate-00')
      await new Promise((resolve) => request.addEventListener('success', resolve))
      request.result.close()
    })
    const { addresses, databases } = await page.evaluate(
      (given) => pageApi.askSeparately(given),
      options,
    )
    const own = await page.evaluate(() => pageApi.keptAddress())
    t.strictSame(
      addresses.map((address) => address === own),
      [true, false],
    )
    t.equal(new Set([own, ...addresses].map(gatewayKeyOf)).size, 1, 'all at one gateway')
    t.strictSame(databases, ['wasm-client-storage-rookery'])
  })
  await t.test('reconnects after a gateway restarts', async (t) => {
    const before = await page.evaluate(() => pageApi.untilState('connected', 0))
    t.strictSame(before, ['connected'])
    for (const index of [0, 1]) {
      await network.stopGateway(index)
      await network.startGateway(index)
    }
    await page.evaluate(() => pageApi.untilState('reconnecting', 1))
    await page.evaluate(() => pageApi.untilState('connected', 2))
    t.equal(await asked(page, options, 'after the drop'), 'after the drop')
    const states = await page.evaluate(() => pageApi.closeKept())
    t.strictSame(states, ['connected', 'reconnecting', 'connected', 'closed'])
  })

  const signs = {
    'a return to the page': () => document.dispatchEvent(new Event('visibilitychange')),
    'going online': () => dispatchEvent(new Event('online')),
    'a change of the network': () => navigator.connection.dispatchEvent(new Event('change')),
  }
  for (const [sign, dispatch] of Object.entries(signs))
    await t.test(`${sign} reveals a dead socket, although nothing is sent`, async (t) => {
      await page.evaluate((given) => pageApi.keepOpen(given), {
        ...options,
        trafficMode: 'save-data',
        preferredGateway: pagesGateway.identity,
      })
      network.faults.freezeConnections(1)
      await page.evaluate(dispatch)
      await page.evaluate(() => pageApi.untilState('reconnecting', 1))
      t.equal(await asked(page, options, 'on a new socket'), 'on a new socket')
      await page.evaluate(() => pageApi.closeKept())
    })
  await t.test('a registration that was interrupted is repeated', async (t) => {
    await page.evaluate(async () => {
      const request = indexedDB.open('wasm-client-storage-rookery')
      await new Promise((resolve) => request.addEventListener('success', resolve))
      request.result
        .transaction('active_gateway', 'readwrite')
        .objectStore('active_gateway')
        .clear()
      request.result.close()
    })
    const address = await page.evaluate((given) => pageApi.keepOpen(given), {
      ...options,
      preferredGateway: pagesGateway.identity,
    })
    t.equal(gatewayKeyOf(address), pagesGateway.identity)
    await page.evaluate(() => pageApi.closeKept())
  })

  await t.test(
    'a silent gateway is tried only once, even by transports opened later',
    async (t) => {
      const keys = network.gateways.map(({ identity }) => identity)
      const open = (connectTimeoutMs: number) =>
        page.evaluate((given) => pageApi.keepOpen(given), { ...options, connectTimeoutMs })
      const own = keys.indexOf(gatewayKeyOf(await open(120_000)))
      await page.evaluate(() => pageApi.closeKept())
      const asked: (string | undefined)[] = []
      page.on('websocket', (socket) => {
        const port = new URL(socket.url()).port
        const key = network.gateways.find(({ url }) => new URL(url).port === port)?.identity
        // A client that registers connects twice.
        if (asked.at(-1) !== key || key === muted) asked.push(key)
      })
      let muted = keys[own]
      const first = await muteGateway(network, own)
      await open(120_000)
      await page.evaluate(() => pageApi.closeKept())
      await first.end()
      t.strictSame(asked.splice(0), [keys[own], keys[1 - own]])

      muted = keys[1 - own]
      const second = await muteGateway(network, 1 - own)
      await t.rejects(open(5_000), /does not answer/)
      await open(120_000)
      await page.evaluate(() => pageApi.closeKept())
      await second.end()
      t.strictSame(asked, [keys[1 - own], keys[own]])
    },
  )

  await browser.close()
  server.closeAllConnections()
  await new Promise((resolve) => server.close(resolve))
  await peer.close()
  await network.close()
})

function asked(page: Page, options: PageOptions, text: string): Promise<string> {
  return page.evaluate(([given, question]) => pageApi.ask(given, question), [
    options,
    text,
  ] as const)
}
