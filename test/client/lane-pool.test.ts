/**
 * Tests the pool of lanes for requests about other names: one name per lane, few lanes at a time, and none for long.
 */
import t from 'tap'
import { type Deadline, deadlineIn } from '../../client/core/deadlines.js'
import { ClientError } from '../../client/core/errors.js'
import { openLanesMax } from '../../client/core/limits.js'
import type { Clock } from '../../client/core/ports.js'
import { LanePool } from '../../client/core/requests/lane-pool.js'
import { CarrierError } from '../../client/mixnet/transport.js'

/** Creates a clock that advances only when the test advances it. */
function handClock() {
  let nowMs = 0
  const timers = new Set<{ atMs: number; run: () => void }>()
  const clock: Clock = {
    nowMs: () => nowMs,
    elapsedMs: () => nowMs,
    startTimer(delayMs, run) {
      const timer = { atMs: nowMs + delayMs, run }
      timers.add(timer)
      return () => timers.delete(timer)
    },
  }
  return {
    clock,
    async pass(ms: number) {
      nowMs += ms
      for (const timer of [...timers]) {
        if (timer.atMs <= nowMs && timers.delete(timer)) timer.run()
      }
      await new Promise((resolve) => setImmediate(resolve))
    },
  }
}

function open() {
  const { clock, pass } = handClock()
  const opened: { number: number; isClosed: boolean; close(): Promise<void> }[] = []
  const clients = new LanePool({
    clock,
    async open() {
      const client = {
        number: opened.length + 1,
        isClosed: false,
        async close() {
          client.isClosed = true
        },
      }
      opened.push(client)
      return client
    },
  })
  const deadline: Deadline = deadlineIn(clock, 3_600_000)
  /** Returns the number of the lane that currently serves a name. */
  const serving = (name: string) =>
    clients.withLaneForName(name, deadline, async ({ number }) => number)
  const living = () => opened.filter(({ isClosed }) => !isClosed).map(({ number }) => number)
  return { clients, clock, deadline, opened, serving, living, pass }
}

t.test('each name has its own lane, which is reused until it is idle', async (t) => {
  const { serving, living, pass } = open()
  t.strictSame([await serving('ben'), await serving('carl'), await serving('ben')], [1, 2, 1])
  await pass(20_000)
  t.equal(await serving('ben'), 1)
  await pass(20_000)
  t.strictSame(living(), [1], 'the idle one is closed')
  await pass(20_000)
  t.strictSame(living(), [])
  t.equal(await serving('ben'), 3, 'and a new one comes after it')
})

t.test('a lane is replaced after a while, even if it is in use', async (t) => {
  const { serving, living, pass } = open()
  for (let minute = 0; minute < 10; minute += 1 / 3) {
    t.equal(await serving('ben'), 1)
    await pass(20_000)
  }
  t.equal(await serving('ben'), 2)
  t.strictSame(living(), [2])
})

t.test('at the limit, another name waits or replaces an idle lane', async (t) => {
  const { clients, deadline, serving, living } = open()
  const ends: (() => void)[] = []
  const numbers = Array.from({ length: openLanesMax }, (_, i) => i + 1)
  const busy = numbers.map((number) =>
    clients.withLaneForName(
      `name-${number}`,
      deadline,
      () => new Promise<void>((resolve) => ends.push(resolve)),
    ),
  )
  await new Promise((resolve) => setImmediate(resolve))
  let further: number | undefined
  const waiting = serving('e').then((number) => {
    further = number
  })
  await new Promise((resolve) => setImmediate(resolve))
  t.equal(further, undefined)
  t.strictSame(living(), numbers)
  ends[1]?.()
  await waiting
  t.equal(further, openLanesMax + 1)
  t.strictSame(living(), [1, ...numbers.slice(2), openLanesMax + 1])
  for (const end of ends) end()
  await Promise.all(busy)
})

t.test('a lane that has lost its connection to the mixnet is not reused', async (t) => {
  const { clients, deadline, serving, living } = open()
  const cause = new CarrierError('disconnected', 'gone')
  const lost = new ClientError('unreachable', 'gone', {}, { cause })
  await t.rejects(
    clients.withLaneForName('ben', deadline, async () => Promise.reject(lost)),
    lost,
  )
  t.equal(await serving('ben'), 2)
  t.strictSame(living(), [2])
})

t.test('closing the pool closes all lanes, and no more are opened', async (t) => {
  const { clients, serving, living } = open()
  await serving('ben')
  await clients.close()
  t.strictSame(living(), [])
  await t.rejects(serving('ben'), { code: 'closed' })
})
