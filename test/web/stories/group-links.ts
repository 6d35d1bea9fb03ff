import type { Test } from 'tap'
import { until } from '../../support/until.js'
import { accessibilityFaults } from '../accessibility.js'
import { ChatUser } from '../chat-user.js'
import type { Stage } from '../stage.js'

export async function groupLinks(t: Test, { browser, site, register }: Stage): Promise<void> {
  const { gus } = await register('gus')
  const gina = await ChatUser.open(browser, site.url)
  await gina.register('gina')
  const { key } = await gus.groups.create('Sunday walk', ['gina'])
  await gina.open('Sunday walk')
  await gina.button('Accept')

  const card = gina.page.getByRole('dialog')
  await gina.page.locator('.who').click()
  await gina.button('Create link')
  const shown = card.locator('.link-line a')
  await shown.waitFor()
  t.strictSame(await accessibilityFaults(gina.page), [], 'everybody can use the card')
  const address = (await shown.getAttribute('href')) ?? ''
  await card.getByLabel('Only people a member approves', { exact: true }).check()
  const isByHand = async () => (await gus.groups.list())[0]?.entry === 'by-hand'
  await until(isByHand)
  await gina.button('Close')

  const phone = await browser.newContext({ viewport: { width: 360, height: 740 }, isMobile: true })
  const eve = await ChatUser.open(phone, address)
  await eve.register('eve')
  await eve.page.getByRole('heading', { name: 'Join Sunday walk?' }).waitFor()
  t.strictSame(await accessibilityFaults(eve.page), [], 'everybody can ask')
  await eve.button('Ask to join')
  await eve.see('Request sent.')

  await gina.see('eve wants to join with the group link.')
  t.strictSame(await accessibilityFaults(gina.page), [], 'everybody can answer')
  await gina.button('Approve')
  // The group opens automatically once eve is approved.
  await eve.page.getByRole('heading', { name: 'Sunday walk', level: 2, exact: true }).waitFor()
  await gina.write('Welcome, eve')
  await eve.hears('Welcome, eve')
  t.equal(await gina.page.getByRole('button', { name: 'Approve' }).count(), 0)
  // The system message about eve is placed where gus learned of her, which may be below the message.
  const atGus = async () => (await gus.history(key)).find(({ text }) => text === 'Welcome, eve')
  await until(async () => (await atGus()) !== undefined)
  t.equal((await atGus())?.sender, 'gina')

  await gina.page.locator('.who').click()
  await gina.button('Remove eve')
  await gina.see('Remove eve from this group?')
  t.strictSame(await accessibilityFaults(gina.page), [], 'everybody can answer that, too')
  await card.locator('.confirm').getByRole('button', { name: 'Remove eve' }).click()
  await eve.see('You are no longer in this group.')
  t.strictSame([...gina.faults, ...eve.faults], [], 'no page had an error')
}
