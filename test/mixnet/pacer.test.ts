/** Tests the pacer on a simulated clock: its rates, its bursts, and the effect of real packets. */
import t from 'tap'
import { Pacer, replyDummies, supplyDummies } from '../../client/mixnet/stream/pacer.js'
import {
  TrafficControl,
  type TrafficMode,
  trafficModeOf,
} from '../../client/mixnet/traffic-modes.js'
import { createSeededRandom } from '../../tools/year/seeded-random.js'

const minuteMs = 60_000
const packet = new Uint8Array(1)

/** Returns an open pacer that never runs out of dummies, after its first burst. */
function start(mode: TrafficMode) {
  const chance = createSeededRandom(51)
  let nowMs = 0
  let timer: { atMs: number; call: () => void } | undefined
  const left: { atMs: number; queue: number; bytes: number }[] = []
  const pacer = new Pacer({
    send: () => undefined,
    onLeft(queue, bytes) {
      left.push({ atMs: nowMs, queue, bytes })
      if (queue < 0) pacer.enqueue(queue, packet)
    },
    nowMs: () => nowMs,
    random: () => chance.below(2 ** 32) / 2 ** 32,
    startTimer(ms, call) {
      timer = { atMs: nowMs + ms, call }
      return () => {
        timer = undefined
      }
    },
  })
  /** Advances the clock, and returns the packets that have left since the last call. */
  const pass = (ms: number) => {
    const endMs = nowMs + ms
    while (timer !== undefined && timer.atMs <= endMs) {
      nowMs = timer.atMs
      timer.call()
    }
    nowMs = endMs
    return left.splice(0)
  }
  const sleep = (ms: number) => {
    nowMs += ms
    timer?.call()
  }
  const enqueue = (lane: number, count: number, kind = 'message') => {
    for (let i = 0; i < count; i++) pacer.enqueue(lane, packet, kind)
  }
  for (const queue of [replyDummies, supplyDummies]) pacer.enqueue(queue, packet)
  pacer.setPace(new TrafficControl(mode).pace)
  pacer.setLoggedIn(true)
  const first = pass(5_000)
  return { pacer, pass, sleep, enqueue, first }
}

const isNear = (found: number, expected: number) =>
  Math.abs(found - expected) < 4 * Math.sqrt(expected)
const realOf = (left: readonly { queue: number }[]) =>
  left.map(({ queue }) => queue).filter((queue) => queue >= 0)

/** Returns the packets of 30 minutes in which the user is active, and `act` runs every ten seconds. */
function inUse(act: (enqueue: (lane: number, count: number) => void) => void) {
  const { pacer, pass, enqueue } = start('balanced')
  return Array.from({ length: 180 }).flatMap(() => {
    pacer.recordUserActivity()
    act(enqueue)
    return pass(10_000)
  })
}

t.test('each traffic mode sends at its own rate', async (t) => {
  t.ok(isNear(inUse(() => undefined).length, 30 * 240), 'balanced, in use')
  const { pacer, pass, first } = start('balanced')
  t.ok(isNear(first.length, 110), 'a connection begins with a burst')
  pass(minuteMs)
  t.ok(isNear(pass(60 * minuteMs).length, 1_800), 'balanced, untouched')
  pacer.recordUserActivity()
  t.ok(isNear(pass(minuteMs).length, 240), 'balanced, touched again')
  t.ok(isNear(start('maximum').pass(10 * minuteMs).length, 600 * 55), 'maximum, untouched')
  t.strictSame(start('save-data').pass(minuteMs), [])
})

t.test('real packets change neither the times nor the number of supply dummies', async (t) => {
  const [quiet, busy] = [inUse(() => undefined), inUse((enqueue) => enqueue(1, 8))]
  t.equal(realOf(busy).length, 180 * 8)
  t.strictSame(
    busy.map(({ atMs }) => atMs),
    quiet.map(({ atMs }) => atMs),
  )
  const supplies = (left: typeof busy) => left.filter(({ queue }) => queue === supplyDummies).length
  t.equal(supplies(busy), supplies(quiet))
})

t.test('a burst has a fixed size, and begins for a file or a long backlog', async (t) => {
  const cases = [
    [4, 'bulk', 0],
    [5, 'bulk', 100],
    [150, 'bulk', 200],
    [24, 'message', 0],
    [25, 'message', 100],
    [99, 'unasked', 0],
  ] as const
  for (const [count, kind, slots] of cases) {
    const { pass, enqueue } = start('balanced')
    pass(minuteMs)
    enqueue(1, count, kind)
    const left = pass(8_000).length
    t.ok(left >= slots && left < slots + 12, `${count} packets of the kind ${kind}: ${left} slots`)
  }
})

t.test('a file waits for the other lanes', async (t) => {
  const { pass, enqueue } = start('balanced')
  enqueue(1, 2, 'background')
  enqueue(2, 3)
  t.strictSame(realOf(pass(10_000)), [2, 2, 2, 1, 1])
})

t.test('the stream becomes idle only when its queue is empty', async (t) => {
  const { pass, enqueue } = start('balanced')
  pass(54_000)
  enqueue(1, 24)
  t.equal(realOf(pass(10_000)).length, 24)
  enqueue(1, 24)
  t.ok(pass(10_000).length < 12, 'later packets do not speed it up')
})

t.test(
  'a reconnection speeds an idle stream up briefly, unless it soon follows another',
  async (t) => {
    const { pacer, pass } = start('balanced')
    for (const slots of [32, 4]) {
      pass(minuteMs)
      pacer.setLoggedIn(false)
      pacer.setLoggedIn(true)
      t.ok(isNear(pass(8_000).length, slots))
    }
  },
)

t.test('lanes take turns, and a dropped lane sends nothing more', async (t) => {
  const { pacer, pass, enqueue } = start('balanced')
  enqueue(1, 4)
  enqueue(2, 1)
  enqueue(3, 2)
  pacer.drop(3)
  t.strictSame(realOf(pass(10_000)), [1, 2, 1, 1, 1])
})

t.test(
  'packets wait while the link is down, and leave immediately when pacing is off',
  async (t) => {
    const { pacer, pass, enqueue } = start('balanced')
    pacer.setLoggedIn(false)
    enqueue(1, 2)
    t.strictSame(pass(minuteMs), [])
    pacer.discard()
    t.strictSame(
      pass(0).map(({ bytes }) => bytes),
      [0, 0],
    )
    enqueue(1, 3)
    pacer.setPace(undefined)
    t.strictSame(pass(minuteMs), [])
    pacer.setLoggedIn(true)
    t.strictSame(
      pass(0).map(({ queue }) => queue),
      [1, 1, 1],
    )
  },
)

t.test('the slots that a sleeping machine has missed are skipped', async (t) => {
  const { pass, sleep } = start('maximum')
  sleep(60 * minuteMs)
  t.ok(pass(1_000).length < 100)
})

t.test(
  'only balanced pauses its dummies while hidden, and coverTraffic keeps its meaning',
  async (t) => {
    const isPacedWhileHidden = (mode: TrafficMode) => {
      const control = new TrafficControl(mode)
      control.setHidden(true)
      return control.pace !== undefined
    }
    t.strictSame([isPacedWhileHidden('balanced'), isPacedWhileHidden('maximum')], [false, true])
    const choices = [
      {},
      { coverTraffic: true },
      { coverTraffic: false },
      { coverTraffic: false, trafficMode: 'balanced' },
    ] as const
    t.strictSame(
      choices.map((choice) => trafficModeOf(choice, 'balanced')),
      ['balanced', 'maximum', 'save-data', 'balanced'],
    )
  },
)
