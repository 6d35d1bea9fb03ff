/** Tests a node that receives more requests than its transport can answer. */
import { randomBytes } from 'node:crypto'
import t from 'tap'
import { createMemoryNetwork } from '../../client/mixnet/memory-carrier.js'
import type { Frame } from '../../client/mixnet/transport.js'
import { ResponseBacklog } from '../../node/mixnet/response-backlog.js'
import { encodeRequest } from '../../proto/requests/requests.js'
import { createVirtualTime } from '../../tools/clock/virtual-time.js'
import { matches } from '../support/matches.js'
import { until } from '../support/until.js'
import {
  Caller,
  expectKind,
  memoryIdentity,
  newOwner,
  newTag,
  refusal,
  startTestNode,
  testClock,
} from './support/node.js'

interface Asked {
  readonly hasSession: boolean
  readonly perSecond: number
}

interface Way {
  /** The rate at which the Nym client sends packets, however many it has queued. */
  readonly packetsPerSecond: number
  /** The round-trip time of a packet. */
  readonly wayMs: number
  /** Every nth probe is lost. */
  readonly lostEach?: number
}

const packetsOfPiece = 41

/** Simulates clients that send requests to a node, and the hidden send queue of its Nym client. */
function rush({ packetsPerSecond, wayMs, lostEach = Number.POSITIVE_INFINITY }: Way) {
  const time = createVirtualTime(10_000_000)
  const waits: { readonly atMs: number; readonly waitMs: number }[] = []
  const counts = { probes: 0, dropped: 0, droppedOfSessions: 0 }
  // The initial value is what a node's first probe measures, with an empty queue.
  let roundTripMs = wayMs
  let freeAtMs = 0

  /**
   * Queues a packet.
   * @returns The milliseconds until it is sent.
   */
  function send(): number {
    freeAtMs = Math.max(freeAtMs, time.nowMs) + 1_000 / packetsPerSecond
    return freeAtMs - time.nowMs
  }

  const backlog = new ResponseBacklog({
    elapsedMs: () => time.nowMs,
    probe(onBack) {
      counts.probes += 1
      const takesMs = send() + wayMs
      if (counts.probes % lostEach === 0) return
      time.after(takesMs, () => {
        roundTripMs = takesMs
        onBack()
      })
    },
    roundTripMs: () => roundTripMs,
  })

  function ask(hasSession: boolean): void {
    if (backlog.admitRequestOrRecordDrop(hasSession)) {
      waits.push({ atMs: time.nowMs, waitMs: send() })
      backlog.recordPacketsQueued(1)
      return
    }
    counts.dropped += 1
    if (hasSession) counts.droppedOfSessions += 1
  }

  /** Sends file chunks for as long as the backlog admits them, and returns their number. */
  function givePieces(): number {
    let pieces = 0
    for (; backlog.hasRoomForLargeResponse(); pieces++) {
      for (let i = 0; i < packetsOfPiece; i++) send()
      backlog.recordPacketsQueued(packetsOfPiece)
    }
    return pieces
  }

  return {
    time,
    givePieces,
    backlog,
    waits,
    counts,
    ask,
    run(seconds: number, asked: readonly Asked[] = []) {
      const untilMs = time.nowMs + seconds * 1_000
      for (const { hasSession, perSecond } of asked) {
        for (let i = 0; i < seconds * perSecond; i++) {
          time.after((i * 1_000) / perSecond, () => ask(hasSession))
        }
      }
      time.runUntil(untilMs)
    },
  }
}

t.test('admits only as many requests as it can answer in time, at any send rate', async (t) => {
  const table: readonly (Way & { readonly asked: number })[] = [
    { packetsPerSecond: 50, wayMs: 800, asked: 60 },
    { packetsPerSecond: 80, wayMs: 500, asked: 400 },
    { packetsPerSecond: 80, wayMs: 500, asked: 4_000 },
    { packetsPerSecond: 80, wayMs: 500, asked: 4_000, lostEach: 3 },
    { packetsPerSecond: 80, wayMs: 3_000, asked: 4_000 },
    { packetsPerSecond: 400, wayMs: 300, asked: 4_000 },
    { packetsPerSecond: 3_000, wayMs: 2, asked: 4_000 },
  ]
  for (const { asked, ...way } of table) {
    const { run, waits, counts, backlog } = rush(way)
    const seconds = 120
    run(seconds, [{ hasSession: false, perSecond: asked }])
    const what = `${asked} asked a second, ${JSON.stringify(way)}`
    // The node needs some time to measure a sudden flood, so the stricter bound applies only afterwards.
    const settled = waits.filter(({ atMs }) => atMs > 15_000)
    const longestMs = (some: typeof waits) =>
      Math.round(some.reduce((all, { waitMs }) => Math.max(all, waitMs), 0))
    const part = (waits.length + counts.probes) / (seconds * way.packetsPerSecond)
    t.ok(longestMs(waits) < 5_000, `${what}: ${longestMs(waits)} ms at first`)
    t.ok(longestMs(settled) < 3_000, `${what}: ${longestMs(settled)} ms from then on`)
    t.ok(part > 0.93, `${what}: ${Math.round(part * 100)} % of what the carrier can do`)
    t.ok(counts.probes < waits.length / 15, `${what}: ${counts.probes} probes`)
    t.ok(backlog.droppingMs > 60_000, 'and it lasts')
  }
})

t.test('keeps delays bounded on a very slow mixnet', async (t) => {
  const { run, waits, counts } = rush({ packetsPerSecond: 10, wayMs: 2_000 })
  run(300, [{ hasSession: false, perSecond: 100 }])
  const settled = waits.filter(({ atMs }) => atMs > 60_000)
  t.ok(settled.every(({ waitMs }) => waitMs < 15_000))
  t.ok(waits.length + counts.probes > 0.93 * 300 * 10)
})

t.test('drops nothing that can be answered in time, even in bursts', async (t) => {
  const { run, counts, ask } = rush({ packetsPerSecond: 80, wayMs: 500 })
  for (let i = 0; i < 10; i++) {
    for (let j = 0; j < 100; j++) ask(false)
    run(2)
  }
  run(60, [{ hasSession: false, perSecond: 75 }])
  t.equal(counts.dropped, 0)
  const quick = rush({ packetsPerSecond: 5_000, wayMs: 1 })
  quick.run(10, [{ hasSession: false, perSecond: 100 }])
  for (let i = 0; i < 1_000; i++) quick.ask(false)
  t.equal(quick.counts.dropped, 0, 'a carrier that is known to be quick')
})

t.test('recovers as soon as a flood ends, and never drops the requests of sessions', async (t) => {
  const { run, counts, backlog, ask } = rush({ packetsPerSecond: 80, wayMs: 500 })
  run(60, [
    { hasSession: false, perSecond: 2_000 },
    { hasSession: true, perSecond: 20 },
  ])
  t.equal(counts.droppedOfSessions, 0)
  t.ok(counts.dropped > 100_000)
  run(1)
  const { dropped } = counts
  ask(false)
  t.equal(counts.dropped, dropped, 'a second later the next one is taken')
  t.ok(backlog.droppingMs > 0)
  run(61, [{ hasSession: false, perSecond: 40 }])
  t.equal(counts.dropped, dropped)
  t.equal(backlog.droppingMs, 0)
})

t.test('file chunks leave capacity for messages', async (t) => {
  const packetsPerSecond = 250
  const { run, counts, backlog, ask, givePieces, waits } = rush({ packetsPerSecond, wayMs: 500 })
  let pieces = 0
  for (let i = 0; i < 600; i++) {
    pieces += givePieces()
    ask(false)
    run(0.1)
  }
  t.equal(counts.dropped, 0, 'every text is taken')
  const longestMs = Math.max(...waits.map(({ waitMs }) => waitMs))
  t.ok(longestMs < 1_500, `and waits ${Math.round(longestMs)} ms at most`)
  const part = (pieces * packetsOfPiece) / (60 * packetsPerSecond)
  t.ok(part > 0.8, `pieces have ${Math.round(part * 100)} % of what the carrier can do`)
  t.equal(backlog.droppingMs, 0, 'and no operator is told of a flood')
})

t.test('keeps admitting some requests when all probes are lost', async (t) => {
  const { run, counts, waits } = rush({ packetsPerSecond: 80, wayMs: 500, lostEach: 1 })
  run(120, [{ hasSession: false, perSecond: 100 }])
  t.ok(counts.dropped > 0)
  t.ok(waits.length >= 4 * 128, 'what was lost waits no more')
})

t.test('requests that could not be answered in time are dropped before any work', async (t) => {
  const clock = testClock()
  const network = createMemoryNetwork()
  const pace = { messagesPerSecond: 1_000 }
  // The clock advances by 10 ms during the node's first loop probe, and then stands still.
  let elapsedMs = 0
  const node = await startTestNode(t, {
    clock,
    elapsedMs: () => elapsedMs,
    openCarrier(events) {
      const onFrame = (frame: Frame) => {
        elapsedMs = 10
        events.onFrame(frame)
      }
      return network.open({ ...events, onFrame }, memoryIdentity(), pace)
    },
  })
  const owner = newOwner()
  const member = new Caller(node, clock)
  await member.claim('ada', owner)
  expectKind(await member.session('login', 'ada', owner), 'login')

  const asker = await network.open({ onFrame: () => undefined })
  t.teardown(() => asker.close())
  const ping = () => encodeRequest({ id: randomBytes(16), body: { kind: 'ping' } })
  const askAsStranger = () => node.handle(ping(), newTag())
  pace.messagesPerSecond = 1
  const { requests: before } = node.status().requests
  for (let i = 0; i < 400; i++) await asker.send(node.address, ping(), 1)
  await until(() => node.status().requests.requests === before + 400, 'all have come')

  const { answers, dropped } = structuredClone(node.status().requests)
  t.equal(await askAsStranger(), undefined)
  matches(t, node.status().requests, {
    answers,
    dropped: { overloaded: dropped.overloaded + 1, flooding: 0 },
  })
  t.equal((await member.ask({ kind: 'ping' })).kind, 'ping', 'whoever has a session goes on')
  const take = { kind: 'take-piece', fileId: randomBytes(32), number: 0, bytesMax: 1 } as const
  const refused = refusal(await member.ask(take))
  matches(t, refused, { code: 'busy', retry: true }, 'but gets no files')
  t.ok(refused.retryAfterMs >= 1_000 && refused.retryAfterMs < 3_000)

  pace.messagesPerSecond = 1_000
  await t.resolves(
    until(async () => (await askAsStranger()) !== undefined),
    'and so does everybody once the carrier has caught up',
  )
  const codeNow = async () => refusal(await member.ask(take)).code
  while ((await codeNow()) === 'busy') await new Promise(setImmediate)
  t.equal(await codeNow(), 'stale', 'pieces as well, if there were any')
})
