/** Users chat in their browsers, with each other and with a user of the command line. */
import { readFile, writeFile } from 'node:fs/promises'
import { chromium } from 'playwright-core'
import type { Test } from 'tap'
import { serveSite } from '../../../client/web/serve-site.js'
import { loadSiteFiles } from '../../../client/web/site-files.js'
import { matches } from '../../support/matches.js'
import { accessibilityFaults } from '../accessibility.js'
import { ChatUser } from '../chat-user.js'
import { launchOptions } from '../launch-options.js'
import { recordNotifications } from '../record-notifications.js'
import type { Stage } from '../stage.js'

export async function chat(
  t: Test,
  { cluster, invite, mixnet, browser, site, cameraFile, register }: Stage,
): Promise<void> {
  const { carol } = await register('carol')
  const { url } = site
  const alice = await ChatUser.open(browser, url)
  const bob = await ChatUser.open(browser, url)
  const everybody = [alice, bob]
  const isUsable = async (user: ChatUser, where: string) =>
    t.strictSame(await accessibilityFaults(user.page), [], `everybody can use: ${where}`)

  await t.test('two users register names and chat', async (t) => {
    await alice.page.getByLabel('Name', { exact: true }).waitFor()
    await isUsable(alice, 'the choice of a name')
    await alice.fill('Name', 'carol')
    await alice.see('carol is taken.')
    await alice.fill('Name', 'jörg')
    await alice.see(/^Names cannot contain “ö”/)
    await alice.button('Claim this name')
    t.equal(await alice.page.getByLabel('Name', { exact: true }).inputValue(), 'jörg')
    await Promise.all([alice.register('alice'), bob.register('bob')])
    await isUsable(alice, 'the first screen with a name')
    await alice.talkTo('bob', `Write to me: ${url}#/bob`)
    await alice.write('hello bob')
    await bob.open('alice')
    await bob.hears('hello bob')
    await isUsable(bob, 'a stranger')
    await bob.button('Accept')
    await bob.write('hello alice')
    await alice.hears('hello alice')
    t.strictSame(await alice.texts(), ['hello bob', 'hello alice'])
    await alice.see('Delivered')
    await isUsable(alice, 'a chat')
    t.equal(await alice.safetyNumberWith('bob'), await bob.safetyNumberWith('alice'))
  })

  await t.test("warns before the first message to a name that looks like a contact's", async () => {
    await alice.page.goto(`${url}#/b0b`)
    await alice.see('b0b is not your contact bob. The names look alike.')
    await alice.button('Message bob')
    await alice.hears('hello alice')
  })

  await t.test('creates a group with a user of the command line', async (t) => {
    await alice.button('New chat')
    await isUsable(alice, 'a new chat')
    await alice.button('New group')
    await isUsable(alice, 'a new group')
    await alice.fill('Group name', 'Sunday walk')
    await alice.page.getByRole('checkbox', { name: 'bob' }).check()
    await alice.fill('Names, separated by spaces', 'b0b')
    await alice.button('Create group')
    await alice.see('b0b is not your contact bob. The names look alike.')
    await alice.fill('Names, separated by spaces', 'carol')
    await alice.button('Create group')
    await alice.page.getByRole('heading', { name: 'Sunday walk', level: 2 }).waitFor()
    await alice.write('To the lake?')
    for await (const message of carol.messages()) {
      matches(t, message, {
        sender: 'alice',
        text: 'To the lake?',
        group: { title: 'Sunday walk' },
      })
      await message.reply('With pleasure!')
      await message.done()
      break
    }
    await alice.hears('With pleasure!')
    await bob.open('Sunday walk')
    await bob.hears('With pleasure!')
    await bob.write('Me too')
    await alice.hears('Me too')
    t.strictSame(await alice.texts(), ['To the lake?', 'With pleasure!', 'Me too'])
    await alice.page.getByRole('button', { name: /^Sunday walk/ }).click()
    await isUsable(alice, 'a group')
    await alice.button('Close')
  })

  await t.test('the user can read a problem report before sharing it', async (t) => {
    await alice.settings('Advanced')
    await alice.button('Show the report')
    const report = alice.page.locator('.report')
    await report.getByText(/^Rookery [\s\S]*Mixnet: local, connected\nHome node/).waitFor()
    t.notMatch(await report.innerText(), /alice|bob|lake/i)
    await alice.button('Close')
  })

  await t.test(
    'notifies about a message while the page is hidden, without naming the sender',
    async () => {
      await alice.context.grantPermissions(['notifications'])
      await alice.button('Settings')
      await alice.page.getByLabel('Without name and message').check()
      await alice.button('Close')
      // Record the notifications that the page requests. Whether and how long a headless browser shows them is not under
      // test.
      await recordNotifications(alice.page)
      const told = (times: number) =>
        alice.page.locator(`html[data-told="${'Rookery: You have a new message. '.repeat(times)}"]`)
      await bob.open('alice')
      await bob.write('are you there?')
      await told(1).waitFor()
      await bob.write('hello?')
      await told(2).waitFor()
      await alice.page.locator('html[data-shown="1"]').waitFor()
    },
  )

  await t.test(
    'clicking a notification opens the chat without a reload, and reading closes the notification',
    async (t) => {
      await alice.page.evaluate(() => {
        Object.defineProperty(document, 'visibilityState', { value: 'visible' })
        document.documentElement.dataset.same = 'page'
      })
      const [worker] = alice.context.serviceWorkers()
      // Dispatch the event as the browser would, because only a real user can click a notification.
      await worker?.evaluate(() => {
        const click = Object.assign(new Event('notificationclick'), {
          notification: { close() {}, data: undefined },
          // Ignore the rejection: only a real click may bring the page to the front.
          waitUntil: (work: Promise<unknown>) => work.catch(() => {}),
        })
        self.dispatchEvent(click)
      })
      await alice.hears('hello?')
      await alice.page.locator('html[data-shown="0"]').waitFor()
      t.equal(await alice.page.locator('html').getAttribute('data-same'), 'page')
    },
  )

  await t.test('chats and drafts persist across a reload and in another tab', async (t) => {
    await alice.open('bob')
    await alice.page.getByRole('textbox', { name: 'Message to bob' }).fill('half a thought')
    await alice.page.reload()
    await alice.hears('hello alice')
    t.equal(await alice.typed(), 'half a thought')
    const other = await ChatUser.open(alice.context, url)
    everybody.push(other)
    await other.see('Rookery is open in another tab')
    await isUsable(other, 'the second tab')
    await other.button('Use here')
    await other.isHere('alice')
    await alice.see('Rookery is open in another tab')
    await alice.button('Use here')
    await alice.hears('hello alice')
    await other.see('Rookery is open in another tab')
    t.strictSame(await alice.texts(), ['hello bob', 'hello alice', 'are you there?', 'hello?'])
    await other.page.close()
  })

  await t.test('messages wait while there is no connection, and are sent afterwards', async (t) => {
    const faults = (fault: string) =>
      fetch(new URL('/faults', mixnet.apiUrl), {
        method: 'POST',
        headers: { 'content-type': 'application/json' },
        body: JSON.stringify({ fault, gateway: 0 }),
      })
    await faults('stop-gateway')
    await faults('start-gateway')
    await alice.write('after the gateway was away')
    await bob.open('alice')
    await bob.hears('after the gateway was away')
    await cluster.node('1').kill()
    await bob.write('after a node was killed')
    await alice.hears('after a node was killed')
    await cluster.startNode('1')
    // The cached page works without its server.
    await site.close()
    await bob.page.reload()
    await bob.hears('after a node was killed')
    t.strictSame(await bob.texts(), [
      'hello bob',
      'hello alice',
      'are you there?',
      'hello?',
      'after the gateway was away',
      'after a node was killed',
    ])
  })

  const again = await serveSite(loadSiteFiles({ invite, mixnet }), {
    port: Number(new URL(url).port),
  })
  t.teardown(() => again.close())
  await t.test('restores from a backup after the browser has deleted all data', async (t) => {
    await bob.settings('Advanced')
    await bob.see(/: online/)
    await isUsable(bob, 'the settings')
    await bob.tab('Security')
    const backup = bob.page.getByRole('region', { name: 'Backup' })
    await backup.getByLabel('Passphrase', { exact: true }).fill('battery staple orbit')
    await backup.getByLabel('Repeat passphrase').fill('battery staple orbit')
    const downloading = bob.page.waitForEvent('download')
    await backup.getByRole('button', { name: 'Save a backup' }).click()
    const file = await (await downloading).path()
    t.match(await readFile(file, 'latin1'), /^rookery backup 2\n/)
    await bob.see(/Saved as bob-.*\.rookery-backup/)
    await bob.page.getByText(/^This browser may delete your name/).waitFor({ state: 'detached' })

    // Delete the databases, as a browser does when it runs out of space.
    await bob.page.evaluate(async () => {
      for (const { name = '' } of await indexedDB.databases()) indexedDB.deleteDatabase(name)
    })
    await bob.page.reload()
    await bob.see('Your browser deleted bob’s data')
    await isUsable(bob, 'keys that are gone')
    await bob.page.locator('input[type=file]').setInputFiles(file)
    await bob.fill('Backup passphrase', 'wrong')
    await bob.button('Restore')
    await bob.button('Replace it')
    await bob.see(/Wrong passphrase/)
    await bob.fill('Backup passphrase', 'battery staple orbit')
    await bob.button('Restore')
    await bob.button('Replace it')
    await bob.isHere('bob')
    await bob.open('alice')
    await bob.hears('after a node was killed')
    await bob.write('I am back')
    await alice.hears('I am back')
    await bob.context.close()
  })

  await t.test('another browser joins a name with its device code', async (t) => {
    const tablet = await ChatUser.open(browser, url)
    everybody.push(tablet)
    await tablet.page.getByText('Already have a name?').click()
    await tablet.fill('Your name', 'alice')
    await tablet.button('Show the code')
    await tablet.see(/^rookery-device:/)
    await isUsable(tablet, 'the code of a device')
    const code = (await tablet.page.locator('.code').textContent()) ?? ''
    await alice.settings('Devices')
    await alice.fill('Code from your other device', `${code.slice(0, -4)}aaaa`)
    await alice.button('Add')
    await alice.see(/^This code is incomplete/)
    const picture = tablet.page.getByRole('img', { name: 'Code of this browser' })
    // Enlarge the QR code so that it fills the camera's picture.
    await picture.evaluate((code) => {
      code.style.cssText = 'position: fixed; inset: 0; width: 100vw; height: 100vh'
    })
    await writeFile(cameraFile, await tablet.page.screenshot({ type: 'jpeg' }))
    await alice.button('Scan code')
    // The page warns first, because alice's owner key has no backup yet.
    await alice.button('Add without a backup')
    const remove = alice.page.getByRole('button', { name: 'Remove', exact: true })
    await remove.waitFor()
    t.equal(await remove.count(), 1, 'a device cannot remove itself')
    await alice.button('Close')
    await tablet.isHere('alice')
    await tablet.context.close()
  })

  await t.test('a killed browser loses no data', async (t) => {
    const profile = t.testdir()
    const launch = () => chromium.launchPersistentContext(profile, launchOptions())
    const context = await launch()
    const dora = await ChatUser.open(context, url)
    // Submit right after the last letter, before the page has rendered again.
    await dora.page.getByLabel('Name', { exact: true }).evaluate((field: HTMLInputElement) => {
      field.value = 'dora'
      field.dispatchEvent(new Event('input', { bubbles: true }))
      field.form?.requestSubmit()
    })
    await dora.isHere('dora')
    await dora.talkTo('alice')
    await dora.write('just before')
    await dora.isSaved()
    const closed = context.waitForEvent('close')
    // The browser crashes immediately, so this call never gets a response.
    const devtools = await context.newCDPSession(dora.page)
    devtools.send('Browser.crash').catch(() => {})
    await closed
    const next = await launch()
    const again = await ChatUser.open(next, url)
    await again.isHere('dora')
    await again.open('alice')
    t.strictSame(await again.texts(), ['just before'])
    await alice.open('dora')
    await alice.hears('just before')
    await next.close()
  })

  await t.test('blocks a stranger and unblocks her again', async () => {
    await alice.button('Block')
    await alice.page.getByRole('link', { name: /^dora/ }).waitFor({ state: 'detached' })
    await alice.settings('Security')
    await isUsable(alice, 'the settings with somebody who is blocked')
    await alice.button('Unblock dora')
    await alice.see(/^You have not blocked anyone/)
    await alice.button('Close')
  })

  await t.test('the page is usable with the keyboard alone', async (t) => {
    const { keyboard } = alice.page
    await alice.tabTo('New chat')
    await keyboard.press('Enter')
    await keyboard.type('bob')
    await keyboard.press('Enter')
    await alice.page.getByRole('heading', { name: 'bob', level: 2 }).waitFor()
    await alice.tabTo('Message to bob')
    await keyboard.type('without a mouse')
    await keyboard.press('Enter')
    await alice.hears('without a mouse')
    t.equal((await alice.texts()).at(-1), 'without a mouse')
  })

  t.strictSame(
    everybody.flatMap(({ faults }) => faults),
    [],
    'no page had an error',
  )
}
