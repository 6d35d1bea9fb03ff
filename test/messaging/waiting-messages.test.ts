/** Checks which waiting messages a flood can displace, and how gaps in a mailbox's positions are detected. */
import t from 'tap'
import { QueuePosition } from '../../client/messaging/mail/queue-position.js'
import { excessWaitingMessages } from '../../client/messaging/receive/waiting-messages.js'
import { foreignWaitingBytesMax, waitingBytesMax } from '../../client/messaging/runtime/limits.js'
import type { RowReader } from '../../client/messaging/store/transactions.js'

const message = new Uint8Array(2 ** 20)
const full = waitingBytesMax / message.length

/** Returns the messages that are dropped after these batches have arrived, as group and number within the batch. */
function dropped(...batches: [group: string, count: number, why?: string][]): string[] {
  const rows = batches
    .flatMap(([group, length, why = 'future-epoch']) =>
      Array.from({ length }, (_, i) => ({ key: `${group} ${i + 1}`, group, why, message })),
    )
    .map((row, place) => ({ ...row, place }))
  const find = (_table: string, key: string) =>
    key === 'unknown'
      ? undefined
      : { conversation: key, standing: key === 'request' ? key : 'open' }
  return excessWaitingMessages({ list: () => rows, find } as unknown as RowReader).map(
    ({ key }) => key,
  )
}

t.test('a flood displaces neither earlier messages nor those of other groups', async (t) => {
  const foreign = foreignWaitingBytesMax / message.length
  t.strictSame(dropped(['walks', full], ['unknown', foreign]), [])
  t.strictSame(dropped(['walks', full], ['unknown', foreign + 1]), ['unknown 1'])
  t.strictSame(dropped(['walks', full + 1]), [`walks ${full + 1}`])
  t.strictSame(dropped(['flooded', full], ['walks', 1]), [`flooded ${full}`])
  t.strictSame(dropped(['request', 1], ['walks', full]), ['request 1'])
  t.strictSame(dropped(['walks', full], ['walks', 1, 'uncertified']), [`walks ${full}`])
})

t.test('only a position that a Fetch skips is a gap', async (t) => {
  const saved: [number, boolean][] = []
  const position = new QueuePosition(new Uint8Array(32), {
    lastAt: () => 10,
    save: async (_node, last, { hasGap }) => void saved.push([last, hasGap]),
  })
  t.strictSame([position.recordPushed(11), position.recordPushed(13)], [true, false])
  for (const page of [[9, 12, 13], [15, 16], [17], [900_000_000], [5, 6]]) {
    for (const place of page) position.recordFetched(place)
    await position.save()
  }
  t.strictSame(saved, [
    [13, false],
    [16, true],
    [17, false],
    [900_000_000, false],
    [6, false],
  ])
})
