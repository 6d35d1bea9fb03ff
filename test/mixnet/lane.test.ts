/** Tests a lane with a fake SDK client, and the pausable clock that the SDK client runs on. */

import t from 'tap'
import { Lane } from '../../client/mixnet/stream/lane.js'
import { PausableClock } from '../../client/mixnet/stream/pausable-clock.js'
import { mockTime } from './mock-time.js'

const packet = new Uint8Array(1)
const settled = () => new Promise(setImmediate)

function openLane({ awaitsDeparture = () => true } = {}) {
  const seen = { handed: [] as number[], done: [] as number[], kinds: [] as string[] }
  const lane = new Lane({
    enqueue: (_, kind) => seen.kinds.push(kind),
    awaitsDeparture,
    onDone: (id) => seen.done.push(id),
  })
  lane.start({ send_anonymous_message: async (bytes) => void seen.handed.push(bytes[0]) })
  const submit = (id: number, packets: number, isBulk = false) => {
    const bytes = new Uint8Array(packets * 1_604 - 460).fill(id)
    lane.submit(id, { kind: 'send', address: 'a', bytes, replySurbs: 1, isBulk })
    return settled()
  }
  const times = (count: number, act: () => void) => {
    for (let i = 0; i < count; i++) act()
    return settled()
  }
  const write = (count: number) => times(count, () => lane.enqueuePacket(packet))
  const leave = (count: number) => times(count, () => lane.onPacketSent())
  return { lane, seen, submit, write, leave }
}

t.test('a message is accepted when its last packet has left', async (t) => {
  const pass = mockTime(t)
  const { seen, submit, write, leave } = openLane()
  await submit(1, 2, true)
  await submit(2, 1)
  await write(4)
  await leave(1)
  pass(10_000)
  t.strictSame(seen.done, [])
  await leave(1)
  t.strictSame(seen.done, [1])
  await leave(2)
  t.strictSame(seen, {
    handed: [1, 2],
    done: [1, 2],
    kinds: ['bulk', 'bulk', 'message', 'unasked'],
  })
  await submit(3, 1)
  pass(1_000)
  t.strictSame(seen.done, [1, 2, 3], 'also one that the client drops')
})

t.test('a message queued behind a long one can be withdrawn', async (t) => {
  mockTime(t)
  const { lane, seen, submit, write, leave } = openLane()
  await submit(1, 33)
  await write(33)
  await submit(2, 1)
  await submit(3, 1)
  t.strictSame(seen.handed, [1])
  lane.withdrawWaitingJob(2)
  await leave(1)
  t.strictSame(seen.handed, [1, 3])
})

t.test(
  'messages that the client dropped while unpaced do not block the lane once it is paced',
  async (t) => {
    const pass = mockTime(t)
    let awaitsDeparture = false
    const { seen, submit } = openLane({ awaitsDeparture: () => awaitsDeparture })
    await submit(1, 40)
    awaitsDeparture = true
    await submit(2, 1)
    pass(1_000)
    await settled()
    t.strictSame(seen.handed, [1, 2])
  },
)

t.test("a client's timers do not advance while its clock is paused", async (t) => {
  const pass = mockTime(t)
  const clock = new PausableClock()
  const fired: string[] = []
  const start = (name: string, ms: number) => clock.globals.setTimeout(() => fired.push(name), ms)
  start('ack', 1_000)
  start('later', 5_000)
  clock.globals.clearTimeout(start('cleared', 10))
  pass(500)
  clock.pause()
  start('at once', 0)
  pass(60_000)
  clock.resume()
  pass(490)
  t.strictSame([fired, clock.globals.performance.now()], [['at once'], 990])
  pass(10)
  clock.stopAndCancelTimers()
  pass(60_000)
  t.strictSame(fired, ['at once', 'ack'])
})
