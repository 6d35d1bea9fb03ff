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
  const timer = page.getByRole('timer')

  await t.test('what was recorded can be heard, and deleted', async (t) => {
    await record.click()
    await timer.getByText('0:01').waitFor()
    t.strictSame(await accessibilityFaults(page), [], 'everybody can record')
    await vera.button('Stop')
    await vera.button('Play')
    await page.getByRole('button', { name: 'Pause' }).waitFor()
    t.strictSame(await accessibilityFaults(page), [], 'everybody can listen')
    await vera.button('Delete the recording')
    await page.getByRole('group', { name: 'Voice message' }).waitFor({ state: 'detached' })
  })

  await t.test('whoever holds the button records for as long', async () => {
    await record.hover()
    await page.mouse.down()
    await timer.getByText('0:01').waitFor()
    await page.mouse.up()
    await vera.button('Delete the recording')
  })

  await t.test('a recording outlives the page, and leaves when its speaker wants it', async (t) => {
    await record.click()
    await timer.getByText('0:04').waitFor()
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
  })

  await t.test('one of somebody else is fetched and played on a click', async (t) => {
    const row = page.locator('.message.in')
    await row.getByRole('button', { name: 'Play' }).click()
    await row.getByRole('button', { name: 'Pause' }).waitFor()
    t.strictSame(await accessibilityFaults(page), [], 'everybody can use the player')
  })

  t.strictSame(vera.faults, [], 'the page had no error')
}
