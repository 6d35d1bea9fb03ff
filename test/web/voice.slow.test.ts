/** Voice messages on the chat page, with a microphone that beeps. */
import { chromium } from 'playwright-core'
import t from 'tap'
import { serveSite } from '../../client/web/serve-site.js'
import { readSite } from '../../client/web/site-files.js'
import { startCluster } from '../../tools/testing/index.js'
import { browserOptions, skip } from '../support/chromium.js'
import { matches } from '../support/matches.js'
import { accessibilityFaults } from './accessibility.js'
import { ChatUser } from './chat-user.js'

t.test('voice messages', { skip }, async (t) => {
  const cluster = await startCluster({ users: ['bob'] })
  t.teardown(() => cluster.close())
  const { invite, mixnet, users } = cluster
  const { bob } = users
  const site = await serveSite(readSite({ invite, mixnet }), { port: 0 })
  t.teardown(() => site.close())
  const browser = await chromium.launch(
    browserOptions('--use-fake-device-for-media-stream', '--use-fake-ui-for-media-stream'),
  )
  t.teardown(() => browser.close())
  const alice = await ChatUser.open(browser, site.url)
  const { page } = alice
  await alice.register('alice')
  await alice.talkTo('bob')
  const record = page.getByRole('button', { name: 'Record a voice message' })
  const timer = page.getByRole('timer')

  await t.test('what was recorded can be heard, and deleted', async (t) => {
    await record.click()
    await timer.getByText('0:01').waitFor()
    t.strictSame(await accessibilityFaults(page), [], 'everybody can record')
    await alice.button('Stop')
    await alice.button('Play')
    await page.getByRole('button', { name: 'Pause' }).waitFor()
    t.strictSame(await accessibilityFaults(page), [], 'everybody can listen')
    await alice.button('Delete the recording')
    await page.getByRole('group', { name: 'Voice message' }).waitFor({ state: 'detached' })
  })

  await t.test('whoever holds the button records for as long', async () => {
    await record.hover()
    await page.mouse.down()
    await timer.getByText('0:01').waitFor()
    await page.mouse.up()
    await alice.button('Delete the recording')
  })

  await t.test('a recording outlives the page, and leaves when its speaker wants it', async (t) => {
    await record.click()
    await timer.getByText('0:04').waitFor()
    await page.reload()
    await alice.button('Send the voice message')
    for await (const message of bob.messages()) {
      matches(t, message, { text: '', file: { name: '', type: 'audio/webm' } })
      const { durationMs = 0 } = message.file ?? {}
      t.ok(durationMs >= 2_900, `${durationMs} ms`)
      const parts: Uint8Array[] = []
      for await (const part of bob.fileOf(message.key)) parts.push(part)
      await bob.sendFile('alice', new Blob(parts as BlobPart[]), { durationMs, wait: 'written' })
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

  t.strictSame(alice.faults, [], 'the page had no error')
})
