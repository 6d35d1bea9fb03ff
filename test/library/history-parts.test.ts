/** A history transfer is split into parts, and no message may be lost between two of them. */
import t from 'tap'
import { packNextHistoryPart } from '../../client/library/history/pack-part.js'
import { decompressAndDecodePart } from '../../client/library/history/part-format.js'
import { createInMemoryMessageStore } from '../../client/messaging/store/store-in-memory.js'

t.test('messages of different conversations that share a position all arrive', async (t) => {
  const memory = createInMemoryMessageStore()
  const senders = Array.from({ length: 20 }, (_, i) => `friend${i}`)
  for (const sender of senders) {
    const key = `@${sender}`
    await memory.commit([
      {
        table: 'conversations',
        put: {
          key,
          kind: 'pair',
          title: '',
          creator: sender,
          standing: 'open',
          groups: [],
          requestTexts: 0,
        },
      },
      {
        table: 'history',
        put: {
          key: `${key}/message`,
          shelf: key,
          place: 1_000,
          conversation: key,
          kind: 'text',
          direction: 'in',
          sender,
          id: new Uint8Array(16),
          // Together the messages exceed the 128 KiB at which the first part ends.
          text: 'x'.repeat(8_000),
          sentAtMs: 1,
          arrivedAtMs: 1,
        },
      },
    ])
  }

  // The messages are old, so the second round, which repeats the last two weeks, does not cover them.
  const begunAt = 1_800_000_000_000_000
  const received: string[] = []
  let next = { before: Number.MAX_SAFE_INTEGER, until: 0 }
  for (let number = 1; ; number++) {
    const part = await packNextHistoryPart(memory, 'alice', number, { ...next, begunAt })
    const { messages } = await decompressAndDecodePart(part.content)
    received.push(...messages.map(({ sender }) => sender))
    if (part.isLast) break
    next = part.next
  }
  t.strictSame(received.toSorted(), senders.toSorted())
})
