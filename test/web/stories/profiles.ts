import { setTimeout as pause } from 'node:timers/promises'
import type { Test } from 'tap'
import { smallPicture } from '../../../client/library/index.js'
import { matches } from '../../support/matches.js'
import { smallJpeg } from '../../support/small-jpeg.js'
import { accessibilityFaults } from '../accessibility.js'
import { ChatUser } from '../chat-user.js'
import { drawnPicture, heldUpright } from '../sample-picture.js'
import type { Stage } from '../stage.js'

export async function profiles(t: Test, { browser, site, register }: Stage): Promise<void> {
  const { bill } = await register('bill')
  const ida = await ChatUser.open(browser, site.url)
  const { page } = ida
  await ida.register('ida')

  await t.test(
    "shows a contact's display name and picture beside the registered name",
    async (t) => {
      await bill.profiles.set({
        displayName: 'William Miller',
        picture: await smallPicture(smallJpeg(0x40, 300)),
      })
      await ida.talkTo('bill')
      await ida.write('hello')
      await bill.send('ida', 'hi ida')
      await ida.hears('hi ida')
      const row = page.locator('.chats a.row')
      await row.filter({ hasText: 'William Miller bill' }).locator('img.avatar').waitFor()
      const head = page.locator('.who')
      t.strictSame(await head.locator('h2, span').allTextContents(), ['William Miller', 'bill'])
      await bill.records.set('url', 'https://bill.example/')
      await bill.records.set('text', '<b>Baker</b>')
      await head.click()
      await page.locator('.records').waitFor()
      t.strictSame(await page.locator('.records dd').allTextContents(), [
        'https://bill.example/',
        '<b>Baker</b>',
      ])
      t.equal(await page.locator('.records dd *').count(), 0, 'records stay text')
      await ida.see('Only the name bill is registered.')
      t.strictSame(await accessibilityFaults(page), [], 'everybody can use the card')
      await ida.button('Close')
    },
  )

  await t.test(
    'the user sets both in the settings, and contacts get them with the next message',
    async (t) => {
      await ida.settings('Profile')
      const section = page.getByRole('region', { name: 'Your profile' })
      const save = section.getByRole('button', { name: 'Save', exact: true })
      await ida.fill('Display name', 'Bill')
      await save.click()
      await ida.see('People could mistake you for bill.')
      await ida.fill('Display name', 'Ida Bell')
      await save.click()
      await section.locator('strong').getByText('Ida Bell').waitFor()
      const choosing = page.waitForEvent('filechooser')
      await ida.button('Choose a picture')
      const buffer = heldUpright(await drawnPicture(page, 1_600, 1_200))
      await (await choosing).setFiles({ name: 'sea.jpg', mimeType: 'image/jpeg', buffer })
      await section.locator('img.avatar').waitFor()
      t.strictSame(await accessibilityFaults(page), [], 'everybody can use the settings')
      await ida.button('Close')
      t.strictSame(await bill.profiles.list(), [])
      const isTold = new Promise<void>((resolve) => {
        bill.onEvent(({ kind }) => kind === 'profile-changed' && resolve())
      })
      await ida.write('see you at five')
      await isTold
      matches(t, await bill.profiles.list(), [{ name: 'ida', displayName: 'Ida Bell' }])
      const picture = (await bill.profiles.picture('ida')) ?? new Uint8Array()
      t.ok(picture.length > 1_000 && picture.length <= 10_000)
      t.notMatch(Buffer.from(picture).toString('latin1'), 'Exif')
    },
  )

  await t.test('the user removes the picture again', async (t) => {
    await page.reload()
    await ida.settings('Profile')
    await ida.button('Remove the picture')
    await page.locator('.own-profile svg.avatar').waitFor()
    t.equal(await page.getByLabel('Display name').inputValue(), 'Ida Bell')
  })

  await t.test('a traffic mode takes effect immediately and survives a reload', async (t) => {
    await ida.tab('General')
    const radio = (name: RegExp) => page.getByRole('radio', { name })
    const usage = page.getByText(/^Data used today/)
    const usedKB = async (): Promise<number> => {
      const [, size, unit] = /([\d.]+) (kB|MB)$/.exec((await usage.textContent()) ?? '') ?? []
      return Number(size) * (unit === 'MB' ? 1_024 : 1)
    }
    t.equal(await radio(/^Save data/).isChecked(), true, 'the default on a local mixnet')
    // Without cover traffic, an idle page would need half an hour to use this much data.
    const targetKB = (await usedKB()) + 600
    await radio(/^Maximum/).check()
    const deadline = AbortSignal.timeout(120_000)
    while ((await usedKB()) < targetKB) await pause(100, undefined, { signal: deadline })
    await radio(/^Balanced/).check()
    await ida.button('Close')
    await page.reload()
    await ida.button('Settings')
    t.equal(await radio(/^Balanced/).isChecked(), true)
    t.ok((await usedKB()) >= targetKB, 'the data used is kept, too')
    t.ok((bill.traffic?.sentBytes ?? 0) > 0, 'the library counts its bytes as well')
  })

  t.strictSame(ida.faults, [], 'the page had no error')
}
