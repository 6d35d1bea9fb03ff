/** Pages and programs of both versions in pairs and groups. */
import { setTimeout as pause } from 'node:timers/promises'
import type { Test } from 'tap'
import type { Rookery } from '../../client/library/index.js'
import type { ChatUser } from '../web/chat-user.js'
import { drawnPicture } from '../web/sample-picture.js'

export interface Talkers {
  readonly earlier: { readonly page: ChatUser; readonly program: Rookery }
  readonly today: { readonly page: ChatUser; readonly program: Rookery }
}

/** The pages have no name yet; these are theirs afterwards. */
export const pageNames = { earlier: 'paul', today: 'petra' } as const

export async function talkAcross(t: Test, { earlier, today }: Talkers): Promise<void> {
  const [paul, petra] = [earlier.page, today.page]
  await Promise.all([paul.register('paul'), petra.register('petra')])

  await t.test('first texts of a page, in both directions', async (t) => {
    await paul.talkTo('petra')
    await paul.write('hello petra')
    await petra.open('paul')
    await petra.hears('hello petra')
    await petra.button('Accept')
    await petra.write('hello paul')
    await paul.hears('hello paul')
    t.same(await paul.texts(), ['hello petra', 'hello paul'])
    t.same(await petra.texts(), ['hello petra', 'hello paul'])
  })

  await t.test(
    'an earlier page gets words for a picture and an edit, and nothing for a reaction',
    async (t) => {
      const { page } = petra
      const buffer = await drawnPicture(page, 400, 300)
      await page
        .locator('input[type=file]')
        .setInputFiles({ name: 'sea.jpg', mimeType: 'image/jpeg', buffer })
      await page.getByRole('img', { name: 'Picture' }).waitFor()
      await page.getByRole('dialog').getByRole('button', { name: 'Send', exact: true }).click()
      await paul.hears('Photo: update to see it')
      const rowOf = (text: string) => page.locator('.message').filter({ hasText: text })
      await rowOf('hello petra').hover()
      await rowOf('hello petra').getByRole('button', { name: 'React', exact: true }).click()
      await page.getByRole('dialog').getByRole('button', { name: '👍' }).click()
      await rowOf('hello paul').hover()
      await rowOf('hello paul').getByRole('button', { name: 'More', exact: true }).click()
      await petra.button('Edit')
      await petra.hasTyped('hello paul')
      await petra.type('!')
      await paul.hears('Edited: hello paul!')
      const heard = ['hello petra', 'hello paul', 'Photo: update to see it', 'Edited: hello paul!']
      t.same(await paul.texts(), heard)
    },
  )

  await t.test('first texts between a program and a page', async (t) => {
    const send = async (from: Rookery, to: string) =>
      t.match(await from.send(to, 'are you there?', { wait: 'delivered' }), { state: 'delivered' })
    await Promise.all([send(earlier.program, 'petra'), send(today.program, 'paul')])
    for (const [page, from] of [
      [petra, earlier.program],
      [paul, today.program],
    ] as const) {
      const name = from.name ?? ''
      await page.open(name)
      await page.hears('are you there?')
      await page.button('Accept')
      await page.write('here I am')
      await untilSaid(from, `@${await page.page.locator('h1').first().textContent()}`, 'here I am')
    }
  })

  for (const [version, maker] of Object.entries({ earlier, today })) {
    await t.test(`a group that a program of ${version} makes`, async (t) => {
      const other = maker === earlier ? today : earlier
      const title = `Made ${version}`
      const members = ['paul', 'petra', other.program.name ?? '']
      const { key } = await maker.program.groups.create(title, members)
      await maker.program.groups.send(key, 'hello all')
      for (const page of [paul, petra]) {
        await page.open(title)
        await page.hears('hello all')
        await page.write(`hello from ${page === paul ? 'paul' : 'petra'}`)
      }
      for (const text of ['hello from paul', 'hello from petra']) {
        await Promise.all([
          paul.hears(text),
          petra.hears(text),
          untilSaid(earlier.program, key, text),
          untilSaid(today.program, key, text),
        ])
      }
      t.equal((await paul.texts()).length, 3, 'each text once')
      t.equal((await petra.texts()).length, 3, 'each text once')
    })
  }
  t.same([...paul.faults, ...petra.faults], [], 'no page had an error')
}

async function untilSaid(rookery: Rookery, conversation: string, text: string): Promise<void> {
  while (!(await rookery.history(conversation)).some((one) => one.text === text)) await pause(100)
}
