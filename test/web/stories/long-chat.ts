/** A user scrolls through a chat that spans months. */
import { join } from 'node:path'
import type { Page } from 'playwright-core'
import type { Test } from 'tap'
import { newestText, writeLongBackup } from '../../../tools/bench/long-backup.js'
import { ChatUser } from '../chat-user.js'
import type { Stage } from '../stage.js'

const texts = 600
const passphrase = 'long'
const numbered = (number: number) => `${newestText}, number ${number}`

/** Returns the number of the first message that is rendered as a row. */
async function firstNumber(page: Page): Promise<number> {
  const text = await page.locator('.message .text').first().textContent()
  return Number(text?.split(' ').at(-1))
}

/** Scrolls up until earlier messages load, and returns by how many pixels that moved the visible content. */
async function jumpAtTop(page: Page): Promise<number> {
  return page.evaluate(async () => {
    const log = document.querySelector('.log')
    const [row] = document.getElementsByClassName('message')
    if (log === null || row === undefined) throw new Error('There is no chat')
    const drawn = () => new Promise((resolve) => requestAnimationFrame(resolve))
    log.scrollTo({ top: 200 })
    const before = row.getBoundingClientRect().top
    while (document.getElementsByClassName('message')[0] === row) await drawn()
    return Math.abs(row.getBoundingClientRect().top - before)
  })
}

export async function longChat(t: Test, { browser, site, register }: Stage): Promise<void> {
  const { ann: original } = await register('ann', 'jon')
  const backup = join(t.testdir(), 'ann.backup')
  await writeLongBackup(original, 'jon', backup, { passphrase, texts })
  const ann = await ChatUser.open(browser, site.url)
  const { page } = ann
  await ann.regainName('Restore a backup')
  await page.locator('input[type=file]').setInputFiles(backup)
  await ann.fill('Backup passphrase', passphrase)
  await ann.button('Restore')
  await ann.button('Replace it')
  await ann.open('jon')
  await ann.hears(newestText)
  const rows = () => page.locator('.message').count()

  await t.test(
    'a row keeps its element and its open details when earlier messages load',
    async (t) => {
      t.equal(await firstNumber(page), 99, 'only the newest 100 are loaded')
      const last = await page.locator('.message').last().elementHandle()
      await page.locator('.message .state').last().click()
      await page.locator('.deliveries').waitFor()
      await ann.seesEnd()
      await jumpAtTop(page)
      t.ok(await last?.evaluate((row) => row.isConnected), 'its row is the same')
      t.equal(await page.locator('.deliveries').count(), 1)
      // A row that has the focus is never removed.
      await page.locator('.log').focus()
    },
  )

  await t.test('earlier messages load above the visible ones without moving them', async (t) => {
    while ((await firstNumber(page)) < texts - 1) {
      t.ok((await jumpAtTop(page)) <= 1, 'by no pixel')
    }
    t.ok((await rows()) < 300, 'those far below have no rows meanwhile')
    t.notOk((await ann.texts()).includes(newestText))
  })

  await t.test('scrolling down shows every message again, in order', async (t) => {
    const seen = new Set<string>()
    await page.locator('.log').hover()
    while (!seen.has(newestText)) {
      for (const text of await ann.texts()) seen.add(text)
      await page.mouse.wheel(0, 400)
    }
    const all = Array.from({ length: texts - 1 }, (_, i) => numbered(texts - 1 - i))
    t.strictSame([...seen], [...all, newestText])
  })

  await t.test('one click jumps from far above to the newest message', async (t) => {
    await page.locator('.log').evaluate((log) => log.scrollTo({ top: 0 }))
    const newest = page.locator('.message .text').getByText(newestText, { exact: true })
    await newest.waitFor({ state: 'detached' })
    await ann.button('Newest messages')
    await ann.hears(newestText)
    await ann.seesEnd()
    t.strictSame((await ann.texts()).slice(-2), [numbered(1), newestText])
  })

  await t.test(
    'a message sent while scrolled far up appears at the end and is scrolled into view',
    async (t) => {
      while ((await ann.texts()).includes(newestText)) await jumpAtTop(page)
      await ann.type('from above')
      await ann.hears('from above')
      await ann.seesEnd()
      t.strictSame((await ann.texts()).slice(-2), [newestText, 'from above'])
    },
  )
  t.strictSame(ann.faults, [], 'the page had no error')
}
