/** A new user on a phone follows the checklist, gets a request, makes a group and looks through the settings. */
import type { Test } from 'tap'
import { smallJpeg } from '../../support/small-jpeg.js'
import { until } from '../../support/until.js'
import { accessibilityFaults } from '../accessibility.js'
import { ChatUser } from '../chat-user.js'
import { recordNotifications } from '../record-notifications.js'
import type { Stage } from '../stage.js'

export async function firstMinutes(t: Test, { browser, site, register }: Stage): Promise<void> {
  const { nils, orla } = await register('nils', 'orla')
  const context = await browser.newContext({
    viewport: { width: 390, height: 640 },
    permissions: ['notifications'],
  })
  const nadia = await ChatUser.open(context, site.url)
  const { page } = nadia
  const dialog = page.getByRole('dialog')
  const checklist = page.getByRole('region', { name: 'First steps' })
  const showList = () => page.getByRole('link', { name: 'Back to chats' }).click()
  await nadia.register('nadia')

  await t.test(
    'the checklist leads to notifications and a first chat, and then ends',
    async (t) => {
      await checklist.getByText(/^This browser may delete your name/).waitFor()
      t.strictSame(await checklist.locator('strong').allTextContents(), [
        'Start your first chat',
        'Know when someone writes',
        'Keep your name safe',
      ])
      await nadia.button('Turn on notifications')
      t.equal(
        await checklist.getByLabel(/^Also notify me/).isChecked(),
        false,
        'push is only offered',
      )
      t.strictSame(await accessibilityFaults(page), [])
      await nadia.button('Done')
      await nadia.button('Find or invite a friend')
      await nadia.fill('Name or link', 'nils')
      await nadia.button('Start chat')
      await nadia.write('hello')
      await showList()
      await nadia.button('Later')
      await checklist.waitFor({ state: 'detached' })
    },
  )

  await t.test("a stranger's invitation notifies without any of its content", async (t) => {
    await recordNotifications(page)
    await orla.groups.create('Cheap hats', ['nadia'])
    const root = page.locator('html[data-shown="1"]')
    t.equal(await root.getAttribute('data-told'), 'Rookery: You have a new message request. ')
    await page.evaluate(
      () => void Object.defineProperty(document, 'visibilityState', { value: 'visible' }),
    )
    await nadia.open('Cheap hats')
    await page.locator('html[data-shown="0"]').waitFor()
    await showList()
  })

  await t.test('all pickers offer a person who has not replied, and no stranger', async (t) => {
    await nadia.button('New chat')
    await dialog.getByRole('button', { name: 'nils' }).click()
    await nadia.hears('hello')
    await showList()
    await nadia.button('New chat')
    await nadia.button('New group')
    const box = dialog.getByRole('checkbox', { name: 'nils' })
    await box.waitFor()
    t.equal(await dialog.getByRole('checkbox').count(), 1)
    await nadia.fill('Group name', 'Rowing')
    await nadia.button('Create group')
    await page.locator('.who').click()
    const field = dialog.getByLabel('Names, separated by spaces')
    await field.fill('@nil')
    await field.and(page.locator(':valid')).waitFor()
    await field.fill('NI')
    await t.resolves(field.and(page.locator(':invalid')).waitFor(), 'a search cannot be submitted')
    await box.check()
    t.equal(await field.inputValue(), '', 'the search does not count as a name')
    t.strictSame(await accessibilityFaults(page), [])
    await nadia.button('Add')
    await box.waitFor({ state: 'detached' })
    await nadia.button('Close')
    await showList()
  })

  await t.test('the list marks a mention until it is read', async (t) => {
    await until(async () => (await nils.groups.list()).length > 0)
    const [group] = await nils.groups.list()
    await nils.groups.send(group?.key ?? '', 'Are you in, @nadia?')
    const mark = page.getByTitle('You were mentioned')
    await mark.waitFor()
    await nadia.open('Rowing')
    await t.resolves(mark.waitFor({ state: 'detached' }))
    await showList()
  })

  await t.test('a group gets a picture, which another member can remove', async (t) => {
    await nadia.open('Rowing')
    await page.locator('.who').click()
    const buffer = Buffer.from(smallJpeg(0xc0))
    await dialog
      .locator('input[type=file]')
      .setInputFiles({ name: 'boat.jpg', mimeType: 'image/jpeg', buffer })
    await dialog.locator('img.avatar.group').waitFor()
    t.strictSame(await accessibilityFaults(page), [])
    await nadia.button('Close')
    const [{ key }] = await nils.groups.list()
    await until(async () => (await nils.groups.picture(key)) !== undefined)
    await nils.groups.setPicture(key, new Uint8Array())
    await page.locator('main').getByText('nils changed the group’s picture.').waitFor()
    await page.locator('.who svg.avatar').waitFor()
    await showList()
  })

  await t.test("the button and the user's own name open the same notes", async (t) => {
    await nadia.button('New chat')
    await nadia.button('Notes to self')
    await nadia.write('Buy oars')
    t.strictSame(await accessibilityFaults(page), [])
    await showList()
    await nadia.talkTo('Notes to self', 'nadia')
    await nadia.hears('Buy oars')
    await showList()
  })

  await t.test('the device has a date and a name, which the user can change', async (t) => {
    await nadia.settings('Devices')
    await nadia.see(/^In use since /)
    await nadia.button(/^Rename: Chrome/)
    await nadia.fill('Name of the device', 'Phone')
    await page.keyboard.press('Enter')
    await dialog.getByRole('button', { name: 'Rename: Phone' }).waitFor()
    t.strictSame(await accessibilityFaults(page), [])
    await nadia.button('Close')
  })

  await t.test('the tabs and the close button of the settings stay in view', async (t) => {
    await nadia.button('Settings')
    t.ok(await page.getByLabel('Without name and message').isChecked())
    const close = dialog.getByRole('button', { name: 'Close' })
    const boxes = () =>
      Promise.all(
        [close, page.getByRole('tablist')].map(async (one) =>
          Math.round((await one.boundingBox())?.y ?? -1),
        ),
      )
    const before = await boxes()
    await dialog.evaluate((one) => one.scrollTo(0, one.scrollHeight))
    t.ok(await dialog.evaluate((one) => one.scrollTop > 100))
    t.strictSame(await boxes(), before)
    await page.keyboard.press('ArrowLeft')
    await page
      .getByRole('tabpanel', { name: 'Advanced' })
      .getByRole('heading', { name: 'Home nodes' })
      .waitFor()
  })

  t.strictSame(nadia.faults, [], 'the page had no error')
}
