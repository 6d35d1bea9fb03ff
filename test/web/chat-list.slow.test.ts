/** What the list of chats shows of each, and how people keep it in order. */
import { chromium } from 'playwright-core'
import t from 'tap'
import { serveSite } from '../../client/web/serve-site.js'
import { readSite } from '../../client/web/site-files.js'
import { startCluster } from '../../tools/testing/index.js'
import { browserOptions, skip } from '../support/chromium.js'
import { accessibilityFaults } from './accessibility.js'
import { ChatUser } from './chat-user.js'

t.test('the list of chats', { skip }, async (t) => {
  const cluster = await startCluster({ users: ['bob', 'carol'] })
  t.teardown(() => cluster.close())
  const { invite, mixnet, users } = cluster
  const site = await serveSite(readSite({ invite, mixnet }), { port: 0 })
  t.teardown(() => site.close())
  const browser = await chromium.launch(browserOptions())
  t.teardown(() => browser.close())
  const alice = await ChatUser.open(browser, site.url)
  const { page } = alice
  await alice.register('alice')
  await alice.talkTo('bob')
  await alice.write('hello bob')
  await alice.talkTo('carol')
  await alice.write('hello carol')
  const rows = page.locator('.chats a.row')
  const titles = () => page.locator('.chats .title').allTextContents()

  await t.test('what is typed in another chat stands there', async (t) => {
    await page.getByRole('textbox', { name: 'Message to carol' }).fill('half a thought')
    t.equal(await page.getByText('Draft:').count(), 0, 'the open one shows it below')
    await alice.open('bob')
    await rows.filter({ hasText: 'Draft: half a thought' }).waitFor()
    await alice.open('carol')
    t.equal(await alice.typed(), 'half a thought')
  })

  await t.test('a pinned chat stands first, also after a reload', async (t) => {
    t.strictSame(await titles(), ['carol', 'bob'])
    await alice.open('bob')
    await alice.button('Options for bob')
    await page.getByRole('dialog').waitFor()
    t.strictSame(await accessibilityFaults(page), [], 'everybody can use the menu')
    await alice.button('Pin')
    await rows.first().filter({ hasText: 'Pinned' }).waitFor()
    t.strictSame(await titles(), ['bob', 'carol'])
    await page.reload()
    await rows.first().filter({ hasText: 'Pinned' }).waitFor()
    t.strictSame(await titles(), ['bob', 'carol'])
  })

  await t.test('a muted chat counts what is new, and the title does not', async (t) => {
    await alice.button('Options for bob')
    await alice.button('Mute')
    await alice.open('carol')
    await users.bob.send('alice', 'psst')
    await rows.filter({ hasText: 'Muted' }).filter({ hasText: '1 new message' }).waitFor()
    t.equal(await page.title(), 'Rookery')
    t.strictSame(await accessibilityFaults(page), [], 'everybody can use the list')
  })

  await t.test('an archived chat is in a folder until somebody writes in it', async (t) => {
    await page.getByRole('textbox', { name: 'Message to carol' }).fill('')
    await alice.button('Options for carol')
    await alice.button('Archive')
    await page.getByRole('button', { name: 'Archived (1)' }).waitFor()
    t.strictSame(await titles(), ['bob'])
    await alice.button('Archived (1)')
    await rows.filter({ hasText: 'carol' }).waitFor()
    t.strictSame(await titles(), ['carol'])
    t.strictSame(await accessibilityFaults(page), [], 'everybody can use the folder')
    await users.carol.send('alice', 'here I am')
    await rows.filter({ hasText: 'here I am' }).waitFor()
    t.strictSame(await titles(), ['bob', 'carol'])
    // A muted one stays there.
    await alice.open('bob')
    await alice.button('Options for bob')
    await alice.button('Archive')
    await users.bob.send('alice', 'psst again')
    await users.carol.send('alice', 'and here')
    await rows.filter({ hasText: 'and here' }).waitFor()
    await alice.hears('psst again')
    t.strictSame(await titles(), ['carol'])
    await alice.button('Options for bob')
    await alice.button('Unarchive')
    await rows.filter({ hasText: 'bob' }).waitFor()
  })

  await t.test('how long messages stay is set in a chat, and everybody sees it', async (t) => {
    await alice.button('Options for bob')
    await alice.button('Disappearing messages')
    await page.getByLabel('1 week').check()
    t.strictSame(await accessibilityFaults(page), [], 'everybody can choose')
    await alice.button('Save')
    await alice.see('You set new messages to disappear after 1 week.')
    await users.bob.setLifetime('@alice', 86_400_000)
    await alice.see('bob set new messages to disappear after 1 day.')
    await alice.button('New messages disappear after 1 day.')
    t.ok(await page.getByLabel('1 day', { exact: true }).isChecked())
    await alice.button('Close')
  })

  await t.test('a deleted chat is gone, and begins anew', async (t) => {
    await page.getByRole('textbox', { name: 'Message to bob' }).fill('never sent')
    await alice.button('Options for bob')
    await alice.button('Delete chat')
    await alice.see('This cannot be undone.')
    t.strictSame(await accessibilityFaults(page), [], 'everybody can read what goes')
    await alice.button('Cancel')
    const options = page.getByRole('button', { name: 'Options for bob' })
    t.ok(await options.evaluate((one) => one === document.activeElement), 'the keyboard is back')
    t.strictSame(await titles(), ['bob', 'carol'])
    await alice.button('Options for bob')
    await alice.button('Delete chat')
    await page.getByRole('dialog').getByRole('button', { name: 'Delete chat' }).click()
    await rows.filter({ hasText: 'bob' }).waitFor({ state: 'detached' })
    await page.reload()
    await rows.filter({ hasText: 'carol' }).waitFor()
    t.strictSame(await titles(), ['carol'])
    await users.bob.send('alice', 'hello again')
    await rows.filter({ hasText: 'hello again' }).waitFor()
    await alice.open('bob')
    await alice.hears('hello again')
    t.strictSame(await alice.texts(), ['hello again'])
    t.equal(await alice.typed(), '')
  })

  t.strictSame(alice.faults, [], 'the page had no error')
})
