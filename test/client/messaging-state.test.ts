/**
 * Tests the state that the messaging commands keep: which messages were shown, what remains to be sent, and what a chat
 * shows.
 */
import { base64url } from '@scure/base'
import t from 'tap'
import { printUnreadAndArrivingMessages } from '../../client/cli/messaging/watch-messages.js'
import { ClientError } from '../../client/core/errors.js'
import { createHpkeOpener } from '../../client/core/hpke.js'
import { systemClock, systemRandom } from '../../client/core/ports.js'
import { createProfilesApi } from '../../client/library/chats/profiles.js'
import { createInMemoryStorage } from '../../client/library/homes/storage-location.js'
import { migrateReadMarks } from '../../client/library/messenger/migrate-read-marks.js'
import { offlineMail, offlineMailbox } from '../../client/library/messenger/offline.js'
import { watchPendingWork } from '../../client/library/messenger/pending-work.js'
import { createReadMarks, type ReadMarks } from '../../client/library/messenger/read-marks.js'
import type { Rookery } from '../../client/library/rookery.js'
import { unreadRowOf } from '../../client/messaging/conversations/unread-messages.js'
import { type Messenger, openMessenger } from '../../client/messaging/messenger.js'
import type { MessageStore } from '../../client/messaging/store/message-store.js'
import type { HistoryRow } from '../../client/messaging/store/rows/history-rows.js'
import { createInMemoryMessageStore } from '../../client/messaging/store/store-in-memory.js'
import type { HomeCalls } from '../../client/rpc/home-calls.js'
import { openConversationView } from '../../client/tui/conversation-view.js'
import {
  p256PrivateKey,
  p256Signer,
  portableSignatures,
} from '../../proto/signatures/portable-signatures.js'
import { sha256 } from '../../proto/signatures/sha256.js'
import { contactsOf } from '../library/contacts-of.js'
import { createWorld, openUser } from '../messaging/conversations/people.js'
import { matches } from '../support/matches.js'
import { callsOf, silentTalk } from './calls-of.js'
import { filled } from './small-federation.js'

interface CleanUp {
  teardown(run: () => unknown): void
}

const privateKey = p256PrivateKey(filled(3, 48))

/** Opens a messenger that is offline. */
async function messenger(t: CleanUp, memory: MessageStore): Promise<Messenger> {
  const opened = await openMessenger({
    name: 'alice',
    federationId: filled(1),
    device: { signer: p256Signer(privateKey), opener: createHpkeOpener(privateKey) },
    mail: offlineMail,
    openMailbox: async () => offlineMailbox,
    memory,
    signatures: portableSignatures,
    clock: systemClock,
    random: systemRandom,
  })
  t.teardown(() => opened.close())
  return opened
}

/** Builds the calls that a command makes on a data directory, from a messenger that is already open. */
function callsTo(
  messenger: Messenger,
  marks: ReadMarks,
  signal = new AbortController().signal,
): HomeCalls {
  const { onEvent, history, send } = messenger
  const itself = async () => messenger
  const rookery: Partial<Rookery> = {
    name: messenger.name,
    client: undefined,
    messenger: itself,
    onEvent,
    history,
    send: async (to, text) => ({ state: 'waiting', ...(await send(to, text)) }),
    contacts: contactsOf(messenger),
    profiles: createProfilesApi(itself, itself),
    conversations: async () => messenger.conversations(),
    async setLifetime(key, lifetimeMs) {
      await messenger.setLifetime(key, lifetimeMs)
      const conversation = messenger.conversation(key)
      if (conversation === undefined) throw new Error('It is gone.')
      return conversation
    },
    markRead: marks.add,
    newMessages: (conversation, { limit, after } = {}) =>
      marks.listUnread(conversation, limit, after),
    unread: marks.count,
  }
  return callsOf(rookery, signal)
}

function row(place: number, more: Partial<HistoryRow> = {}): HistoryRow {
  return {
    key: `@bob/bob/${place}`,
    shelf: '@bob',
    place,
    conversation: '@bob',
    kind: 'text',
    direction: 'in',
    sender: 'bob',
    id: filled(place % 256, 16),
    text: `text ${place}`,
    sentAtMs: place,
    arrivedAtMs: place,
    ...more,
  }
}

async function say(memory: MessageStore, rows: readonly HistoryRow[]): Promise<void> {
  const news = rows.filter(({ direction }) => direction === 'in').map(unreadRowOf)
  await memory.commit([
    ...rows.map((put) => ({ table: 'history', put }) as const),
    ...news.map((put) => ({ table: 'news', put }) as const),
  ])
}

/** Wraps a message store, and counts the rows that are read from it. */
function counting(memory: MessageStore) {
  const read = { rows: 0 }
  const counted = <Rows extends readonly unknown[]>(rows: Rows): Rows => {
    read.rows += rows.length
    return rows
  }
  const watched: MessageStore = {
    ...memory,
    all: async (table) => counted(await memory.all(table)),
    page: async (...asked) => counted(await memory.page(...asked)),
    async get(table, key) {
      read.rows += 1
      return memory.get(table, key)
    },
  }
  return { watched, read }
}

t.test(
  'each message is unread once, whatever its date and whichever others are skipped',
  async (t) => {
    const memory = createInMemoryMessageStore()
    const marks = createReadMarks(memory)
    const placesNew = async () => (await marks.listUnread('@bob')).map(({ place }) => place)
    t.strictSame(await placesNew(), [])
    await say(memory, [row(1_000), row(2_000), row(3_000, { direction: 'out', sender: 'alice' })])
    t.strictSame(await placesNew(), [1_000, 2_000])
    await marks.add(await marks.listUnread('@bob'))
    t.strictSame(await placesNew(), [])
    await say(memory, [row(1_500)])
    t.strictSame(await placesNew(), [1_500], 'by a sender whose clock is behind')
    await marks.add(await marks.listUnread('@bob'))

    const many = Array.from({ length: 500 }, (_, i) => row(10_000 + i))
    await say(memory, many)
    t.equal(await marks.count('@bob'), 500)
    const first = await marks.listUnread('@bob', 50)
    t.strictSame(
      first.map(({ place }) => place),
      many.slice(0, 50).map(({ place }) => place),
      'the oldest first',
    )
    await marks.add(first)
    t.strictSame(
      await placesNew(),
      many.slice(50).map(({ place }) => place),
      'the rest stays new',
    )
    await marks.add(await marks.listUnread('@bob'))
    t.strictSame(await placesNew(), [])
    await say(memory, [row(500), row(20_000)])
    t.equal((await placesNew()).length, 2)
    t.strictSame(await marks.listUnread('@carol'), [])
  },
)

t.test('finding unread messages does not read the rest of the history', async (t) => {
  const readFor = async (length: number) => {
    const memory = createInMemoryMessageStore()
    await say(
      memory,
      Array.from({ length }, (_, i) => row(i + 1)),
    )
    await createReadMarks(memory).add(await createReadMarks(memory).listUnread('@bob'))
    const { watched, read } = counting(memory)
    const marks = createReadMarks(watched)
    await say(memory, [row(length + 1), row(length + 2)])
    t.equal((await marks.listUnread('@bob')).length, 2)
    t.equal((await marks.listUnread('@bob', 1)).length, 1)
    t.equal(await marks.count('@bob'), 2)
    await marks.add(await marks.listUnread('@bob'))
    return read.rows
  }
  t.equal(await readFor(3_000), await readFor(3))
})

t.test('read marks of older versions are migrated once', async (t) => {
  const memory = createInMemoryMessageStore()
  const place = createInMemoryStorage()
  const pair = {
    ...({ key: '@bob', kind: 'pair', title: '', creator: 'bob', standing: 'open' } as const),
    groups: [],
    requestTexts: 0,
  }
  const rows = Array.from({ length: 500 }, (_, i) => row(i + 1))
  await memory.commit([
    { table: 'conversations', put: pair },
    ...rows.map((put) => ({ table: 'history', put }) as const),
  ])
  // The old format: everything before position 100 was shown, and later shown messages are listed by their hashes.
  const hashOf = (key: string) =>
    base64url.encode(sha256(new TextEncoder().encode(key))).slice(0, 16)
  const shown = rows.slice(99, 450).map(({ key }) => hashOf(key))
  const content = new TextEncoder().encode(JSON.stringify({ floor: 100, shown, kept: 351 }))
  const vault = await place.keys.vault()
  const label = 'shown alice @bob'
  await place.saveSettings({
    [`shown ${base64url.encode(vault.blind(label))}`]: base64url.encode(vault.seal(content, label)),
  })
  const marks = createReadMarks(memory)
  for (const expected of [rows.slice(450), []]) {
    await migrateReadMarks(place, 'alice', memory)
    const found = await marks.listUnread('@bob')
    t.strictSame(
      found.map(({ place }) => place),
      expected.map(({ place }) => place),
    )
    await marks.add(found)
  }
})

t.test('a message that arrives while online causes no reading of the history', async (t) => {
  const readFor = async (length: number) => {
    const town = createWorld(91)
    const { clock } = town
    const alice = await openUser(town, 'alice')
    const bob = await openUser(town, 'bob')
    await alice.messenger.send('bob', 'first')
    await clock.until(async () => (await bob.texts('@alice')).length === 1, 'first')
    const atMs = clock.nowMs() - 86_400_000
    const before = Array.from({ length }, (_, i): HistoryRow => {
      const key = `@alice/${i}`
      const times = { place: atMs * 1_000 + i, sentAtMs: atMs, arrivedAtMs: atMs }
      return { ...row(i), ...times, key, shelf: '@alice', conversation: '@alice', sender: 'alice' }
    })
    await bob.memory.commit(before.map((put) => ({ table: 'history', put })))
    const { watched, read } = counting(bob.memory)
    bob.memory = watched
    const printed: string[] = []
    const stop = new AbortController()
    const staying = printUnreadAndArrivingMessages(
      {
        feedback: silentTalk,
        terminal: { written: async () => undefined },
        print: (data) => void printed.push('text' in data ? String(data.text) : ''),
      },
      callsTo(bob.messenger, createReadMarks(watched), stop.signal),
    )
    await clock.until(() => printed.length === 1, 'what came before')
    read.rows = 0
    await alice.messenger.send('bob', 'second')
    await clock.until(() => printed.length === 2, 'what came now')
    await clock.settle()
    const { rows } = read
    stop.abort()
    await staying
    t.strictSame(printed, ['first', 'second'])
    for (const each of [alice, bob]) await each.messenger.close()
    return rows
  }
  t.equal(await readFor(2_000), await readFor(2))
})

t.test('pending work is awaited until each item was tried, or until the timeout', async (t) => {
  const inner = createInMemoryMessageStore()
  const draft = { key: 'x', conversation: '@bob', madeAtMs: 0, attempts: 2, dueAtMs: 0 }
  await inner.commit([{ table: 'drafts', put: draft }])
  const pending = await watchPendingWork(inner)
  const never = new AbortController().signal
  t.equal(pending.untried, 1)
  const settled = pending.settle(60_000, never)
  const owed = { key: 'y', conversation: '@bob', name: 'bob', ids: [], dueAtMs: 0 }
  await pending.memory.commit([{ table: 'owed', put: owed }])
  await pending.memory.commit([{ table: 'drafts', put: { ...draft, attempts: 3 } }])
  t.equal(pending.untried, 1, 'it was tried')
  await pending.memory.commit([{ table: 'drafts', put: { ...draft, attempts: 0 } }])
  t.equal(pending.untried, 2, 'and is to be tried anew')
  await pending.memory.commit([{ table: 'drafts', put: { ...draft, attempts: 1 } }])
  t.equal(pending.untried, 1)
  await pending.memory.commit([{ table: 'owed', remove: 'y' }])
  await settled
  const later = Date.now() + 600_000
  await pending.memory.commit([{ table: 'drafts', put: { ...draft, key: 'z', dueAtMs: later } }])
  t.equal(pending.untried, 0, 'nobody waits for what is due in ten minutes')
  await pending.memory.commit([{ table: 'owed', put: { ...owed, about: 'wanted-later' } }])
  t.equal(pending.untried, 0, 'nor for what a user may decide some day')
  await pending.memory.commit([{ table: 'owed', put: owed }])
  await pending.settle(1, never)
  const stop = new AbortController()
  const stopped = pending.settle(60_000, stop.signal)
  stop.abort()
  await stopped
})

t.test('only unsent items become due when a messenger is opened', async (t) => {
  const memory = createInMemoryMessageStore()
  const nowMs = Date.now()
  const later = { attempts: 7, dueAtMs: nowMs + 500_000, madeAtMs: nowMs }
  const letter = {
    messageId: filled(1, 16),
    receiptKey: filled(2, 16),
    envelope: filled(3),
    recipient: 'bob',
    isExpendable: false,
    group: '',
    ...later,
  }
  const rows = [
    { ...letter, key: 'tried', lane: 'a', stage: 'waiting' },
    {
      ...letter,
      key: 'put off for hours',
      lane: 'b',
      stage: 'waiting',
      dueAtMs: nowMs + 5_000_000,
    },
    { ...letter, key: 'at a node', lane: 'c', stage: 'taken' },
    { ...letter, key: 'sent directly', lane: 'd', stage: 'direct', attempts: 0 },
  ] as const
  await memory.commit([
    { table: 'drafts', put: { key: 'x', conversation: '@bob', ...later } },
    ...rows.map((put) => ({ table: 'outbox', put }) as const),
  ])
  const begun = new Set<string>()
  await messenger(t, {
    ...memory,
    async commit(changes) {
      await memory.commit(changes)
      for (const change of changes) {
        if ('put' in change && 'attempts' in change.put && change.put.attempts === 0)
          begun.add(change.put.key)
      }
    },
  })
  t.strictSame([...begun].sort(), ['tried', 'x'])
})

t.test('a chat shows the history in pages, with states, commands and notices', async (t) => {
  const memory = createInMemoryMessageStore()
  await say(
    memory,
    Array.from({ length: 150 }, (_, i) => row((i + 1) * 1_000_000)),
  )
  const one = await messenger(t, memory)
  const marks = createReadMarks(memory)
  const view = await openConversationView(callsTo(one, marks), '@bob')
  let changes = 0
  view.port.onChange(() => {
    changes += 1
  })
  const items = () => view.port.view().items
  matches(t, view.port.view(), { title: 'bob', status: /^offline/, hasOlder: true })
  t.equal(items().length, 100)
  await view.port.older()
  t.equal(items().length, 150)
  t.equal(view.port.view().hasOlder, false)
  t.equal(items()[0]?.text, 'text 1000000')

  t.equal(await view.port.submit('hello\n'), 'stay')
  matches(t, items().at(-1), { text: 'hello', isOwn: true, sender: 'alice', state: 'waiting' })
  t.ok(changes > 1)
  await view.port.submit('//help')
  matches(t, items().at(-1), { text: '/help', isOwn: true })
  await view.port.submit('/etc/hosts')
  matches(t, items().at(-1), { text: '/etc/hosts', isOwn: true })
  await view.port.submit('/help')
  matches(t, items().at(-1), { kind: 'notice', text: /\/safety/ })
  await view.port.submit('/members')
  matches(t, items().at(-1), { kind: 'notice', text: /you, bob/ })
  await view.port.submit('/contacts')
  matches(t, items().at(-1), { text: 'No contacts yet.' })
  await view.port.submit('/lifetime 1d')
  t.equal(view.port.view().title, 'bob (messages disappear after 1 day)')
  const change = 'alice set messages to disappear after 1 day.'
  t.ok(items().some(({ kind, text }) => kind === 'note' && text === change))
  await t.rejects(view.port.submit('/lifetime soon'), { message: /Use off, 1h, 1d/ })
  await t.rejects(view.port.submit('/safety'), { code: 'unknown-name' })
  await t.rejects(view.port.submit('/retry'), ClientError)
  await t.rejects(view.port.submit('/frob now'), { message: /Unknown command: \/frob/ })
  await t.rejects(view.port.submit('x'.repeat(20_000)), { code: 'invalid-input' })
  t.equal(await view.port.submit('/quit'), 'quit')
  view.showWarning('The key has changed.')
  matches(t, items().at(-1), { kind: 'notice', isAlarming: true })

  await one.send('carol', 'elsewhere')
  t.notMatch(items().at(-1), { text: 'elsewhere' })
  await view.close()
  t.strictSame(await marks.listUnread('@bob'), [], 'what is on the screen is not new any more')
})

t.test('/retry goes on after a message that cannot be sent again', async (t) => {
  const memory = createInMemoryMessageStore()
  const own = { direction: 'out', sender: 'alice', deliveries: { bob: { state: 'failed' } } }
  const rows = [1_000_000, 2_000_000].map((place) => ({ ...row(place), ...own }))
  await say(memory, rows)
  const calls = callsTo(await messenger(t, memory), createReadMarks(memory))
  const retried: string[] = []
  const ask = async (method, parameters) => {
    if (method !== 'retry') return calls.ask(method, parameters)
    if (parameters.key === rows[0].key)
      throw new ClientError('refused', { code: 'recipients-left' })
    retried.push(parameters.key)
  }
  const view = await openConversationView({ ...calls, ask }, '@bob')
  await view.port.submit('/retry')
  t.strictSame(retried, [rows[1].key])
  t.equal(view.port.view().items.at(-1)?.text, 'Sending 1 message again. 1 could not be sent.')
  await view.close()
})
