/**
 * Tests how Chromium enforces the page's security headers: the Nym client can connect, and no other host can be
 * reached.
 */
import { existsSync, readFileSync } from 'node:fs'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { extname, join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { build } from 'esbuild'
import { chromium, type Page } from 'playwright-core'
import type { Test } from 'tap'
import { exportSite } from '../../../client/web/export-site.js'
import { type SiteServer, serveSite } from '../../../client/web/serve-site.js'
import { loadSiteFiles } from '../../../client/web/site-files.js'
import type { PageApi } from '../../mixnet/browser-page.js'
import { startTestNetwork } from '../../mixnet/test-network.js'
import { launchOptions } from '../launch-options.js'

declare const pageApi: PageApi

/** Serves a folder with no headers other than the content type. */
async function serveFolder(t: Test, folder: string): Promise<string> {
  const types = new Map([
    ['.js', 'text/javascript'],
    ['.css', 'text/css'],
    ['.svg', 'image/svg+xml'],
  ])
  const server = createServer(({ url = '' }, response) => {
    const [path = ''] = url.split('?')
    const file = join(folder, path === '/' ? 'index.html' : path)
    response.setHeader('content-type', types.get(extname(file)) ?? 'text/html')
    response.end(existsSync(file) ? readFileSync(file) : undefined)
  })
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve))
  t.teardown(() => {
    server.closeAllConnections()
    server.close()
  })
  return `http://127.0.0.1:${(server.address() as AddressInfo).port}/`
}

/**
 * Bundles the browser transport as one script. It has to be injected through the debugger, because the page's policy
 * blocks other scripts.
 */
async function carrierScript(): Promise<string> {
  const entryPoints = [fileURLToPath(new URL('../../mixnet/browser-page.js', import.meta.url))]
  const { outputFiles } = await build({ entryPoints, bundle: true, write: false })
  return outputFiles[0]?.text ?? ''
}

/** Returns the hosts that pages contacted according to the browser's network log, including WebSockets and workers. */
function askedIn(log: string): readonly string[] {
  const lines = readFileSync(log, 'utf8').split('\n')
  const requests = lines.flatMap((line) => {
    if (!line.includes('"initiator":"http')) return []
    const { params } = JSON.parse(line.replace(/,$/, ''))
    return [new URL(params.url).host]
  })
  return [...new Set(requests)].sort()
}

const reaches = (page: Page, url: string) =>
  page.evaluate(
    // Without the policy this request would succeed, because `no-cors` does not read the response.
    (there) =>
      fetch(there, { mode: 'no-cors' }).then(
        () => true,
        () => false,
      ),
    url,
  )

/** Starts its own browser, whose network log must contain no other story's requests. */
export async function securityPolicies(t: Test): Promise<void> {
  const network = await startTestNetwork({ gateways: 1 })
  t.teardown(() => network.close())
  const { apiUrl } = network
  /** The same server under another origin. */
  const otherApiUrl = apiUrl.replace('127.0.0.1', 'localhost')
  const folder = t.testdir()
  const log = join(folder, 'network.json')
  const files = loadSiteFiles({ mixnet: { kind: 'local', apiUrl } })
  let server: SiteServer = await serveSite(files, { port: 0 })
  t.teardown(() => server.close())
  exportSite(files, join(folder, 'site'))
  const bare = await serveFolder(t, join(folder, 'site'))
  const camera = ['--use-fake-device-for-media-stream', '--use-fake-ui-for-media-stream']
  const browser = await chromium.launch(launchOptions(`--log-net-log=${log}`, ...camera))
  t.teardown(() => browser.close())
  const script = await carrierScript()

  for (const [how, url] of [
    ['by headers', server.url],
    ['by the page itself, where a host sends no headers', bare],
  ] as const) {
    await t.test(how, async (t) => {
      const page = await browser.newPage()
      page.setDefaultTimeout(60_000)
      const complaints: string[] = []
      page.on('console', (message) => {
        if (/policy/i.test(message.text())) complaints.push(message.text())
      })
      await page.goto(url)
      await page.evaluate(script)
      const options = { apiUrl, peerAddress: '', messageBytesMax: 1_024 }
      t.match(
        await page.evaluate((given) => pageApi.keepOpen(given), options),
        /\..*@/,
        'connected',
      )
      t.strictSame(complaints, [])
      t.equal(await reaches(page, url), true)
      t.equal(
        await reaches(page, `${apiUrl}/v1/epoch/current`),
        false,
        'only its worker asks nym-api',
      )
      await page.evaluate(() => {
        const script = document.createElement('script')
        script.textContent = 'document.title = "foreign"'
        document.head.append(script)
      })
      t.not(await page.title(), 'foreign', 'no other script runs')
      await page.close()
    })
  }

  await t.test(
    'allows the camera for QR codes and the microphone for voice messages',
    async (t) => {
      const page = await browser.newPage()
      await page.goto(server.url)
      const gets = (wanted: MediaStreamConstraints) =>
        page.evaluate(
          (one) =>
            navigator.mediaDevices.getUserMedia(one).then(
              () => 'yes',
              ({ name }) => String(name),
            ),
          wanted,
        )
      t.equal(await gets({ video: true }), 'yes')
      t.equal(await gets({ audio: true }), 'yes')
      await page.close()
    },
  )

  await t.test('a cached page adopts changed headers from its server', async (t) => {
    const page = await browser.newPage()
    page.setDefaultTimeout(60_000)
    await page.goto(server.url)
    await page.evaluate(async () => {
      await navigator.serviceWorker.register('service-worker.js')
      await navigator.serviceWorker.ready
    })
    const { port } = new URL(server.url)
    await server.close()
    await page.reload()
    t.equal(await page.locator('#app').count(), 1, 'it opens without its server')
    const other = loadSiteFiles({ mixnet: { kind: 'local', apiUrl: otherApiUrl } })
    server = await serveSite(other, { port: Number(port) })
    // The new service worker reloads the page once more. Chromium activates it only while the old one is idle, so the
    // test must not poll through the old one.
    let loads = 0
    const reloaded = page.waitForEvent('load', () => ++loads === 2)
    await page.evaluate(() => void setTimeout(() => location.reload()))
    await reloaded
    const policy = await page.evaluate(
      async () => (await fetch('worker.js')).headers.get('content-security-policy') ?? '',
    )
    t.ok(policy.includes(new URL(otherApiUrl).origin))
    t.notOk(policy.includes(new URL(apiUrl).origin))
    await page.close()
  })

  await browser.close()
  const [gateway] = network.gateways
  const wanted = [server.url, bare, apiUrl, gateway?.url ?? ''].map((url) => new URL(url).host)
  t.strictSame(
    askedIn(log),
    wanted.sort(),
    'their servers, nym-api and the gateway, and nobody else',
  )
}
