/** Tests when the chat list marks a group for an unread mention. */
import { signal } from '@preact/signals'
import t from 'tap'
import type { Message } from '../../client/library/browser.js'
import { openVault } from '../../client/store/vault.js'
import type { Account } from '../../client/web/page/account/account.js'
import { ChatListStore } from '../../client/web/page/account/chats.js'
import { EncryptedLocalStorage } from '../../client/web/page/account/encrypted-local-storage.js'
import { emptyStorage } from './page-interruption.js'

t.test('the mark follows stored, edited, blocked and read messages', async (t) => {
  const messageAt = (place: number, text: string) =>
    ({
      key: `${place}`,
      place,
      text,
      kind: 'text',
      direction: 'in',
      conversation: 'club',
      sender: 'bob',
    }) as Message
  const mention = messageAt(70, 'Look, @ann')
  let unread = Array.from({ length: 120 }, (_, i) => (i === 70 ? mention : messageAt(i, '@anna')))
  const conversation = { key: 'club', kind: 'group', standing: 'open' }
  const rookery = {
    name: 'ann',
    conversations: async () => [conversation],
    history: async () => unread.slice(-1),
    unread: async () => unread.length,
    newMessages: async (_: string, { after = -1 } = {}) =>
      unread.filter(({ place }) => place > after).slice(0, 50),
    contacts: { list: async () => [] },
  }
  let emit = (_event: object): void => {}
  const onEvent = (listener: typeof emit) => {
    emit = listener
    return () => {}
  }
  const account = {
    name: signal('ann'),
    turn: signal(0),
    onEvent,
    rookery: async () => rookery,
  } as unknown as Account
  const chats = new ChatListStore(
    account,
    new EncryptedLocalStorage(openVault(new Uint8Array(32)), emptyStorage()),
  )
  t.teardown(() => chats.close())
  const isMarked = async (): Promise<boolean> => {
    await new Promise(setImmediate)
    return chats.hasUnreadMention('club')
  }
  t.equal(await isMarked(), true, 'a stored mention is found beyond the first page')
  for (const message of [messageAt(70, 'Never mind'), mention]) {
    unread[70] = message
    emit({ kind: 'message-changed', message })
    t.equal(await isMarked(), message === mention, `edited to: ${message.text}`)
  }
  for (const isBlocked of [true, false]) {
    emit({ kind: 'contact-changed', contact: { name: 'bob', isBlocked } })
    t.equal(await isMarked(), !isBlocked, `the sender is blocked: ${isBlocked}`)
  }
  unread = unread.slice(71)
  emit({ kind: 'group-changed', conversation })
  t.equal(await isMarked(), false, 'it was read on another device, and later messages were not')
})
