/** Tests that an author's messages keep their order, whatever their times of arrival and the order in which they are stored. */
import t from 'tap'
import { shuffled } from '../../../client/core/shuffled.js'
import {
  addMessageToHistory,
  addSystemMessage,
  readHistoryRows,
} from '../../../client/messaging/conversations/history.js'
import type { MessengerDeps } from '../../../client/messaging/runtime/messenger-deps.js'
import { createInMemoryMessageStore } from '../../../client/messaging/store/store-in-memory.js'
import { TransactionRunner } from '../../../client/messaging/store/transactions.js'
import { day, minute } from './gaps.js'
import { createWorld } from './people.js'

const nowMs = Date.UTC(2027, 0, 1)
const conversation = 'walks'

interface Arrival {
  readonly sender: string
  readonly sentAtMs: number
  readonly arrivedAtMs: number
}

async function openHistory(seed: number) {
  const { random } = createWorld(seed)
  const transactions = await TransactionRunner.open(
    createInMemoryMessageStore(),
    () => {},
    () => {},
  )
  const timeMs = () => nowMs
  const deps = {
    name: 'dave',
    timeMs,
    earliestTimeMs: timeMs,
    random,
    transactions,
  } as MessengerDeps
  const below = (limit: number) => Buffer.from(random(6)).readUIntBE(0, 6) % limit
  return {
    below,
    shuffled: (arrivals: readonly Arrival[]) => shuffled(arrivals, random),
    join: (atMs: number) =>
      transactions.step(async (transaction) =>
        addSystemMessage(deps, transaction, { conversation, note: 'joined', sender: 'dave', atMs }),
      ),
    store: async (arrivals: readonly Arrival[]) => {
      for (const arrival of arrivals) {
        const message = { ...arrival, conversation, id: random(16), text: '' }
        await transactions.step((transaction) => addMessageToHistory(deps, transaction, message))
      }
    },
    rows: () => transactions.step((transaction) => readHistoryRows(transaction, conversation)),
  }
}

async function checkOrder(
  test: typeof t,
  history: Awaited<ReturnType<typeof openHistory>>,
  count: number,
): Promise<void> {
  const rows = (await history.rows()).filter(({ kind }) => kind === 'text')
  test.equal(new Set(rows.map(({ place }) => place)).size, count, 'each has its own position')
  const misplaced = [...new Set(rows.map(({ sender }) => sender))].flatMap((author) => {
    const dates = rows.filter(({ sender }) => sender === author).map(({ sentAtMs }) => sentAtMs)
    return dates.filter((date, i) => date < (dates[i - 1] ?? 0))
  })
  test.equal(misplaced.length, 0, 'no message stands after a later one of its author')
}

const times = <T>(length: number, make: (i: number) => T) =>
  Array.from({ length }, (_, i) => make(i))

for (const seed of [1, 2, 3, 4, 5, 6, 7, 8]) {
  t.test(`bursts of two devices, weeks late, are passed on in any order (${seed})`, async (t) => {
    const history = await openHistory(seed)
    const burst = times(300, (i) => ({
      sender: 'grace',
      sentAtMs: nowMs - 57 * day + Math.floor(i / 2),
      arrivedAtMs: nowMs - 21 * day + (i % 2) * 200_000 + i * 500,
    }))
    await history.store(history.shuffled(burst))
    await checkOrder(t, history, 300)
  })

  t.test(`prompt and late messages of several authors come in any order (${seed})`, async (t) => {
    const history = await openHistory(seed)
    const arrivals = times(60, (burst) => {
      const startMs = nowMs - minute - history.below(500 * day)
      return times(10, (i) => ({
        sender: ['alice', 'bob', 'carol'][burst % 3] ?? '',
        sentAtMs: startMs + i,
        arrivedAtMs: startMs + 10 + history.below(history.below(2) ? 1_000 : nowMs - startMs - 10),
      }))
    }).flat()
    await history.store(history.shuffled(arrivals))
    await checkOrder(t, history, 600)
  })

  t.test(
    `some messages of a chat whose dates are ahead are supplied later (${seed})`,
    async (t) => {
      const history = await openHistory(seed)
      const startMs = nowMs - 14 * day
      const arrivals = times(120, (i) => {
        // All members date their replies after a message from a clock that was an hour ahead.
        const sentAtMs = startMs + 60 * minute + i
        // A message that is supplied after an absence has its date as its time of arrival.
        const arrivedAtMs = history.below(3) ? startMs + i * 5_000 + history.below(9_000) : sentAtMs
        return { sender: ['alice', 'bob', 'carol'][history.below(3)] ?? '', sentAtMs, arrivedAtMs }
      })
      await history.store(history.shuffled(arrivals))
      await checkOrder(t, history, 120)
    },
  )

  t.test(`messages from the time of the Welcome come in any order (${seed})`, async (t) => {
    const history = await openHistory(seed)
    await history.join(nowMs - minute)
    const arrivals = times(40, (i) => ({
      sender: 'alice',
      sentAtMs: nowMs - 2 * minute + (seed % 2 ? i : i * 1_000),
      arrivedAtMs: nowMs - history.below(minute),
    }))
    await history.store(history.shuffled(arrivals))
    await checkOrder(t, history, 40)
    t.equal((await history.rows())[0]?.note, 'joined')
  })
}

t.test('a prompt message follows a late one of its author behind 300 others', async (t) => {
  const history = await openHistory(9)
  const prompt = (sender: string, sentAtMs: number) => ({ sender, sentAtMs, arrivedAtMs: sentAtMs })
  await history.store([
    { sender: 'alice', sentAtMs: nowMs - 100 * day, arrivedAtMs: nowMs - day },
    ...times(300, (i) => prompt('bob', nowMs - day + i)),
    prompt('alice', nowMs - 99 * day),
  ])
  await checkOrder(t, history, 302)
})
