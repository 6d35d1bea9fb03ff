import type { Test } from 'tap'
import { until } from '../../support/until.js'
import { accessibilityFaults } from '../accessibility.js'
import { ChatUser } from '../chat-user.js'
import type { Stage } from '../stage.js'

export async function historyTransfer(t: Test, { browser, site, register }: Stage): Promise<void> {
  const { bob } = await register('bob')
  const desk = await ChatUser.open(browser, site.url)
  await desk.register('alice')
  await desk.talkTo('bob')
  for (const text of ['one', 'two', 'three']) await desk.write(text)
  // The page shows a message before it has left, so an earlier answer could come between them.
  await until(async () => (await bob.history('@alice')).some(({ text }) => text === 'three'))
  await bob.send('alice', 'four')
  await desk.hears('four')

  const phone = await ChatUser.open(browser, site.url)
  await phone.page.getByText('Already have a name?').click()
  // Neither a name that does not exist nor somebody else's gets in the way of the right one.
  await phone.fill('Your name', 'alicia')
  await phone.button('Show the code')
  await phone.see('No one has the name alicia.')
  await phone.fill('Your name', 'bob')
  await phone.button('Show the code')
  await phone.button('Use another name')
  await phone.page.setViewportSize({ width: 360, height: 560 })
  await phone.fill('Your name', 'alice')
  await phone.button('Show the code')
  await phone.see(/^rookery-device:/)
  const qr = await phone.page.getByRole('img', { name: 'Code of this browser' }).boundingBox()
  t.ok(qr && qr.y >= 0 && qr.y + qr.height <= 560, 'the QR code is in view on a small phone')
  await phone.page.setViewportSize({ width: 1_280, height: 720 })
  const code = (await phone.page.locator('.code').textContent()) ?? ''
  await desk.settings('Devices')
  await desk.fill('Code from your other device', code)
  await desk.button('Add')
  await desk.button('Add without a backup')
  await desk.see('Transfer your chats?')
  await desk.see(/^\d messages, about 1 minute\./)
  t.strictSame(await accessibilityFaults(desk.page), [], 'everybody can use the question')
  await desk.button('Transfer')
  await desk.see('Transferring your chats to your other device')
  t.strictSame(await accessibilityFaults(desk.page), [], 'everybody can use its progress')

  await phone.isHere('alice')
  await phone.open('bob')
  for (const text of ['one', 'four']) await phone.hears(text)
  await desk.see(/^\d messages transferred\./)
  t.strictSame(await phone.texts(), ['one', 'two', 'three', 'four'])
  t.equal(await phone.page.title(), 'Rookery', 'nothing is new')
  await phone.page.getByPlaceholder('Search').fill('two')
  await phone.page.getByRole('button', { name: /alice: two/ }).waitFor()
  await desk.page.getByRole('button', { name: /^Transfer chats to/ }).click()
  await desk.page.getByRole('dialog').getByRole('button', { name: 'Later' }).click()
  await phone.page.reload()
  await phone.isHere('alice')
  t.strictSame([...desk.faults, ...phone.faults], [])
}
