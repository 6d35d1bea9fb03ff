/**
 * Tests that the user is not stuck if the page closes during a recovery, or if its device is replaced while it is
 * closed.
 */
import type { Page } from 'playwright-core'
import type { Test } from 'tap'
import { parseRecoveryPhrase } from '../../../client/library/devices/recovery-phrase.js'
import { createInMemoryStorage } from '../../../client/library/homes/storage-location.js'
import { matches } from '../../support/matches.js'
import { openOnStorage } from '../../support/open-on-storage.js'
import { accessibilityFaults } from '../accessibility.js'
import { ChatUser } from '../chat-user.js'
import type { Stage } from '../stage.js'

export async function interruptedRecovery(
  t: Test,
  { invite, mixnet, browser, site, register }: Stage,
): Promise<void> {
  const { carol, kim } = await register('carol', 'kim')

  await t.test(
    'the same words finish a recovery after the page closed right after saving the new key',
    async (t) => {
      await carol.send('kim', 'hello')
      const found = await ChatUser.open(browser, site.url)
      const recover = async () => {
        await found.regainName('Enter your 24 words')
        await found.fill('Name on your paper', 'kim')
        await found.fill('Your 24 words, in order', await kim.words())
        await found.page.getByLabel(/^Keep the new key on paper only/).uncheck()
        await found.button('Get the name back')
        await found.button('Remove them')
      }
      await endWithOwnerKey(found.page)
      await Promise.all([found.page.waitForEvent('load'), recover()])
      await recover()
      await found.isHere('kim')
      await found.see(/^Your name has a new key/)
      matches(t, await carol.contacts.check('kim'), { keyChange: 'devices-dropped' })
      await found.context.close()
    },
  )

  await t.test('a browser that another device has replaced can add itself again', async (t) => {
    const dora = await ChatUser.open(browser, site.url)
    await dora.register('dora')
    await dora.talkTo('carol')
    await dora.write('hello')
    await dora.button('Write down the words')
    await dora.page.locator('.words li').nth(23).waitFor()
    const words = await dora.page.locator('.words li').allTextContents()
    await dora.button('I have written them down')
    await dora.page.goto('about:blank')

    const place = createInMemoryStorage()
    await place.keys.keep({ name: 'dora', purpose: 'owner' }, parseRecoveryPhrase(words.join(' ')))
    const { publicKey } = await place.keys.create({ name: 'dora', purpose: 'device' })
    const other = await openOnStorage(place, { invite, mixnet })
    await other.client?.update('dora', { devices: [publicKey] })
    await other.client?.close()

    await dora.page.goto(site.url)
    await dora.see(/was removed from dora/)
    await dora.page.reload()
    await dora.see(/was removed from dora/)
    t.strictSame(await accessibilityFaults(dora.page), [], 'everybody can use it')
    await dora.settings('Devices')
    await dora.page.getByRole('button', { name: 'Remove', exact: true }).waitFor()
    await dora.button('Close')
    await dora.button('Add this browser again')
    await dora.page.getByText(/was removed from dora/).waitFor({ state: 'detached' })
    await dora.open('carol')
    await dora.write('here I am')
    for await (const { sender, text, done } of carol.messages()) {
      await done()
      if (sender === 'dora' && text === 'here I am') break
    }
    t.strictSame(dora.faults, [], 'the page had no error')
  })
}

/** Reloads the page as soon as an owner key is saved, so that nothing after it is saved. */
function endWithOwnerKey(page: Page): Promise<void> {
  return page.evaluate(() => {
    const store = IDBObjectStore.prototype
    const { add } = store
    store.add = function (this: IDBObjectStore, value: { purpose?: string }, key?: IDBValidKey) {
      const request = add.call(this, value, key)
      if (this.name === 'keys' && value.purpose === 'owner') {
        this.transaction.addEventListener('complete', () => location.reload())
        const end = () => {
          throw new Error('This page has ended')
        }
        Object.assign(store, { add: end, put: end, delete: end })
      }
      return request
    }
  })
}
