import type { Locator } from 'playwright-core'
import type { Test } from 'tap'
import { matches } from '../../support/matches.js'
import { accessibilityFaults } from '../accessibility.js'
import { ChatUser } from '../chat-user.js'
import type { Stage } from '../stage.js'

export async function voiceMessages(t: Test, { browser, site, register }: Stage): Promise<void> {
  const { max } = await register('max')
  const vera = await ChatUser.open(browser, site.url)
  const { page } = vera
  await vera.register('vera')
  await vera.talkTo('max')
  const record = page.getByRole('button', { name: 'Record a voice message' })
  /** Waits until at least one second is recorded. A busy machine may never show exactly 0:01. */
  const hasRecorded = () => page.getByRole('timer').filter({ hasNotText: '0:00' }).waitFor()
  /** Plays a recording in a loop. Otherwise it could end before the test has seen the Pause button. */
  const play = async (within: Locator) => {
    await within.locator('audio').evaluate((audio: HTMLAudioElement) => {
      audio.loop = true
    })
    await within.getByRole('button', { name: 'Play', exact: true }).click()
    await within.getByRole('button', { name: 'Pause' }).waitFor()
  }

  await t.test('a recording can be played and deleted', async (t) => {
    await record.click()
    await hasRecorded()
    t.strictSame(await accessibilityFaults(page), [], 'everybody can record')
    await vera.button('Stop')
    await play(page.getByRole('group', { name: 'Voice message' }))
    t.strictSame(await accessibilityFaults(page), [], 'everybody can listen')
    await vera.button('Delete the recording')
    await page.getByRole('group', { name: 'Voice message' }).waitFor({ state: 'detached' })
  })

  await t.test('records for as long as the button is held', async () => {
    await record.hover()
    await page.mouse.down()
    await hasRecorded()
    await page.mouse.up()
    await vera.button('Delete the recording')
    await page.getByRole('group', { name: 'Voice message' }).waitFor({ state: 'detached' })
  })

  await t.test(
    'a recording survives the page, and is sent only when the user chooses',
    async (t) => {
      await page.evaluate(() => {
        const { start } = MediaRecorder.prototype
        MediaRecorder.prototype.start = function (this: MediaRecorder, sliceMs) {
          document.documentElement.dataset.sliceMs = String(sliceMs)
          start.call(this, sliceMs)
        }
      })
      await record.click()
      // The note of an unsent file has a numbered key, and is written after the file's content.
      await page.waitForFunction(
        () => Object.keys(localStorage).some((key) => /^rookery sealed \S+ \d+$/.test(key)),
        undefined,
        { polling: 200 },
      )
      t.equal(
        await page.locator('html').getAttribute('data-slice-ms'),
        '3000',
        'at most 3 s can be lost',
      )
      await page.reload()
      await vera.button('Send the voice message')
      for await (const message of max.messages()) {
        matches(t, message, { text: '', file: { name: '', type: 'audio/webm' } })
        const { durationMs = 0 } = message.file ?? {}
        t.ok(durationMs >= 2_900, `${durationMs} ms`)
        const parts: Uint8Array[] = []
        for await (const part of max.fileOf(message.key)) parts.push(part)
        await max.sendFile('vera', new Blob(parts as BlobPart[]), { durationMs, wait: 'written' })
        await message.done()
        break
      }
    },
  )

  await t.test('a received voice message is downloaded and played on a click', async (t) => {
    await play(page.locator('.message.in'))
    t.strictSame(await accessibilityFaults(page), [], 'everybody can use the player')
  })

  t.strictSame(vera.faults, [], 'the page had no error')
}
