/** Benchmarks the chat page in Chromium: load time, message latency, and a long conversation. */
import { join } from 'node:path'
import { brotliCompressSync } from 'node:zlib'
import { type Browser, chromium, type Page, type Response } from 'playwright-core'
import { serveSite } from '../../client/web/serve-site.js'
import { loadSiteFiles } from '../../client/web/site-files.js'
import { startCluster } from '../testing/index.js'
import { chromiumLaunchOptions } from './chromium.js'
import { writeLongBackup } from './long-backup.js'
import { createResultRow, quantile, type Row, timed } from './measure.js'
import { createTemporaryFolder } from './temporary-folder.js'

const timedMessages = 30
const visits = 5
const messages = 10_000
const scrolledMessages = 1_000
const passphrase = 'bench'

export async function benchWeb(): Promise<Row[]> {
  const folder = createTemporaryFolder()
  const cluster = await startCluster({ users: ['ann', 'jon'] })
  const { invite, mixnet, users } = cluster
  const site = await serveSite(loadSiteFiles({ invite, mixnet }), { port: 0 })
  const browser = await chromium.launch(chromiumLaunchOptions())
  try {
    const eve = await openPageAndRegister(browser, site.url, 'eve')
    const bob = await openPageAndRegister(browser, site.url, 'bob')
    const arrivals = await timeDeliveries(eve, bob)
    const localEchoes = await timeLocalEchoes(eve)
    const again = await measureReloads(eve)
    const firstVisits = await timeFirstVisits(browser, site.url)
    const backup = join(folder.path, 'ann.backup')
    await writeLongBackup(users.ann, 'jon', backup, { passphrase, texts: messages })
    const long = await openLongChat(browser, site.url, backup)
    const pauses = await measureScrollFrameGapsMs(long.page)
    return [
      createResultRow(
        'Scripts with the messenger and an open chat, as Brotli',
        again.compressedBytes / 1_000,
        'KB',
      ),
      createResultRow('First paint', again.paintMs, 'ms', {
        target: { of: 'value', atMost: 1_000 },
      }),
      createResultRow('From opening to connected, p50', again.onlineMs, 'ms', {
        target: { of: 'value', atMost: 3_000 },
      }),
      createResultRow('From opening to typing a name, p50', quantile(firstVisits, 0.5), 'ms', {
        target: { of: 'value', atMost: 2_000 },
      }),
      createResultRow(
        'From Enter to the own text on the screen, p50',
        quantile(localEchoes, 0.5),
        'ms',
        {
          target: { of: 'value', atMost: 50 },
        },
      ),
      createResultRow('Text from browser to browser, p50', quantile(arrivals, 0.5), 'ms', {
        target: { of: 'value', atMost: 250 },
      }),
      createResultRow(`A conversation of ${messages} messages opens`, long.ms, 'ms', {
        target: { of: 'value', atMost: 1_000 },
      }),
      createResultRow(
        `Longest pause while ${scrolledMessages} texts scroll by`,
        Math.max(...pauses),
        'ms',
        {
          target: { of: 'value', atMost: 100 },
        },
      ),
    ]
  } finally {
    await browser.close()
    await site.close()
    await cluster.close()
    folder.remove()
  }
}

export async function openPageAndRegister(
  browser: Browser,
  url: string,
  name: string,
): Promise<Page> {
  const page = await (await browser.newContext()).newPage()
  page.setDefaultTimeout(120_000)
  await page.goto(url)
  await page.getByLabel('Name', { exact: true }).fill(name)
  await page.getByText(`${name} is available.`).waitFor()
  await page.getByRole('button', { name: 'Claim this name' }).click()
  await page.getByRole('heading', { name, level: 1, exact: true }).waitFor()
  return page
}

/** A global of each page: the time at which each message was sent or shown, by the machine's clock. */
declare const noted: Map<string, number>
/** A global of the page: the time of each rendered frame, in ms. */
declare const frames: number[]
/** A global of the page: the ids of the messages that have scrolled by. */
declare const seen: Set<string>

/** Times first visits, each in a fresh browser context, until the user can type a name. */
async function timeFirstVisits(browser: Browser, url: string): Promise<number[]> {
  const times: number[] = []
  for (let i = 0; i < visits; i++) {
    const context = await browser.newContext()
    const page = await context.newPage()
    const begun = page.goto(url).then(() => page.getByLabel('Name', { exact: true }).fill('zoe'))
    times.push((await timed(begun)).ms)
    await context.close()
  }
  return times
}

/** Times the delay from pressing Enter to the frame that shows the sent message, in ms. */
async function timeLocalEchoes(page: Page): Promise<number[]> {
  const times: number[] = []
  const field = page.getByRole('textbox', { name: /^Message to/ })
  for (let i = 0; i < timedMessages; i++) {
    await field.fill(`own text ${i}`)
    const shown = page.evaluate(
      (text) =>
        new Promise<number>((resolve) => {
          let pressed = Number.NaN
          const record = () => {
            pressed = performance.now()
          }
          addEventListener('keydown', record, { capture: true, once: true })
          const look = () => {
            const newest = [...document.querySelectorAll('.message .text')].at(-1)?.textContent
            if (newest === text) resolve(performance.now() - pressed)
            else requestAnimationFrame(look)
          }
          look()
        }),
      `own text ${i}`,
    )
    await field.press('Enter')
    times.push(await shown)
  }
  return times
}

/** Times messages from being sent on one page until they appear on the other, in ms. */
async function timeDeliveries(from: Page, to: Page): Promise<number[]> {
  const send = async (text: string) => {
    await from.getByRole('textbox', { name: /^Message to/ }).fill(text)
    await from.getByRole('button', { name: 'Send', exact: true }).click()
    await to.locator('.message .text').getByText(text, { exact: true }).waitFor()
  }
  await from.evaluate(() => {
    location.hash = '#/bob'
    const times = new Map<string, number>()
    Object.assign(globalThis, { noted: times })
    const record = () => times.set(document.querySelector('textarea')?.value ?? '', Date.now())
    addEventListener('submit', record, { capture: true })
  })
  await from.getByRole('textbox', { name: 'Message to bob' }).fill('hello')
  await from.getByRole('button', { name: 'Send', exact: true }).click()
  await to.getByRole('link', { name: /^eve/ }).click()
  await to.getByRole('button', { name: 'Accept', exact: true }).click()
  await to.evaluate(() => {
    const times = new Map<string, number>()
    Object.assign(globalThis, { noted: times })
    const record = () => {
      const newest = [...document.querySelectorAll('.message .text')].at(-1)?.textContent ?? ''
      if (!times.has(newest)) times.set(newest, Date.now())
    }
    new MutationObserver(record).observe(document.body, { childList: true, subtree: true })
  })
  const messageTexts = Array.from({ length: timedMessages }, (_, i) => `text ${i}`)
  for (const text of messageTexts) await send(text)
  const timesOf = (page: Page) =>
    page.evaluate((all) => all.map((text) => noted.get(text) ?? Number.NaN), messageTexts)
  const [sent, arrived] = await Promise.all([timesOf(from), timesOf(to)])
  return arrived.map((ms, i) => ms - (sent[i] ?? Number.NaN))
}

interface ReloadFigures {
  readonly paintMs: number
  readonly onlineMs: number
  /** The Brotli size of all scripts that the page needed to show its user online, without the Nym SDK's own worker. */
  readonly compressedBytes: number
}

/** Measures reloads of the page, as for a returning user whose browser has cached none of its files. */
async function measureReloads(page: Page): Promise<ReloadFigures> {
  const scripts = new Map<string, Promise<Buffer>>()
  const record = (response: Response) => {
    const { pathname } = new URL(response.url())
    if (!pathname.endsWith('.js') || pathname.endsWith('nym-sdk-worker.js')) return
    if (!scripts.has(pathname)) scripts.set(pathname, response.body())
  }
  page.context().on('response', record)
  const times: number[] = []
  for (let i = 0; i < visits; i++) {
    const online = page.reload().then(() => page.locator('.reach.online').waitFor())
    times.push((await timed(online)).ms)
  }
  const paintMs = await page.evaluate(
    () => performance.getEntriesByName('first-contentful-paint')[0]?.startTime ?? Number.NaN,
  )
  // The scripts are compressed only after the timing, because that takes seconds.
  const bodies = await Promise.all(scripts.values())
  const compressedBytes = bodies.reduce((sum, body) => sum + brotliCompressSync(body).length, 0)
  return { paintMs, onlineMs: quantile(times, 0.5), compressedBytes }
}

/** Opens a page and restores a backup in it. The backup's only conversation must be with jon. */
export async function openPageFromBackup(
  browser: Browser,
  url: string,
  backup: string,
  passphrase: string,
): Promise<Page> {
  const page = await (await browser.newContext()).newPage()
  page.setDefaultTimeout(600_000)
  await page.goto(url)
  await page.getByText('Already have a name?').click()
  await page.getByText('Restore a backup').click()
  await page.locator('input[type=file]').setInputFiles(backup)
  await page.getByLabel('Backup passphrase').fill(passphrase)
  await page.getByRole('button', { name: 'Restore', exact: true }).click()
  await page.getByRole('button', { name: 'Replace it' }).click()
  await page.getByRole('link', { name: /^jon/ }).waitFor()
  return page
}

/**
 * Restores the backup and opens its only conversation.
 * @returns the page, and how long the conversation took to open
 */
async function openLongChat(
  browser: Browser,
  url: string,
  backup: string,
): Promise<{ page: Page; ms: number }> {
  const page = await openPageFromBackup(browser, url, backup, passphrase)
  const link = page.getByRole('link', { name: /^jon/ })
  const { ms } = await timed(link.click().then(() => page.locator('.message').last().waitFor()))
  return { page, ms }
}

/**
 * Scrolls up with the mouse wheel until `scrolledMessages` messages have been in view.
 * @returns the intervals between frames, in ms
 */
async function measureScrollFrameGapsMs(page: Page): Promise<readonly number[]> {
  await page.locator('.reach.online').waitFor()
  await page.locator('.log').hover()
  await page.evaluate(() => {
    const frames: number[] = []
    Object.assign(globalThis, { frames, seen: new Set() })
    const record = (ms: number) => {
      frames.push(ms)
      requestAnimationFrame(record)
    }
    requestAnimationFrame(record)
  })
  // Counts inside the page, because a Playwright locator would block the page for longer than the scrolling does. The
  // ids are collected in a set, because the page removes rows that are far below the view.
  const count = () =>
    page.evaluate(() => {
      for (const { id } of document.getElementsByClassName('message')) seen.add(id)
      return seen.size
    })
  while ((await count()) < scrolledMessages) await page.mouse.wheel(0, -300)
  const drawnMs = await page.evaluate(() => frames)
  return drawnMs.slice(1).map((ms, i) => ms - (drawnMs[i] ?? ms))
}
