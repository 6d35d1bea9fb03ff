/** Measures the chat page on a slow device while it writes to a group of 50, which takes a Nym client for each member. Linux only. */
import { readFileSync } from 'node:fs'
import process from 'node:process'
import { type Browser, chromium, type Page } from 'playwright-core'
import { serveSite } from '../../../client/web/serve-site.js'
import { loadSiteFiles } from '../../../client/web/site-files.js'
import { chromiumLaunchOptions } from '../chromium.js'
import { createResultRow, quantile, type Row, timed } from '../measure.js'
import { openPageAndRegister } from '../web.js'
import { registerContacts } from './contacts.js'
import type { Network } from './network.js'

const otherMembers = 49
const messages = 5
const slowdown = 4
const sliceMs = 5

/** A global of the page: the time of each tick of a timer on its main thread. */
declare const ticks: number[]

export async function benchSlowPage(network: Network): Promise<Row[]> {
  if (process.platform !== 'linux') return []
  const names = await registerContacts(network, otherMembers)
  const { invite, apiUrl } = network
  const site = await serveSite(loadSiteFiles({ invite, mixnet: { kind: 'nym', apiUrl } }), {
    port: 0,
  })
  const browser = await chromium.launch(chromiumLaunchOptions())
  try {
    const page = await openPageAndRegister(browser, site.url, network.newName())
    await page.getByRole('button', { name: 'New chat', exact: true }).first().click()
    await page.getByRole('button', { name: 'New group' }).click()
    await page.getByLabel('Group name', { exact: true }).fill('Fifty')
    await page.getByLabel('Names, separated by spaces').fill(names.join(' '))
    await page.getByRole('button', { name: 'Create group', exact: true }).click()
    page.setDefaultTimeout(300_000)
    await writeUntilStored(page, ['Welcome'])
    await page.evaluate(() => {
      Object.assign(globalThis, { ticks: [] })
      setInterval(() => ticks.push(performance.now()), 10)
    })
    const renderer = await slowDownRenderer(browser)
    const texts = Array.from({ length: messages }, (_, i) => `Message ${i}`)
    const { ms } = await timed(writeUntilStored(page, texts)).finally(renderer.release)
    const pauses = await page.evaluate(() => ticks.map((atMs, i) => atMs - (ticks[i - 1] ?? atMs)))
    return [
      createResultRow(
        `A page slowed ${slowdown} times writes ${messages} messages to 50 people`,
        ms / 1_000,
        's',
      ),
      createResultRow('  its private memory, at most', renderer.peakBytes() / 1e6, 'MB', {
        target: { of: 'value', atMost: 400 },
      }),
      createResultRow('  pauses of its main thread, p99', quantile(pauses, 0.99), 'ms', {
        target: { of: 'value', atMost: 200 },
      }),
      createResultRow('  the longest', quantile(pauses, 1), 'ms'),
    ]
  } finally {
    await browser.close()
    await site.close()
  }
}

async function writeUntilStored(page: Page, texts: readonly string[]): Promise<void> {
  const field = page.getByRole('textbox', { name: /^Message to/ })
  for (const text of texts) {
    await field.fill(text)
    await field.press('Enter')
  }
  await page
    .locator('li.message', { hasText: texts.at(-1) ?? '' })
    .filter({ hasText: 'In the mailbox' })
    .waitFor()
}

/** Stops and continues the page's process in quick turns. Chromium's own throttling would not slow the workers. */
async function slowDownRenderer(
  browser: Browser,
): Promise<{ release(): void; peakBytes(): number }> {
  const { processInfo } = await (await browser.newBrowserCDPSession()).send(
    'SystemInfo.getProcessInfo',
  )
  const [renderer] = processInfo
    .filter(({ type }) => type === 'renderer')
    .sort((a, b) => b.cpuTime - a.cpuTime)
  if (renderer === undefined) throw new Error('Chromium reports no renderer process.')
  let slices = 0
  let peakBytes = 0
  const timer = setInterval(() => {
    process.kill(renderer.id, slices++ % slowdown === 0 ? 'SIGCONT' : 'SIGSTOP')
    const status = readFileSync(`/proc/${renderer.id}/status`, 'utf8')
    peakBytes = Math.max(peakBytes, 1_024 * Number(/RssAnon:\s*(\d+)/.exec(status)?.[1]))
  }, sliceMs)
  return {
    release() {
      clearInterval(timer)
      process.kill(renderer.id, 'SIGCONT')
    },
    peakBytes: () => peakBytes,
  }
}
