import type { Test } from 'tap'
import { accessibilityFaults } from '../accessibility.js'
import { ChatUser } from '../chat-user.js'
import { fillDisk, fillDiskNow, freeDisk, holdDisk } from '../page-disk.js'
import type { Stage } from '../stage.js'

export async function unsentTexts(
  t: Test,
  { mixnet, browser, site, register }: Stage,
): Promise<void> {
  const { tom, sue } = await register('tom', 'sue')
  const tomHears = async (count: number) => {
    const texts: string[] = []
    for await (const message of tom.messages()) {
      texts.push(message.text)
      await message.done()
      if (texts.length === count) break
    }
    return texts
  }
  const uma = await ChatUser.open(browser, site.url)
  await uma.register('uma')

  await t.test('a tab that is closed while the disk is busy loses no message', async (t) => {
    await uma.talkTo('tom')
    await holdDisk(uma.page)
    await uma.type('one', 'two', 'three')
    t.strictSame(await uma.texts(), ['one', 'two', 'three'], 'they are on the screen')
    await uma.page.locator('.message').last().hover()
    await uma.page.getByRole('button', { name: 'Reply', exact: true }).last().click()
    await uma.page.keyboard.type('and fo')
    await uma.page.close()
  })

  const again = await ChatUser.open(uma.context, `${site.url}#/tom`)
  await t.test('the next tab sends the messages once and in order', async (t) => {
    await again.hears('three')
    await again.see('Replying to yourself: three')
    t.equal(await again.typed(), 'and fo')
    await again.type('ur', 'five')
    const all = ['one', 'two', 'three', 'and four', 'five']
    t.strictSame(await tomHears(5), all)
    t.strictSame(await again.texts(), all)
    const [, , three, four] = await tom.history('@uma')
    t.equal(four?.replyTo, three?.id)
  })

  await t.test(
    'another tab takes over while offline, and sends the waiting messages later',
    async (t) => {
      const gateways = async (fault: 'stop-gateway' | 'start-gateway') => {
        for (const gateway of [0, 1]) {
          await fetch(new URL('/faults', mixnet.apiUrl), {
            method: 'POST',
            headers: { 'content-type': 'application/json' },
            body: JSON.stringify({ fault, gateway }),
          })
        }
      }
      await gateways('stop-gateway')
      await again.page.locator('nav .reach.offline').waitFor()
      const lineInChat = again.page.getByRole('main').getByText(/^Offline\./)
      t.notOk(await lineInChat.isVisible(), 'a wide screen shows the status only once')
      await again.page.setViewportSize({ width: 390, height: 844 })
      await lineInChat.waitFor()
      await again.page.setViewportSize({ width: 1280, height: 720 })
      await again.type('from the tunnel')
      await again.isSaved()
      const other = await ChatUser.open(again.context, `${site.url}#/tom`)
      await other.see('Rookery is open in another tab')
      await other.button('Use here')
      await other.hears('from the tunnel')
      await gateways('start-gateway')
      t.strictSame(await tomHears(1), ['from the tunnel'])
      await again.button('Use here')
      await again.hears('from the tunnel')
      await other.page.close()
    },
  )

  await t.test('the connection check passes again, at the gateway of the page', async (t) => {
    const { page } = again
    await page.locator('nav .reach.online').waitFor()
    t.equal(await page.locator('main .reach').count(), 0, 'the chat no longer says offline')
    await again.settings('Advanced')
    await again.button('Check connection')
    await again.see('No check failed.')
    t.strictSame(await accessibilityFaults(page), [])
    const dialog = page.getByRole('dialog', { name: 'Connection check' })
    await dialog.getByRole('button', { name: 'Copy' }).click()
    await dialog.getByRole('button', { name: 'Copied' }).waitFor()
    await dialog.getByRole('button', { name: 'Close' }).click()
    await again.button('Close')
    const composer = page.getByRole('textbox', { name: /^Message to/ })
    await composer.press('ControlOrMeta+V')
    const report = await again.typed()
    await composer.clear()
    t.match(report, /^ok +clock.*your gateway.*\nok +member 0.*\nok +confirmed lookup/s)
    t.notMatch(report, /uma|127\.0\.0\.1|\w{20}/)
  })

  await t.test('a message reports a full disk, and is sent once there is space', async (t) => {
    await fillDisk(again.page)
    await again.type('a long story', 'its end')
    await again.see(/Could not save/)
    await again.button('Edit')
    await again.hasTyped('a long story')
    await again.see(/Could not save/)
    await tom.send('uma', 'Are you there?')
    await freeDisk(again.page)
    t.strictSame(await tomHears(1), ['its end'])
    await again.hears('Are you there?')
    await again.type(', in short')
    t.strictSame(await tomHears(1), ['a long story, in short'])
  })

  await t.test(
    'a page that opens with a full disk shows all data and can make a backup',
    async (t) => {
      await again.context.addInitScript(fillDiskNow)
      await again.page.reload()
      await again.hears('Are you there?')
      await again.type('no room')
      await again.see(/First save a backup/)
      // A phone shows only the open chat.
      await again.page.setViewportSize({ width: 390, height: 844 })
      await again.page
        .getByRole('main')
        .getByText(/First save a backup/)
        .waitFor()
      await again.page.getByRole('button', { name: 'Save a backup' }).click()
      const backup = again.page.getByRole('region', { name: 'Backup' })
      await backup.getByLabel('Passphrase', { exact: true }).fill('battery staple orbit')
      await backup.getByLabel('Repeat passphrase').fill('battery staple orbit')
      const saved = again.page.waitForEvent('download')
      await backup.getByRole('button', { name: 'Save a backup' }).click()
      t.match((await saved).suggestedFilename(), /^uma-.*rookery-backup$/)
      await again.button('Close')
      await again.page.setViewportSize({ width: 1280, height: 720 })
      await freeDisk(again.page)
      t.strictSame(await tomHears(1), ['no room'])
    },
  )

  await t.test('replying to a stranger accepts the request before the reply is saved', async () => {
    await sue.send('uma', 'Do you remember me?')
    await again.open('sue')
    await again.page.getByRole('button', { name: 'Accept' }).waitFor()
    await holdDisk(again.page)
    await again.type('Of course')
    await again.page.getByRole('button', { name: 'Accept' }).waitFor({ state: 'detached' })
    await again.see('Saving …')
    await freeDisk(again.page)
    await again.isSaved()
  })

  await t.test(
    "the end of the chat stays visible while typing, whatever the window's height",
    async (t) => {
      const { page } = again
      for (const part of ['first', 'second', 'third']) {
        await again.write(`the ${part} part${'\n'.repeat(14)}and its end`)
      }
      await again.seesEnd()
      const { height = 0, width = 0 } = page.viewportSize() ?? {}
      // Shrink the window, as an on-screen keyboard does on a phone.
      await page.setViewportSize({ width, height: height / 2 })
      await again.seesEnd()
      await page.getByRole('textbox', { name: /^Message to/ }).fill('one\ntwo\nthree\nfour')
      await again.seesEnd()
      // On an iPhone, the keyboard covers the page instead of resizing it.
      await page.setViewportSize({ width: 390, height: 844 })
      const left = 418
      await page.getByRole('textbox', { name: /^Message to/ }).fill('line\n'.repeat(30))
      await page.evaluate((left) => {
        const { visualViewport: seen } = globalThis
        Object.defineProperty(seen ?? {}, 'height', { value: left, configurable: true })
        seen?.dispatchEvent(new Event('resize'))
      }, left)
      await page.waitForFunction((left) => {
        const field = document.querySelector('.composer')
        return field !== null && field.getBoundingClientRect().bottom <= left
      }, left)
      const { height: seen = 0 } = (await page.locator('.log').boundingBox()) ?? {}
      t.ok(seen > left / 4, `${seen} px of the chat are left`)
      await again.seesEnd()
      await page.getByRole('textbox', { name: /^Message to/ }).fill('one\ntwo\nthree\nfour')
      await again.scrollsUpTo(page.getByRole('button', { name: 'Newest messages' }))
      await page.keyboard.press('Enter')
      await again.seesEnd()
      t.match((await again.texts()).at(-1), /four$/)
    },
  )

  await t.test('an emoji is inserted at the caret, and typing continues after it', async (t) => {
    const { page } = again
    await page.getByRole('textbox', { name: /^Message to/ }).focus()
    await page.keyboard.type('good morning')
    for (const _letter of 'morning') await page.keyboard.press('ArrowLeft')
    await again.button('Emoji')
    await again.button('🌞')
    await page.keyboard.type(' sunny ')
    t.equal(await again.typed(), 'good 🌞 sunny morning')
  })

  t.strictSame([...uma.faults, ...again.faults], [], 'no page had an error')
}
