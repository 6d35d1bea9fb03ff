/**
 * Tests that `messages()` yields every message once and in order, even with a large backlog or when a loop exits early.
 */
import t from 'tap'
import { createHpkeOpener } from '../../client/core/hpke.js'
import { systemClock, systemRandom } from '../../client/core/ports.js'
import { IncomingQueue } from '../../client/library/messenger/incoming-queue.js'
import { offlineMail, offlineMailbox } from '../../client/library/messenger/offline.js'
import { createReadMarks } from '../../client/library/messenger/read-marks.js'
import { unreadRowOf } from '../../client/messaging/conversations/unread-messages.js'
import { openMessenger } from '../../client/messaging/messenger.js'
import type { MessageStore } from '../../client/messaging/store/message-store.js'
import type { ConversationRow } from '../../client/messaging/store/rows/conversation-rows.js'
import type { HistoryRow } from '../../client/messaging/store/rows/history-rows.js'
import { createInMemoryMessageStore } from '../../client/messaging/store/store-in-memory.js'
import {
  p256PrivateKey,
  p256Signer,
  portableSignatures,
} from '../../proto/signatures/portable-signatures.js'
import { filled } from '../client/small-federation.js'

const privateKey = p256PrivateKey(filled(3, 48))

interface Test {
  teardown(run: () => unknown): void
}

/**
 * Creates a store with received messages and an unreachable mixnet. `texts` gives the number of messages per sender.
 */
async function homeWith(t: Test, texts: Readonly<Record<string, number>>) {
  const memory = createInMemoryMessageStore()
  let atMs = Date.now() - 1_000_000
  const say = async (sender: string, text: string) => {
    atMs += 10
    const shelf = `@${sender}`
    const row: HistoryRow = {
      key: `${shelf}/${text}`,
      shelf,
      place: atMs * 1_000,
      conversation: shelf,
      kind: 'text',
      direction: 'in',
      sender,
      id: filled(1, 16),
      text,
      sentAtMs: atMs,
      arrivedAtMs: atMs,
    }
    await memory.commit([
      { table: 'history', put: row },
      { table: 'news', put: unreadRowOf(row) },
    ])
  }
  for (const [sender, count] of Object.entries(texts)) {
    const row: ConversationRow = {
      key: `@${sender}`,
      kind: 'pair',
      title: '',
      creator: sender,
      standing: 'open',
      groups: [],
      requestTexts: 0,
    }
    await memory.commit([{ table: 'conversations', put: row }])
    for (let i = 0; i < count; i++) await say(sender, `${sender} ${i}`)
  }
  const open = async (used: MessageStore = memory) => {
    const messenger = await openMessenger({
      name: 'alice',
      federationId: filled(1),
      device: { signer: p256Signer(privateKey), opener: createHpkeOpener(privateKey) },
      mail: offlineMail,
      openMailbox: async () => offlineMailbox,
      memory: used,
      signatures: portableSignatures,
      clock: systemClock,
      random: systemRandom,
    })
    t.teardown(() => messenger.close())
    return Object.assign(new IncomingQueue(messenger, createReadMarks(used)), { messenger })
  }
  return { say, open, memory }
}

const expected = (sender: string, count: number) =>
  Array.from({ length: count }, (_, i) => `${sender} ${i}`)

t.test(
  'yields a backlog larger than the buffer in order, and repeats nothing after a restart',
  async (t) => {
    const { open, say } = await homeWith(t, { bob: 700, carol: 900 })
    const incoming = await open()
    const heard: string[] = []
    for await (const { message } of incoming.iterateMessages(undefined)) {
      heard.push(message.text)
      if (heard.length === 1_600) incoming.endAllLoops()
    }
    t.strictSame(heard, [...expected('bob', 700), ...expected('carol', 900)])
    await say('bob', 'something new')
    for await (const { message } of (await open()).iterateMessages(undefined)) {
      t.equal(message.text, 'something new')
      break
    }
  },
)

t.test('yields a message again after the loop exits early, unless done() was called', async (t) => {
  const { open } = await homeWith(t, { bob: 4 })
  const incoming = await open()
  const next = async (use: (done: () => Promise<void>) => Promise<void> | void) => {
    for await (const { message, done } of incoming.iterateMessages(undefined)) {
      await use(done)
      return message.text
    }
    return undefined
  }
  const failing = next(() => {
    throw new Error('a mistake')
  })
  await t.rejects(failing, { message: 'a mistake' })
  t.equal(await next(() => {}), 'bob 0')
  t.equal(await next((done) => done()), 'bob 0')
  t.equal(await next(() => {}), 'bob 1')
  const afterRestart = await open()
  for await (const { message } of afterRestart.iterateMessages(undefined)) {
    t.equal(message.text, 'bob 1')
    break
  }
})

t.test('concurrent loops share the messages between them', async (t) => {
  const incoming = await (await homeWith(t, { bob: 300 })).open()
  const heard: string[] = []
  const loop = async () => {
    for await (const { message } of incoming.iterateMessages(undefined)) {
      heard.push(message.text)
      await new Promise((resolve) => setImmediate(resolve))
      if (heard.length === 300) incoming.endAllLoops()
    }
  }
  await Promise.all([loop(), loop(), loop()])
  t.strictSame(heard.toSorted(), expected('bob', 300).toSorted())
})

t.test('a full disk ends the loops with an error', async (t) => {
  const { open, memory } = await homeWith(t, {})
  const incoming = await open({
    ...memory,
    async commit(changes) {
      // Saving the message succeeds, but saving the failed send attempt does not.
      const isTried = changes.some(
        (one) => 'put' in one && 'attempts' in one.put && one.put.attempts,
      )
      if (isTried) throw new Error('no space left on device')
      await memory.commit(changes)
    },
  })
  const loop = incoming.iterateMessages(undefined).next()
  await incoming.messenger.send('bob', 'hello')
  await t.rejects(loop, { code: 'memory', message: /Restart Rookery/ })
})
