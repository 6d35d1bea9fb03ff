/** Tests which envelopes the outbox offers to its workers. */
import t from 'tap'
import { outboxDueTimes } from '../../client/messaging/send/outbox.js'

t.test('the second copies of large Welcomes leave workers free for messages', async (t) => {
  const spare = { alreadyAt: new Uint8Array(32), envelope: new Uint8Array(24_000) }
  const small = { envelope: new Uint8Array(1_400) }
  const rows = [
    { ...spare, dueAtMs: 5_000 },
    spare,
    spare,
    spare,
    { ...spare, ...small },
    small,
  ].map((row, place) => ({
    key: `${place}`,
    lane: `${place}`,
    place,
    stage: 'waiting',
    dueAtMs: 0,
    ...row,
  }))
  const deps = {
    timeMs: () => 0,
    timings: { repeatMaxMs: 600_000 },
    clock: { nowMs: () => 0, elapsedMs: () => 0 },
    transactions: { list: () => rows },
  }
  t.strictSame(
    outboxDueTimes(deps).map(({ queue }) => queue),
    ['0', '1', '2', '4', '5'],
  )
})
