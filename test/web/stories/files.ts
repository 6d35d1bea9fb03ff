/**
 * Tests pictures and other files on the chat page: how they are sent, and how the page handles those of other users.
 */
import { Buffer } from 'node:buffer'
import { readFile } from 'node:fs/promises'
import type { Test } from 'tap'
import type { IncomingMessage } from '../../../client/library/index.js'
import { autoLoadBytesMax } from '../../../client/web/page/limits.js'
import { matches } from '../../support/matches.js'
import { accessibilityFaults } from '../accessibility.js'
import { ChatUser } from '../chat-user.js'
import { holdDisk } from '../page-disk.js'
import { drawnPicture, heldUpright } from '../sample-picture.js'
import type { Stage } from '../stage.js'

export async function files(t: Test, { cluster, browser, site, register }: Stage): Promise<void> {
  const { fred } = await register('fred')
  let fay = await ChatUser.open(browser, site.url)
  const faults = [fay.faults]
  await fay.register('fay')
  await fay.talkTo('fred')
  await fay.write('hello fred')
  const fredGets = async (): Promise<IncomingMessage> => {
    for await (const message of fred.messages()) {
      await message.done()
      return message
    }
    throw new Error('Nothing came.')
  }
  const contentOf = async ({ key }: IncomingMessage) => {
    const parts: Uint8Array[] = []
    for await (const part of fred.fileOf(key)) parts.push(part)
    return Buffer.concat(parts)
  }
  t.equal((await fredGets()).text, 'hello fred')
  await fred.send('fay', 'hello fay')
  const photo = heldUpright(await drawnPicture(fay.page, 2400, 1800))
  const choose = (name: string, mimeType: string, buffer: Buffer) =>
    fay.page.locator('input[type=file]').setInputFiles({ name, mimeType, buffer })
  /** Pastes or drops a file as if from another program. This also works while one of the page's dialogs is closing. */
  const bring = (how: 'paste' | 'drop', name: string, type: string, content: Buffer) =>
    fay.page.evaluate(
      ({ how, name, type, text }) => {
        const bytes = Uint8Array.from(atob(text), (letter) => letter.charCodeAt(0))
        const held = new DataTransfer()
        held.items.add(new File([bytes], name, { type }))
        const common = { bubbles: true, cancelable: true }
        const event =
          how === 'drop'
            ? new DragEvent('drop', { ...common, dataTransfer: held })
            : new ClipboardEvent('paste', { ...common, clipboardData: held })
        document.querySelector('dialog')?.close()
        document.querySelector('.log')?.dispatchEvent(event)
      },
      { how, name, type, text: content.toString('base64') },
    )
  const dialog = () => fay.page.getByRole('dialog')
  const send = async () => {
    await dialog().getByRole('button', { name: 'Send', exact: true }).click()
    await dialog().waitFor({ state: 'detached' })
  }

  await t.test('sends a picture scaled down, upright and without camera metadata', async (t) => {
    await choose('IMG_20260704.jpg', 'image/jpeg', photo)
    await fay.page.getByRole('img', { name: 'Picture' }).waitFor()
    t.strictSame(await accessibilityFaults(fay.page), [], 'everybody can use the window')
    await fay.fill('Add a message', 'Our evening')
    await send()
    t.equal(await fay.typed(), '')
    const message = await fredGets()
    matches(t, message, { text: 'Our evening', file: { name: '', width: 1386, height: 1848 } })
    t.equal(message.file?.type, 'image/webp')
    const { size = 0, preview = new Uint8Array() } = message.file ?? {}
    t.ok(size <= 300_000 && preview.length > 0 && preview.length <= 1_200, `${size} bytes`)
    const content = await contentOf(message)
    t.notOk(content.includes('Cam\0') || content.includes('Exif'))
    await fay.page.getByRole('button', { name: 'Open the picture' }).waitFor()
    t.strictSame(await accessibilityFaults(fay.page), [], 'everybody can use the chat')
  })

  await t.test(
    'sends the original at full resolution if chosen, still without camera metadata',
    async (t) => {
      await bring('paste', 'evening.jpg', 'image/jpeg', photo)
      await dialog().getByRole('checkbox').check()
      await send()
      const message = await fredGets()
      matches(t, message.file, {
        name: 'evening.jpg',
        type: 'image/jpeg',
        width: 1800,
        height: 2400,
      })
      const content = await contentOf(message)
      t.notOk(content.includes('Cam\0'))
      const picture = (file: Buffer) => file.subarray(file.indexOf(Buffer.from('ffdb', 'hex')))
      t.ok(picture(photo).equals(picture(content)))
    },
  )

  await t.test('explains beforehand why a file cannot be sent', async (t) => {
    const sending = dialog().getByRole('button', { name: 'Send', exact: true })
    await choose('film.mkv', 'video/x-matroska', Buffer.alloc(10 * 1_048_576 + 1))
    await fay.see(/^Too large/)
    t.ok(await sending.isDisabled())
    await fay.page.evaluate(() => {
      navigator.storage.estimate = async () => ({ quota: 1_000_000, usage: 999_000 })
    })
    await bring('drop', 'notes.txt', 'text/plain', Buffer.from('milk'))
    await fay.see(/Not enough space/)
    t.ok(await sending.isDisabled())
    await fay.button('Close')
  })

  await t.test('a file survives its tab from the moment when Send is pressed', async (t) => {
    const { page, context } = fay
    await page.reload()
    await fay.hears('hello fred')
    await holdDisk(page)
    await choose('notes.txt', 'text/plain', Buffer.from('milk, bread'))
    await fay.fill('Add a message', 'For today')
    await send()
    await fay.see('notes.txt')
    await page.close()
    fay = await ChatUser.open(context, `${site.url}#/fred`)
    faults.push(fay.faults)
    const message = await fredGets()
    matches(t, message, { text: 'For today', file: { name: 'notes.txt', type: 'text/plain' } })
    t.equal((await contentOf(message)).toString(), 'milk, bread')
    await fay.isSaved()
    await fay.page.locator('.chats').getByText('For today').waitFor()
    await fay.hears('For today')
    t.equal(await fay.page.getByText('For today').count(), 2, 'once, and in the list of chats')
  })

  await t.test(
    'a received picture is downloaded on a tap, and can be opened and saved',
    async (t) => {
      const { page } = fay
      const facts = { name: 'sea.exe', width: 1800, height: 2400, keepDetails: true }
      // A smaller picture could be downloaded automatically before the tap.
      const large = Buffer.concat([photo], Math.max(photo.length, autoLoadBytesMax + 1))
      await fred.sendFile('fay', large, facts)
      await page.getByRole('button', { name: /^Download the picture/ }).click()
      const picture = page.locator('.message.in').getByRole('button', { name: 'Open the picture' })
      await picture.click()
      await page.getByRole('dialog', { name: 'Picture' }).getByRole('img').waitFor()
      t.strictSame(await accessibilityFaults(page), [], 'everybody can use the large picture')
      const saving = page.waitForEvent('download')
      await dialog().getByRole('button', { name: 'Save' }).click()
      const saved = await saving
      t.equal(saved.suggestedFilename(), 'sea.exe.jpg')
      t.ok(large.equals(await readFile(await saved.path())))
      await fay.button('Close')
    },
  )

  await t.test('an SVG with a script can only be saved, not displayed', async (t) => {
    const { page } = fay
    const drawing = '<svg xmlns="http://www.w3.org/2000/svg"><script>alert(1)</script></svg>'
    await fred.sendFile('fay', Buffer.from(drawing), { name: '../../cat.svg' })
    const row = page.locator('.message').filter({ hasText: 'cat.svg' })
    const saving = page.waitForEvent('download')
    await row.getByRole('button', { name: 'Save' }).click()
    const saved = await saving
    t.equal(saved.suggestedFilename(), 'cat.svg')
    t.equal(await readFile(await saved.path(), 'utf8'), drawing)
    t.equal(await row.locator('img').count(), 0)
  })

  await t.test(
    'a deleted picture disappears from the open viewer and the search results',
    async (t) => {
      const { key } = await fred.sendFile('fay', await drawnPicture(fay.page, 200, 200), {
        text: 'zebra by mistake',
      })
      const row = fay.page.locator('li.message', { hasText: 'zebra' })
      await row.waitFor()
      const search = fay.page.locator('nav.list input[type=search]')
      await search.fill('zebra')
      const results = fay.page.locator('nav.list .found')
      await results.waitFor()
      // The default mode on a local mixnet is Save data, which downloads nothing unasked.
      await row.getByRole('button', { name: /^Download the picture/ }).click()
      await row.getByRole('button', { name: 'Open the picture' }).click()
      await fay.page.locator('dialog.viewer img').waitFor()
      await fred.deleteForAll(key)
      await row.waitFor({ state: 'detached' })
      t.equal(await fay.page.locator('dialog.viewer').count(), 0)
      // The page repeats the search, so the result goes later than the message.
      await results.waitFor({ state: 'detached' })
      await search.fill('')
    },
  )

  // Check for errors now, because the next test stops a node, which the browser logs as errors.
  t.strictSame(faults.flat(), [], 'no page had an error')

  await t.test('a stopped upload can be sent again', async (t) => {
    await cluster.node('1').kill()
    await choose('later.txt', 'text/plain', Buffer.from('at last'))
    await send()
    const row = fay.page.locator('.message').filter({ hasText: 'later.txt' })
    await row.getByRole('button', { name: /Stop sending$/ }).click()
    await row.getByText('Failed').first().waitFor()
    await cluster.startNode('1')
    await row.getByRole('button', { name: 'Send again' }).click()
    t.equal((await contentOf(await fredGets())).toString(), 'at last')
  })
}
