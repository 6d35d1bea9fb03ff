/** What brings a name back without this browser: the page offers it after the first chat, and a lost device stays out. */
import { chromium, type Page } from 'playwright-core'
import t from 'tap'
import { serveSite } from '../../client/web/serve-site.js'
import { readSite } from '../../client/web/site-files.js'
import { startCluster } from '../../tools/testing/index.js'
import { browserOptions, skip } from '../support/chromium.js'
import { matches } from '../support/matches.js'
import { accessibilityFaults } from './accessibility.js'
import { ChatUser } from './chat-user.js'

const offer = /^Browsers can lose/

t.test('a name on paper, in Chromium', { skip }, async (t) => {
  const { invite, mixnet, users, close } = await startCluster({ users: ['carol'] })
  t.teardown(close)
  const site = await serveSite(readSite({ invite, mixnet }), { port: 0 })
  t.teardown(() => site.close())
  const browser = await chromium.launch(browserOptions())
  t.teardown(() => browser.close())
  const alice = await ChatUser.open(browser, site.url)
  const isUsable = async (user: ChatUser, where: string) =>
    t.strictSame(await accessibilityFaults(user.page), [], `everybody can use: ${where}`)
  let words: readonly string[] = []

  await t.test('the words are offered after the first chat, and asked for later', async (t) => {
    await alice.register('alice')
    await alice.see('alice is yours')
    t.equal(await alice.page.getByText(offer).count(), 0, 'never before it')
    await alice.talkTo('carol')
    await alice.write('hello')
    await alice.see(offer)
    await alice.button('Write down the words')
    await alice.page.locator('.words li').nth(23).waitFor()
    await isUsable(alice, 'the words')
    words = await alice.page.locator('.words li').allTextContents()
    t.equal(words.length, 24)
    await alice.button('I have written them down')
    await alice.page.getByText(offer).waitFor({ state: 'detached' })

    await makeDue(alice.page)
    await alice.page.reload()
    await alice.button('Check three of them')
    const fields = alice.page.getByLabel(/^Word \d+$/)
    await fields.nth(2).waitFor()
    await isUsable(alice, 'the question for three words')
    const labels = await alice.page.locator('dialog label').allTextContents()
    const places = labels.map((label) => Number(/\d+/.exec(label)?.[0]))
    for (const [i] of places.entries()) await fields.nth(i).fill('zebra')
    await alice.button('Check')
    await alice.see(/^Words? .* (is|are) wrong\.$/)
    for (const [i, place] of places.entries()) await fields.nth(i).fill(words[place - 1] ?? '')
    await alice.button('Check')
    await alice.page.getByText(/^A few days ago/).waitFor({ state: 'detached' })
  })

  await t.test('another browser brings the name back, and locks the first one out', async (t) => {
    const found = await ChatUser.open(browser, site.url)
    await found.page.getByText('Already have a name?').click()
    await found.fill('Name on your paper', 'alice smith')
    await found.see('Names cannot contain spaces.')
    await found.fill('Name on your paper', 'alice')
    await found.fill('Your 24 words, in order', words.with(4, 'abandom').join(' '))
    await found.button('Get the name back')
    await found.see('Word 5, “abandom”, is not on the list. Did you mean “abandon”?')
    await isUsable(found, 'the words of a name')
    await found.fill('Your 24 words, in order', words.join(' '))
    await found.button('Get the name back')
    await found.isHere('alice')
    await found.see(/^Your name has a new key/)
    matches(t, await users.carol?.contacts.check('alice'), { keyChange: 'devices-dropped' })
    await alice.page.reload()
    await alice.see(/was removed from alice/)
    await isUsable(alice, 'a browser that was dropped')
    await alice.page.reload()
    await alice.open('carol')
    await alice.hears('hello')

    const code = (await alice.page.locator('.banner .code').textContent()) ?? ''
    await found.button('Settings')
    await found.fill('Code from your other device', code)
    await found.button('Add')
    await found.see('Save a backup first')
    await isUsable(found, 'the offer of a backup')
    await found.button('Add without a backup')
    await found.page.getByRole('button', { name: 'Remove', exact: true }).waitFor()
    await alice.page.getByText(/was removed from alice/).waitFor({ state: 'detached' })

    const elsewhere = /^You can only do this on the device where you claimed your name/
    await alice.button('Settings')
    await alice.button('Remove')
    await alice.page.locator('.confirm').getByRole('button', { name: 'Remove' }).click()
    await alice.see(elsewhere)
    await alice.button('Show the 24 words')
    await alice.see('Your name on paper')
    await alice.see(elsewhere)
    await alice.button('Close')

    // Now the browser that has been added is the one that is left.
    await found.page.getByText('Lost or stolen device').click()
    await isUsable(found, 'the loss of a device')
    await found.button('Remove all other devices')
    await found.see(/^Done\./)
    t.equal(await found.page.getByRole('button', { name: 'Remove', exact: true }).count(), 0)
    await alice.page.reload()
    await alice.see(/was removed from alice/)
    t.strictSame([...alice.faults, ...found.faults], [], 'no page had an error')
  })
})

/** The days pass after which the page asks for the words. */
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
