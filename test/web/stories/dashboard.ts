import type { Test } from 'tap'
import { accessibilityFaults } from '../accessibility.js'
import type { Stage } from '../stage.js'

export async function dashboard(t: Test, { cluster, browser }: Stage): Promise<void> {
  const phone = { width: 390, height: 844 }
  const page = await browser.newPage({ viewport: phone, colorScheme: 'dark' })
  page.setDefaultTimeout(60_000)
  const faults: string[] = []
  page.on('pageerror', (error) => faults.push(String(error.stack)))
  page.on('console', (message) => {
    if (message.type() === 'error') faults.push(message.text())
  })
  await page.goto(cluster.dashboard ?? '')
  const see = (text: string | RegExp) => page.getByText(text).first().waitFor()
  await see('The node is running and has the same names as 3 of 3 other members.')
  await see(/^4 of 4$/)
  await page.locator('.summary.good').waitFor()
  await see(/^Registrations: /)
  const rowsWith = (hasText: string) => page.getByRole('row').filter({ hasText })
  await rowsWith('serving').nth(3).waitFor()
  await rowsWith('gateway').nth(1).waitFor()
  t.strictSame(await accessibilityFaults(page), [])
  const isTooWide = () => document.documentElement.scrollWidth > innerWidth
  t.notOk(await page.evaluate(isTooWide), 'a phone scrolls down only')

  const [, second] = cluster.nodes
  await cluster.node('2').kill()
  const row = page.getByRole('row').filter({ hasText: second?.ready?.nodeKey.slice(0, 8) ?? '?' })
  await row.filter({ hasText: 'unreachable' }).waitFor()
  await cluster.startNode('2')
  await row.filter({ hasText: 'serving' }).waitFor()
  t.strictSame(faults, [], 'no page had an error')

  await page.getByRole('link', { name: 'API' }).click()
  await see('/api/status')
  await page.goBack()
  await see(/The node is running/)
  await cluster.node('1').kill()
  await see(/^The node has not answered since/)
  await cluster.startNode('1')
  await page.getByText(/^The node has not answered since/).waitFor({ state: 'detached' })
}
