/** Polls and votes on the page: asked in one browser, answered in another one on a phone, by keyboard and finger. */
import { setTimeout as pause } from 'node:timers/promises'
import { chromium } from 'playwright-core'
import t from 'tap'
import { serveSite } from '../../client/web/serve-site.js'
import { readSite } from '../../client/web/site-files.js'
import { startCluster } from '../../tools/testing/index.js'
import { browserOptions, skip } from '../support/chromium.js'
import { accessibilityFaults } from './accessibility.js'
import { ChatUser } from './chat-user.js'

const phone = { viewport: { width: 390, height: 844 }, isMobile: true, hasTouch: true }

/** Does what a phone does with a page that nobody looks at any more: what waited leaves. */
async function putAside({ page }: ChatUser): Promise<void> {
  await page.evaluate(() => {
    Object.defineProperty(document, 'visibilityState', { value: 'hidden' })
    document.dispatchEvent(new Event('visibilitychange'))
  })
}

t.test('people vote on the page', { skip }, async (t) => {
  const cluster = await startCluster({ users: ['carol'] })
  t.teardown(() => cluster.close())
  const { invite, mixnet, users } = cluster
  const { carol } = users
  const site = await serveSite(readSite({ invite, mixnet }), { port: 0 })
  t.teardown(() => site.close())
  const browser = await chromium.launch(browserOptions())
  t.teardown(() => browser.close())
  const alice = await ChatUser.open(browser, site.url)
  const bob = await ChatUser.open(await browser.newContext(phone), site.url)
  await Promise.all([alice.register('alice'), bob.register('bob')])
  const { key } = await carol.groups.create('Sunday walk', ['alice', 'bob'])
  for (const user of [alice, bob]) {
    await user.open('Sunday walk')
    await user.button('Accept')
  }
  const { keyboard } = alice.page
  const choiceOf = ({ page }: ChatUser, name: string | RegExp) =>
    page.locator('.poll').getByRole('button', { name })
  const beginPoll = async () => {
    await alice.button('Attach')
    await alice.button('Poll')
    await alice.page.getByRole('textbox', { name: 'Question' }).waitFor()
  }

  await t.test('an open poll: everybody sees who votes for what', async (t) => {
    await alice.page.getByRole('textbox', { name: /^Message to/ }).fill('See you')
    await beginPoll()
    await keyboard.type('Where shall we walk?')
    for (const choice of ['Along the river', 'Up the hill', 'Up the hill']) {
      await keyboard.press('Enter')
      await keyboard.type(choice)
    }
    t.strictSame(await accessibilityFaults(alice.page), [], 'everybody can ask')
    await alice.button('Send poll')
    await alice.see('You entered “Up the hill” twice.')
    await alice.fill('Choice 3', 'To the sea')
    await keyboard.press('Escape')
    await beginPoll()
    await alice.button('Send poll')
    await choiceOf(alice, /^To the sea/).waitFor()
    t.equal(await alice.typed(), 'See you', 'what was typed beside it stays')

    await choiceOf(bob, /^Up the hill/).tap()
    await choiceOf(bob, 'Up the hill 1 vote You').waitFor()
    await putAside(bob)
    await choiceOf(alice, 'Up the hill 1 vote bob').click()
    await choiceOf(alice, 'Up the hill 2 votes You and bob').waitFor()
    t.strictSame(await accessibilityFaults(alice.page), [], 'everybody can vote')
    await choiceOf(alice, /^Along the river/).click()
    await choiceOf(alice, 'Up the hill 1 vote bob').waitFor()
    await choiceOf(alice, 'Along the river 1 vote You').click()
    await choiceOf(alice, 'Along the river 0 votes').waitFor()
    t.equal(await alice.page.locator('.reactions').count(), 0, 'votes are no reactions beside')
    const text = '📊 Where shall we walk?\n1️⃣ Along the river\n2️⃣ Up the hill\n3️⃣ To the sea'
    // Earlier programs show it as a text.
    const isHeard = async () => (await carol.history(key)).some((one) => one.text === text)
    while (!(await isHeard())) await pause(100)
  })

  await t.test('a secret vote: its link is sent, and a ballot waits until it leaves', async (t) => {
    await alice.page.getByRole('textbox', { name: /^Message to/ }).fill('')
    await beginPoll()
    await keyboard.type('Shall we buy a cargo bike?')
    for (const choice of ['Yes', 'No']) {
      await keyboard.press('Enter')
      await keyboard.type(choice)
    }
    await alice.page.getByLabel('Secret vote in the whole community').check()
    await alice.page.getByLabel('Minimum age of a name').selectOption('None')
    t.strictSame(await accessibilityFaults(alice.page), [], 'everybody can open a vote')
    await alice.button('Create vote')
    await alice.page.getByRole('dialog').waitFor({ state: 'detached' })
    t.match(await alice.typed(), /^Shall we buy a cargo bike\?\nrookery-poll:[a-z2-7]+$/)
    await alice.button('Send')
    await alice.see('Tap a choice to vote. No one will learn which.')
    await choiceOf(alice, 'Yes').click()
    await alice.see('Vote for “Yes”? You cannot change it later.')
    t.strictSame(await accessibilityFaults(alice.page), [], 'everybody can vote')
    await alice.button('Cancel')

    await bob.see('Tap a choice to vote. No one will learn which.')
    await bob.see(/^Every name has one vote. The nodes know who takes part/)
    await choiceOf(bob, 'No').tap()
    await bob.button('Vote')
    await bob.see(/^Your vote will be sent at a random time/)
    t.equal(await choiceOf(bob, 'No').getAttribute('aria-pressed'), 'true')
    await bob.page.reload()
    await bob.see(/^Your vote will be sent at a random time/)
    t.equal(await choiceOf(bob, 'No').getAttribute('aria-pressed'), 'true', 'it is kept')
  })
  t.strictSame([...alice.faults, ...bob.faults], [], 'no page had an error')
})
