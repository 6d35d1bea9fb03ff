/** The link of a group: made in its card, opened by somebody new on a phone, who is let in from the chat. */
import { chromium } from 'playwright-core'
import t from 'tap'
import { serveSite } from '../../client/web/serve-site.js'
import { readSite } from '../../client/web/site-files.js'
import { startCluster } from '../../tools/testing/index.js'
import { browserOptions, skip } from '../support/chromium.js'
import { accessibilityFaults } from './accessibility.js'
import { ChatUser } from './chat-user.js'

t.test('people come into a group by its link', { skip }, async (t) => {
  const cluster = await startCluster({ users: ['bob'] })
  t.teardown(() => cluster.close())
  const { invite, mixnet, users } = cluster
  const { bob } = users
  const site = await serveSite(readSite({ invite, mixnet }), { port: 0 })
  t.teardown(() => site.close())
  const browser = await chromium.launch(browserOptions())
  t.teardown(() => browser.close())
  const alice = await ChatUser.open(browser, site.url)
  await alice.register('alice')
  const { key } = await bob.groups.create('Sunday walk', ['alice'])
  await alice.open('Sunday walk')
  await alice.button('Accept')

  const card = alice.page.getByRole('dialog')
  await alice.page.locator('.who').click()
  await alice.button('Create link')
  const shown = card.locator('.link-line a')
  await shown.waitFor()
  t.strictSame(await accessibilityFaults(alice.page), [], 'everybody can use the card')
  const address = (await shown.getAttribute('href')) ?? ''
  await card.getByLabel('Only people a member approves', { exact: true }).check()
  const isByHand = async () => (await bob.groups.list())[0]?.entry === 'by-hand'
  while (!(await isByHand())) await alice.page.waitForTimeout(100)
  await alice.button('Close')

  const phone = await browser.newContext({ viewport: { width: 360, height: 740 }, isMobile: true })
  const eve = await ChatUser.open(phone, address)
  await eve.register('eve')
  await eve.page.getByRole('heading', { name: 'Join Sunday walk?' }).waitFor()
  t.strictSame(await accessibilityFaults(eve.page), [], 'everybody can ask')
  await eve.button('Ask to join')
  await eve.see('Request sent.')

  await alice.see('eve wants to join with the group link.')
  t.strictSame(await accessibilityFaults(alice.page), [], 'everybody can answer')
  await alice.button('Approve')
  // The group opens by itself.
  await eve.page.getByRole('heading', { name: 'Sunday walk', level: 2, exact: true }).waitFor()
  await alice.write('Welcome, eve')
  await eve.hears('Welcome, eve')
  t.equal(await alice.page.getByRole('button', { name: 'Approve' }).count(), 0)
  t.strictSame((await bob.history(key)).at(-1)?.sender, 'alice')

  await alice.page.locator('.who').click()
  await alice.button('Remove eve')
  await alice.see('Remove eve from this group?')
  t.strictSame(await accessibilityFaults(alice.page), [], 'everybody can answer that, too')
  await card.locator('.confirm').getByRole('button', { name: 'Remove eve' }).click()
  await eve.see('You are no longer in this group.')
  t.strictSame([...alice.faults, ...eve.faults], [], 'no page had an error')
})
