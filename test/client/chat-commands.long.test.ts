/**
 * Tests the commands of `rookery chat` between two users: files, reactions, edits, deletions, and commands for a whole
 * conversation.
 */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout as pause } from 'node:timers/promises'
import t from 'tap'
import { RemoteError } from '../../client/rpc/failures.js'
import { type ConversationView, openConversationView } from '../../client/tui/conversation-view.js'
import { createMessageCommands } from '../../client/tui/message-commands.js'
import type { ChatItem } from '../../client/tui/terminal/chat-port.js'
import { matches } from '../support/matches.js'
import { until } from '../support/until.js'
import { callsOf } from './calls-of.js'
import { startNodeForUsers } from './two-people.js'

/** A picture of one pixel. */
const png = Buffer.from(
  'iVBORw0KGgoAAAANSUhEUgAAAAEAAAABCAYAAAAfFcSJAAAADUlEQVR42mNk+M9QDwADhgGAWjR9awAAAABJRU5ErkJggg==',
  'base64',
)

/** Resolves with the first item in the chat that matches, once there is one. */
function shows({ port }: ConversationView, isMeant: (item: ChatItem) => boolean) {
  return new Promise<ChatItem>((resolve) => {
    const look = () => {
      const found = port.view().items.find(isMeant)
      if (found === undefined) return
      stop()
      resolve(found)
    }
    const stop = port.onChange(look)
    queueMicrotask(look)
  })
}

t.test('files, reactions, edits and deletions', async (t) => {
  const folder = t.testdir({
    'my tea.png': png,
    'way.txt': 'Over the bridge',
    ben: {},
  })
  const { open } = await startNodeForUsers(t)
  const [ann, ben] = [await open('ann'), await open('ben')]
  const chat = async (rookery: typeof ann, conversation: string, at: string) => {
    const calls = callsOf(rookery)
    const view = await openConversationView(calls, conversation, (user) =>
      createMessageCommands(calls, { conversation, folder: at }, user),
    )
    t.teardown(() => view.close())
    return view
  }
  const annsChat = await chat(ann, '@ben', folder)
  const bensChat = await chat(ben, '@ann', join(folder, 'ben'))
  const [anns, bens] = [annsChat.port, bensChat.port]

  await anns.submit('hello')
  await shows(bensChat, ({ text }) => text === 'hello')
  await bens.submit('hi')
  await shows(annsChat, ({ text }) => text === 'hi')

  await t.test('/file takes a path as a terminal writes it for a dropped file', async (t) => {
    await t.rejects(anns.submit('/file'), { message: /Missing file/ })
    await t.rejects(anns.submit('/file none.txt'), { message: /none\.txt cannot be read/ })
    await t.rejects(anns.submit('/file ben'), { message: /is a folder/ })
    await anns.submit('/file my\\ tea.png Our tea\nfrom Japan')
    const came = await shows(bensChat, ({ text }) => text.includes('my tea.png'))
    t.match(came.text, /^\[picture my tea\.png, 1 kB, [0-9a-f]{6}\] Our tea\nfrom Japan$/)
    t.equal(came.actions, '/react 👍  /show  /save  /forward  /delete-for-me')
    const { picture } = (await bens.submit('/show')) as { readonly picture: Uint8Array }
    t.ok(png.equals(picture))
    await anns.submit(`/file '${join(folder, 'way.txt')}'`)
    await shows(bensChat, ({ text }) => text.includes('way.txt'))
    await t.rejects(bens.submit('/show way.txt'), { message: /not a picture/ })
    t.ok('picture' in ((await bens.submit('/show')) as object), 'the newest picture')
    await bens.submit('/save')
    const saved = await shows(bensChat, ({ text }) => text.startsWith('Saved as '))
    t.equal(saved.text, `Saved as ${join(folder, 'ben', 'way.txt')}`)
    t.equal(readFileSync(join(folder, 'ben', 'way.txt'), 'utf8'), 'Over the bridge')
    await t.rejects(bens.submit('/save gone.txt'), { code: 'unknown-name' })
  })

  await t.test('/react applies to the newest message, or to the selected one', async (t) => {
    await t.rejects(anns.submit('/react'), { message: /Missing emoji/ })
    await t.rejects(anns.submit('/react nice'), { code: 'invalid-input' })
    await anns.submit('/react +1')
    matches(t, await shows(annsChat, ({ text }) => text === 'hi'), { state: /👍 ann$/ })
    const hello = await shows(bensChat, ({ text }) => text === 'hello')
    await bens.submit('/react 🎉', { chosen: hello.key })
    matches(t, await shows(bensChat, ({ text }) => text === 'hello'), { state: '🎉 ben' })
    await bens.submit('/react', { chosen: hello.key })
    t.equal((await shows(bensChat, ({ text }) => text === 'hello')).state, undefined)
  })

  await t.test('/edit changes a message in the editor, or directly', async (t) => {
    const hello = await shows(annsChat, ({ text }) => text === 'hello')
    const wish = await anns.submit('/edit', { chosen: hello.key })
    t.strictSame(wish, { edit: hello.key, text: 'hello' })
    await anns.submit('/good morning', { edited: hello.key })
    const morning = await shows(bensChat, ({ text }) => text === '/good morning')
    t.equal(morning.state, 'edited')
    await bens.submit('/edit hi ann')
    matches(t, await shows(annsChat, ({ text }) => text === 'hi ann'), { state: /^edited/ })
    await t.rejects(bens.submit('/edit x', { chosen: morning.key }), { code: 'refused' })
    await anns.submit('/versions')
    matches(t, anns.view().items.at(-1), { kind: 'notice', text: 'Earlier versions:\n1. hi' })
  })

  await t.test('/delete deletes a message for all members once it is selected', async (t) => {
    await anns.submit('never mind')
    await shows(bensChat, ({ text }) => text === 'never mind')
    const wish = await anns.submit('/delete')
    const mine = await shows(annsChat, ({ text }) => text === 'never mind')
    t.strictSame(wish, { choose: mine.key })
    await anns.submit('/delete', { chosen: mine.key })
    for (const view of [annsChat, bensChat]) {
      await shows(view, ({ text }) => text === 'ann deleted this message.')
      t.notOk(view.port.view().items.some(({ text }) => text === 'never mind'))
    }
  })

  await t.test(
    'deleting a message also removes its picture and its earlier versions',
    async (t) => {
      await anns.submit('/file my\\ tea.png first secret')
      const { key } = await shows(annsChat, ({ text }) => text.endsWith('first secret'))
      await anns.submit('second secret', { edited: key })
      const { key: chosen } = await shows(bensChat, ({ text }) => text.endsWith('second secret'))
      await bens.submit('/versions', { chosen })
      const { gone } = (await bens.submit('/show', { chosen })) as { readonly gone: AbortSignal }
      const screen = () => bens.view().items.map(({ text }) => text)
      t.match(screen().join(), /first secret/)
      t.equal(gone.aborted, false)
      await anns.submit('/delete', { chosen: key })
      await shows(bensChat, (item) => item.key === chosen && item.kind === 'note')
      t.notMatch(screen().join(), /secret/)
      t.equal(gone.aborted, true)
    },
  )

  await t.test('a display name is shown beside the registered name', async (t) => {
    await ben.profiles.set({ displayName: 'Benedikt' })
    await bens.submit('call me so')
    while (anns.view().title === 'ben') await pause(10)
    t.equal(anns.view().title, 'ben (Benedikt)')
  })

  await t.test("a join request is accepted from the group's chat", async (t) => {
    const { key } = await ann.groups.create('Walks', ['ben'])
    const link = (await ann.groups.changeLink(key, { entry: 'by-hand' })) ?? ''
    const groupChat = await chat(ann, key, folder)
    const eve = await open('eve')
    await eve.groups.join(link)
    await shows(groupChat, ({ text }) => /^eve wants to join .* \/let-in eve/.test(text))
    await t.rejects(groupChat.port.submit('/let-in'), { message: /Add a name/ })
    await t.rejects(anns.submit('/let-in eve'), { message: /works in groups/ })
    await groupChat.port.submit('/let-in eve')
    await shows(groupChat, ({ text }) => text === 'ann approved the request from eve.')

    await anns.submit('/mute')
    await bens.submit('psst')
    await shows(annsChat, ({ text }) => text === 'psst')
    const isOfBen = ({ text }: ChatItem) => text.startsWith('ben sent you')
    t.notOk(groupChat.port.view().items.some(isOfBen), 'a muted chat disturbs no other')
    await anns.submit('/unmute')
    await bens.submit('hello?')
    await shows(groupChat, isOfBen)
  })

  await t.test('an admin deletes the message of another member', async (t) => {
    const { key } = await ann.groups.create('Club', ['ben'], { hasAdmins: true })
    await until(async () => (await ben.groups.list()).some((group) => group.key === key))
    const [ofAdmin, ofMember] = [await chat(ann, key, folder), await chat(ben, key, folder)]
    await ofAdmin.port.submit('rules')
    await ofMember.port.submit('spam')
    const rules = await shows(ofMember, ({ text }) => text === 'rules')
    t.equal(rules.actions, '/react 👍  /forward  /delete-for-me')
    await t.rejects(ofMember.port.submit('/delete', { chosen: rules.key }), { code: 'refused' })
    const spam = await shows(ofAdmin, ({ text }) => text === 'spam')
    t.equal(spam.actions, '/react 👍  /forward  /delete  /delete-for-me')
    await ofAdmin.port.submit('/delete', { chosen: spam.key })
    await shows(ofMember, ({ text }) => text === 'ann deleted this message from ben.')

    await ann.groups.changeRoles(key, { promote: ['ben'] })
    await until(async () =>
      (await ben.groups.list()).some(({ roles }) => roles?.admins[1] === 'ben'),
    )
    t.equal(
      (await shows(ofMember, ({ text }) => text === 'rules')).actions,
      '/react 👍  /forward  /delete  /delete-for-me',
    )
  })

  await t.test(
    '/forward and /delete-for-me apply to the selected or marked messages',
    async (t) => {
      const { key } = await ann.groups.create('Tea Room', ['ben'])
      await until(async () => (await ben.groups.list()).some((group) => group.key === key))
      const room = await chat(ben, key, join(folder, 'ben'))
      await bens.submit('first')
      await bens.submit('second')
      const first = await shows(annsChat, ({ text }) => text === 'first')
      const second = await shows(annsChat, ({ text }) => text === 'second')
      await t.rejects(anns.submit('/forward'), { message: /Give one recipient/ })
      await t.rejects(anns.submit('/forward eve'), { message: /no conversation with 'eve'/ })
      await t.rejects(anns.submit('/forward --group Tea'), { message: /No group 'Tea'/ })
      t.strictSame(await anns.submit('/forward --group tea room'), { choose: second.key })
      const marked = [second.key, first.key]
      await t.rejects(anns.submit('/delete', { marked }), { message: /applies to one message/ })
      await anns.submit('/forward --group tea room', { marked })
      t.equal(anns.view().items.at(-1)?.text, "Forwarded 2 messages to the group 'Tea Room'.")
      const way = await shows(annsChat, ({ text }) => text.includes('way.txt'))
      await anns.submit('/forward --group "Tea Room"', { chosen: way.key })
      await shows(annsChat, ({ text }) => text.startsWith('Forwarded 1 message'))
      await shows(room, ({ text }) => text.includes('way.txt'))
      matches(
        t,
        room.port.view().items.filter(({ kind }) => kind === 'text'),
        ['first', 'second', /^\[file way\.txt/].map((text) => ({
          text,
          sender: 'ann',
          isForwarded: true,
        })),
      )

      const textsOf = (items: readonly { text: string }[]) =>
        items.map(({ text }) => text).filter((text) => text === 'first' || text === 'second')
      t.strictSame(await anns.submit('/delete-for-me'), { choose: second.key })
      await t.rejects(anns.submit('/delete-for-me 2', { marked }), { message: /alone/ })
      t.strictSame(textsOf(anns.view().items), ['first', 'second'])
      const lacking = () => Promise.reject(new RemoteError('bug', 'Method not found', {}))
      const older = await chat({ ...ann, forward: lacking, deleteForMe: lacking }, '@ben', folder)
      for (const command of ['/delete-for-me', '/forward ben']) {
        await t.rejects(older.port.submit(command, { marked }), { message: /An older version/ })
      }
      await anns.submit('/delete-for-me', { marked })
      t.strictSame(textsOf(anns.view().items), [])
      t.strictSame(textsOf(await ann.history('@ben')), [])
      t.strictSame(textsOf(await ben.history('@ann')), ['first', 'second'])
      await t.rejects(anns.submit('/delete-for-me', { marked }), { message: /is gone/ })
    },
  )

  await t.test(
    'a mention is announced even in a muted group, unless its sender is blocked',
    async (t) => {
      const { key } = await ann.groups.create('Noise', ['ben'])
      await until(async () => (await ben.groups.list()).some((group) => group.key === key))
      const noise = await chat(ann, key, folder)
      await noise.port.submit('/mute')
      const say = async (text: string) => {
        await ben.groups.send(key, text)
        return shows(noise, (item) => item.text === text)
      }
      const notices = () =>
        anns
          .view()
          .items.map(({ text }) => text)
          .filter((text) => text.includes('Noise'))
      await say('hello @anna and `@ann`')
      t.strictSame([anns.view().mentionCount, notices()], [0, []])
      matches(t, (await say('hello @Ann')).typed, { from: 0, user: 'ann', members: ['ben'] })
      t.strictSame([anns.view().mentionCount, notices()], [1, ['ben mentioned you in Noise.']])
      t.equal(noise.port.view().mentionCount, 1)
      await anns.submit('/block')
      await say('@ann again')
      t.equal(anns.view().mentionCount, 1)
      await anns.submit('/unblock')
    },
  )

  await t.test('/vote shows a secret vote and casts a ballot', async (t) => {
    const last = () => bens.view().items.findLast(({ kind }) => kind === 'notice')?.text
    await t.rejects(bens.submit('/vote'), { message: /no secret vote/ })
    const { link } = await ann.polls.create('Tea or coffee?', ['Tea', 'Coffee'], { ageDays: 0 })
    await anns.submit(`Please vote: ${link}`)
    await shows(bensChat, ({ state = '' }) => state.includes('/vote'))
    await bens.submit('/vote 2')
    t.match(last(), /^Tea or coffee\?\n {2}1 {2}Tea\n.*know who takes part.*To vote, type/s)
    await t.rejects(bens.submit('/vote 3'), { message: /not one of the choices/ })
    await bens.submit('/vote 2')
    t.match(last(), /^Your vote for 'Coffee' will be sent/)
  })

  await t.test('blocks, archives and deletes a conversation', async (t) => {
    const withBen = async () => (await ann.conversations()).find(({ key }) => key === '@ben')
    await anns.submit('/block')
    await t.rejects(anns.submit('hello'), { message: /You have blocked 'ben'/ })
    await anns.submit('/unblock')
    await anns.submit('/pin')
    t.equal(await anns.submit('/archive'), 'quit')
    matches(t, await withBen(), { isPinned: true, isArchived: true })
    t.equal(await anns.submit('/delete-chat'), 'stay')
    t.ok(await withBen(), 'not before it is confirmed')
    t.equal(await anns.submit('/delete-chat yes'), 'quit')
    t.equal(await withBen(), undefined)
  })
})
