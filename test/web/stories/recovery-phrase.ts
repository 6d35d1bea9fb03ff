/** The page offers the recovery phrase after the first chat. It restores a name in another browser, and the lost device stays out. */
import type { Page } from 'playwright-core'
import type { Test } from 'tap'
import { matches } from '../../support/matches.js'
import { accessibilityFaults } from '../accessibility.js'
import { ChatUser } from '../chat-user.js'
import type { Stage } from '../stage.js'

const nameWarning = 'Did you change your name pam?'
const persistentOffer = /^Browsers can lose/
const offer = /^This browser may delete your name and messages\. A private window/

export async function recoveryPhrase(t: Test, { browser, site, register }: Stage): Promise<void> {
  const { ruth } = await register('ruth')
  const pam = await ChatUser.open(browser, site.url)
  const isUsable = async (user: ChatUser, where: string) =>
    t.strictSame(await accessibilityFaults(user.page), [], `everybody can use: ${where}`)
  let words: readonly string[] = []

  await t.test(
    'offers the recovery phrase right after registration, and asks for it later',
    async (t) => {
      await pam.register('pam')
      await pam.see('pam is yours')
      await pam.see(offer)
      await isUsable(pam, 'the offer')
      await pam.talkTo('ruth')
      // A phone shows only the open chat, to which a friend's link leads.
      const inChat = pam.page.getByRole('main').getByText(offer)
      const size = pam.page.viewportSize() ?? { width: 1_280, height: 720 }
      await pam.page.setViewportSize({ width: 390, height: 844 })
      await inChat.waitFor()
      await pam.write('hello')
      await inChat.waitFor({ state: 'detached' })
      await pam.page.setViewportSize(size)
      await pam.see(offer)

      await pam.page.addInitScript(() => {
        navigator.storage.persisted = async () => true
      })
      await pam.page.reload()
      await pam.see(persistentOffer)
      t.equal(await pam.page.getByText(offer).count(), 0, 'persistent storage needs no warning')
      await pam.button('Write down the words')
      await pam.page.locator('.words li').nth(23).waitFor()
      await isUsable(pam, 'the words')
      words = await pam.page.locator('.words li').allTextContents()
      t.equal(words.length, 24)
      await pam.button('I have written them down')
      await pam.page.getByText(persistentOffer).waitFor({ state: 'detached' })

      await makeDue(pam.page)
      await pam.page.reload()
      await pam.button('Check three of them')
      const fields = pam.page.getByLabel(/^Word \d+$/)
      await fields.nth(2).waitFor()
      await isUsable(pam, 'the question for three words')
      const labels = await pam.page.locator('dialog label').allTextContents()
      const places = labels.map((label) => Number(/\d+/.exec(label)?.[0]))
      for (const [i] of places.entries()) await fields.nth(i).fill('zebra')
      await pam.button('Check')
      await pam.see(/^Words? .* (is|are) wrong\.$/)
      for (const [i, place] of places.entries()) await fields.nth(i).fill(words[place - 1] ?? '')
      await pam.button('Check')
      await pam.page.getByText(/^A few days ago/).waitFor({ state: 'detached' })
    },
  )

  await t.test('another browser recovers the name and locks the first one out', async (t) => {
    const found = await ChatUser.open(browser, site.url)
    await found.regainName('Enter your 24 words')
    await found.fill('Name on your paper', 'pam smith')
    await found.see('Names cannot contain spaces.')
    await found.fill('Name on your paper', 'pam')
    await found.fill('Your 24 words, in order', words.with(4, 'abandom').join(' '))
    await found.button('Get the name back')
    await found.see('Word 5, “abandom”, is not on the list. Did you mean “abandon”?')
    await isUsable(found, 'the words of a name')
    await found.fill('Your 24 words, in order', words.join(' '))
    await found.page.getByLabel(/^Keep the new key on paper only/).uncheck()
    await found.button('Get the name back')
    await found.see('Remove all other devices?')
    await isUsable(found, 'the confirmation')
    await found.button('Cancel')
    matches(t, await ruth.lookup('pam'), { holder: { sequence: 0 } })
    await found.button('Get the name back')
    await found.button('Remove them')
    await found.isHere('pam')
    await found.see(/^Your name has a new key/)
    matches(t, await ruth.contacts.check('pam'), { keyChange: 'devices-dropped' })
    await pam.see(nameWarning)
    t.equal(await found.page.getByText(nameWarning).count(), 0, 'only the old browser warns')
    await pam.page.reload()
    await pam.see(/was removed from pam/)
    await pam.see('The name has a new key.')
    await isUsable(pam, 'a browser that was dropped')
    await pam.button('Dismiss')
    await pam.page.getByText(nameWarning).first().waitFor({ state: 'detached' })
    await pam.page.reload()
    await pam.open('ruth')
    await pam.hears('hello')

    const code = (await pam.page.locator('.banner .code').textContent()) ?? ''
    await found.settings('Devices')
    await found.fill('Code from your other device', code)
    await found.button('Add')
    await found.see('Save a backup first')
    await isUsable(found, 'the offer of a backup')
    await found.button('Add without a backup')
    await found.page.getByRole('button', { name: 'Remove', exact: true }).waitFor()
    await pam.page.getByText(/was removed from pam/).waitFor({ state: 'detached' })

    const elsewhere = /^You can only do this on the device where you claimed your name/
    await pam.settings('Devices')
    await pam.button('Remove')
    await pam.page.locator('.confirm').getByRole('button', { name: 'Remove' }).click()
    await pam.see('This change needs your 24 words')
    await pam.page.keyboard.press('Escape')
    await pam.see(elsewhere)
    await pam.tab('Security')
    await pam.button('Show the 24 words')
    await pam.see('Your name on paper')
    await pam.see(/^This device does not have your words/)
    await pam.button('Close')

    // Now the newly added browser is the one that remains.
    await found.page.getByText('Lost or stolen device').click()
    await isUsable(found, 'the loss of a device')
    await found.button('Remove all other devices')
    await found.button('Remove them')
    await found.see(/^Done\./)
    t.equal(await found.page.getByRole('button', { name: 'Remove', exact: true }).count(), 0)
    await pam.page.reload()
    await pam.see(/was removed from pam/)
    t.equal(await pam.page.getByText(nameWarning).count(), 0, 'its own devices raise no warning')
    t.strictSame([...pam.faults, ...found.faults], [], 'no page had an error')
  })
}

/** Pretends that the days have passed after which the page asks for the recovery phrase. */
function makeDue(page: Page): Promise<void> {
  return page.evaluate(async () => {
    const asked = <Result>(request: IDBRequest<Result>) =>
      new Promise<Result>((resolve, reject) => {
        request.onsuccess = () => resolve(request.result)
        request.onerror = () => reject(request.error)
      })
    const database = await asked(indexedDB.open('rookery-page'))
    const facts = () => database.transaction('facts', 'readwrite').objectStore('facts')
    const rows: { name: string; content: object }[] = await asked(facts().getAll())
    const paper = rows.find(({ name }) => name.startsWith('paper '))
    if (paper === undefined) throw new Error('Nothing was written down.')
    await asked(facts().put({ ...paper, content: { ...paper.content, askAtMs: 0 } }))
    database.close()
  })
}
