/** A display name and a picture, chosen in the settings and seen by others beside the registered name. */
import { chromium } from 'playwright-core'
import t from 'tap'
import { smallPicture } from '../../client/library/index.js'
import { serveSite } from '../../client/web/serve-site.js'
import { readSite } from '../../client/web/site-files.js'
import { startCluster } from '../../tools/testing/index.js'
import { browserOptions, skip } from '../support/chromium.js'
import { matches } from '../support/matches.js'
import { smallJpeg } from '../support/small-jpeg.js'
import { accessibilityFaults } from './accessibility.js'
import { ChatUser } from './chat-user.js'
import { drawnPicture, heldUpright } from './sample-picture.js'

t.test('how people see each other', { skip }, async (t) => {
  const cluster = await startCluster({ users: ['bob'] })
  t.teardown(() => cluster.close())
  const { invite, mixnet, users } = cluster
  const { bob } = users
  const site = await serveSite(readSite({ invite, mixnet }), { port: 0 })
  t.teardown(() => site.close())
  const browser = await chromium.launch(browserOptions())
  t.teardown(() => browser.close())
  const alice = await ChatUser.open(browser, site.url)
  const { page } = alice
  await alice.register('alice')

  await t.test('what a contact has chosen stands beside the registered name', async (t) => {
    await bob.profiles.set({
      displayName: 'Robert Miller',
      picture: await smallPicture(smallJpeg(0x40, 300)),
    })
    await alice.talkTo('bob')
    await alice.write('hello')
    await bob.send('alice', 'hi alice')
    await alice.hears('hi alice')
    const row = page.locator('.chats a.row')
    await row.filter({ hasText: 'Robert Miller bob' }).locator('img.avatar').waitFor()
    const head = page.locator('.who')
    t.strictSame(await head.locator('h2, span').allTextContents(), ['Robert Miller', 'bob'])
    await head.click()
    await alice.see('Only the name bob is registered.')
    t.strictSame(await accessibilityFaults(page), [], 'everybody can use the card')
    await alice.button('Close')
  })

  await t.test('one sets both in the settings, and contacts get them with a message', async (t) => {
    await alice.button('Settings')
    const section = page.getByRole('region', { name: 'Your profile' })
    const save = section.getByRole('button', { name: 'Save', exact: true })
    await alice.fill('Display name', 'Bob')
    await save.click()
    await alice.see('People could mistake you for bob.')
    await alice.fill('Display name', 'Alice Bell')
    await save.click()
    await section.locator('strong').getByText('Alice Bell').waitFor()
    const choosing = page.waitForEvent('filechooser')
    await alice.button('Choose a picture')
    const buffer = heldUpright(await drawnPicture(page, 1_600, 1_200))
    await (await choosing).setFiles({ name: 'sea.jpg', mimeType: 'image/jpeg', buffer })
    await section.locator('img.avatar').waitFor()
    t.strictSame(await accessibilityFaults(page), [], 'everybody can use the settings')
    await alice.button('Close')
    t.strictSame(await bob.profiles.list(), [])
    const isTold = new Promise<void>((resolve) => {
      bob.onEvent(({ kind }) => kind === 'profile-changed' && resolve())
    })
    await alice.write('see you at five')
    await isTold
    matches(t, await bob.profiles.list(), [{ name: 'alice', displayName: 'Alice Bell' }])
    const picture = (await bob.profiles.picture('alice')) ?? new Uint8Array()
    t.ok(picture.length > 1_000 && picture.length <= 10_000)
    t.notMatch(Buffer.from(picture).toString('latin1'), 'Exif')
  })

  await t.test('and removes them', async (t) => {
    await page.reload()
    await alice.button('Settings')
    await alice.button('Remove the picture')
    await page.locator('.own-profile svg.avatar').waitFor()
    t.equal(await page.getByLabel('Display name').inputValue(), 'Alice Bell')
  })

  t.strictSame(alice.faults, [], 'the page had no error')
})
