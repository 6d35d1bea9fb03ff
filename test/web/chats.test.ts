/** Tests the page's list of chats when another `Rookery` instance takes over, or a conversation has just begun. */
import { signal } from '@preact/signals'
import t from 'tap'
import type { Rookery } from '../../client/library/rookery.js'
import { openVault } from '../../client/store/vault.js'
import type { Account } from '../../client/web/page/account/account.js'
import { ChatListStore } from '../../client/web/page/account/chats.js'
import { EncryptedLocalStorage } from '../../client/web/page/account/encrypted-local-storage.js'
import { openTogether } from '../../tools/testing/index.js'
import { matches } from '../support/matches.js'
import { emptyStorage } from './page-interruption.js'

const vault = openVault(new Uint8Array(32).fill(7))

function rookeryWith(texts: readonly string[], standing = 'open'): Rookery {
  const messages = texts.map((text, place) => ({ kind: 'text', text, place }))
  return {
    name: 'alice',
    conversations: async () => texts.map((text) => ({ key: `#${text}`, kind: 'group', standing })),
    history: async (key: string) => messages.filter(({ text }) => key === `#${text}`),
    unread: async () => 1,
    contacts: { list: async () => [] },
  } as unknown as Rookery
}

t.test("does not mistake the first message of a new group for a stranger's", async (t) => {
  let rookery = rookeryWith([])
  const account = {
    name: signal('alice'),
    turn: signal(0),
    onEvent: () => () => {},
    rookery: async () => rookery,
  } as unknown as Account
  const chats = new ChatListStore(account, new EncryptedLocalStorage(vault, emptyStorage()))
  while (!chats.isRead.value) await new Promise(setImmediate)
  rookery = rookeryWith(['lake', 'hill'])
  t.strictSame(await Promise.all(['#lake', '#hill'].map((key) => chats.loadMembershipState(key))), [
    'open',
    'open',
  ])
  t.strictSame(
    [...chats.byKey.value.keys()].sort(),
    ['#hill', '#lake'],
    'none takes the place of another',
  )
  rookery = rookeryWith(['offer'], 'request')
  t.equal(await chats.loadMembershipState('#offer'), 'request')
  chats.close()
})

t.test(
  'leaves a muted chat out of the total unread count, and migrates the marks of an older page',
  async (t) => {
    const users = await openTogether(['alice', 'bob', 'carol'])
    t.teardown(() => users[Symbol.asyncDispose]())
    const { alice, bob, carol } = users
    for (const friend of [bob, carol]) {
      await alice.send(friend.name ?? '', 'Hello')
      await friend.send('alice', 'Hello yourself')
      while ((await alice.unread(`@${friend.name}`)) === 0) await new Promise(setImmediate)
    }
    const account = {
      name: signal('alice'),
      turn: signal(0),
      onEvent: () => () => {},
      rookery: async () => alice,
    } as unknown as Account
    const notes = new EncryptedLocalStorage(vault, emptyStorage())
    notes.tryWrite('muted chats', '["@bob", "@gone"]')
    notes.tryWrite('pinned chats', '["@carol"]')
    const chats = new ChatListStore(account, notes)
    while (!chats.isRead.value) await new Promise(setImmediate)
    t.equal(chats.unread.value, 1)
    matches(t, chats.byKey.value.get('@bob'), { unread: 1, conversation: { isMuted: true } })
    matches(t, chats.byKey.value.get('@carol'), { conversation: { isPinned: true } })
    t.strictSame([notes.read('muted chats'), notes.read('pinned chats')], [undefined, undefined])
    await chats.mark('@bob', { isMuted: false })
    t.equal(chats.unread.value, 2)
    chats.close()
  },
)

t.test('lists a replaced group and its successor as one chat', async (t) => {
  const conversations = async () => [
    { key: '#old', standing: 'open', continuedIn: '#new' },
    { key: '#new', standing: 'open' },
  ]
  const account = {
    name: signal('alice'),
    turn: signal(0),
    onEvent: () => () => {},
    rookery: async () => ({ ...rookeryWith(['new', 'old']), conversations }),
  } as unknown as Account
  const chats = new ChatListStore(account, new EncryptedLocalStorage(vault, emptyStorage()))
  while (!chats.isRead.value) await new Promise(setImmediate)
  matches(t, chats.ordered.value, [
    { conversation: { key: '#new' }, unread: 2, last: { text: 'old' } },
  ])
  t.equal(chats.currentKeyOf('#old'), '#new')
  chats.close()
})

t.test('knows the recipient of a first message before she answers', async (t) => {
  const contacts: { name: string }[] = []
  const listeners: ((event: unknown) => void)[] = []
  const account = {
    name: signal('alice'),
    turn: signal(0),
    onEvent(listener: (event: unknown) => void) {
      listeners.push(listener)
      return () => {}
    },
    rookery: async () => ({ ...rookeryWith([]), contacts: { list: async () => contacts } }),
  } as unknown as Account
  const chats = new ChatListStore(account, new EncryptedLocalStorage(vault, emptyStorage()))
  const message = { conversation: '@bob', direction: 'out', sender: 'alice', text: 'Hello' }
  const emit = (kind: string) => {
    for (const listener of listeners) listener({ kind, message })
    return new Promise(setImmediate)
  }
  await emit('message')
  // The client looks the name up after it has queued the message.
  contacts.push({ name: 'bob' })
  await emit('state-change')
  t.ok(chats.contacts.value.has('bob'))
  chats.close()
})
