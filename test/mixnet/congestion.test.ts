/** Tests the pacer on a slow line, and the timing of retransmissions, on a simulated clock. */
import t, { type Test } from 'tap'
import { CongestionWindow } from '../../client/mixnet/stream/congestion-window.js'
import { Pacer, replyDummies } from '../../client/mixnet/stream/pacer.js'
import { PausableClock } from '../../client/mixnet/stream/pausable-clock.js'
import { RetransmissionControl } from '../../client/mixnet/stream/retransmission-control.js'
import {
  TrafficControl,
  type TrafficMode,
  trafficModes,
} from '../../client/mixnet/traffic-modes.js'
import { AccessLine } from '../../tools/localnet/gateway/access-line.js'
import { createSeededRandom } from '../../tools/year/seeded-random.js'
import { mockTime } from './mock-time.js'

const packet = new Uint8Array(2_450)
const [fileLane, textLane] = [1, 2]

function startLine(mode: TrafficMode, uplinkKbits: number, accessMs = 50) {
  const chance = createSeededRandom(67)
  const conditions = { accessMs, uplinkKbits }
  const line = new AccessLine(conditions)
  const arrived: { queue: number; atMs: number; tookMs: number }[] = []
  const pacer = new Pacer({
    send: () => undefined,
    onLeft(queue, bytes) {
      const sentAtMs = Date.now()
      line.carry(bytes, () => {
        arrived.push({ queue, atMs: Date.now(), tookMs: Date.now() - sentAtMs })
        pacer.recordAnswered()
      })
      if (queue < 0) pacer.enqueue(queue, packet)
    },
    nowMs: () => Date.now(),
    random: () => chance.below(2 ** 32) / 2 ** 32,
    startTimer(ms, call) {
      const timer = setTimeout(call, ms)
      return () => clearTimeout(timer)
    },
  })
  pacer.enqueue(replyDummies, packet)
  pacer.setPace(new TrafficControl(mode).pace)
  pacer.setLoggedIn(true, new CongestionWindow(() => Date.now()))
  const enqueue = (lane: number, count: number, kind = 'message') => {
    for (let i = 0; i < count; i++) pacer.enqueue(lane, packet, kind)
  }
  const countOf = (lane: number) => arrived.filter(({ queue }) => queue === lane).length
  return { conditions, arrived, enqueue, countOf }
}

for (const mode of trafficModes) {
  for (const [kbits, seconds] of [
    [256, 30],
    [128, 60],
  ]) {
    t.test(
      `${mode}: a line that slows to ${kbits} kbit/s carries a file, and a text meanwhile`,
      async (t) => {
        const pass = mockTime(t)
        const { conditions, arrived, enqueue, countOf } = startLine(mode, 0)
        pass(10_000)
        conditions.uplinkKbits = kbits
        enqueue(fileLane, 210, 'background')
        pass(8_000)
        enqueue(textLane, 2)
        pass(2_000)
        t.equal(countOf(textLane), 2)
        pass((seconds - 10) * 1_000)
        t.equal(countOf(fileLane), 210)
        const later = arrived.filter(({ atMs }) => atMs > 15_000)
        t.strictSame(
          later.filter(({ tookMs }) => tookMs > 1_200),
          [],
          'the queue on the line stays short',
        )
      },
    )
  }
}

for (const accessMs of [50, 300]) {
  t.test(
    `dummies leave room on a slow line, and recover with it (round trip of ${accessMs} ms)`,
    async (t) => {
      const pass = mockTime(t)
      const { conditions, arrived } = startLine('maximum', 128, accessMs)
      pass(120_000)
      const share = (arrived.length * packet.length) / (120 * 16_000)
      t.ok(share > 0.4 && share < 0.8, `they use ${share} of the line`)
      conditions.uplinkKbits = 0
      pass(30_000)
      arrived.length = 0
      pass(10_000)
      t.ok(arrived.length > 480, `${arrived.length} of 550 slots are used`)
    },
  )
}

t.test('on a slow line, real packets do not change the times of the slots', async (t) => {
  const pass = mockTime(t)
  const [quiet, busy] = [startLine('maximum', 128), startLine('maximum', 128)]
  busy.enqueue(textLane, 50)
  pass(30_000)
  t.equal(busy.countOf(textLane), 50)
  t.strictSame(
    busy.arrived.map(({ atMs }) => atMs),
    quiet.arrived.map(({ atMs }) => atMs),
  )
})

t.test('the window opens within a few round trips on a fast line', async (t) => {
  const pass = mockTime(t)
  const { enqueue, countOf } = startLine('save-data', 0, 100)
  enqueue(textLane, 1_000)
  pass(100)
  t.equal(countOf(textLane), 10)
  pass(700)
  t.equal(countOf(textLane), 1_000)
})

/** Imitates the SDK, which writes a packet again whenever its ack has not come within 1.5 s of the client's clock. */
function startSender(t: Test) {
  const pass = mockTime(t)
  const clock = new PausableClock()
  const control = new RetransmissionControl({
    clock,

    ackTimeoutMs: 1_500,
  })
  const sentAtMs: number[] = []
  const send = (lineMs: number, ackMs: number, state = { isAcked: false }) => {
    const iv = crypto.getRandomValues(new Uint8Array(16))
    control.recordRandomBytes(iv)
    control.recordQueued()
    setTimeout(control.recordSent(), lineMs)
    sentAtMs.push(Date.now())
    clock.globals.setTimeout(() => state.isAcked || send(lineMs, ackMs, state), 1_500)
    setTimeout(() => {
      state.isAcked = true
      control.recordAck(iv)
    }, lineMs + ackMs)
  }
  return { pass, send, sentAtMs }
}

t.test('a packet that still waits on the line is not retransmitted', async (t) => {
  const { pass, send, sentAtMs } = startSender(t)
  send(20_000, 500)
  pass(30_000)
  t.strictSame(sentAtMs, [0])
})

t.test('retransmissions back off while no ack comes', async (t) => {
  const { pass, send, sentAtMs } = startSender(t)
  send(50, 600_000)
  pass(40_000)
  t.strictSame(sentAtMs, [0, 1_500, 3_000, 6_000, 12_000, 24_000, 36_000])
})

t.test('the timeout follows the round trip, up and down', async (t) => {
  const { pass, send, sentAtMs } = startSender(t)
  const sendEach = (count: number, ackMs: number) => {
    for (let i = 0; i < count; i++) {
      send(50, ackMs)
      pass(2 * ackMs)
    }
    return sentAtMs.splice(0).length
  }
  t.equal(sendEach(1, 5_000), 3)
  t.equal(sendEach(10, 5_000), 10, 'late acks cause no further retransmission')
  sendEach(40, 400)
  send(50, 600_000)
  pass(1_500)
  t.equal(sentAtMs.length, 2, 'a loss is repaired quickly again')
})

t.test('answers that wait behind a flood do not close the window of a node', async (t) => {
  let nowMs = 0
  const window = new CongestionWindow(() => nowMs, false)
  const fill = () => {
    let count = 0
    for (; !window.isFull; count++) window.recordSent()
    return count
  }
  const inFlight = fill()
  window.recordAnswered()
  nowMs += 5_000
  for (let i = 1; i < inFlight; i++) window.recordAnswered()
  t.equal(fill(), 128)
})
