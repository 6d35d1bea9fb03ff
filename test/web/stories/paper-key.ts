/** A user moves her key to paper. Her browser then needs the words for each change, and a thief of it cannot keep the name. */
import type { Test } from 'tap'
import { createRecoveryPhrase } from '../../../client/library/helpers.js'
import { accessibilityFaults } from '../accessibility.js'
import { ChatUser } from '../chat-user.js'
import type { Stage } from '../stage.js'

const typeBack = 'Type all 24 new words from your sheet'
const present = 'Your present 24 words, in order'

export async function paperKey(t: Test, { browser, site, register }: Stage): Promise<void> {
  const { quinn } = await register('quinn')
  const sequence = async () => {
    const found = await quinn.lookup('petra')
    return found.status === 'held' ? found.holder.sequence : undefined
  }
  const isUsable = async ({ page }: ChatUser, where: string) =>
    t.strictSame(await accessibilityFaults(page), [], `everybody can use: ${where}`)

  async function writeDownNewWords(user: ChatUser): Promise<string> {
    const shown = user.page.getByRole('dialog', { name: 'Your new 24 words' }).locator('.words li')
    await shown.nth(23).waitFor()
    const words = (await shown.allTextContents()).join(' ')
    if (user !== petra) await isUsable(user, 'the new words')
    await user.button('Continue')
    await user.see(/^Keep all your sheets, old and new/)
    t.equal(
      await user.page.locator('.words li').count(),
      0,
      'no words can be copied from the screen',
    )
    return words
  }

  async function confirm(user: ChatUser, words: string): Promise<string> {
    await user.fill(typeBack, words)
    await user.button('Use the new words')
    await user.see(/^Confirmed\./)
    await user.button('Done')
    return words
  }

  const petra = await ChatUser.open(browser, site.url)
  await petra.register('petra')
  await petra.button('Write down the words')
  await petra.page.locator('.words li').nth(23).waitFor()
  await isUsable(petra, 'the offer')
  await petra.button('Keep my key on paper only')
  const first = await writeDownNewWords(petra)
  await petra.fill(typeBack, await createRecoveryPhrase())
  await petra.button('Use the new words')
  await petra.see(/^These are not the new words/)
  await isUsable(petra, 'typing back')
  t.equal(await sequence(), 0, 'nothing was signed')
  await confirm(petra, first)
  t.equal(await sequence(), 1)

  await petra.page.reload()
  await petra.settings('Devices')
  await petra.fill('Code from your other device', await quinn.devices.request('petra'))
  await petra.button('Add')
  const question = petra.page.getByRole('dialog', { name: 'This change needs your 24 words' })
  await question.getByLabel(present).fill(await createRecoveryPhrase())
  await petra.button('Continue')
  await petra.see(/^These words do not unlock/)
  await isUsable(petra, 'the question for the words')
  await question.getByLabel(present).fill(first)
  await petra.button('Continue')
  await petra.page.getByRole('button', { name: 'Remove', exact: true }).waitFor()

  await petra.page.getByText('Lost or stolen device').click()
  await petra.fill(present, first)
  await isUsable(petra, 'the loss of a device')
  await petra.button('Remove all other devices')
  await petra.button('Remove them')
  const second = await confirm(petra, await writeDownNewWords(petra))
  await petra.tab('Security')
  await petra.button('Show the 24 words')
  await petra.see(/^Your key is on paper only, so/)

  const found = await ChatUser.open(browser, site.url)
  await found.regainName('Enter your 24 words')
  await found.fill('Name on your paper', 'petra')
  await found.fill('Your 24 words, in order', second)
  await isUsable(found, 'the recovery')
  await found.button('Get the name back')
  await found.button('Remove them')
  await confirm(found, await writeDownNewWords(found))
  await found.isHere('petra')
  t.equal(await sequence(), 4)

  const newWords = await createRecoveryPhrase()
  await quinn.rotate('quinn', { newWords })
  const buffer = Buffer.concat(await Array.fromAsync(quinn.backup('horse')))
  const restored = await ChatUser.open(browser, site.url)
  await restored.regainName('Restore a backup')
  await restored.page
    .locator('input[type=file]')
    .setInputFiles({ name: 'backup', mimeType: 'application/octet-stream', buffer })
  await restored.fill('Backup passphrase', 'horse')
  await restored.button('Restore')
  await restored.button('Replace it')
  await restored.see(/^This browser is not a device of quinn/)
  await isUsable(restored, 'a restored backup')
  await restored.button('Add it with your 24 words')
  await restored.fill(present, newWords)
  await restored.button('Continue')
  await restored.page.getByText(/^This browser is not a device/).waitFor({ state: 'detached' })
  t.strictSame([...petra.faults, ...found.faults, ...restored.faults], [], 'no page had an error')
}
