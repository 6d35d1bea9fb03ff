/** Tests albums, the steps of the picture viewer, HEIC photos and videos on the chat page. */
import { Buffer } from 'node:buffer'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Test } from 'tap'
import { type IncomingMessage, newMessageId } from '../../../client/library/index.js'
import { autoLoadBytesMax } from '../../../client/web/page/limits.js'
import { matches } from '../../support/matches.js'
import { until } from '../../support/until.js'
import { repositoryFile } from '../../support/vectors.js'
import { accessibilityFaults } from '../accessibility.js'
import { driveChromium } from '../browsers/driver.js'
import { ChatUser } from '../chat-user.js'
import { drawnPicture } from '../sample-picture.js'
import type { Stage } from '../stage.js'
import { coloursOf, heicPhoto, paddedVideo, playLastVideo } from './camera-files.js'
import { differences, turned } from './quartered-picture.js'

const screens = { phone: { width: 390, height: 844 }, desktop: { width: 1280, height: 720 } }

export async function albumsAndVideos(t: Test, { browser, site, register }: Stage): Promise<void> {
  const { vic } = await register('vic')
  const val = await ChatUser.open(await browser.newContext({ hasTouch: true }), site.url)
  const { page } = val
  const driver = driveChromium(page)
  await val.register('val')
  await val.talkTo('vic')
  await val.write('hello vic')
  const vicGets = async (): Promise<IncomingMessage> => {
    for await (const message of vic.messages()) {
      await message.done()
      return message
    }
    throw new Error('Nothing came.')
  }
  await vicGets()
  await vic.send('val', 'hello val')
  const dialog = page.getByRole('dialog')
  const sendButton = dialog.getByRole('button', { name: 'Send', exact: true })
  const choose = (...files: (readonly [name: string, buffer: Buffer])[]) =>
    page
      .locator('input[type=file]')
      .setInputFiles(files.map(([name, buffer]) => ({ name, mimeType: '', buffer })))
  const close = async () => {
    await val.button('Close')
    await dialog.waitFor({ state: 'detached' })
  }
  /** Checks accessibility, and saves screenshots if `ROOKERY_SCREENSHOTS` names a folder. */
  const inspect = async (t: Test, subject: string) => {
    t.strictSame(await accessibilityFaults(page), [], `everybody can use the ${subject}`)
    const folder = process.env.ROOKERY_SCREENSHOTS
    if (folder === undefined) return
    for (const [name, size] of Object.entries(screens)) {
      await page.setViewportSize(size)
      await page.screenshot({ path: join(folder, `${subject}-${name}.png`) })
    }
  }
  const picture = await drawnPicture(page, 400, 300)
  const video = readFileSync(repositoryFile('test/fixtures/videos/android.mp4'))

  const cachedConverters = () =>
    page.evaluate(async () => {
      await navigator.serviceWorker.ready
      const cached: string[] = []
      for (const name of ['libheif.js', 'libheif.wasm', 'video-worker.js'])
        if (await caches.match(name)) cached.push(name)
      return cached
    })
  t.strictSame(await cachedConverters(), [], 'the converters are not downloaded in advance')

  await t.test('eleven pictures are split, and those that remain are one album', async (t) => {
    await choose(...Array.from({ length: 11 }, (_, i) => [`${i}.jpg`, picture] as const))
    await val.see('Send 10 pictures')
    await val.see(/One more file follows/)
    await inspect(t, 'album-dialog')
    for (const i of [0, 1, 2, 3, 4, 5, 6]) await val.button(`Remove ${i}.jpg`)
    await val.fill('Add a message', 'Our evening')
    await sendButton.click()
    await val.see('Send a picture')
    await close()
    const got = [await vicGets(), await vicGets(), await vicGets()]
    t.strictSame(got.map(({ text, album }) => `${album?.index}/${album?.count} ${text}`).sort(), [
      '0/3 Our evening',
      '1/3 ',
      '2/3 ',
    ])
    t.equal(new Set(got.map(({ album }) => album?.id)).size, 1)
    await page.locator('.album.out .open img').nth(2).waitFor()
    for (const part of ['', 'time', '.state', '.tools', '.tiles ~ .said .text'])
      t.equal(await page.locator(`.album ${part}`).count(), 1, `one .album ${part}`)
    await inspect(t, 'sent-album')
  })

  await t.test(
    'the viewer steps by button, key and swipe, in the order of the album',
    async (t) => {
      const id = newMessageId()
      await vic.sendFile('val', picture, { album: { id, index: 2, count: 3 } })
      // This one is too large to load by itself.
      const large = Buffer.concat([picture, Buffer.alloc(autoLoadBytesMax)])
      const album = { id, index: 0, count: 3 }
      await vic.sendFile('val', large, { album, text: 'Mine', keepDetails: true })
      await val.see('2 of 3 pictures')
      await inspect(t, 'incomplete-album')
      await page
        .locator('.album.out')
        .getByRole('button', { name: 'Open the picture' })
        .last()
        .click()
      const isAt = (position: number) => dialog.getByText(`${position} of 5`).waitFor()
      await isAt(3)
      await val.button('Next picture')
      await isAt(4)
      await dialog.getByRole('button', { name: /^Download the picture/ }).click()
      await dialog.getByRole('img', { name: 'Mine' }).waitFor()
      await page.locator('.album.in img[alt=Mine]').waitFor()
      await inspect(t, 'viewer')
      await page.keyboard.press('ArrowLeft')
      await isAt(3)
      const shown = dialog.locator('.shown')
      const at = (clientX: number) => [{ identifier: 0, clientX, clientY: 300 }]
      await shown.dispatchEvent('touchstart', { touches: at(100) })
      await shown.dispatchEvent('touchend', { changedTouches: at(300) })
      await isAt(2)
      await dialog.getByRole('img', { name: 'Picture' }).waitFor()
      await close()
    },
  )

  await t.test(
    'a video is refused beforehand, or leaves with a poster and no location',
    async (t) => {
      await choose([
        'long.mp4',
        Buffer.concat([video.subarray(0, 32), Buffer.alloc(12 * 1_048_576)]),
      ])
      await val.see('This video is damaged')
      await val.see('Too large: 12 MB, the limit is 10 MB. Shorten the video')
      t.ok(await sendButton.isDisabled())
      await inspect(t, 'large-video')
      await close()
      await choose(['cut.mp4', video.subarray(0, video.indexOf('stco'))])
      await val.see(/may reveal where it was recorded/)
      t.ok(await sendButton.isDisabled())
      await close()
      await choose(['lake.mp4', video])
      await dialog.locator('video').waitFor()
      await inspect(t, 'video-dialog')
      await sendButton.click()
      const { key, file } = await vicGets()
      matches(t, file, { name: 'lake.mp4', type: 'video/mp4', width: 180, height: 320 })
      t.equal(Math.round((file?.durationMs ?? 0) / 1_000), 2)
      const content = Buffer.concat(await Array.fromAsync(vic.fileOf(key)))
      t.equal(content.length, video.length)
      t.notOk(content.includes('48.8577'))
      await page.locator('.message.out .video img.preview').waitFor()
      await inspect(t, 'poster')
    },
  )

  await t.test('a received video plays on request, or can be saved', async (t) => {
    await vic.sendFile('val', video, { name: 'reply.mp4' })
    const row = page.locator('.message', { hasText: 'reply.mp4' })
    const play = row.getByRole('button', { name: /^Play the video/ })
    await play.waitFor()
    t.equal(await page.locator('.log video').count(), 0)
    await play.click()
    await page.waitForFunction(() => document.querySelector<HTMLVideoElement>('.log video')?.ended)
    const unknown = Buffer.from(
      video.toString('latin1').replaceAll('avc1', 'none').replace('avcC', 'none'),
      'latin1',
    )
    await vic.sendFile('val', unknown, { name: 'unknown.mp4' })
    const other = page.locator('.message', { hasText: 'unknown.mp4' })
    await other.getByRole('button', { name: /^Play the video/ }).click()
    await val.see(/cannot play the video/)
    const saving = page.waitForEvent('download')
    await other.getByRole('button', { name: 'Save' }).click()
    t.equal((await saving).suggestedFilename(), 'unknown.mp4')
    await inspect(t, 'player')
  })

  await t.test('an album is forwarded and deleted as one message', async (t) => {
    const albums = page.locator('.album.out')
    const press = (name: string) => dialog.getByRole('button', { name, exact: true }).click()
    const chooseInMenu = async (name: string) => {
      await albums.last().getByRole('button', { name: 'More', exact: true }).press('Enter')
      await press(name)
    }
    await chooseInMenu('Forward')
    await page
      .getByRole('dialog', { name: 'Forward to' })
      .getByRole('checkbox', { name: 'vic' })
      .check()
    await press('Forward')
    const got = [await vicGets(), await vicGets(), await vicGets()]
    t.strictSame(got.map(({ album }) => `${album?.index}/${album?.count}`).sort(), [
      '0/3',
      '1/3',
      '2/3',
    ])
    await page.locator('.outcome').getByRole('button', { name: 'Close' }).click()
    await chooseInMenu('Delete')
    await press('Delete for everyone')
    await val.see('(3×)')
    await until(
      async () => (await vic.history('@val')).filter(({ note }) => note === 'deleted').length === 3,
    )
    await chooseInMenu('Select')
    await val.see('1 selected')
    await val.button('Delete')
    await press('Delete for me')
    await albums.waitFor({ state: 'detached' })
  })

  await t.test('a HEIC photo arrives as an upright picture in its colours', async (t) => {
    await choose(['cut.heic', heicPhoto.subarray(0, heicPhoto.indexOf('mdat') + 20)])
    await val.see('Could not convert cut.heic')
    await close()
    await choose(['IMG_1.heic', heicPhoto])
    await dialog.locator('img').waitFor()
    t.strictSame(differences(await coloursOf(driver, 'dialog img'), turned), [])
    await sendButton.click()
    matches(t, (await vicGets()).file, { name: '', type: 'image/webp', width: 180, height: 320 })
    await vic.sendFile('val', heicPhoto, { text: 'Original' })
    await page
      .locator('.message', { hasText: 'Original' })
      .getByRole('button', { name: /^Download the picture/ })
      .click()
    await driver.see('img[alt=Original]')
    t.strictSame(differences(await coloursOf(driver, 'img[alt=Original]'), turned), [])
  })

  await t.test('a large video is reduced, and keeps its rotation and sound', async (t) => {
    await choose(['IMG_2.mov', paddedVideo(12, 'quarters.hd.mp4')])
    await val.see('Reduced from 12 MB')
    await inspect(t, 'reduced-video')
    await sendButton.click()
    const content = Buffer.concat(await Array.fromAsync(vic.fileOf((await vicGets()).key)))
    t.notMatch(content.toString('latin1'), /by the lake|loci/)
    const { facts, colours } = await playLastVideo(driver, 'IMG_2.mp4')
    t.strictSame(facts, { size: [720, 1_280], seconds: 4, hasSound: true })
    t.strictSame(differences(colours, turned), [])
    t.equal((await cachedConverters()).length, 3, 'the converters now work offline')
  })

  await t.test('a reduction can be cancelled, and a part sent instead', async (t) => {
    // The next conversion never reaches its worker, so it cannot finish before the click.
    await page.evaluate(() => {
      const { postMessage } = Worker.prototype
      Worker.prototype.postMessage = function (...given: Parameters<typeof postMessage>) {
        if (given[0]?.conversion === undefined) return postMessage.apply(this, given)
        Worker.prototype.postMessage = postMessage
        document.body.dataset.converting = ''
      }
    })
    await choose(['part.mp4', paddedVideo(12)])
    await driver.see('[data-converting] progress')
    t.ok(await sendButton.isDisabled())
    await inspect(t, 'reducing')
    await val.button('Cancel')
    await until(() => !page.workers().some((worker) => worker.url().endsWith('video-worker.js')))
    await dialog.getByRole('slider', { name: 'Start' }).fill('15')
    await dialog.getByRole('slider', { name: 'End' }).fill('35')
    t.ok(await sendButton.isDisabled())
    await inspect(t, 'trimming')
    await val.button('Trim')
    await sendButton.click()
    t.equal(Math.round(((await vicGets()).file?.durationMs ?? 0) / 1_000), 2)
  })

  t.strictSame(val.faults, [], 'the page had no error')
}
