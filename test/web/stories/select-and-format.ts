import { join } from 'node:path'
import type { Test } from 'tap'
import { until } from '../../support/until.js'
import { accessibilityFaults } from '../accessibility.js'
import { ChatUser } from '../chat-user.js'
import type { Stage } from '../stage.js'

const desktop = { width: 1100, height: 720 }
const phone = { width: 390, height: 844 }

export async function selectAndFormat(t: Test, { browser, site, register }: Stage): Promise<void> {
  const { finn } = await register('finn', 'fiona')
  const context = await browser.newContext({ viewport: desktop })
  const fay = await ChatUser.open(context, site.url)
  const { page } = fay
  await fay.register('fay')
  await fay.talkTo('finn')
  await fay.write('Hello')
  await until(async () => (await finn.history('@fay')).length === 1)
  const { key } = await finn.groups.create('Trip', ['fay', 'fiona'])
  await fay.open('Trip')
  const row = (hasText: string) => page.locator('li.message', { hasText })
  const choose = async (text: string, action: string) => {
    await row(text).hover()
    await row(text).getByRole('button', { name: 'More', exact: true }).click()
    await page.getByRole('dialog').getByRole('button', { name: action }).click()
  }
  /** Checks accessibility, and saves screenshots if `ROOKERY_SCREENSHOTS` names a folder. */
  const inspect = async (name: string) => {
    t.strictSame(await accessibilityFaults(page), [], `${name} is accessible`)
    const folder = process.env.ROOKERY_SCREENSHOTS
    if (!folder) return
    for (const viewport of [phone, desktop]) {
      await page.setViewportSize(viewport)
      await page.screenshot({ path: join(folder, `${name}-${viewport.width}.png`) })
    }
  }

  const typed =
    '*Lake* _at nine_, ~ten~ `<b>` @fay @fiona @nobody\n```\nif (a_b_c)\n  go(2*3*4)\n```'
  await finn.groups.sendFile(key, new TextEncoder().encode('tent'), { name: 'Packliste.txt' })
  await finn.groups.send(key, typed)
  await row('Lake').waitFor()
  t.strictSame(
    await row('Lake')
      .locator('.text *')
      .evaluateAll((all) => all.map((one) => `${one.localName} ${one.textContent}`)),
    [
      'strong Lake',
      'em at nine',
      's ten',
      'code <b>',
      'bdi @fay',
      'bdi @fiona',
      'code if (a_b_c)\n  go(2*3*4)',
    ],
  )
  await page.locator('nav .last', { hasText: 'finn: Lake at nine, ten <b>' }).waitFor()

  await page.getByRole('textbox', { name: /^Message to/ }).pressSequentially('Yes @f')
  const options = page.getByRole('option')
  await options.first().waitFor()
  t.equal(await options.count(), 2, 'the other members are suggested')
  await inspect('mentions')
  await page.keyboard.press('ArrowDown')
  await page.getByRole('option', { name: 'fiona', selected: true }).waitFor()
  await page.keyboard.press('Enter')
  await fay.hasTyped('Yes @fiona ')
  await page.keyboard.type('and @')
  await page.getByRole('option', { name: 'finn' }).click()
  await fay.hasTyped('Yes @fiona and @finn ')
  await page.keyboard.press('Enter')
  await row('Yes').waitFor()
  await fay.isSaved()

  await choose('Lake', 'Select')
  await fay.see('1 selected')
  await page.keyboard.press('ArrowUp')
  await page.keyboard.press('Space')
  await fay.see('2 selected')
  await inspect('selection')
  await fay.button('Forward')
  const dialog = page.getByRole('dialog')
  await dialog.getByRole('checkbox', { name: 'finn' }).check()
  await inspect('forward')
  await dialog.getByRole('button', { name: 'Forward' }).click()
  await fay.see('Forwarding to finn.')
  const copies = async () => (await finn.history('@fay')).filter((one) => one.isForwarded)
  await until(async () => (await copies()).length === 2)
  t.strictSame(
    (await copies()).map(({ file, text }) => file?.name ?? text),
    ['Packliste.txt', typed],
  )

  await fay.open('finn')
  await row('Lake').getByText('Forwarded').waitFor()
  await choose('Hello', 'Select')
  await row('Packliste').click()
  await fay.button('Copy')
  await page.getByRole('textbox', { name: /^Message to/ }).press('ControlOrMeta+V')
  t.match(await fay.typed(), /^\[.+\] fay: Hello\n\[.+\] fay: Packliste\.txt$/)
  await page.getByRole('searchbox').fill('packl')
  await fay.see('2 messages found')
  await inspect('forwarded')

  await page.locator('.found', { hasText: 'Trip' }).click()
  await page.getByRole('heading', { name: 'Trip', level: 2 }).waitFor()
  await choose('Packliste', 'Select')
  await row('Yes').click()
  await fay.see('2 selected')
  await page.keyboard.press('Delete')
  await fay.see('Delete 2 messages?')
  t.equal(await dialog.getByRole('button', { name: 'Delete for everyone' }).count(), 0)
  await inspect('delete')
  await fay.button('Delete for me')
  await fay.see('1 message found')
  await page.reload()
  await row('Lake').waitFor()
  t.equal(await page.locator('li.message').count(), 1, 'the deleted messages stay away')
  t.ok(
    (await finn.history(key)).some(({ text }) => text.startsWith('Yes')),
    'others keep them',
  )

  await finn.groups.send(
    key,
    'https://photos.example/mia_ or example.org/menu, not notes.md. 这是*重要*的',
  )
  await finn.groups.send(key, 'https://news.example/a/ שלום, מה דעתך על זה?')
  await row('news.example').locator('.text a').waitFor()
  await row('notes.md').locator('strong', { hasText: '重要' }).waitFor()
  t.strictSame(
    await row('notes.md')
      .locator('.text a')
      .evaluateAll((all) => all.map((one) => one.getAttribute('href'))),
    ['https://photos.example/mia_', 'https://example.org/menu'],
  )
  t.equal(await row('news.example').locator('.text').getAttribute('dir'), 'rtl')
  await inspect('links')
  t.strictSame(fay.faults, [], 'the page had no error')
}
