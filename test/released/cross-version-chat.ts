/** Chat pages and library clients of both versions exchange messages in direct chats and groups. */
import type { Test } from 'tap'
import type { Rookery } from '../../client/library/index.js'
import type { ChatUser } from '../web/chat-user.js'
import { drawnPicture } from '../web/sample-picture.js'
import { textsIn, untilReceived } from './texts.js'

export interface Participants {
  readonly earlier: { readonly page: ChatUser; readonly client: Rookery }
  readonly current: { readonly page: ChatUser; readonly client: Rookery }
}

/** Registers paul on the older page and petra on the current one, and lets all participants exchange messages. */
export async function chatAcrossVersions(
  t: Test,
  { earlier, current }: Participants,
): Promise<void> {
  const [paul, petra] = [earlier.page, current.page]
  await Promise.all([paul.register('paul'), petra.register('petra')])

  await t.test('two pages start a chat', async (t) => {
    await paul.talkTo('petra')
    await paul.write('hello petra')
    await petra.open('paul')
    await petra.hears('hello petra')
    await petra.button('Accept')
    await petra.write('hello paul')
    await paul.hears('hello paul')
    t.strictSame(await paul.texts(), ['hello petra', 'hello paul'])
    t.strictSame(await petra.texts(), ['hello petra', 'hello paul'])
  })

  await t.test('the older page shows a picture and an edit', async (t) => {
    const { page } = petra
    const buffer = await drawnPicture(page, 400, 300)
    await page
      .locator('input[type=file]')
      .setInputFiles({ name: 'sea.jpg', mimeType: 'image/jpeg', buffer })
    await page.getByRole('img', { name: 'Picture' }).waitFor()
    await page.getByRole('dialog').getByRole('button', { name: 'Send', exact: true }).click()
    await paul.page.getByRole('button', { name: /^(Open|Download) the picture/ }).waitFor()
    const row = page.locator('.message').filter({ hasText: 'hello paul' })
    await row.hover()
    await row.getByRole('button', { name: 'More', exact: true }).click()
    await petra.button('Edit')
    await petra.hasTyped('hello paul')
    await petra.type('!')
    await paul.hears('hello paul!')
    t.strictSame(await paul.texts(), ['hello petra', 'hello paul!'])
  })

  await t.test('a library client starts a chat with the page of the other version', async (t) => {
    const chat = async (client: Rookery, page: ChatUser, name: string) => {
      const { state } = await client.send(name, 'are you there?', { wait: 'delivered' })
      t.equal(state, 'delivered')
      await page.open(client.name ?? '')
      await page.hears('are you there?')
      await page.button('Accept')
      await page.write('here I am')
      await untilReceived(client, `@${name}`, 'here I am')
      t.strictSame(await textsIn(client, `@${name}`), ['are you there?', 'here I am'])
    }
    await Promise.all([chat(earlier.client, petra, 'petra'), chat(current.client, paul, 'paul')])
  })

  for (const [version, creator] of Object.entries({ earlier, current })) {
    await t.test(`a client of the ${version} version creates a group`, async (t) => {
      const other = creator === earlier ? current : earlier
      const title = `Group ${version}`
      const members = ['paul', 'petra', other.client.name ?? '']
      const { key } = await creator.client.groups.create(title, members)
      await creator.client.groups.send(key, 'hello all')
      for (const [name, page] of Object.entries({ paul, petra })) {
        await page.open(title)
        await page.hears('hello all')
        await page.write(`hello from ${name}`)
      }
      const texts = ['hello all', 'hello from paul', 'hello from petra']
      for (const page of [paul, petra]) {
        for (const text of texts) await page.hears(text)
        t.strictSame((await page.texts()).sort(), texts, 'the page shows each message once')
      }
      for (const { client } of [earlier, current]) {
        for (const text of texts) await untilReceived(client, key, text)
        t.strictSame((await textsIn(client, key)).sort(), texts, 'the client has each message once')
      }
    })
  }
  t.strictSame([...paul.faults, ...petra.faults], [], 'no page reported an error')
}
