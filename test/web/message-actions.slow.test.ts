/** What people do with a message that was said: they react, reply, edit and delete, by mouse, keyboard or finger. */
import { chromium, type Locator } from 'playwright-core'
import t from 'tap'
import type { Message } from '../../client/library/index.js'
import { serveSite } from '../../client/web/serve-site.js'
import { readSite } from '../../client/web/site-files.js'
import { startCluster } from '../../tools/testing/index.js'
import { browserOptions, skip } from '../support/chromium.js'
import { matches } from '../support/matches.js'
import { accessibilityFaults } from './accessibility.js'
import { ChatUser } from './chat-user.js'

t.test('messages that were said', { skip }, async (t) => {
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
  const { keyboard } = page
  await alice.register('alice')
  await alice.talkTo('bob')
  await alice.write('hello bob')
  for await (const message of bob.messages()) {
    await message.reply('hello alice')
    await message.done()
    break
  }
  await alice.hears('hello alice')
  /** By its own text, whatever others quote. */
  const row = (text: string) =>
    page.locator('.message').filter({ has: page.locator('.text', { hasText: text }) })
  const press = async (button: string, where: Locator = page.locator('body')) =>
    where.getByRole('button', { name: button, exact: true }).click()
  const openMenu = async (text: string) => {
    await row(text).hover()
    await press('More', row(text))
    await page.getByRole('dialog', { name: 'Message options' }).waitFor()
  }
  /** What bob is told next of a message that was said before. */
  const bobSeesChange = () =>
    new Promise<Message>((resolve) => {
      const stop = bob.onEvent((event) => {
        if (event.kind !== 'message-changed') return
        stop()
        resolve(event.message)
      })
    })

  await t.test('reactions are counted, and a click adds ours or takes it back', async (t) => {
    const [hello] = await bob.history('@alice')
    await bob.react(hello?.key ?? '', '❤️')
    await (await bob.messenger()).hurry(0)
    const chip = row('hello bob').locator('.reactions button')
    await chip.click()
    await row('hello bob').getByRole('button', { name: '2 You and bob', pressed: true }).waitFor()
    await chip.click()
    await row('hello bob').getByRole('button', { name: 'bob', pressed: false }).waitFor()
    t.equal(await chip.getAttribute('title'), 'bob')
    await row('hello alice').hover()
    await press('React', row('hello alice'))
    await press('More emoji')
    t.strictSame(await accessibilityFaults(page), [], 'everybody can use the emoji')
    await press('🎉', page.getByRole('dialog'))
    await row('hello alice').getByRole('button', { name: 'You', pressed: true }).waitFor()
  })

  await t.test('the keyboard reaches a message, and goes on in it by the arrows', async () => {
    await page.locator('.log').focus()
    await alice.tabTo('More')
    await keyboard.press('ArrowLeft')
    await keyboard.press('Enter')
    await alice.see('Replying to yourself: hello bob')
    await press('Cancel reply')
  })

  await t.test('an edit leaves alone what is typed, and shows what it was before', async (t) => {
    await page.getByRole('textbox', { name: 'Message to bob' }).fill('half a thought')
    await openMenu('hello bob')
    t.strictSame(await accessibilityFaults(page), [], 'everybody can use the menu')
    await press('Edit')
    await alice.hasTyped('hello bob')
    const changed = bobSeesChange()
    await keyboard.type(', and good morning')
    await keyboard.press('Enter')
    await alice.hears('hello bob, and good morning')
    matches(t, await changed, { text: 'hello bob, and good morning', edited: {} })
    await alice.hasTyped('half a thought')
    await press('edited')
    t.match(await page.locator('.earlier-texts').textContent(), /hello bob$/)
  })

  await t.test('the arrow up edits the last text, and Escape loses no change', async (t) => {
    const field = page.getByRole('textbox', { name: 'Message to bob' })
    await field.press('ArrowUp')
    t.equal(await alice.typed(), 'half a thought', 'not while something is typed')
    await field.fill('')
    await field.press('ArrowUp')
    await alice.hasTyped('hello bob, and good morning')
    await keyboard.press('Escape')
    await alice.hasTyped('')
    await keyboard.press('ArrowUp')
    await alice.hasTyped('hello bob, and good morning')
    await keyboard.type('!')
    await keyboard.press('Escape')
    await alice.hasTyped('')
    await page.reload()
    await press('Continue')
    await alice.hasTyped('hello bob, and good morning!')
    await press('Cancel editing')
    await press('Discard')
    t.equal(await alice.typed(), '')
  })

  await t.test('a finger that stays on a message opens its menu', async (t) => {
    const devtools = await alice.context.newCDPSession(page)
    await page.setViewportSize({ width: 390, height: 844 })
    await devtools.send('Emulation.setTouchEmulationEnabled', { enabled: true })
    const chip = row('hello alice').locator('.reactions button')
    const { x = 0, y = 0 } = (await chip.boundingBox()) ?? {}
    const touchPoints = [{ x: x + 9, y: y + 9 }]
    await devtools.send('Input.dispatchTouchEvent', { type: 'touchStart', touchPoints })
    const menu = page.getByRole('dialog', { name: 'Message options' })
    await menu.waitFor()
    await devtools.send('Input.dispatchTouchEvent', { type: 'touchEnd', touchPoints: [] })
    await menu.getByText('🎉 You').waitFor()
    t.equal(await chip.getAttribute('aria-pressed'), 'true', 'that is no tap')
    await menu.getByRole('button', { name: 'Reply' }).click()
    await alice.see('Replying to bob: hello alice')
    await devtools.send('Emulation.setTouchEmulationEnabled', { enabled: false })
    await page.setViewportSize({ width: 1280, height: 800 })
  })

  await t.test('a text that is deleted for all becomes a note', async (t) => {
    await openMenu('good morning')
    await press('Delete')
    await alice.see(/Others may have read or saved it already/)
    t.strictSame(await accessibilityFaults(page), [], 'everybody can use the question')
    await press('Cancel')
    t.equal(await row('good morning').count(), 1)
    await openMenu('good morning')
    await press('Delete')
    const changed = bobSeesChange()
    await press('Delete for everyone')
    await page.locator('.note').getByText('You deleted this message.').waitFor()
    matches(t, await changed, { kind: 'note', note: 'deleted', text: '' })
    t.strictSame(await alice.texts(), ['hello alice'])
  })

  t.strictSame(alice.faults, [], 'the page had no error')
})
