/** Tests the results of the page's search, and how many messages it reads for them. */
import t from 'tap'
import { ClientError } from '../../client/core/errors.js'
import type { Rookery, RookeryEvent } from '../../client/library/rookery.js'
import type { Message } from '../../client/messaging/events.js'
import { MessageSearch } from '../../client/web/page/account/message-search.js'
import { applyEventToResults } from '../../client/web/page/account/search-matching.js'

/** Returns a stub account with the given chats, which counts how many messages are read. */
function accountOf(chats: Record<string, readonly (readonly [place: number, text: string])[]>) {
  const messages = new Map<string, Message>()
  const put = (conversation: string, place: number, text: string, kind = 'text') => {
    const message = { key: `${conversation} ${place}`, conversation, place, text, kind } as Message
    messages.set(message.key, message)
    return message
  }
  for (const [conversation, texts] of Object.entries(chats)) {
    for (const [place, text] of texts) put(conversation, place, text)
  }
  const listeners = new Set<(event: RookeryEvent) => void>()
  const counts = { read: 0 }
  const rookery = {
    conversations: async () => Object.keys(chats).map((key) => ({ key })),
    async texts(key: string, { before = Number.MAX_SAFE_INTEGER } = {}) {
      const all = [...messages.values()].filter((one) => one.conversation === key)
      const older = all.filter(({ place }) => place < before).sort((a, b) => b.place - a.place)
      const texts = older.slice(0, 50)
      counts.read += texts.length
      return { texts, from: older.length > 50 ? texts.at(-1)?.place : 0 }
    },
    message: async (key: string) => messages.get(key),
  } as unknown as Rookery
  const account = {
    rookery: async () => rookery,
    onEvent(listener: (event: RookeryEvent) => void) {
      listeners.add(listener)
      return () => listeners.delete(listener)
    },
  }
  const tell = (event: unknown) => {
    for (const listener of listeners) listener(event as RookeryEvent)
  }
  return { account, rookery, messages, put, tell, counts }
}

const options = (countMax = 100) => ({ countMax, signal: new AbortController().signal })
const textsOf = (messages: readonly Message[]) => messages.map(({ text }) => text)

/** Returns `count` messages at every second position, starting at `first`. */
const talk = (count: number, first: number, about: string) =>
  Array.from({ length: count }, (_, i) => [first + 2 * i, `${about} ${i}`] as const)

t.test('reads messages once, and follows later changes through events', async (t) => {
  const { account, messages, put, tell, counts } = accountOf({
    '@jon': talk(1_000, 2, 'Bridge'),
    '#club': talk(300, 1, 'boat'),
  })
  const search = new MessageSearch(account)
  t.strictSame(textsOf(await search.find('bridge  999', options())), ['Bridge 999'])
  t.equal(counts.read, 1_300)

  const message = put('@jon', 5_000, 'A bridge, again 999')
  tell({ kind: 'message', message })
  t.strictSame(textsOf(await search.find('999 bridge', options())), [
    'A bridge, again 999',
    'Bridge 999',
  ])
  tell({
    kind: 'message-changed',
    conversation: '@jon',
    message: put('@jon', 5_000, 'A tunnel'),
  })
  t.strictSame(textsOf(await search.find('tunnel', options())), ['A tunnel'])
  t.strictSame(textsOf(await search.find('again', options())), [])
  messages.delete('@jon 2000')
  tell({ kind: 'message-removed', conversation: '@jon', key: '@jon 2000', id: '' })
  t.strictSame(textsOf(await search.find('999', options())), [])
  t.equal(counts.read, 1_300, 'nothing was read again')

  for (const key of [...messages.keys()]) if (key.startsWith('#club')) messages.delete(key)
  tell({ kind: 'conversation-deleted', conversation: '#club' })
  t.strictSame(textsOf(await search.find('boat', options())), [])

  // A history transfer from another device adds messages without an event for each.
  put('@jon', 1, 'a bridge of 1999')
  tell({ kind: 'history-progress', direction: 'in' })
  t.strictSame(textsOf(await search.find('1999', options())), ['a bridge of 1999'])
  search.close()
})

t.test('finds the newest matches across all chats without reading older messages', async (t) => {
  const { account, counts } = accountOf({
    '@jon': talk(10_000, 2, 'word'),
    '#club': talk(10_000, 1, 'word'),
  })
  const search = new MessageSearch(account)
  const found = await search.find('word', options(20))
  t.strictSame(
    found.map(({ place }) => place),
    Array.from({ length: 20 }, (_, i) => 20_000 - i),
  )
  t.ok(counts.read <= 100, `${counts.read} texts were read`)
  search.close()
})

t.test('reports results while the search is still running', async (t) => {
  const { account } = accountOf({
    '@jon': [[1, 'an old boat'], ...talk(600, 10, 'word'), [9_000, 'a new boat']],
  })
  const search = new MessageSearch(account)
  const shown: (readonly string[])[] = []
  const onFound = (messages: readonly Message[]) => shown.push(textsOf(messages))
  const found = await search.find('boat', { ...options(), onFound })
  t.strictSame(shown[0], ['a new boat'])
  t.strictSame(textsOf(found), ['a new boat', 'an old boat'])
  search.close()
})

t.test('a message that changes while it is being read is found in its new form', async (t) => {
  const { account, rookery, put, tell } = accountOf({ '@jon': [[1, 'a boat']] })
  const changing: Rookery = {
    ...rookery,
    async texts(key, page) {
      const read = await rookery.texts(key, page)
      tell({ kind: 'message-changed', conversation: key, message: put('@jon', 1, 'a bridge') })
      return read
    },
  }
  const search = new MessageSearch({ ...account, rookery: async () => changing })
  await search.find('boat', options())
  t.strictSame(textsOf(await search.find('boat', options())), [])
  t.strictSame(textsOf(await search.find('bridge', options())), ['a bridge'])
  search.close()
})

t.test('a search continues when another Rookery instance takes over', async (t) => {
  const { account, rookery: next } = accountOf({ '@jon': [[1, 'a boat']] })
  const closed = (sentence: string) => async () => {
    current = next
    throw new ClientError('closed', sentence)
  }
  let current: Rookery = { ...next, texts: closed('This Rookery is closed.') }
  const search = new MessageSearch({ ...account, rookery: async () => current })
  t.strictSame(textsOf(await search.find('boat', options())), ['a boat'])
  const broken = { ...next, texts: () => Promise.reject(new ClientError('closed', 'For good.')) }
  const other = new MessageSearch({ ...account, rookery: async () => broken })
  await t.rejects(other.find('boat', options()), /For good/)
  search.close()
  other.close()
})

t.test('results that are on the screen follow deletions, expiry and edits', (t) => {
  const { put } = accountOf({})
  const first = put('@jon', 1, 'Bridge one')
  const results = [first, put('@jon', 2, 'Bridge two'), put('#club', 3, 'Bridge three')]
  const after = (event: unknown) =>
    textsOf(applyEventToResults(results, event as RookeryEvent, 'bridge'))
  const { conversation, key } = first
  const changed = (fields: Partial<Message>) =>
    after({ kind: 'message-changed', conversation, message: { ...first, ...fields } })
  const others = ['Bridge two', 'Bridge three']
  t.strictSame(after({ kind: 'message-removed', conversation, key }), others)
  t.strictSame(changed({ kind: 'note', note: 'deleted', text: '' }), others)
  t.strictSame(changed({ text: 'Tunnel' }), others)
  t.strictSame(changed({ text: 'A bridge' }), ['A bridge', ...others])
  t.strictSame(after({ kind: 'conversation-deleted', conversation }), ['Bridge three'])
  t.end()
})
