/** Tests the parts that the page loads lazily: the user's language and rarely needed features. */
import { once } from 'node:events'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import type { Browser } from 'playwright-core'
import type { Test } from 'tap'
import { serveSite } from '../../../client/web/serve-site.js'
import { loadSiteFiles } from '../../../client/web/site-files.js'
import { formatInvite } from '../../../proto/invites/invite.js'
import { formatMixnetAddress } from '../../../proto/invites/mixnet-address.js'

const filled = (byte: number) => new Uint8Array(32).fill(byte)
const address = formatMixnetAddress([filled(1), filled(2), filled(3)])
const invite = formatInvite({ federationId: filled(7), addresses: [address] })

/** Serves the page with a mixnet that is unavailable. */
async function serveAlone(t: Test) {
  const api = createServer((_request, response) => response.writeHead(503).end())
  await once(api.listen(0, '127.0.0.1'), 'listening')
  t.teardown(() => api.close())
  const apiUrl = `http://127.0.0.1:${(api.address() as AddressInfo).port}/api`
  const site = await serveSite(loadSiteFiles({ invite, mixnet: { kind: 'local', apiUrl } }), {
    port: 0,
  })
  t.teardown(() => site.close())
  return site
}

export async function offlineLanguage(t: Test, browser: Browser): Promise<void> {
  const site = await serveAlone(t)
  const page = await (await browser.newContext({ locale: 'de-DE' })).newPage()
  page.setDefaultTimeout(120_000)
  const faults: string[] = []
  page.on('pageerror', (error) => faults.push(error.message))
  const told: string[] = []
  await page.exposeFunction('tell', (text: string) => told.push(text))
  await page.addInitScript(() => {
    const { tell } = globalThis as unknown as { tell: (text: string) => void }
    const look = () => tell(document.querySelector('#app')?.textContent ?? '')
    new MutationObserver(look).observe(document, { childList: true, subtree: true })
  })
  const begin = page.getByRole('heading', { name: 'Wähle deinen Namen' })
  await page.goto(site.url)
  await begin.waitFor()
  // Once the service worker is ready, it has cached all files.
  await page.evaluate(() => navigator.serviceWorker.ready.then(() => {}))
  await site.close()
  await page.reload()
  await begin.waitFor()
  t.notOk(
    told.some((text) => /Loading|Choose/.test(text)),
    'no word of English',
  )
  await page.getByRole('button', { name: 'Verbindung prüfen' }).click()
  await page.getByText(/^Diese Adresse ist nicht erreichbar\./).waitFor()
  await page.getByRole('button', { name: 'Schließen' }).click()
  await page.getByText('Hast du schon einen Namen?').click()
  await page.getByText('Gib deine 24 Wörter ein', { exact: true }).click()
  await page.getByLabel('Name auf deinem Zettel').fill('ann')
  await page.getByLabel('Deine 24 Wörter in der richtigen Reihenfolge').fill('abandon abilty')
  await page.getByRole('button', { name: 'Namen zurückholen' }).click()
  await page.getByText('Meinst du „ability“?').waitFor()
  t.strictSame(faults, [])
}

export async function insecureOrigin(t: Test, browser: Browser): Promise<void> {
  const site = await serveAlone(t)
  const page = await browser.newPage()
  // Browsers omit Web Locks on a page that comes from another computer without https.
  await page.addInitScript(() => {
    Object.defineProperty(Navigator.prototype, 'locks', { value: undefined })
  })
  await page.goto(site.url)
  await page.getByText(/^Rookery needs a secure connection\./).waitFor()
}
