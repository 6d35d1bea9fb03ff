/** A user reports a stranger to the name that the operators have announced. */
import type { Test } from 'tap'
import { until } from '../../support/until.js'
import { accessibilityFaults } from '../accessibility.js'
import { ChatUser } from '../chat-user.js'
import type { Stage } from '../stage.js'

/** The name that the nodes of the stage must announce. */
export const reportRecipient = 'moderators'

export async function abuseReports(t: Test, { browser, site, register }: Stage): Promise<void> {
  const rita = await ChatUser.open(browser, site.url)
  const { page } = rita
  await rita.see('Your name stays public for good')
  const [{ troll }] = await Promise.all([register('troll'), rita.register('rita')])
  for (const text of ['good morning', 'a first insult', 'a second insult']) {
    await troll.send('rita', text)
  }
  await rita.open('troll')
  await rita.hears('a second insult')

  const reportIn = (selector: string) =>
    page.locator(selector).getByRole('button', { name: 'Report', exact: true }).click()
  const offers = page.getByRole('button', { name: 'Report', exact: true })
  await page.locator('.notice.request').waitFor()
  t.equal(await offers.count(), 0, 'nobody receives reports yet')

  const { moderators } = await register(reportRecipient)
  await page.reload()
  await reportIn('.notice')
  await rita.see('does not prove who wrote')
  await page.keyboard.press('Escape')
  await page.locator('.conversation .who').click()
  await reportIn('dialog')
  await rita.see('does not prove who wrote')
  await page.keyboard.press('Escape')

  const row = page.locator('.message', { hasText: 'a second insult' })
  await row.hover()
  await row.getByRole('button', { name: 'More', exact: true }).click()
  await reportIn('dialog')
  const dialog = page.getByRole('dialog', { name: 'Report troll' })
  await dialog.getByText('does not prove who wrote').waitFor()
  await dialog.getByRole('checkbox', { name: 'a first insult' }).check()
  await rita.fill('What happened? (optional)', 'Please help')
  t.strictSame(await accessibilityFaults(page), [])
  await rita.button('Send to moderators')
  await page.getByRole('heading', { name: 'moderators', level: 2, exact: true }).waitFor()
  await rita.see("Report about 'troll'")

  await until(async () => (await moderators.conversations()).length > 0, 'the report')
  await until(async () => (await moderators.history('@rita')).length > 0, 'its text')
  const [report] = await moderators.history('@rita')
  t.match(report?.text, /Comment: Please help\n\n.*\n> a first insult\n\n.*\n> a second insult$/)
  t.strictSame(rita.faults, [])
}
